# Rendered from deploy/chart by `python -m tests.cluster manifests`. Do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: dragoman
  labels:
    pod-security.kubernetes.io/enforce: privileged
---
# Source: dragoman/templates/agent-access.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  namespace: "dragoman"
  name: dragoman-agent
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent
---
# Source: dragoman/templates/agent-access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: dragoman-agent
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent
rules:
  # Publish the node's devices.
  - apiGroups: [resource.k8s.io]
    resources: [resourceslices]
    verbs: [get, list, watch, create, update, delete]
  # Read a claim to prepare it.
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [get]
  # namespaceSelector: read the labels of a new claim's namespace.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Keep a named claim from further pods once its class no longer admits their namespace.
  - apiGroups: [resource.k8s.io]
    resources: [deviceclasses]
    verbs: [get]
  # Write device status: patch, or update before Kubernetes 1.34.
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims/status]
    verbs: [get, patch, update]
  # Since 1.36, device status is also authorized by driver name and by the node that the token is bound to.
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims/driver]
    resourceNames: ["net.dragoman.dev"]
    verbs: ["associated-node:patch", "associated-node:update"]
  # The Node owns its slices. Its labels become attributes, and the links with its addresses stay.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, watch]
  # keepClusterRoutes: find the ranges of pods and Services.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [networking.k8s.io]
    resources: [servicecidrs]
    verbs: [list]
  # The link with the route to the API servers stays too.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    resourceNames: [kubernetes]
    verbs: [get]
  # Find the claims of the node's pods, and what owns a pod.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
  # Read minReadySeconds, to end the old agent's standby in an upgrade.
  - apiGroups: [apps]
    resources: [daemonsets]
    resourceNames: [dragoman-agent]
    verbs: [get]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  # Apply the node's NodeConfig and report the result.
  - apiGroups: [dragoman.dev]
    resources: [nodeconfigs]
    verbs: [get, list, watch]
  - apiGroups: [dragoman.dev]
    resources: [nodeconfigs/status]
    verbs: [patch]
  # Add the entries of the fragments that select the node.
  - apiGroups: [dragoman.dev]
    resources: [configfragments]
    verbs: [list, watch]
  # Report the node's problems.
  - apiGroups: [dragoman.dev]
    resources: [nodereports]
    verbs: [create, patch]
  # Enforce network policies. Links that have rules follow them also after enforcement is turned off.
  - apiGroups: [k8s.cni.cncf.io]
    resources: [multi-networkpolicies]
    verbs: [list, watch]
  - apiGroups: [dragoman.dev]
    resources: [peersets]
    verbs: [list, watch]
  # Hold back a Network's new pod if the networks of its policy do not exist.
  - apiGroups: [dragoman.dev]
    resources: [networks]
    verbs: [get]
  - apiGroups: [k8s.cni.cncf.io]
    resources: [network-attachment-definitions]
    verbs: [get]
  - apiGroups: [resource.k8s.io]
    resources: [deviceclasses]
    verbs: [list]
  # Take and return blocks of address pools.
  - apiGroups: [dragoman.dev]
    resources: [addresspools]
    verbs: [get, list, watch]
  - apiGroups: [dragoman.dev]
    resources: [addressblocks]
    verbs: [get, list, watch, create, update, delete]
  # Hold and release stable addresses.
  - apiGroups: [dragoman.dev]
    resources: [addressreservations]
    verbs: [get, list, watch, create, update]
  - apiGroups: [k8s.cni.cncf.io]
    resources: [ipamclaims]
    verbs: [get]
  # Read maxSurge, with which a DaemonSet's pods cannot have stable addresses.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [get]
  # For pools that share their ranges with whereabouts.
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [ippools, overlappingrangeipreservations]
    verbs: [list, watch]
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [ippools]
    verbs: [create, update]
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [overlappingrangeipreservations]
    verbs: [create, delete]
---
# Source: dragoman/templates/agent-access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dragoman-agent
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dragoman-agent}
subjects:
  - kind: ServiceAccount
    name: dragoman-agent
    namespace: "dragoman"
