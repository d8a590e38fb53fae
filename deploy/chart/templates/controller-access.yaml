{{- $name := print (include "dragoman.name" .) "-controller" }}
{{- if .Values.controller.enabled -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "dragoman.metadata" (list . "controller") | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "dragoman.clusterMetadata" (list . "controller") | nindent 2 }}
rules:
  # Count what is published, allocated and tainted.
  - apiGroups: [resource.k8s.io]
    resources: [resourceslices, resourceclaims, devicetaintrules]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  {{- if dig "pool-status" "enabled" true .Values.plugins }}
  # pool-status: answer requests, and delete them when they expire.
  - apiGroups: [resource.k8s.io, resource.dragoman.dev]
    resources: [resourcepoolstatusrequests]
    verbs: [list, watch, delete]
  - apiGroups: [resource.k8s.io, resource.dragoman.dev]
    resources: [resourcepoolstatusrequests/status]
    verbs: [update]
  {{- end }}
  {{- if dig "cluster-config" "enabled" true .Values.plugins }}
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
  {{- end }}
  {{- if dig "endpoints" "enabled" true .Values.plugins }}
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
  {{- end }}
  {{- if dig "addresses" "enabled" true .Values.plugins }}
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
  {{- if dig "addresses" "writeWhereabouts" true .Values.plugins }}
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [ippools]
    verbs: [create, update]
  - apiGroups: [whereabouts.cni.cncf.io]
    resources: [overlappingrangeipreservations]
    verbs: [create, delete]
  {{- end }}
  {{- end }}
  {{- if dig "policy" "enabled" true .Values.plugins }}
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
  {{- end }}
  {{- if include "dragoman.networkEnabled" . }}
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
  {{- end }}
  {{- if include "dragoman.multusEnabled" . }}
  # multus: translate definitions and annotate them with the result, and create the templates that converted pods name.
  - apiGroups: [k8s.cni.cncf.io]
    resources: [network-attachment-definitions]
    verbs: [list, watch, update]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  - apiGroups: [resource.k8s.io]
    resources: [deviceclasses, resourceclaimtemplates]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [dragoman.dev]
    resources: [configfragments, addresspools]
    verbs: [get, list, watch, create, update, delete]
  # Replace the outdated claim of a waiting pod.
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [create, delete]
  # Keep an outdated device only on the nodes whose pods use it.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  # Say why no node offers a network.
  - apiGroups: [dragoman.dev]
    resources: [nodereports]
    verbs: [list, watch]
  # Keep the count of VFs out of claims that Kueue may refuse for it.
  - apiGroups: [kueue.x-k8s.io]
    resources: [localqueues]
    verbs: [list, watch]
  # Find quotas for the resources that converted pods no longer request.
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [list, watch]
  {{- end }}
  {{- include "dragoman.pluginRules" (list . "controller") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "dragoman.clusterMetadata" (list . "controller") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}}
{{ include "dragoman.subjects" (list . "controller") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "dragoman.metadata" (list . "controller") | nindent 2 }}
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
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "dragoman.metadata" (list . "controller") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
{{ include "dragoman.subjects" (list . "controller") }}
{{- end }}
