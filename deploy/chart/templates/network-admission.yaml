{{- if and .Values.admission.enabled (include "dragoman.networkEnabled" .) -}}
{{- $checks := .Files.Get "files/network-checks.yaml" | fromYaml -}}
{{- /* A plugin's name is no misspelling of a standard type, however similar it is. */ -}}
{{- $names := include "dragoman.imagePlugins" . | fromJsonArray | join " " | replace "-" "" | printf " %s " | toJson -}}
{{- $_ := set $checks "variables" (prepend $checks.variables (dict "name" "pluginNames" "expression" $names)) -}}
# Refuses the mistakes that an apply adds to a Network. One that the stored Network has already blocks no edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "network-spec") | nindent 2 }}
spec:
  # The controller checks everything again, so an error in this policy need not block anyone.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [dragoman.dev]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [networks]
  {{- toYaml $checks | nindent 2 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  {{- include "dragoman.clusterMetadata" (list . "network-spec") | nindent 2 }}
spec:
  policyName: {{ include "dragoman.name" . }}-network-spec
  validationActions: {{ toJson .Values.admission.actions }}
{{- end }}
