{{- /* Runs after the deletion, because until then the controller would recreate its objects. */}}
{{- if and (include "dragoman.hasUninstallHooks" .) (include "dragoman.multusEnabled" .) -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-clean") | nindent 2 }}
  {{- include "dragoman.hook" (list "post-delete" 0) | nindent 2 }}
rules:
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [list]
  - apiGroups: [resource.k8s.io]
    resources: [deviceclasses, resourceclaimtemplates]
    verbs: [list, delete]
  - apiGroups: [dragoman.dev]
    resources: [configfragments]
    verbs: [list, delete]
  - apiGroups: [k8s.cni.cncf.io]
    resources: [network-attachment-definitions]
    verbs: [get, list, update]
---
{{ include "dragoman.hookJob" (list . "multus-clean" "post-delete" (list "multus" "clean")) }}
{{- end }}
