{{- if .Values.admission.enabled -}}
# The scheduler takes what a claim asks of the device vf-count from the node's free VFs, and no quota for VFs sees it.
# Any class may select that device, so the policy goes by the names of its capacities. Converted manifests use the
# count too, so it does not depend on multus.namespaces.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  {{- include "dragoman.clusterMetadata" (list . "vf-count") | nindent 2 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [resourceclaims, resourceclaimtemplates]
  {{- $requests := "dyn(object).?spec.?devices.?requests.or(dyn(object).?spec.?spec.?devices.?requests).orValue([])" }}
  {{- $choices := "(has(each.exactly) ? [each.exactly] : each.?firstAvailable.orValue([]))" }}
  {{- $isCount := printf `name.startsWith("vfs_") || name.startsWith("%s/vfs_")` .Values.driverName }}
  # This cannot fail, so other claims do not depend on the policy.
  matchConditions:
    - name: asks-for-the-count
      expression: >-
        {{ $requests }}
        .exists(each, {{ $choices }}.exists(choice,
        choice.?capacity.?requests.orValue({}).exists(name, {{ $isCount }})))
  variables:
    # Each request as the list of its alternatives.
    - name: requests
      expression: >-
        {{ $requests }}
        .map(each, {{ $choices }})
    - name: amounts
      expression: >-
        variables.requests.map(choices, choices.map(choice,
        choice.?capacity.?requests.orValue({}).filter(name, {{ $isCount }})
        .map(name, quantity(string(choice.capacity.requests[name])))))
    # A fraction blocks a whole VF, and a negative amount would hide others in the sum.
    - name: areWhole
      expression: >-
        variables.amounts.all(choices, choices.all(amounts, amounts.all(amount, amount.isInteger() && amount.asInteger() >= 0)))
    - name: counted
      expression: >-
        variables.amounts.map(choices, choices.map(amounts, amounts.map(amount, amount.asInteger()).sum()).max()).sum()
    # The fewest that the claim can get. With allocationMode All, that is one.
    - name: devices
      expression: >-
        variables.requests.map(choices, choices.map(choice, choice.deviceClassName == "multus.vf-count" ||
        choice.?capacity.?requests.orValue({}).exists(name, {{ $isCount }})
        ? 0 : int(choice.?count.orValue(1))).min()).sum()
  validations:
    - expression: variables.areWhole
      message: a capacity whose name starts with vfs_ counts VFs, so ask for a whole number of it
    - expression: "!variables.areWhole || variables.counted <= variables.devices"
      messageExpression: >-
        "the claim's count of VFs (the capacities vfs_*) is " + string(variables.counted) + ", but the number of its " +
        "other devices can be as low as " + string(variables.devices) + ". The rest would be blocked for all other " +
        "pods: count only the VFs that this claim requests"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  {{- include "dragoman.clusterMetadata" (list . "vf-count") | nindent 2 }}
spec:
  policyName: {{ include "dragoman.name" . }}-vf-count
  validationActions: [Deny]
{{- end }}
