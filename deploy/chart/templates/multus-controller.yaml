{{- if include "dragoman.multusEnabled" . }}
{{- $label := "multus.dragoman.dev/driver" }}
{{- $status := "multus.dragoman.dev/status" }}
# RBAC cannot select by label or by a name's prefix, so the controller's role covers other drivers' objects too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "controller") | nindent 2 }}
spec:
  matchConstraints:
    resourceRules:
      # The status of a pool is a subresource, which the controller writes for every pool.
      - apiGroups: [resource.k8s.io, dragoman.dev, k8s.cni.cncf.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        resources:
          [deviceclasses, resourceclaimtemplates, resourceclaims, configfragments, addresspools, network-attachment-definitions]
  matchConditions:
    - name: is-the-controller
      expression: request.userInfo.username == "system:serviceaccount:{{ .Release.Namespace }}:{{ include "dragoman.name" . }}-controller"
    {{- if include "dragoman.networkEnabled" . }}
    # The policy for Networks checks those.
    - name: is-not-of-a-network
      expression: >-
        !({{ include "dragoman.isOfNetwork" . | indent 8 | trim }})
    {{- end }}
  variables:
    - name: resource
      expression: request.resource.resource
    - name: before
      expression: dyn(oldObject).metadata.?annotations.orValue({})
    - name: after
      expression: dyn(object).metadata.?annotations.orValue({})
    - name: generatedNames
      expression: >-
        {"deviceclasses": "^multus[.]", "configfragments": "^multus[.]", "addresspools": "(^|-)[0-9a-f]{10}$",
        "resourceclaimtemplates": "^multus-[0-9]+$"}
    # An object that has lost the label is known by its annotation, and is repaired or replaced.
    - name: wasGenerated
      expression: >-
        dyn(oldObject).metadata.?labels[?{{ quote $label }}].hasValue() ?
        dyn(oldObject).metadata.labels[{{ quote $label }}] == {{ quote .Values.driverName }} :
        (variables.resource == "resourceclaimtemplates" ? "multus.dragoman.dev/claim-hash" : "multus.dragoman.dev/definition")
        in variables.before
    - name: claim
      expression: 'request.operation == "CREATE" ? dyn(object) : dyn(oldObject)'
    - name: requests
      expression: variables.claim.spec.?devices.?requests.orValue([])
  validations:
    - expression: >-
        !(variables.resource in variables.generatedNames) ||
        request.name.matches(variables.generatedNames[variables.resource]) &&
        (oldObject == null || variables.wasGenerated) &&
        (object == null || dyn(object).metadata.?labels[?{{ quote $label }}].orValue("") == {{ quote .Values.driverName }})
      messageExpression: >-
        "the controller writes only the " + variables.resource + " that it generates, which have a generated name and " +
        "the label {{ $label }}={{ .Values.driverName }}"
      reason: Forbidden
    - expression: >-
        variables.resource != "network-attachment-definitions" || request.operation == "UPDATE" &&
        dyn(object).?spec == dyn(oldObject).?spec &&
        ["labels", "finalizers", "ownerReferences"].all(key, dyn(object).metadata[?key] == dyn(oldObject).metadata[?key]) &&
        [variables.before, variables.after].all(each, each.all(key,
        key == {{ quote $status }} || variables.before[?key] == variables.after[?key]))
      message: the controller changes nothing of a definition but the annotation {{ $status }}
      reason: Forbidden
    - expression: >-
        variables.resource != "resourceclaims" || request.operation != "UPDATE" &&
        !variables.claim.?status.?allocation.hasValue() &&
        variables.claim.metadata.?annotations[?"resource.kubernetes.io/pod-claim-name"].orValue("") == "multus" &&
        variables.claim.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == "Pod") &&
        dyn(variables.requests) != null && size(variables.requests) > 0 &&
        variables.requests.all(each, each.?firstAvailable.orValue([each.?exactly.orValue({})]).all(choice,
        choice.?deviceClassName.orValue("").startsWith("multus.")))
      message: the controller creates and deletes only unallocated claims for the networks of converted pods
      reason: Forbidden
---
{{ include "dragoman.multusBinding" (list . "controller" "Validating") }}
{{- end }}
