{{- /* Takes (list $ NAME ACTIONS). The policy's validations follow it. */}}
{{- define "dragoman.parameterPolicy" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  {{- include "dragoman.clusterMetadata" (initial .) | nindent 2 }}
spec:
  policyName: {{ include "dragoman.name" (first .) }}-{{ index . 1 }}
  validationActions: {{ toJson (last .) }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (initial .) | nindent 2 }}
spec:
  # The agent checks everything again, so an error in this policy need not block anyone.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      # Their specs are immutable, and an older claim must still be able to lose its finalizer.
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [resourceclaims, resourceclaimtemplates]
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deviceclasses]
  variables:
    - name: config
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([])
    - name: parameters
      expression: >-
        variables.config.filter(c, has(c.opaque) && c.opaque.driver == {{ quote (first .).Values.driverName }})
        .map(c, c.opaque.parameters)
{{- end }}
{{- $admission := .Values.admission }}
{{- $checks := .Files.Get "files/parameters.yaml" | fromYaml }}
{{- if $admission.enabled }}
{{- include "dragoman.parameterPolicy" (list . "parameters" $admission.actions) }}
  validations:
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, "locked" in p || "allowed" in p)
      message: locked and allowed belong to the parameters of a device class
    {{- range $key, $check := $checks }}
    {{- if not (has $key $admission.extraParameters) }}
    - expression: >-
        {{- printf "variables.parameters.all(p, !(%q in p) || %s)" $key $check.condition | wrap 110 | nindent 8 }}
      message: >-
        {{- printf "parameter %s must be %s" $key $check.expected | wrap 110 | nindent 8 }}
    {{- end }}
    {{- end }}
{{- if ne $admission.unknownParameters "Ignore" }}
---
{{ include "dragoman.parameterPolicy" (list . "known-keys" (list $admission.unknownParameters)) }}
    - name: known
      expression: >-
        {{- concat (keys $checks) $admission.extraParameters | sortAlpha | toJson | replace "," ", " | wrap 110 | nindent 8 }}
    - name: unknown
      expression: >-
        variables.parameters.map(p, (p.map(k, k) +
        (p.?locked.orValue([]).filter(n, n != "*") + p.?allowed.orValue({}).map(n, n)).map(n, n.split(".")[0]))
        .filter(k, !(k in variables.known))).filter(keys, size(keys) > 0)
  validations:
    - expression: size(variables.unknown) == 0
      messageExpression: >-
        "parameter " + variables.unknown[0][0] + " is unknown: correct it, or, if a third-party manager takes it, " +
        "add it to the chart's admission.extraParameters"
{{- end }}
{{- end }}
