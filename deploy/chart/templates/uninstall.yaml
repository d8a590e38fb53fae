{{- $name := include "dragoman.name" . }}
{{- $component := list . "uninstall" }}
{{- if include "dragoman.hasUninstallHooks" . -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "dragoman.clusterMetadata" $component | nindent 2 }}
  {{- include "dragoman.hook" (list "pre-delete" 0) | nindent 2 }}
rules:
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [list]
  - apiGroups: [resource.k8s.io]
    resources: [resourceslices]
    verbs: [deletecollection]
  - apiGroups: [dragoman.dev]
    resources: [nodereports]
    verbs: [list, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "dragoman.metadata" $component | nindent 2 }}
  {{- include "dragoman.hook" (list "pre-delete" 0) | nindent 2 }}
rules:
  - apiGroups: [apps]
    resources: [daemonsets]
    resourceNames: [{{ $name }}-agent]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "dragoman.metadata" $component | nindent 2 }}
  {{- include "dragoman.hook" (list "pre-delete" 1) | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-uninstall}
{{ include "dragoman.subjects" $component }}
---
{{- $args := list "uninstall" "cluster" (print "--namespace=" .Release.Namespace) (print "--daemonset=" $name "-agent") (print "--timeout=" .Values.uninstall.timeout) }}
{{ include "dragoman.hookJob" (list . "uninstall" "pre-delete" $args) }}
{{- end }}
