# Generated from the settings classes by tools/docs.py. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: networks.dragoman.dev
spec:
  group: dragoman.dev
  scope: Cluster
  names:
    kind: Network
    plural: networks
    singular: network
    shortNames:
    - dnet
    categories:
    - dragoman
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Type
      type: string
      jsonPath: .spec.type
    - name: Parent
      type: string
      jsonPath: .spec.parent
    - name: Nodes
      type: string
      jsonPath: .status.nodesShown
    - name: Free
      type: integer
      jsonPath: .status.freeAddresses
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Message
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].message
    schema:
      openAPIV3Schema:
        description: 'A pod network. A container joins `lan` with `limits: {deviceclass.resource.kubernetes.io/lan: 1}`.'
        required:
        - spec
        type: object
        properties:
          spec:
            type: object
            description: 'A pod network. A container joins `lan` with `limits: {deviceclass.resource.kubernetes.io/lan: 1}`.'
            x-kubernetes-preserve-unknown-fields: true
            properties:
              type:
                type: string
                description: 'The pod''s link: `macvlan`, `ipvlan`, `vlan` or `bridge`, `sriov` for a VF, or `netdev` for
                  a whole NIC. For a plugin''s manager, its key under `deviceManagerConfigs`.'
                nullable: true
              parent:
                type: string
                description: 'The name of a link on the nodes: the parent, bridge, PF or NIC. Nodes without it do not offer
                  the Network.'
                nullable: true
              selectors:
                type: array
                description: 'Instead of `parent`: selectors of links, such as `[{defaultRoute: true}]` or `[{drivers: [mlx5_core]}]`.'
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                nullable: true
              vlan:
                pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                x-kubernetes-int-or-string: true
                description: The VLAN, from 1 to 4094; by default the untagged network.
                nullable: true
              mtu:
                pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                x-kubernetes-int-or-string: true
                description: The MTU in the pod. Pods avoid nodes whose parent or uplink has a smaller one. A PF is raised
                  to it, unless the node itself uses that PF.
                nullable: true
              vfCount:
                pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                x-kubernetes-int-or-string: true
                description: 'For `sriov`: how many VFs to create on a PF that has none.'
                nullable: true
              ranges:
                type: array
                description: IPv4 and IPv6 subnets, such as `192.0.2.0/24`, or parts of them, such as `192.0.2.200-192.0.2.250/24`.
                  A pod gets one address of each IP family that occurs here.
                items:
                  type: string
                nullable: true
              gateways:
                type: array
                description: At most one router in each subnet, as the next hop of `routes`. Only `fixed` gives a pod its
                  address.
                items:
                  type: string
                nullable: true
              exclude:
                type: array
                description: Addresses, networks and ranges (`FIRST-LAST`) that no pod gets, except through `fixed`.
                items:
                  type: string
                nullable: true
              stable:
                pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                minimum: 0
                maximum: 1
                x-kubernetes-preserve-unknown-fields: true
                description: '`true` keeps the addresses of a StatefulSet''s pod, a DaemonSet''s pod on its node, or a named
                  claim.'
                nullable: true
              fixed:
                type: array
                description: Addresses that only certain pods get, in place of one from `ranges`. The first item that matches
                  a pod counts.
                items:
                  type: object
                  description: Addresses that only certain pods get.
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    namespace:
                      type: string
                      description: The namespace of the pods. Whoever can create pods in it can take the addresses.
                      nullable: true
                    podLabels:
                      type: object
                      description: Only the pods that have all these labels. Each gets one of the addresses, and waits if
                        all are in use.
                      additionalProperties:
                        type: string
                      nullable: true
                    statefulSet:
                      type: string
                      description: Only the pods of this StatefulSet. Its pod 0 gets the first address, and pods beyond the
                        list use the ranges.
                      nullable: true
                    addresses:
                      type: array
                      description: Addresses and ranges (`FIRST-LAST`) anywhere in the subnets. A pod gets one of each IP
                        family in this list.
                      items:
                        type: string
                      nullable: true
                    mac:
                      type: string
                      description: The MAC of the pod's link, if the addresses are for one pod.
                      nullable: true
                    forwarding:
                      pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                      minimum: 0
                      maximum: 1
                      x-kubernetes-preserve-unknown-fields: true
                      description: '`true` lets these pods route the packets that arrive on the link, as a pod with a gateway''s
                        address must.'
                      nullable: true
                    failoverSeconds:
                      pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                      x-kubernetes-int-or-string: true
                      description: Lets further pods stand by, if the addresses are for one pod. These move to a ready standby
                        when their pod has been unready, or has not answered, for this many seconds (1 to 3600). The default
                        is the Network's value.
                      nullable: true
                nullable: true
              failoverSeconds:
                pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                x-kubernetes-int-or-string: true
                description: The `failoverSeconds` of the items of `fixed` that have none of their own (1 to 3600).
                nullable: true
              dhcp:
                pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                minimum: 0
                maximum: 1
                x-kubernetes-preserve-unknown-fields: true
                description: '`true` takes the IPv4 address from the network''s DHCP server.'
                nullable: true
              routes:
                type: array
                description: Routes over the link. Services and DNS stay on `eth0`, also with a default route.
                items:
                  type: object
                  description: A route over the pod's link.
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    destination:
                      type: string
                      description: A network, one address, or `default`.
                      nullable: true
                    gateway:
                      type: string
                      description: The next hop; by default the one in `gateways`, or for a default route the DHCP server's
                        router. With `0.0.0.0` or `::`, the destination is on the link. So it is without any router, except
                        that a default route is refused.
                      nullable: true
                    metric:
                      pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                      x-kubernetes-int-or-string: true
                      description: Of several routes to one destination, the one with the lowest number wins.
                      nullable: true
                    table:
                      pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                      x-kubernetes-int-or-string: true
                      description: The number of the routing table; by default the main table.
                      nullable: true
                nullable: true
              podIfName:
                type: string
                description: The interface's name in the pod; by default the Network's name, if that has at most 15 characters.
                nullable: true
              namespaces:
                type: array
                description: The namespaces whose pods may use the Network. Without this and `namespaceSelector`, all may.
                items:
                  type: string
                nullable: true
              namespaceSelector:
                type: object
                description: Further namespaces that may use the Network, by their labels. Whoever can label a namespace can
                  join.
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  matchLabels:
                    type: object
                    additionalProperties:
                      type: string
                    nullable: true
                    description: The labels that a namespace must have.
                  matchExpressions:
                    type: array
                    items:
                      type: object
                      description: A condition on one label. `In` and `NotIn` need values, the other operators take none.
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        key:
                          type: string
                          nullable: true
                        operator:
                          type: string
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                          - in
                          - notin
                          - exists
                          - doesnotexist
                          - IN
                          - NOTIN
                          - EXISTS
                          - DOESNOTEXIST
                          - Notin
                          - Doesnotexist
                          nullable: true
                        values:
                          type: array
                          items:
                            type: string
                          nullable: true
                    nullable: true
                    description: Further conditions on a namespace's labels, all of which must hold.
                nullable: true
              nodeSelector:
                type: object
                description: The nodes that offer the Network; by default all that have the parent.
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  matchLabels:
                    type: object
                    additionalProperties:
                      type: string
                    nullable: true
                    description: The labels that a node must have.
                  matchExpressions:
                    type: array
                    items:
                      type: object
                      description: A condition on one label. `In` and `NotIn` need values, the other operators take none.
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        key:
                          type: string
                          nullable: true
                        operator:
                          type: string
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                          - in
                          - notin
                          - exists
                          - doesnotexist
                          - IN
                          - NOTIN
                          - EXISTS
                          - DOESNOTEXIST
                          - Notin
                          - Doesnotexist
                          nullable: true
                        values:
                          type: array
                          items:
                            type: string
                          nullable: true
                    nullable: true
                    description: Further conditions on a node's labels, all of which must hold.
                nullable: true
              groupBy:
                type: string
                description: The key of the node label whose values `groups` lists, such as `example.com/rack`.
                nullable: true
              groups:
                type: array
                description: Nodes with their own parent, ranges and gateways. The other nodes use the Network's fields. If
                  the Network has no parent, or only groups have ranges, those nodes do not offer it.
                items:
                  type: object
                  description: Nodes on which the Network has another parent, or other addresses.
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    values:
                      type: array
                      description: The values that the label `groupBy` has on these nodes.
                      items:
                        type: string
                      nullable: true
                    parent:
                      type: string
                      description: Replaces the Network's `parent` or `selectors`.
                      nullable: true
                    ranges:
                      type: array
                      description: Replaces the Network's `ranges`.
                      items:
                        type: string
                      nullable: true
                    gateways:
                      type: array
                      description: The routers of these ranges. Pods reach the subnets of other groups through them.
                      items:
                        type: string
                      nullable: true
                nullable: true
              allowed:
                type: object
                description: 'The parameters that a claim may set, such as `{mac: {}, mtu: {max: 1500}}`; by default none.'
                x-kubernetes-preserve-unknown-fields: true
                nullable: true
              parameters:
                type: object
                description: 'Further claim parameters, such as `{rateLimit: {egress: 100M}}`.'
                x-kubernetes-preserve-unknown-fields: true
                nullable: true
              entry:
                type: object
                description: 'Further settings of the manager''s entry, such as `{mode: l3}` for ipvlan or `{create: true}`
                  for a bridge.'
                x-kubernetes-preserve-unknown-fields: true
                nullable: true
              entryList:
                type: string
                description: 'For a plugin''s manager whose descriptor has no `entry_list`: the key of the list of entries
                  in its settings.'
                nullable: true
              addressPool:
                type: object
                description: 'Further fields of the AddressPool, such as `{network: blue}` for a range that another wire uses
                  too.'
                x-kubernetes-preserve-unknown-fields: true
                nullable: true
            required:
            - type
          status:
            description: What the controller has observed.
            type: object
            properties:
              observedGeneration:
                type: integer
                format: int64
                description: The generation of the spec that this status describes.
              nodes:
                type: integer
                format: int64
                description: How many nodes offer a healthy device on which the MTU fits.
              selectedNodes:
                type: integer
                format: int64
                description: How many nodes have an agent, and match `nodeSelector`.
              freeAddresses:
                type: integer
                format: int64
                description: How many addresses of `ranges` are neither used nor reserved.
              nodesShown:
                type: string
                description: '`nodes` of `selectedNodes`, such as `2/3`.'
              lostNodes:
                type: array
                items:
                  type: string
                description: Up to three of the selected nodes that have stopped offering the Network.
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                    status:
                      type: string
                    reason:
                      type: string
                    message:
                      type: string
                    lastTransitionTime:
                      type: string
                    observedGeneration:
                      type: integer
                  required:
                  - type
                  - status
                  - reason
                  - lastTransitionTime
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                description: '`Ready` says whether pods can use the Network, or else why not. `Stalled`: its spec is refused.'
            default:
              observedGeneration: 0
