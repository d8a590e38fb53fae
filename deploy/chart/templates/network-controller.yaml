{{- if include "dragoman.networkEnabled" . }}
{{- $label := "network.dragoman.dev/driver" }}
{{- $resources := list "deviceclasses" "configfragments" "addresspools" }}
{{- /* The resources that the controller also writes for Multus, which has its own policy, or for a plugin with rules. */}}
{{- $shared := ternary $resources list (not (empty (include "dragoman.multusEnabled" .))) }}
{{- range $plugin := .Values.plugins }}
{{- range $rule := get ($plugin.rules | default dict) "controller" | default list }}
{{- $writes := without $rule.verbs "get" "list" "watch" }}
{{- range $resource := $resources }}
{{- if and $writes (or (has $resource ($rule.resources | default list)) (has "*" ($rule.resources | default list))) }}
{{- $shared = append $shared $resource }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
# RBAC cannot select by label, so the controller's role covers hand-written objects and those of other drivers too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "networks") | nindent 2 }}
spec:
  matchConstraints:
    resourceRules:
      # The status of a pool is a subresource, which the controller writes for every pool.
      - apiGroups: [resource.k8s.io, dragoman.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        resources: {{ toJson $resources }}
  matchConditions:
    - name: is-the-controller
      expression: request.userInfo.username == "system:serviceaccount:{{ .Release.Namespace }}:{{ include "dragoman.name" . }}-controller"
    {{- with $shared }}
    - name: is-not-for-another-plugin
      expression: >-
        !(request.resource.resource in {{ toJson (uniq .) }}) ||
        {{- include "dragoman.isOfNetwork" $ | nindent 8 }}
    {{- end }}
  validations:
    - expression: >-
        (object == null || dyn(object).metadata.?labels[?{{ quote $label }}].orValue("") == {{ quote .Values.driverName }}) &&
        (oldObject == null || dyn(oldObject).metadata.?labels[?{{ quote $label }}].orValue("") == {{ quote .Values.driverName }})
      message: >-
        the controller writes only the objects that it generates from Networks, which have the label
        {{ $label }}={{ .Values.driverName }}
      reason: Forbidden
    # Such a class could take the pods that ask for another driver's resource, such as GPUs.
    - expression: object == null || !dyn(object).?spec.?extendedResourceName.hasValue()
      message: the controller gives the class of a Network no extendedResourceName
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  {{- include "dragoman.clusterMetadata" (list . "networks") | nindent 2 }}
spec:
  policyName: {{ include "dragoman.name" . }}-networks
  validationActions: [Deny]
{{- end }}
