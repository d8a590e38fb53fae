{{- if include "dragoman.multusEnabled" . }}
{{- $coexists := include "dragoman.multusCoexists" . }}
{{- $maxLength := 8192 }}
{{- $forWebhooks := "write that network into the annotation in the pod's manifest" }}
{{- if $coexists }}
{{- $forWebhooks = print $forWebhooks ", and also list it in the chart value multus.leftToMultus. Multus then serves all networks of the pod" }}
{{- end }}
{{- if .Values.multus.namespaces }}
# Gives a pod with Multus's annotation a claim, whose template the controller creates. Applying it twice changes nothing.
# dragoman_multus/_pod/admission.py does the same in the sandbox, and names templates alike.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-convert") | nindent 2 }}
spec:
  {{- include "dragoman.multusNewPods" . | nindent 2 }}
  failurePolicy: Fail
  # Webhooks run later, and add annotations, limits and containers.
  reinvocationPolicy: IfNeeded
  matchConditions:
    {{- include "dragoman.multusConditions" . | nindent 4 }}
    # The validating policy refuses the others with a message.
    - name: is-not-too-long
      expression: >-
        ["k8s.v1.cni.cncf.io/networks", "multus.dragoman.dev/networks"].all(key,
        size(object.metadata.?annotations[?key].orValue("")) <= {{ $maxLength }})
    {{- if $coexists }}
    # A webhook that writes the annotation after it has moved does not know the networks that it would replace.
    - name: has-one-request
      expression: >-
        ["k8s.v1.cni.cncf.io/networks", "multus.dragoman.dev/networks"].map(key,
        object.metadata.?annotations[?key].orValue("")).filter(text, text != "").distinct().size() <= 1
    {{- end }}
  variables:
    {{- include "dragoman.multusNewPodVariables" . | nindent 4 }}
    - name: text
      expression: 'variables.theirs != "" ? variables.theirs : variables.ours'
    # The link of each sysctl, or "". In a name with dots, a slash stands for a dot in the name of the link.
    - name: sysctlLinks
      expression: >-
        object.spec.?securityContext.?sysctls.orValue([]).map(each, each.name.split(each.name.startsWith("net/") ? "/" : ".")).map(parts,
        size(parts) == 5 && parts[0] == "net" && parts[2] in ["conf", "neigh"] ? parts[3].replace("/", ".") : "")
    - name: words
      expression: variables.text.findAll("[A-Za-z0-9_.-]+")
    - name: sysctlIndexes
      expression: >-
        variables.sysctlLinks.transformList(index, link,
        !(link in ["", "all", "default", "lo", "eth0"]) && (link.matches("^net[0-9]+$") || link in variables.words), index)
    - name: sysctls
      expression: variables.movedSysctls + variables.sysctlIndexes.map(index, string(variables.sysctlLines[index])).join("")
    # The validating policy refuses what is too long.
    - name: hashed
      expression: 'size(variables.text + variables.sysctls) <= {{ $maxLength }} ? variables.text + variables.sysctls : ""'
    # CEL has no hash function. Each character and its position give a pseudo-random term of 50 bits.
    - name: template
      expression: |-
        "multus-" + string(variables.hashed.split("").transformList(position, character,
          (position * 128 + 2 + r'''"{}[],:/@ .-_0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ\+=*;'''
          .indexOf(character)) * 1583458089 % 2147483647
        ).map(x, x * x % 2147483629).map(x, x * x % 999999999999989).sum())
    - name: copied
      expression: >-
        {{ include "dragoman.multusCopiedClaim" . }}
    - name: terms
      expression: object.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([])
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          (size(object.metadata.?labels.orValue({})) > 0 ? [] : [JSONPatch{op: "add", path: "/metadata/labels", value: {}}]) +
          [JSONPatch{op: "add", path: "/metadata/labels/multus.dragoman.dev~1converted", value: "true"},
           JSONPatch{op: "add", path: "/metadata/annotations/multus.dragoman.dev~1networks", value: variables.text}] +
          (size(variables.limits) == 0 ? [] : [JSONPatch{
            op: "add", path: "/metadata/annotations/multus.dragoman.dev~1replaced-limits", value: variables.limits.join(",")
          }]) +
          [{{ if $coexists }}"k8s.v1.cni.cncf.io/networks", {{ end }}"k8s.v1.cni.cncf.io/network-status",
           "multus.dragoman.dev/default-network-status", "multus.dragoman.dev/requested-networks"
          ].filter(key, key in variables.annotations).map(key,
            JSONPatch{op: "remove", path: "/metadata/annotations/" + jsonpatch.escapeKey(key)})
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          size(variables.copied) > 0 ? variables.copied.map(index, JSONPatch{
            op: "replace", path: "/spec/resourceClaims/" + string(index) + "/resourceClaimTemplateName", value: variables.template
          }) : [{{ include "dragoman.celAppend" (list `"/spec/resourceClaims"` "object.spec.?resourceClaims"
            `{"name": "multus", "resourceClaimTemplateName": variables.template}`) }}]
    # The runtime would write the sysctls of an extra link before it exists. The controller puts them into the claim.
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          size(variables.sysctlIndexes) == 0 ? [] :
          [JSONPatch{op: "add", path: "/metadata/annotations/multus.dragoman.dev~1sysctls", value: variables.sysctls}] +
          {{ include "dragoman.multusRemoveSysctls" . }}
    # Only a container that references the claim is held back until the links are there.
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          variables.containers.filter(each, !each.resources.?claims.orValue([]).exists(claim, claim.name == "multus")).map(each,
            {{ include "dragoman.celAppend" (list `each.path + "/claims"` "each.resources.?claims" `{"name": "multus"}`) }})
    {{- with (.Values.plugins.numa).resources }}
    # The kubelet aligns a container's CPUs with its token, as it did with the device plugin's VFs.
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          variables.containers.map(each, ["limits", "requests"].map(part,
            variables.limits.filter(name, name in {{ toJson . }} && each.resources[?part][?name].hasValue()).map(name,
              JSONPatch{op: "copy", from: string(each.path) + "/" + part + "/" + jsonpatch.escapeKey(name),
                        path: string(each.path) + "/" + part + "/numa.dragoman.dev~1" + name.replace("/", "_")})
          ).flatten()).flatten()
    {{- end }}
    {{- include "dragoman.multusRemoveLimits" . | nindent 4 }}
    # Only the scheduler allocates claims. So nodeName becomes an affinity with the same effect.
    {{- $required := "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution" }}
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          !has(object.spec.nodeName) ? [] :
          (has(object.spec.affinity) ? [] : [JSONPatch{op: "add", path: "/spec/affinity", value: {}}]) +
          (object.spec.?affinity.?nodeAffinity.hasValue() ? [] :
            [JSONPatch{op: "add", path: "/spec/affinity/nodeAffinity", value: {}}]) +
          (size(variables.terms) > 0 ? [] : [JSONPatch{op: "add", path: "{{ $required }}", value: {"nodeSelectorTerms": [{}]}}]) +
          (size(variables.terms) > 0 ? variables.terms : dyn([{}])).transformList(index, term,
            {{ include "dragoman.celAppend" (list (printf `"%s/nodeSelectorTerms/" + string(index) + "/matchFields"` $required) "term.?matchFields"
              `{"key": dyn("metadata.name"), "operator": dyn("In"), "values": dyn([object.spec.nodeName])}`) }}) +
          [{{ include "dragoman.celAppend" (list `"/spec/tolerations"` "object.spec.?tolerations" `{"operator": "Exists", "effect": "NoSchedule"}`) }},
           JSONPatch{op: "remove", path: "/spec/nodeName"}]
