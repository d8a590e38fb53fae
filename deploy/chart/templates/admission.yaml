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
  # Most claims have no parameters, and then cost the API server one expression. Variables cannot be used here.
  matchConditions:
    - name: has-opaque-configuration
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([]).exists(c, has(c.opaque))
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
{{- /* Further variables. `misspelt`: the object configures a driver whose name nearly matches ours. */}}
{{- define "dragoman.misspeltDrivers" }}
{{- $driver := .Values.driverName }}
{{- $labels := splitList "." $driver }}
{{- $letters := include "dragoman.letters" $driver -}}
- name: selectors
  expression: dyn(object).?spec.?selectors.orValue([]).map(s, s.?cel.?expression.orValue("").replace("'", '"'))
# A class that selects a driver's devices spells that driver as it means to.
- name: others
  expression: >-
    variables.config.filter(c, has(c.opaque)).map(c, c.opaque.driver)
    .filter(d, !(d in {{ prepend (.Values.thirdPartyNames | default list) $driver | toJson }}))
    .filter(d, !variables.selectors.exists(s, s.contains('"' + d + '"')))
- name: similar
  expression: >-
    variables.others.filter(d,
    {{- if gt (len $labels) 2 }}
    d.lowerAscii() == {{ rest $labels | join "." | quote }} ||
    d.lowerAscii().matches("^{{ initial $labels | join "[.]" }}([.][^.]*)?$") ||
    {{- end }}
    d.lowerAscii().replace("-", "").replace(".", "").matches(
    "^{{ include "dragoman.withTypos" (list $letters (include "dragoman.allowedTypos" $letters | atoi)) }}$"))
# The cost limit of an expression allows two lookups, and that of a message none.
- name: suspects
  expression: >-
    variables.similar.all(d, d == variables.similar[0]) ? variables.similar[?0].optMap(d, [d]).orValue([]) :
    [variables.similar[0], variables.similar.filter(d, d != variables.similar[0])[0]]
# Every release registers its driver's name with RBAC, the only other objects that a policy can search.
- name: misspelt
  expression: >-
    variables.suspects.exists(d, !authorizer.serviceAccount("kube-system", "dragoman-releases")
    .group("dragoman.dev").resource("drivers").name(d).check("use").allowed())
{{- end }}
{{- $admission := .Values.admission }}
{{- $extraParameters := $admission.extraParameters | default list }}
{{- range .Values.plugins }}
{{- range .parameters }}
{{- $extraParameters = append $extraParameters . }}
{{- end }}
{{- end }}
{{- $checks := .Files.Get "files/parameters.yaml" | fromYaml }}
{{- $restrictions := list "locked" "linkPlugins" }}
{{- range $key, $check := $checks }}
{{- if and $check.binding (not (has $key $extraParameters)) }}
{{- $restrictions = append $restrictions $key }}
{{- end }}
{{- end }}
{{- if $admission.enabled }}
{{- include "dragoman.parameterPolicy" (list . "parameters" $admission.actions) }}
    - name: ofClass
      expression: 'request.kind.kind == "DeviceClass" ? variables.parameters : []'
    # A required parameter needs no value, and neither does one source of addresses beside another.
    - name: empty
      expression: >-
        variables.ofClass.map(p, {{ toJson $restrictions | replace "," ", " }}
        .filter(k, k in p && (p[k] == null || p[k] == []) && !p.?allowed[?k].?required.hasValue() &&
        !(k in ["addresses", "addressFrom", "dhcp"] &&
        ["addresses", "addressFrom", "dhcp"].exists(s, s in p && p[s] != null && p[s] != []))) +
        {{- range $key := list "namespaces" "namespaceSelector" }}
        {{- if not (has $key $extraParameters) }}
        [{{ quote $key }}].filter(k, k in p && p[k] == null) +
        {{- end }}
        {{- end }}
        [["rateLimit", "ingress"], ["rateLimit", "egress"], ["linkPlugins", "sourceCheck"]]
        .filter(k, k[0] in p && type(p[k[0]]) == map && k[1] in p[k[0]] && p[k[0]][k[1]] == null &&
        !p.?allowed[?k[0]].?required.hasValue()).map(k, k.join("."))
        ).filter(keys, size(keys) > 0)
  validations:
    - expression: size(variables.empty) == 0
      messageExpression: >-
        "parameter " + variables.empty[0][0] + " is empty, which would lift a restriction: give it a value, or remove it"
    - expression: >-
        variables.ofClass.all(p, p.?allowed.orValue({}).all(n, [p.allowed[n]].all(rule,
        (["values", "min", "max", "within"].all(k, !(k in rule)) ||
        ["values", "min", "max", "within"].exists(k, k in rule && rule[k] != null)) &&
        !("min" in rule && "max" in rule && (rule.min == null) != (rule.max == null)))))
      message: a rule under allowed has a key without a value (null), which would widen it
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, "locked" in p || "allowed" in p)
      message: locked and allowed belong to the parameters of a device class
    {{- range $key := list "namespaces" "namespaceSelector" "reportAs" }}
    {{- if not (has $key $extraParameters) }}
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, {{ quote $key }} in p)
      message: {{ $key }} belongs to the parameters of a device class
    {{- end }}
    {{- end }}
    {{- range $key, $check := $checks }}
    {{- if not (has $key $extraParameters) }}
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
        {{- concat (keys $checks) $extraParameters | sortAlpha | toJson | replace "," ", " | wrap 110 | nindent 8 }}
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
---
{{ include "dragoman.parameterPolicy" (list . "driver-name" $admission.actions) }}
    {{- include "dragoman.misspeltDrivers" . | nindent 4 }}
  validations:
    - expression: "!variables.misspelt"
      messageExpression: >-
        "opaque.driver " + variables.suspects.join(" or ") + " looks like a misspelling of {{ .Values.driverName }}" +
        ": correct it, or, if it is another driver, add it to the chart's thirdPartyNames"
{{- end }}
---
# Tells the policies of other releases that this driver exists. Neither the resource nor the account does.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "dragoman.clusterMetadata" (list . "driver-name") | nindent 2 }}
rules:
  - apiGroups: [dragoman.dev]
    resources: [drivers]
    resourceNames: [{{ quote .Values.driverName }}]
    verbs: [use]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "dragoman.clusterMetadata" (list . "driver-name") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ include "dragoman.name" . }}-driver-name}
subjects:
  - {kind: ServiceAccount, name: dragoman-releases, namespace: kube-system}
