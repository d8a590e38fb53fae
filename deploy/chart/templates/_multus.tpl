{{/* Not empty if multus.namespaces is set, even to an empty list. */}}
{{- define "dragoman.multusEnabled" -}}
{{ if kindIs "slice" (.Values.multus).namespaces }}true{{ end }}
{{- end }}

{{/* Not empty if Multus may still run. */}}
{{- define "dragoman.multusCoexists" -}}
{{ if dig "coexist" true (.Values.multus | default dict) }}true{{ end }}
{{- end }}

{{/* Takes (list $ COMPONENT KIND), where KIND is Mutating or Validating. */}}
{{- define "dragoman.multusBinding" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: {{ last . }}AdmissionPolicyBinding
metadata:
  {{- include "dragoman.clusterMetadata" (initial .) | nindent 2 }}
spec:
  policyName: {{ include "dragoman.name" (first .) }}-{{ index . 1 }}
  {{- if eq (last .) "Validating" }}
  validationActions: [Deny]
  {{- end }}
{{- end }}

{{- define "dragoman.multusNewPods" -}}
matchConstraints:
  resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
  {{- if not (has "*" .Values.multus.namespaces) }}
  namespaceSelector:
    matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson .Values.multus.namespaces }}}
  {{- end }}
{{- end }}

{{/* Takes pods or pods/status. It covers all namespaces, because a converted pod may outlive its namespace's entry. */}}
{{- define "dragoman.multusChangedPods" -}}
matchConstraints:
  resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [{{ . }}]}
  objectSelector:
    matchLabels: {multus.dragoman.dev/converted: "true"}
{{- end }}

{{- define "dragoman.multusAsksForNetworks" -}}
["k8s.v1.cni.cncf.io/networks", "multus.dragoman.dev/networks"].exists(key, !object.metadata.?annotations[?key].orValue("").matches(r"^\s*(\[\s*\]|null)?\s*$"))
{{- end }}

{{/* The match conditions of a pod to convert. They cannot fail, so other pods do not depend on the policies. */}}
{{- define "dragoman.multusConditions" -}}
# A copy of a converted pod may have only our key.
- name: asks-for-networks
  expression: >-
    {{ include "dragoman.multusAsksForNetworks" . }}
# Multus is not called for a pod in the host's network, and a static pod cannot have claims.
- name: can-have-networks
  expression: >-
    !object.spec.?hostNetwork.orValue(false) && !object.metadata.?annotations[?"kubernetes.io/config.mirror"].hasValue()
{{- with .Values.multus.leftToMultus }}
- name: is-not-left-to-multus
  expression: >-
    !{{ include "dragoman.multusNamesNetwork" . }}
{{- end }}
{{- if include "dragoman.multusCoexists" . }}
# Longhorn deletes a pod whose annotation or nodeName is not as it wrote it.
- name: is-not-longhorns
  expression: >-
    !object.metadata.?labels.orValue({}).exists(key, key.startsWith("longhorn.io/")) &&
    !{{ include "dragoman.multusNamesInterface" "lhnet[12]" }}
{{- end }}
{{- end }}

{{/* Takes object or oldObject, and returns CEL: the path and the resources of each container. */}}
{{- define "dragoman.multusContainers" -}}
["initContainers", "containers"].map(kind, dyn({{ . }}.spec)[?kind].orValue([]).transformList(index, container, {"path": dyn("/spec/" + kind + "/" + string(index) + "/resources"), "resources": container.?resources.orValue({})})).flatten()
{{- end }}

{{/* CEL: the index of the claim that an earlier conversion added, in a list. */}}
{{- define "dragoman.multusCopiedClaim" -}}
object.spec.?resourceClaims.orValue([]).transformList(index, claim, claim.name == "multus" && claim.?resourceClaimTemplateName.orValue("").matches("^multus-[0-9]+$"), index)
{{- end }}

{{/* CEL: whether the resource `name` is replaced. KubeVirt's marker only says which nodes have a bridge, as we do. */}}
{{- define "dragoman.multusIsReplaced" -}}
{{- /* CEL cannot infer the type of an empty list. */ -}}
(name in {{ toJson (.Values.multus.resources | default (list "")) }} || name.startsWith("bridge.network.kubevirt.io/"))
{{- end }}

{{- define "dragoman.multusVariables" -}}
- name: annotations
  expression: object.metadata.?annotations.orValue({})
- name: theirs
  expression: variables.annotations[?"k8s.v1.cni.cncf.io/networks"].orValue("")
- name: ours
  expression: variables.annotations[?"multus.dragoman.dev/networks"].orValue("")
- name: movedSysctls
  expression: variables.annotations[?"multus.dragoman.dev/sysctls"].orValue("")
- name: sysctlLines
  expression: object.spec.?securityContext.?sysctls.orValue([]).map(each, string(each.name) + "=" + each.?value.orValue("") + "\n")
- name: containers
  expression: >-
    {{ include "dragoman.multusContainers" "object" }}
- name: allLimits
  expression: variables.containers.map(each, each.resources.?limits.orValue({}).map(name, string(name))).flatten().distinct().sort()
{{- end }}

{{- define "dragoman.multusNewPodVariables" -}}
{{ include "dragoman.multusVariables" . }}
- name: limits
  expression: >-
    variables.allLimits.filter(name, {{ include "dragoman.multusIsReplaced" . }})
{{- end }}

{{/* CEL: the patches that remove the sysctls at variables.sysctlIndexes. */}}
{{- define "dragoman.multusRemoveSysctls" -}}
variables.sysctlIndexes.reverse().map(index, JSONPatch{op: "remove", path: "/spec/securityContext/sysctls/" + string(index)})
{{- end }}

{{- define "dragoman.multusRemoveLimits" -}}
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      variables.containers.map(each, ["limits", "requests"].map(part,
        variables.limits.filter(name, each.resources[?part][?name].hasValue()).map(name,
          each.path + "/" + part + "/" + jsonpatch.escapeKey(name)))
      ).flatten(2).map(path, JSONPatch{op: "remove", path: path})
{{- end }}

{{/*
Takes (list PATH LIST VALUE), all in CEL, and returns the patch that appends to an optional list. A patch cannot hold
the list's present items, because the API server does not convert them back to JSON.
*/}}
{{- define "dragoman.celAppend" -}}
(size({{ index . 1 }}.orValue([])) > 0 ? JSONPatch{op: "add", path: {{ first . }} + "/-", value: {{ last . }}} : JSONPatch{op: "add", path: {{ first . }}, value: [{{ last . }}]})
{{- end }}