---
{{ include "dragoman.multusBinding" (list . "multus-convert" "Mutating") }}
---
# `kubectl debug --copy-to` drops the annotations, so under Multus the copy has no extra links. With the claim, it would
# get the original's static addresses.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-copy") | nindent 2 }}
spec:
  {{- include "dragoman.multusNewPods" . | nindent 2 }}
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConditions:
    - name: has-only-the-claim
      expression: >-
        size({{ include "dragoman.multusCopiedClaim" . }}) > 0 &&
        !{{ include "dragoman.multusAsksForNetworks" . }}
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          ({{ include "dragoman.multusCopiedClaim" . }}.map(index, "/spec/resourceClaims/" + string(index)) +
          {{ include "dragoman.multusContainers" "object" }}.map(each,
            each.resources.?claims.orValue([]).transformList(index, claim, claim.name == "multus",
              string(each.path) + "/claims/" + string(index)).reverse()).flatten() +
          (object.metadata.?labels[?"multus.dragoman.dev/converted"].hasValue() ?
            ["/metadata/labels/multus.dragoman.dev~1converted"] : [])
          ).map(path, JSONPatch{op: "remove", path: path})
---
{{ include "dragoman.multusBinding" (list . "multus-copy" "Mutating") }}
---
# Refuses what could not be converted, or what a webhook has changed since.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-convert") | nindent 2 }}
spec:
  {{- include "dragoman.multusNewPods" . | nindent 2 }}
  matchConditions:
    {{- include "dragoman.multusConditions" . | nindent 4 }}
  variables:
    {{- include "dragoman.multusNewPodVariables" . | nindent 4 }}
  validations:
    - expression: size(variables.theirs) <= {{ $maxLength }} && size(variables.ours) <= {{ $maxLength }}
      message: the annotation k8s.v1.cni.cncf.io/networks is longer than {{ $maxLength }} characters
    - expression: size(variables.ours + variables.movedSysctls) <= {{ $maxLength }}
      message: >-
        the annotation k8s.v1.cni.cncf.io/networks and the sysctls of its links are together longer than {{ $maxLength }} characters
    - expression: variables.theirs == "" || variables.ours in ["", variables.theirs]
      message: >-
        the annotations k8s.v1.cni.cncf.io/networks and multus.dragoman.dev/networks differ: remove the second from a
        copied pod. If a webhook adds a network, {{ $forWebhooks }}
    - expression: >-
        variables.ours != "" && {{ if $coexists }}variables.theirs == "" && {{ end }}size(variables.limits) == 0 &&
        !has(object.spec.nodeName) && object.metadata.?labels[?"multus.dragoman.dev/converted"].orValue("") == "true" &&
        variables.containers.all(each, each.resources.?claims.orValue([]).exists(claim, claim.name == "multus"))
      message: >-
        the pod would start without its networks or get them twice, because a webhook added the annotation
        k8s.v1.cni.cncf.io/networks or changed the pod after its conversion. If it adds a network, {{ $forWebhooks }}
