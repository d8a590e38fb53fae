# Rendered from deploy/chart by `python -m tests.cluster manifests`. Do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: dragoman
  labels:
    pod-security.kubernetes.io/enforce: privileged
---
# Source: dragoman/templates/controller-access.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  namespace: "dragoman"
  name: dragoman-controller
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: controller
---
# Source: dragoman/templates/controller-access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: dragoman-controller
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: controller
rules:
  # Count what is published, allocated and tainted.
  - apiGroups: [resource.k8s.io]
    resources: [resourceslices, resourceclaims, devicetaintrules]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  # pool-status: answer requests, and delete them when they expire.
  - apiGroups: [resource.k8s.io, resource.dragoman.dev]
    resources: [resourcepoolstatusrequests]
    verbs: [list, watch, delete]
  - apiGroups: [resource.k8s.io, resource.dragoman.dev]
    resources: [resourcepoolstatusrequests/status]
    verbs: [update]
  # cluster-config: write a NodeConfig for each selected node.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  - apiGroups: [dragoman.dev]
    resources: [clusterconfigs]
    verbs: [get, list, watch]
  - apiGroups: [dragoman.dev]
    resources: [clusterconfigs/status]
    verbs: [patch, update]
  - apiGroups: [dragoman.dev]
    resources: [nodeconfigs]
    verbs: [get, list, watch, create, update, delete]
  # endpoints: list the pods of annotated Services in EndpointSlices.
  - apiGroups: [""]
    resources: [services, pods]
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch, create, update, delete]
  # Leave out the pods whose links are dead.
  - apiGroups: [dragoman.dev]
    resources: [nodereports]
    verbs: [list, watch]
  # addresses: report the usage of pools, and keep the nodes' own addresses out of them.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  - apiGroups: [dragoman.dev]
    resources: [addresspools, addressblocks]
    verbs: [list, watch]
  # Confirm that a pool is no longer stable, before its reservations are freed.
  - apiGroups: [dragoman.dev]
    resources: [addresspools]
    verbs: [get]
  - apiGroups: [dragoman.dev]
    resources: [addresspools/status]
    verbs: [patch, update]
  # Keep the blocks of a deleted Node from the garbage collector, and free them later.
  - apiGroups: [dragoman.dev]
    resources: [addressblocks]
    verbs: [get, update, delete]
  # Free stable addresses whose owner or node is gone, and keep their blocks.
  - apiGroups: [dragoman.dev]
    resources: [addressreservations]
    verbs: [get, list, watch, update, delete]
  - apiGroups: [dragoman.dev]
    resources: [addressblocks]
    verbs: [create]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
  # Follow the pods of a namespace in which a fixed address has a standby, or is free.
  - apiGroups: [""]
    resources: [pods]
    verbs: [watch]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  - apiGroups: [apps]
    resources: [statefulsets, daemonsets]
    verbs: [get]
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [get]
  # Show the addresses of an IPAMClaim in its status, and free them when it is deleted.
  - apiGroups: [k8s.cni.cncf.io]
    resources: [ipamclaims]
    verbs: [get, list, watch]
  - apiGroups: [k8s.cni.cncf.io]
    resources: [ipamclaims/status]
    verbs: [update]
  # Keep whereabouts from assigning stable addresses.
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [ippools, overlappingrangeipreservations]
    verbs: [list, watch]
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [ippools]
    verbs: [create, update]
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [overlappingrangeipreservations]
    verbs: [create, delete]
  # policy: resolve the peers of network policies, and report what is not enforced, also while enforcement is off.
  - apiGroups: [k8s.cni.cncf.io]
    resources: [multi-networkpolicies, network-attachment-definitions]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [pods, namespaces]
    verbs: [list, watch]
  - apiGroups: [resource.k8s.io]
    resources: [deviceclasses]
    verbs: [list, watch]
  - apiGroups: [dragoman.dev]
    resources: [networks]
    verbs: [list, watch]
  - apiGroups: [dragoman.dev]
    resources: [peersets]
    verbs: [list, watch, create, patch, delete]
  # network: generate the class, fragment and pool of each Network, and say whether nodes offer it.
  - apiGroups: [dragoman.dev]
    resources: [networks, nodereports]
    verbs: [list, watch]
  - apiGroups: [dragoman.dev]
    resources: [networks/status]
    verbs: [update]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [servicecidrs]
    verbs: [list, watch]
  # Keep pods from the addresses of LoadBalancer Services.
  - apiGroups: [""]
    resources: [services]
    verbs: [list, watch]
  - apiGroups: [resource.k8s.io]
    resources: [deviceclasses]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [dragoman.dev]
    resources: [configfragments, addresspools]
    verbs: [get, list, watch, create, update, delete]
  # Keep an outdated device only on the nodes whose pods use it.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
# Source: dragoman/templates/controller-access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dragoman-controller
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: controller
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dragoman-controller}
subjects:
  - kind: ServiceAccount
    name: dragoman-controller
    namespace: "dragoman"
---
# Source: dragoman/templates/controller-access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  namespace: "dragoman"
  name: dragoman-controller
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: controller
rules:
  # Leader election.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [dragoman-controller]
    verbs: [get, update]
  # RBAC cannot limit a creation by name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
# Source: dragoman/templates/controller-access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  namespace: "dragoman"
  name: dragoman-controller
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: controller
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: dragoman-controller}
subjects:
  - kind: ServiceAccount
    name: dragoman-controller
    namespace: "dragoman"
---
# Source: dragoman/templates/network-controller.yaml
# RBAC cannot select by label, so the controller's role covers hand-written objects and those of other drivers too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-networks
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: networks
spec:
  matchConstraints:
    resourceRules:
      # The status of a pool is a subresource, which the controller writes for every pool.
      - apiGroups: [resource.k8s.io, dragoman.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        resources: ["deviceclasses","configfragments","addresspools"]
  matchConditions:
    - name: is-the-controller
      expression: request.userInfo.username == "system:serviceaccount:dragoman:dragoman-controller"
  validations:
    - expression: >-
        (object == null || dyn(object).metadata.?labels[?"network.dragoman.dev/driver"].orValue("") == "net.dragoman.dev") &&
        (oldObject == null || dyn(oldObject).metadata.?labels[?"network.dragoman.dev/driver"].orValue("") == "net.dragoman.dev")
      message: >-
        the controller writes only the objects that it generates from Networks, which have the label
        network.dragoman.dev/driver=net.dragoman.dev
      reason: Forbidden
    # Such a class could take the pods that ask for another driver's resource, such as GPUs.
    - expression: object == null || !dyn(object).?spec.?extendedResourceName.hasValue()
      message: the controller gives the class of a Network no extendedResourceName
      reason: Forbidden
---
# Source: dragoman/templates/network-controller.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-networks
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: networks
spec:
  policyName: dragoman-networks
  validationActions: [Deny]
