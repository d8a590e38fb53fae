{{- if include "dragoman.multusEnabled" . }}
{{- $name := include "dragoman.name" . }}
{{- $key := "k8s.v1.cni.cncf.io/network-status" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "dragoman.clusterMetadata" (list . "agent-pods") | nindent 2 }}
rules:
  # Write a pod's network-status, and keep what Multus has written for other links.
  - apiGroups: [""]
    resources: [pods/status]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "dragoman.clusterMetadata" (list . "agent-pods") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}-agent-pods}
{{ include "dragoman.subjects" (list . "agent") }}
---
# Whoever may write a pod's status may change its address, its readiness and its labels, and so draw a Service's traffic.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "agent-pods") | nindent 2 }}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods/status]}
  matchConditions:
    - name: is-the-agent
      expression: request.userInfo.username == "system:serviceaccount:{{ .Release.Namespace }}:{{ $name }}-agent"
  variables:
    - name: before
      expression: dyn(oldObject).metadata.?annotations.orValue({})
    - name: after
      expression: dyn(object).metadata.?annotations.orValue({})
    - name: nodes
      expression: request.userInfo.?extra[?"authentication.kubernetes.io/node-name"].orValue([])
  validations:
    - expression: >-
        dyn(object).?status == dyn(oldObject).?status &&
        ["labels", "finalizers", "ownerReferences", "generateName"].all(key,
        dyn(object).metadata[?key] == dyn(oldObject).metadata[?key]) &&
        [variables.before, variables.after].all(each, each.all(key,
        key == {{ quote $key }} || variables.before[?key] == variables.after[?key]))
      message: an agent changes nothing of a pod but the annotation {{ $key }}
      reason: Forbidden
    - expression: size(variables.nodes) == 0 || dyn(oldObject).spec.?nodeName.orValue("") in variables.nodes
      message: the agent of a node writes to pods of that node only
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  {{- include "dragoman.clusterMetadata" (list . "agent-pods") | nindent 2 }}
spec:
  policyName: {{ $name }}-agent-pods
  validationActions: [Deny]
{{- end }}