---
{{ include "dragoman.multusBinding" (list . "multus-convert" "Validating") }}
{{- if not $coexists }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-default") | nindent 2 }}
spec:
  {{- include "dragoman.multusNewPods" . | nindent 2 }}
  validations:
    - expression: >-
        object.spec.?hostNetwork.orValue(false) ||
        object.metadata.?annotations[?"v1.multus-cni.io/default-network"].orValue("") == ""
      message: v1.multus-cni.io/default-network needs Multus, because Dragoman does not replace eth0
---
{{ include "dragoman.multusBinding" (list . "multus-default" "Validating") }}
{{- end }}
{{- end }}
{{- if not (or $coexists (has "*" .Values.multus.namespaces)) }}
---
# Without Multus, nobody serves the pods of other namespaces.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-unserved") | nindent 2 }}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
    {{- with .Values.multus.namespaces }}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: {{ toJson . }}}
    {{- end }}
  matchConditions:
    {{- include "dragoman.multusConditions" . | nindent 4 }}
  validations:
    - expression: "false"
      message: >-
        the pod would start without the networks of its annotation k8s.v1.cni.cncf.io/networks, because Dragoman does
        not serve its namespace and multus.coexist says that Multus is gone; add the namespace to the chart value
        multus.namespaces, or remove the annotation; to join a Network, write the limit
        deviceclass.resource.kubernetes.io/NAME instead