---
# Source: dragoman/templates/agent-access.yaml
# What NodeRestriction does for kubelets: a token that is bound to a node, as a pod's is, writes that node's objects only.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-agent
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [resource.k8s.io, dragoman.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        resources: [resourceslices, addressblocks, addressreservations, nodereports, nodeconfigs/status]
  matchConditions:
    - name: is-the-agent
      expression: request.userInfo.username == "system:serviceaccount:dragoman:dragoman-agent"
    # A token from a Secret has no extra fields at all.
    - name: is-bound-to-a-node
      expression: has(request.userInfo.extra) && "authentication.kubernetes.io/node-name" in request.userInfo.extra
  variables:
    # A node asks another for a requested address by annotating its block, whose spec cannot change.
    - name: annotatesBlock
      expression: >-
        request.resource.resource == "addressblocks" && request.operation == "UPDATE" &&
        ["labels", "finalizers", "ownerReferences"].all(key, dyn(object).metadata[?key] == dyn(oldObject).metadata[?key])
    - name: nodes
      expression: request.userInfo.extra["authentication.kubernetes.io/node-name"]
    # The holders on other nodes, after and before the write.
    - name: others
      expression: >-
        [object, oldObject].map(o, o == null ? [] : [dyn(o.spec), dyn(o.spec).?second.orValue({})].filter(h,
        h.?nodeName.orValue("") != "" && !(h.nodeName in variables.nodes)).map(h,
        ["nodeName", "lease", "podName", "podUID", "instance"].map(key, string(h[?key].orValue("")))))
    # During a migration, a node adds or removes itself beside the other, and leaves that its addresses.
    - name: sharesReservation
      expression: >-
        request.resource.resource == "addressreservations" && request.operation == "UPDATE" &&
        (oldObject.spec.owner.kind in ["IPAMClaim", "VirtualMachineInstance"] ||
        oldObject.spec.owner.kind == "FixedAddress" && oldObject.spec.?instance.orValue("") != "") &&
        variables.others[0] == variables.others[1] &&
        object.spec.?addresses == oldObject.spec.?addresses &&
        "dragoman.dev/address-in-use" in dyn(object).metadata.?finalizers.orValue([])
  validations:
    # The blocks of stable addresses, and reservations that are not in use, belong to no node.
    - expression: >-
        request.resource.resource.startsWith("address") ?
        variables.annotatesBlock || variables.others.all(each, size(each) == 0) || variables.sharesReservation :
        [object, oldObject].all(o, o == null ||
        (request.resource.resource == "nodeconfigs" ? request.name : o.spec.?nodeName.orValue("")) in variables.nodes)
      messageExpression: '"the agent of a node writes " + request.resource.resource + " of that node only"'
      reason: Forbidden
    # Otherwise one node could take the name of another's report.
    - expression: >-
        request.resource.resource != "nodereports" || object == null ||
        object.metadata.name == object.spec.nodeName + "." + object.spec.driver
      message: a node report is named after its node and driver
      reason: Forbidden
---
# Source: dragoman/templates/agent-access.yaml
# Before Kubernetes 1.36, whoever may write a claim's status may write all of it, for every claim.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-agent-claims
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent-claims
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [resource.k8s.io]
        apiVersions: ["*"]
        operations: [UPDATE]
        resources: [resourceclaims/status]
  matchConditions:
    - name: is-the-agent
      expression: request.userInfo.username == "system:serviceaccount:dragoman:dragoman-agent"
  variables:
    - name: before
      expression: dyn(oldObject).?status.?devices.orValue([])
    - name: after
      expression: dyn(object).?status.?devices.orValue([])
    # Entries that were added, changed or removed. Their order means nothing.
    - name: changed
      expression: >-
        variables.after.filter(e, !(e in variables.before)) + variables.before.filter(e, !(e in variables.after))
    - name: nodes
      expression: request.userInfo.?extra[?"authentication.kubernetes.io/node-name"].orValue([])
    - name: terms
      expression: dyn(oldObject).?status.?allocation.?nodeSelector.?nodeSelectorTerms.orValue([])
  validations:
    - expression: >-
        [object, oldObject].all(o, dyn(o).?status.orValue({}).all(key,
        key == "devices" || dyn(object).?status[?key] == dyn(oldObject).?status[?key])) &&
        ["labels", "annotations", "finalizers", "ownerReferences"].all(key,
        dyn(object).metadata[?key] == dyn(oldObject).metadata[?key])
      message: an agent changes nothing of a claim but status.devices
      reason: Forbidden
    - expression: variables.changed.all(e, e.driver == "net.dragoman.dev")
      message: an agent changes device status of driver net.dragoman.dev only
      reason: Forbidden
    - expression: >-
        size(variables.changed) == 0 || size(variables.nodes) == 0 ||
        size(variables.terms) > 0 && variables.terms.all(t, t.?matchFields.orValue([]).exists(f,
        f.key == "metadata.name" && f.operator == "In" && f.values == variables.nodes))
      message: the agent of a node writes the status of claims allocated on that node only
      # A late write can find its claim on another node. Agents retry after Forbidden, and give up after Invalid.
      reason: Invalid
---
# Source: dragoman/templates/agent-access.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-agent
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent
spec:
  policyName: dragoman-agent
  validationActions: [Deny]
---
# Source: dragoman/templates/agent-access.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-agent-claims
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent-claims
spec:
  policyName: dragoman-agent-claims
  validationActions: [Deny]