---
{{ include "dragoman.multusBinding" (list . "multus-unserved" "Validating") }}
{{- end }}
---
# `kubectl apply` of an unchanged manifest brings back what the conversion removed, and KubeVirt patches the annotation.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-update") | nindent 2 }}
spec:
  {{- include "dragoman.multusChangedPods" "pods" | nindent 2 }}
  failurePolicy: Ignore
  reinvocationPolicy: IfNeeded
  variables:
    {{- include "dragoman.multusVariables" . | nindent 4 }}
    # multus.resources may have changed since, and the API server refuses any change to the limits of a pod.
    - name: limits
      expression: >-
        variables.allLimits.filter(name, ({{ include "dragoman.multusIsReplaced" . }} ||
        name in oldObject.metadata.?annotations[?"multus.dragoman.dev/replaced-limits"].orValue("").split(",")) &&
        !{{ include "dragoman.multusContainers" "oldObject" }}.exists(each, each.resources.?limits[?name].hasValue()))
    - name: sysctlIndexes
      expression: variables.sysctlLines.transformList(index, line, variables.movedSysctls.contains(line), index)
    - name: kept
      expression: oldObject.metadata.?annotations[?"k8s.v1.cni.cncf.io/networks"].orValue("")
  mutations:
    {{- include "dragoman.multusRemoveLimits" . | nindent 4 }}
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          {{ include "dragoman.multusRemoveSysctls" . }}
    {{- if $coexists }}
    # A changed request is kept where only the controller sees it, which writes an event. A pod can have had Multus's
    # key from its start, with a network that a webhook has added. Multus needs that for the pod's next sandbox.
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          !("k8s.v1.cni.cncf.io/networks" in variables.annotations) ||
          (variables.kept != "" && variables.kept == variables.theirs) ? [] :
          [JSONPatch{op: "move", from: "/metadata/annotations/k8s.v1.cni.cncf.io~1networks",
                     path: "/metadata/annotations/multus.dragoman.dev~1requested-networks"}] +
          (variables.theirs != variables.ours ? [] :
            [JSONPatch{op: "remove", path: "/metadata/annotations/multus.dragoman.dev~1requested-networks"}]) +
          (variables.kept in ["", variables.ours] ? [] :
            [JSONPatch{op: "add", path: "/metadata/annotations/k8s.v1.cni.cncf.io~1networks", value: variables.kept}])
    {{- end }}
---
{{ include "dragoman.multusBinding" (list . "multus-update" "Mutating") }}
---
# The controller and the policies know a converted pod by its label, and its networks by our annotation.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-update") | nindent 2 }}
spec:
  {{- include "dragoman.multusChangedPods" "pods" | nindent 2 }}
  validations:
    - expression: >-
        object.metadata.?annotations[?"multus.dragoman.dev/networks"] ==
        oldObject.metadata.?annotations[?"multus.dragoman.dev/networks"] &&
        object.metadata.?labels[?"multus.dragoman.dev/converted"] == oldObject.metadata.?labels[?"multus.dragoman.dev/converted"]
      message: >-
        the label multus.dragoman.dev/converted and the annotation multus.dragoman.dev/networks cannot change: to give the
        pod other networks, recreate the pod
    - expression: >-
        object.metadata.?annotations[?"multus.dragoman.dev/sysctls"] == oldObject.metadata.?annotations[?"multus.dragoman.dev/sysctls"]
      message: "the annotation multus.dragoman.dev/sysctls cannot change: to give the pod other sysctls, recreate the pod"
    {{- if $coexists }}
    # Multus would attach these networks at the pod's next sandbox, beside the links of the claim.
    - expression: >-
        object.metadata.?annotations[?"k8s.v1.cni.cncf.io/networks"].orValue("") in
        ["", oldObject.metadata.?annotations[?"k8s.v1.cni.cncf.io/networks"].orValue("")]
      message: Multus would attach the annotation k8s.v1.cni.cncf.io/networks beside the pod's links; recreate the pod
    {{- end }}
---
{{ include "dragoman.multusBinding" (list . "multus-update" "Validating") }}
{{- if $coexists }}
---
# Multus writes a network-status with only the default network, and Rook reads the first one that appears.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "multus-divert") | nindent 2 }}
spec:
  {{- include "dragoman.multusChangedPods" "pods/status" | nindent 2 }}
  failurePolicy: Ignore
  reinvocationPolicy: Never
  matchConditions:
    - name: writes-network-status
      expression: >-
        !(object.metadata.?annotations[?"k8s.v1.cni.cncf.io/network-status"].orValue("") in
        ["", oldObject.metadata.?annotations[?"k8s.v1.cni.cncf.io/network-status"].orValue("")])
    - name: is-not-the-agent
      expression: request.userInfo.username != "system:serviceaccount:{{ .Release.Namespace }}:{{ include "dragoman.name" . }}-agent"
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{op: "move", from: "/metadata/annotations/k8s.v1.cni.cncf.io~1network-status",
                     path: "/metadata/annotations/multus.dragoman.dev~1default-network-status"}] +
          oldObject.metadata.?annotations[?"k8s.v1.cni.cncf.io/network-status"].optMap(kept,
            [JSONPatch{op: "add", path: "/metadata/annotations/k8s.v1.cni.cncf.io~1network-status", value: kept}]).orValue([])
---
{{ include "dragoman.multusBinding" (list . "multus-divert" "Mutating") }}
{{- end }}
{{- end }}
