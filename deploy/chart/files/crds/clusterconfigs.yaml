# Generated from the settings classes by tools/docs.py. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterconfigs.dragoman.dev
spec:
  group: dragoman.dev
  scope: Cluster
  names:
    kind: ClusterConfig
    plural: clusterconfigs
    singular: clusterconfig
    shortNames:
    - dcc
    categories:
    - dragoman
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Nodes
      type: integer
      jsonPath: .status.nodes
    - name: Applied
      type: integer
      jsonPath: .status.appliedNodes
    - name: State
      type: string
      jsonPath: .status.conditions[?(@.type=="Applied")].reason
    - name: Healthy
      type: string
      jsonPath: .status.conditions[?(@.type=="Healthy")].status
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Message
      type: string
      jsonPath: .status.conditions[?(@.status=="False")].message
    schema:
      openAPIV3Schema:
        description: Settings for a group of nodes.
        type: object
        properties:
          spec:
            type: object
            description: Settings for a group of nodes.
            x-kubernetes-preserve-unknown-fields: true
            properties:
              nodeSelector:
                type: object
                description: The nodes to configure. An empty or missing selector matches all nodes.
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  matchLabels:
                    type: object
                    additionalProperties:
                      type: string
                    nullable: true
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
                nullable: true
              spec:
                type: object
                description: Copied unchanged into the NodeConfig of each selected node.
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  driverName:
                    type: string
                    description: Name of the DRA driver in slices, classes and parameters. Cannot change while claims are
                      prepared.
                    nullable: true
                  draRegistrationRetryInterval:
                    pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                      ?){1,5})$
                    x-kubernetes-preserve-unknown-fields: true
                    description: Seconds between attempts to register with the kubelet.
                    nullable: true
                  draRegistrationTimeout:
                    pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                      ?){1,5})$
                    x-kubernetes-preserve-unknown-fields: true
                    description: Seconds allowed for each attempt to register.
                    nullable: true
                  draRegistrationMaxAttempts:
                    pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                    x-kubernetes-int-or-string: true
                    description: Attempts before the agent reports that it is not registered.
                    nullable: true
                  deviceManagerConfigs:
                    type: object
                    description: One section for each device manager. A misspelt name is an error. Any other unknown section
                      is only reported.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      bond:
                        type: object
                        description: Settings of the bond manager.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          bonds:
                            type: array
                            description: The bond devices to offer. Each needs its own name.
                            items:
                              type: object
                              description: The right to build bonds. A claim chooses their members and mode.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                name:
                                  type: string
                                  description: A DNS label that names the devices, and is their attribute `entry`.
                                  nullable: true
                                count:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: How many bonds the node's pods can have.
                                  nullable: true
                                shared:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Offer one device for all bonds. If false, offer `count` devices, which need
                                    no `DRAConsumableCapacity`.
                                  nullable: true
                            nullable: true
                        nullable: true
                      bridge:
                        type: object
                        description: Settings of the bridge manager.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          bridges:
                            type: array
                            description: The bridges to offer, each as one shared device with its own name.
                            items:
                              type: object
                              description: One shared device, whose claims get ports of one bridge.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                name:
                                  type: string
                                  description: A DNS label that names the device, and is its attribute `entry`.
                                  nullable: true
                                ifName:
                                  type: string
                                  description: The bridge; by default `name`. Several entries may use one bridge.
                                  nullable: true
                                create:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Create the bridge for its first claim if it does not exist.
                                  nullable: true
                                count:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: How many claims the device serves.
                                  nullable: true
                                vlans:
                                  type: array
                                  description: The VLAN ids, or ranges such as "200-299", that claims may use.
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                optional:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Do not warn on a node without the bridge.
                                  nullable: true
                            nullable: true
                        nullable: true
                      dummy:
                        type: object
                        description: Settings of the dummy manager.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          count:
                            pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                            x-kubernetes-int-or-string: true
                            description: Number of devices.
                            nullable: true
                          linkKind:
                            type: string
                            description: Kind of link to create; `ifb` works on kernels without dummy links.
                            nullable: true
                        nullable: true
                      ipvlan:
                        type: object
                        description: Settings of the ipvlan manager.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          ifaces:
                            type: array
                            description: The parent interfaces. To list one several times, give its entries names.
                            items:
                              type: object
                              description: One parent of ipvlan links.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                parentIfName:
                                  type: string
                                  description: The NIC, bond or bridge that the links are created on.
                                  nullable: true
                                selectors:
                                  type: array
                                  description: 'Instead of `parentIfName`: every link that one of these matches is a parent.'
                                  items:
                                    type: object
                                    description: Selects the interfaces that match one value of every field given.
                                    x-kubernetes-preserve-unknown-fields: true
                                    properties:
                                      ifNames:
                                        type: array
                                        description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                        items:
                                          type: string
                                        nullable: true
                                      drivers:
                                        type: array
                                        description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such
                                          as `veth`.
                                        items:
                                          type: string
                                        nullable: true
                                      vendorIDs:
                                        type: array
                                        description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                        items:
                                          type: string
                                        nullable: true
                                      deviceIDs:
                                        type: array
                                        description: PCI device IDs in quotes, such as `"0x1021"`.
                                        items:
                                          type: string
                                        nullable: true
                                      pciAddrs:
                                        type: array
                                        description: PCI addresses, such as `0000:3b:00.1`.
                                        items:
                                          type: string
                                        nullable: true
                                      macs:
                                        type: array
                                        description: MAC addresses, current or permanent.
                                        items:
                                          type: string
                                        nullable: true
                                      defaultRoute:
                                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                        minimum: 0
                                        maximum: 1
                                        x-kubernetes-preserve-unknown-fields: true
                                        description: Only the link of the node's default route.
                                        nullable: true
                                  nullable: true
                                shared:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Offer one device that many claims share, instead of one device per link.
                                  nullable: true
                                vlans:
                                  type: array
                                  description: The VLAN ids, or ranges such as "200-299", that pods may use on this parent.
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                bandwidth:
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Bits per second that the claims of a shared device may reserve in total, such
                                    as "10G".
                                  nullable: true
                                defaultBandwidth:
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Bits per second for a claim that requests none; by default an equal share per
                                    link.
                                  nullable: true
                                name:
                                  type: string
                                  description: Names the devices and is their attribute `entry`. Named entries may share a
                                    parent with any other.
                                  nullable: true
                                optional:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: A node that lacks the parent reports no problem.
                                  nullable: true
                                count:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: How many links the parent offers.
                                  nullable: true
                                mode:
                                  type: string
                                  enum:
                                  - l2
                                  - l3
                                  - l3s
                                  - L2
                                  - L3
                                  - L3S
                                  - L3s
                                  description: The kernel's ipvlan mode, which all ipvlan links of a parent share.
                                  nullable: true
                            nullable: true
                        nullable: true
                      macvlan:
                        type: object
                        description: Settings of the macvlan manager.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          ifaces:
                            type: array
                            description: The parent interfaces. To list one several times, give its entries names.
                            items:
                              type: object
                              description: One parent of macvlan links.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                parentIfName:
                                  type: string
                                  description: The NIC, bond or bridge that the links are created on.
                                  nullable: true
                                selectors:
                                  type: array
                                  description: 'Instead of `parentIfName`: every link that one of these matches is a parent.'
                                  items:
                                    type: object
                                    description: Selects the interfaces that match one value of every field given.
                                    x-kubernetes-preserve-unknown-fields: true
                                    properties:
                                      ifNames:
                                        type: array
                                        description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                        items:
                                          type: string
                                        nullable: true
                                      drivers:
                                        type: array
                                        description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such
                                          as `veth`.
                                        items:
                                          type: string
                                        nullable: true
                                      vendorIDs:
                                        type: array
                                        description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                        items:
                                          type: string
                                        nullable: true
                                      deviceIDs:
                                        type: array
                                        description: PCI device IDs in quotes, such as `"0x1021"`.
                                        items:
                                          type: string
                                        nullable: true
                                      pciAddrs:
                                        type: array
                                        description: PCI addresses, such as `0000:3b:00.1`.
                                        items:
                                          type: string
                                        nullable: true
                                      macs:
                                        type: array
                                        description: MAC addresses, current or permanent.
                                        items:
                                          type: string
                                        nullable: true
                                      defaultRoute:
                                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                        minimum: 0
                                        maximum: 1
                                        x-kubernetes-preserve-unknown-fields: true
                                        description: Only the link of the node's default route.
                                        nullable: true
                                  nullable: true
                                shared:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Offer one device that many claims share, instead of one device per link.
                                  nullable: true
                                vlans:
                                  type: array
                                  description: The VLAN ids, or ranges such as "200-299", that pods may use on this parent.
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                bandwidth:
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Bits per second that the claims of a shared device may reserve in total, such
                                    as "10G".
                                  nullable: true
                                defaultBandwidth:
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Bits per second for a claim that requests none; by default an equal share per
                                    link.
                                  nullable: true
                                name:
                                  type: string
                                  description: Names the devices and is their attribute `entry`. Named entries may share a
                                    parent with any other.
                                  nullable: true
                                optional:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: A node that lacks the parent reports no problem.
                                  nullable: true
                                count:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: How many links the parent offers.
                                  nullable: true
                                mode:
                                  type: string
                                  enum:
                                  - bridge
                                  - private
                                  - vepa
                                  - passthru
                                  - source
                                  - BRIDGE
                                  - PRIVATE
                                  - VEPA
                                  - PASSTHRU
                                  - SOURCE
                                  - Bridge
                                  - Private
                                  - Vepa
                                  - Passthru
                                  - Source
                                  description: The kernel's macvlan mode.
                                  nullable: true
                            nullable: true
                        nullable: true
                      netdev:
                        type: object
                        description: Host interfaces and RDMA devices that pods may take.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          selectors:
                            type: array
                            description: A device is offered if any selector matches it. `defaultRoute` is refused, because
                              the node needs that link.
                            items:
                              type: object
                              description: Selects the interfaces that match one value of every field given.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                ifNames:
                                  type: array
                                  description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                  items:
                                    type: string
                                  nullable: true
                                drivers:
                                  type: array
                                  description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such as `veth`.
                                  items:
                                    type: string
                                  nullable: true
                                vendorIDs:
                                  type: array
                                  description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                  items:
                                    type: string
                                  nullable: true
                                deviceIDs:
                                  type: array
                                  description: PCI device IDs in quotes, such as `"0x1021"`.
                                  items:
                                    type: string
                                  nullable: true
                                pciAddrs:
                                  type: array
                                  description: PCI addresses, such as `0000:3b:00.1`.
                                  items:
                                    type: string
                                  nullable: true
                                macs:
                                  type: array
                                  description: MAC addresses, current or permanent.
                                  items:
                                    type: string
                                  nullable: true
                                defaultRoute:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Only the link of the node's default route.
                                  nullable: true
                                name:
                                  type: string
                                  description: The devices' attribute `entry`. If several selectors match, an unnamed one
                                    wins. Otherwise the first wins.
                                  nullable: true
                                standalone:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Only PCI functions that have neither VFs nor a PF on the node.
                                  nullable: true
                                rdma:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: With `true`, only PCI functions with an RDMA device. With `false`, pods get
                                    links without their RDMA devices.
                                  nullable: true
                                linkLayer:
                                  type: string
                                  enum:
                                  - Ethernet
                                  - InfiniBand
                                  - ethernet
                                  - infiniband
                                  - ETHERNET
                                  - INFINIBAND
                                  - Infiniband
                                  description: Only PCI functions with this link layer.
                                  nullable: true
                            nullable: true
                        nullable: true
                      nodeTag:
                        type: object
                        description: Devices that give a pod nothing, and only choose its node.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          tags:
                            type: array
                            description: Devices that only choose a pod's node. The controller adds them for Multus definitions
                              with a node selector.
                            items:
                              type: object
                              description: One device, which any number of claims share.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                name:
                                  type: string
                                  description: The name of the device, and its attribute `entry`.
                                  nullable: true
                            nullable: true
                        nullable: true
                      rxQueue:
                        type: object
                        description: NICs whose RX queues pods may lease.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          ifaces:
                            type: array
                            description: The NICs, each listed once.
                            items:
                              type: object
                              description: A NIC whose highest RX queues are reserved for pods, or all NICs that selectors
                                match.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                ifName:
                                  type: string
                                  description: The physical interface.
                                  nullable: true
                                selectors:
                                  type: array
                                  description: 'Instead of `ifName`: the entry applies to every NIC that one of these matches.'
                                  items:
                                    type: object
                                    description: Selects the interfaces that match one value of every field given.
                                    x-kubernetes-preserve-unknown-fields: true
                                    properties:
                                      ifNames:
                                        type: array
                                        description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                        items:
                                          type: string
                                        nullable: true
                                      drivers:
                                        type: array
                                        description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such
                                          as `veth`.
                                        items:
                                          type: string
                                        nullable: true
                                      vendorIDs:
                                        type: array
                                        description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                        items:
                                          type: string
                                        nullable: true
                                      deviceIDs:
                                        type: array
                                        description: PCI device IDs in quotes, such as `"0x1021"`.
                                        items:
                                          type: string
                                        nullable: true
                                      pciAddrs:
                                        type: array
                                        description: PCI addresses, such as `0000:3b:00.1`.
                                        items:
                                          type: string
                                        nullable: true
                                      macs:
                                        type: array
                                        description: MAC addresses, current or permanent.
                                        items:
                                          type: string
                                        nullable: true
                                      defaultRoute:
                                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                        minimum: 0
                                        maximum: 1
                                        x-kubernetes-preserve-unknown-fields: true
                                        description: Only the link of the node's default route.
                                        nullable: true
                                  nullable: true
                                count:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: How many queues are reserved. The interface needs at least one more.
                                  nullable: true
                            nullable: true
                        nullable: true
                      sriov:
                        type: object
                        description: SR-IOV virtual functions (VFs). Nothing is offered without `ifaces`, `groups` or `offer`.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          ifaces:
                            type: array
                            description: The PFs to manage.
                            items:
                              type: object
                              description: One physical function (PF), or all that selectors match.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                ifName:
                                  type: string
                                  description: Name of the PF's interface.
                                  nullable: true
                                selectors:
                                  type: array
                                  description: 'Instead of `ifName`: the entry applies to every PF that one of these matches.'
                                  items:
                                    type: object
                                    description: Selects the interfaces that match one value of every field given.
                                    x-kubernetes-preserve-unknown-fields: true
                                    properties:
                                      ifNames:
                                        type: array
                                        description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                        items:
                                          type: string
                                        nullable: true
                                      drivers:
                                        type: array
                                        description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such
                                          as `veth`.
                                        items:
                                          type: string
                                        nullable: true
                                      vendorIDs:
                                        type: array
                                        description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                        items:
                                          type: string
                                        nullable: true
                                      deviceIDs:
                                        type: array
                                        description: PCI device IDs in quotes, such as `"0x1021"`.
                                        items:
                                          type: string
                                        nullable: true
                                      pciAddrs:
                                        type: array
                                        description: PCI addresses, such as `0000:3b:00.1`.
                                        items:
                                          type: string
                                        nullable: true
                                      macs:
                                        type: array
                                        description: MAC addresses, current or permanent.
                                        items:
                                          type: string
                                        nullable: true
                                      defaultRoute:
                                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                        minimum: 0
                                        maximum: 1
                                        x-kubernetes-preserve-unknown-fields: true
                                        description: Only the link of the node's default route.
                                        nullable: true
                                  nullable: true
                                mtu:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: Raise the PF's MTU to this. A higher one is kept.
                                  nullable: true
                                vfCount:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: Number of VFs to create if the PF has none.
                                  nullable: true
                                bandwidth:
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Bits per second to divide among claims, such as `25G`. The PF is then published
                                    as one shared device.
                                  nullable: true
                            nullable: true
                          offer:
                            type: string
                            enum:
                            - all
                            - listed
                            - ALL
                            - LISTED
                            - All
                            - Listed
                            description: 'Whose VFs are offered: those of `all` PFs (the default once `ifaces` is set) or
                              of the `listed` ones.'
                            nullable: true
                          reconcileVfs:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: Also change an existing VF count to `vfCount`, as soon as no VF of that PF is in
                              use.
                            nullable: true
                          groups:
                            type: array
                            description: Named groups of VFs. They are offered whatever `ifaces` and `offer` say.
                            items:
                              type: object
                              description: The VFs that match every field given. A VF belongs to one group.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                name:
                                  type: string
                                  description: The attribute `entry` of its VFs.
                                  nullable: true
                                pfs:
                                  type: array
                                  description: Only VFs of a PF that one of these matches.
                                  items:
                                    type: object
                                    description: Selects the interfaces that match one value of every field given.
                                    x-kubernetes-preserve-unknown-fields: true
                                    properties:
                                      ifNames:
                                        type: array
                                        description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                        items:
                                          type: string
                                        nullable: true
                                      drivers:
                                        type: array
                                        description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such
                                          as `veth`.
                                        items:
                                          type: string
                                        nullable: true
                                      vendorIDs:
                                        type: array
                                        description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                        items:
                                          type: string
                                        nullable: true
                                      deviceIDs:
                                        type: array
                                        description: PCI device IDs in quotes, such as `"0x1021"`.
                                        items:
                                          type: string
                                        nullable: true
                                      pciAddrs:
                                        type: array
                                        description: PCI addresses, such as `0000:3b:00.1`.
                                        items:
                                          type: string
                                        nullable: true
                                      macs:
                                        type: array
                                        description: MAC addresses, current or permanent.
                                        items:
                                          type: string
                                        nullable: true
                                      defaultRoute:
                                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                        minimum: 0
                                        maximum: 1
                                        x-kubernetes-preserve-unknown-fields: true
                                        description: Only the link of the node's default route.
                                        nullable: true
                                  nullable: true
                                indexes:
                                  type: array
                                  description: Only VFs with these numbers, or in ranges such as "0-3".
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                selectors:
                                  type: array
                                  description: Only VFs that one of these matches. `ifNames`, `macs` and `defaultRoute` are
                                    refused here; use `pfs`.
                                  items:
                                    type: object
                                    description: Selects the interfaces that match one value of every field given.
                                    x-kubernetes-preserve-unknown-fields: true
                                    properties:
                                      ifNames:
                                        type: array
                                        description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                        items:
                                          type: string
                                        nullable: true
                                      drivers:
                                        type: array
                                        description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such
                                          as `veth`.
                                        items:
                                          type: string
                                        nullable: true
                                      vendorIDs:
                                        type: array
                                        description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                        items:
                                          type: string
                                        nullable: true
                                      deviceIDs:
                                        type: array
                                        description: PCI device IDs in quotes, such as `"0x1021"`.
                                        items:
                                          type: string
                                        nullable: true
                                      pciAddrs:
                                        type: array
                                        description: PCI addresses, such as `0000:3b:00.1`.
                                        items:
                                          type: string
                                        nullable: true
                                      macs:
                                        type: array
                                        description: MAC addresses, current or permanent.
                                        items:
                                          type: string
                                        nullable: true
                                      defaultRoute:
                                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                        minimum: 0
                                        maximum: 1
                                        x-kubernetes-preserve-unknown-fields: true
                                        description: Only the link of the node's default route.
                                        nullable: true
                                  nullable: true
                                linkLayer:
                                  type: string
                                  enum:
                                  - Ethernet
                                  - InfiniBand
                                  - ethernet
                                  - infiniband
                                  - ETHERNET
                                  - INFINIBAND
                                  - Infiniband
                                  description: Only VFs whose PF has this link layer.
                                  nullable: true
                                rdma:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: With `true`, only VFs with an RDMA device. With `false`, pods get the VFs without
                                    their RDMA devices.
                                  nullable: true
                                priority:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: Of several groups that match a VF, the lowest number wins, and then the first.
                                  nullable: true
                                vfCount:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: Number of VFs to create on each PF in `pfs`. If several groups or `ifaces`
                                    set one, the highest wins.
                                  nullable: true
                                mtu:
                                  pattern: ^(-?(0|[1-9][0-9]{0,17}))$
                                  x-kubernetes-int-or-string: true
                                  description: The default of the parameter `mtu`. The MTU of each PF in `pfs` is raised to
                                    this value.
                                  nullable: true
                                driver:
                                  type: string
                                  enum:
                                  - kernel
                                  - vfio-pci
                                  - KERNEL
                                  - VFIO-PCI
                                  - Kernel
                                  - Vfio-pci
                                  description: The default of the parameter `driver`.
                                  nullable: true
                                needVhostNet:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: The default of the parameter `needVhostNet`.
                                  nullable: true
                                optional:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Report no problem on a node where `pfs` matches no PF.
                                  nullable: true
                            nullable: true
                        nullable: true
                      vlan:
                        type: object
                        description: Settings of the vlan manager.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          ifaces:
                            type: array
                            description: The parent interfaces. To list one several times, give its entries names.
                            items:
                              type: object
                              description: One parent of VLAN links.
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                parentIfName:
                                  type: string
                                  description: The NIC, bond or bridge that the links are created on.
                                  nullable: true
                                selectors:
                                  type: array
                                  description: 'Instead of `parentIfName`: every link that one of these matches is a parent.'
                                  items:
                                    type: object
                                    description: Selects the interfaces that match one value of every field given.
                                    x-kubernetes-preserve-unknown-fields: true
                                    properties:
                                      ifNames:
                                        type: array
                                        description: Names or alternative names, with the wildcards `*`, `?` and `[...]`.
                                        items:
                                          type: string
                                        nullable: true
                                      drivers:
                                        type: array
                                        description: Kernel drivers such as `mlx5_core`; for a virtual link its type, such
                                          as `veth`.
                                        items:
                                          type: string
                                        nullable: true
                                      vendorIDs:
                                        type: array
                                        description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                                        items:
                                          type: string
                                        nullable: true
                                      deviceIDs:
                                        type: array
                                        description: PCI device IDs in quotes, such as `"0x1021"`.
                                        items:
                                          type: string
                                        nullable: true
                                      pciAddrs:
                                        type: array
                                        description: PCI addresses, such as `0000:3b:00.1`.
                                        items:
                                          type: string
                                        nullable: true
                                      macs:
                                        type: array
                                        description: MAC addresses, current or permanent.
                                        items:
                                          type: string
                                        nullable: true
                                      defaultRoute:
                                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                        minimum: 0
                                        maximum: 1
                                        x-kubernetes-preserve-unknown-fields: true
                                        description: Only the link of the node's default route.
                                        nullable: true
                                  nullable: true
                                shared:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Offer one device that many claims share, instead of one device per link.
                                  nullable: true
                                vlans:
                                  type: array
                                  description: The VLAN ids, or ranges such as "200-299", that pods may use on this parent.
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                bandwidth:
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Bits per second that the claims of a shared device may reserve in total, such
                                    as "10G".
                                  nullable: true
                                defaultBandwidth:
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: Bits per second for a claim that requests none; by default an equal share per
                                    link.
                                  nullable: true
                                name:
                                  type: string
                                  description: Names the devices and is their attribute `entry`. Named entries may share a
                                    parent with any other.
                                  nullable: true
                                optional:
                                  pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                                  minimum: 0
                                  maximum: 1
                                  x-kubernetes-preserve-unknown-fields: true
                                  description: A node that lacks the parent reports no problem.
                                  nullable: true
                            nullable: true
                        nullable: true
                    nullable: true
                  pluginConfigs:
                    type: object
                    description: One section for each other plugin.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      addressController:
                        type: object
                        description: The controller of address pools.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          graceSeconds:
                            pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                              ?){1,5})$
                            x-kubernetes-preserve-unknown-fields: true
                            description: How long a node keeps its addresses after its Node object, and the claims that hold
                              them, are gone.
                            nullable: true
                          retentionSeconds:
                            pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                              ?){1,5})$
                            x-kubernetes-preserve-unknown-fields: true
                            description: How long stable addresses wait for their deleted StatefulSet or claim, or for their
                              range, to return.
                            nullable: true
                        nullable: true
                      addressPools:
                        type: object
                        description: Addresses from AddressPool objects.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          idleSeconds:
                            pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                              ?){1,5})$
                            x-kubernetes-preserve-unknown-fields: true
                            description: How long a node keeps a block in which no address is used.
                            nullable: true
                          waitSeconds:
                            pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                              ?){1,5})$
                            x-kubernetes-preserve-unknown-fields: true
                            description: How long a claim waits for an address to be released, before the kubelet has to retry.
                            nullable: true
                        nullable: true
                      closedVlans:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      clusterConfig:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      cniIpam:
                        type: object
                        description: Addresses from CNI IPAM plugins.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      connectivityProbes:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      endpoints:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      metadata:
                        type: object
                        description: The device metadata files in containers.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          versions:
                            type: array
                            description: API versions to write, in this order; v1beta1 must be among them (KEP-5304, Kubernetes
                              1.37).
                            items:
                              type: string
                            nullable: true
                        nullable: true
                      multus:
                        type: object
                        description: Runs Multus's definitions and annotations.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      multusStatus:
                        type: object
                        description: The annotation with a pod's networks.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          required:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: If true, pods wait while the agent lacks the right to write their `network-status`
                              annotation.
                            nullable: true
                        nullable: true
                      network:
                        type: object
                        description: The controller of Networks.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      networkPods:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      nodeAccess:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      numa:
                        type: object
                        description: Tokens from which the kubelet learns the NUMA node of a resource's devices.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      numaCheck:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      policy:
                        type: object
                        description: Enforcement of MultiNetworkPolicy on the node.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          unenforceable:
                            type: string
                            enum:
                            - report
                            - refuse
                            - REPORT
                            - REFUSE
                            - Report
                            - Refuse
                            description: What happens to a selected pod that can bypass its rules, such as one with vfio,
                              RDMA or `NET_ADMIN`.
                            nullable: true
                          required:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: Has no effect. New pods always wait while the agent may not read policies.
                            nullable: true
                          allowIcmp:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: Let all ICMP and ICMPv6 pass on filtered links, such as ping. No policy can allow
                              these by themselves.
                            nullable: true
                          acceptMissing:
                            type: array
                            description: Kernel options whose absence is only logged, and stops no upgrade. Nodes that have
                              them still use them.
                            items:
                              type: string
                              enum:
                              - NFT_FIB_INET
                              - NF_TABLES_ARP
                              - NF_CONNTRACK_LABELS
                              - NFT_OBJREF
                              - NF_CT_NETLINK
                              - INET_DIAG
                              - INET_UDP_DIAG
                              - nft_fib_inet
                              - nf_tables_arp
                              - nf_conntrack_labels
                              - nft_objref
                              - nf_ct_netlink
                              - inet_diag
                              - inet_udp_diag
                              - Nft_fib_inet
                              - Nf_tables_arp
                              - Nf_conntrack_labels
                              - Nft_objref
                              - Nf_ct_netlink
                              - Inet_diag
                              - Inet_udp_diag
                            nullable: true
                        nullable: true
                      policyController:
                        type: object
                        description: Settings of a plugin that has none.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                      poolStatus:
                        type: object
                        description: The controller that answers pool status requests.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          graceSeconds:
                            pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                              ?){1,5})$
                            x-kubernetes-preserve-unknown-fields: true
                            description: How long the cluster's own controller may take to answer before this one does.
                            nullable: true
                        nullable: true
                      rdma:
                        type: object
                        description: RDMA devices in pods.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                          counters:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: Export the counters of the RDMA devices that claims hold.
                            nullable: true
                        nullable: true
                      sourceCheck:
                        type: object
                        description: The source check on the node.
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          enabled:
                            pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                            minimum: 0
                            maximum: 1
                            x-kubernetes-preserve-unknown-fields: true
                            description: '`false` turns it off. Devices in use keep working.'
                            nullable: true
                        nullable: true
                    nullable: true
                  pools:
                    type: array
                    description: Which devices are published, under which `pool` attribute. Without pools, every device is
                      published.
                    items:
                      type: object
                      description: A named group of devices.
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        name:
                          type: string
                          description: Value of the devices' `pool` attribute.
                          nullable: true
                        filter:
                          type: object
                          description: A device must match one value of every field. An empty filter matches all devices,
                            a missing filter none.
                          x-kubernetes-preserve-unknown-fields: true
                          properties:
                            deviceManagers:
                              type: array
                              description: Manager types, as in the MANAGER column of `dragoman devices -o wide`.
                              items:
                                type: string
                              nullable: true
                            ifNames:
                              type: array
                              description: Names of the device or its link. A name can be in one pool only.
                              items:
                                type: string
                              nullable: true
                            pfNames:
                              type: array
                              description: Interface names of a virtual function's physical function.
                              items:
                                type: string
                              nullable: true
                            parentIfNames:
                              type: array
                              description: Names of the link on which the device is created.
                              items:
                                type: string
                              nullable: true
                            pciAddrs:
                              type: array
                              description: PCI addresses, such as `0000:03:00.1`.
                              items:
                                type: string
                              nullable: true
                            vendorIDs:
                              type: array
                              description: PCI vendor IDs in quotes, such as `"0x15b3"`.
                              items:
                                type: string
                              nullable: true
                            deviceIDs:
                              type: array
                              description: PCI device IDs in quotes, such as `"0x1021"`.
                              items:
                                type: string
                              nullable: true
                            drivers:
                              type: array
                              description: Kernel drivers, such as `mlx5_core`.
                              items:
                                type: string
                              nullable: true
                          nullable: true
                        nodeAllocatableResources:
                          type: object
                          description: What each device costs of the node's `cpu`, `memory` or `hugepages-<size>` (Kubernetes
                            1.37).
                          additionalProperties:
                            type: object
                            description: One entry of `nodeAllocatableResources`; at least one of mapping and overhead is
                              set.
                            x-kubernetes-preserve-unknown-fields: true
                            properties:
                              mapping:
                                type: object
                                description: 'The amount that the claim itself consumes: by device or by consumed capacity.'
                                x-kubernetes-preserve-unknown-fields: true
                                properties:
                                  capacityKey:
                                    type: string
                                    description: Name of the device capacity that is counted, such as `rxQueues`.
                                    nullable: true
                                  capacityMultiplier:
                                    x-kubernetes-preserve-unknown-fields: true
                                    description: Quantity for each consumed unit of that capacity.
                                    nullable: true
                                  deviceMultiplier:
                                    x-kubernetes-preserve-unknown-fields: true
                                    description: Quantity for each allocated device.
                                    nullable: true
                                nullable: true
                              overhead:
                                type: object
                                description: The amount that each user of the claim consumes.
                                x-kubernetes-preserve-unknown-fields: true
                                properties:
                                  perPod:
                                    x-kubernetes-preserve-unknown-fields: true
                                    description: Quantity for each pod that uses the claim.
                                    nullable: true
                                  perContainer:
                                    x-kubernetes-preserve-unknown-fields: true
                                    description: Quantity for each container that references the claim.
                                    nullable: true
                                nullable: true
                          nullable: true
                        attributes:
                          type: object
                          description: Attributes to add to each device, by name, such as `rail` or `example.com/rack`.
                          additionalProperties:
                            type: object
                            description: One attribute. Give either `value` or `fromNodeLabel`.
                            x-kubernetes-preserve-unknown-fields: true
                            properties:
                              value:
                                description: A fixed value.
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              fromNodeLabel:
                                type: string
                                description: Key of the node label that has the value. A node without that label leaves the
                                  attribute out.
                                nullable: true
                              type:
                                type: string
                                enum:
                                - string
                                - int
                                - bool
                                - version
                                - STRING
                                - INT
                                - BOOL
                                - VERSION
                                - String
                                - Int
                                - Bool
                                - Version
                                description: How text is read; by default as a string. Attributes match only if they have
                                  the same type.
                                nullable: true
                          nullable: true
                    nullable: true
                  interleaveDevices:
                    pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                    minimum: 0
                    maximum: 1
                    x-kubernetes-preserve-unknown-fields: true
                    description: Publish the devices of different resources, entries and pools in turns, which speeds up scheduling
                      pods with many VFs. First guard your selectors with `has()`, and add `matchAttribute` to claims whose
                      devices must be on one card.
                    nullable: true
                  singleCdiSpec:
                    pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                    minimum: 0
                    maximum: 1
                    x-kubernetes-preserve-unknown-fields: true
                    description: Give new links one CDI spec instead of three, so that the runtime starts many pods faster.
                    nullable: true
                  inventory:
                    type: object
                    description: When the device managers scan for devices.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      interval:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        description: Seconds between scans.
                        nullable: true
                      settle:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        description: Seconds to wait for further changes before a change triggers a scan.
                        nullable: true
                    nullable: true
                  limits:
                    type: object
                    description: Timeout of each plugin hook, in seconds. Watches and controllers have none.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      start:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      stop:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      applySettings:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      discoverDevices:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      checkConfig:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      planDevice:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      setupDevice:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      attachDevice:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      detachDevice:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      freeDevice:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      recoverDevices:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      verifyDevices:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      deviceMetadata:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      containerEdits:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      amendDevices:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      checkLink:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      admitDevice:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      planLink:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      beforeAttach:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      afterAttach:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      describeClaim:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      beforeDetach:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      afterDetach:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      verifyLinks:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      sweepLinks:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      checkTakeover:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      recoverAddresses:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      assignAddresses:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      releaseAddresses:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      attachAddresses:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      detachAddresses:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      checkAddresses:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      checkStandby:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      chooseRole:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      writeMetadata:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      removeMetadata:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      pruneMetadata:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      reportPod:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      observePod:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      containerVariables:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      registerCommands:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'Has no effect: the command line registers commands before it reads any settings.'
                        nullable: true
                    nullable: true
                  logging:
                    type: object
                    description: What is written to standard error.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      level:
                        type: string
                        description: '`trace`, `debug`, `info`, `warning` or `error`.'
                        nullable: true
                      format:
                        type: string
                        description: '`text` for people, `json` for log collectors.'
                        nullable: true
                    nullable: true
                  monitoring:
                    type: object
                    description: Prometheus metrics and health endpoints.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      trafficCounters:
                        pattern: ^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$
                        minimum: 0
                        maximum: 1
                        x-kubernetes-preserve-unknown-fields: true
                        description: Also export the traffic counters of each attached link, by pod and claim.
                        nullable: true
                      heartbeat:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        description: Seconds between renewals of the NodeReport. By default 300 if the agent runs in a pod,
                          and otherwise 10.
                        nullable: true
                    nullable: true
                  health:
                    type: object
                    description: Device health reports to the kubelet.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      interval:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        description: Seconds after which unchanged health is sent to the kubelet again.
                        nullable: true
                    nullable: true
                  orphans:
                    type: object
                    description: Clean-up of devices that nothing refers to any more.
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      graceTime:
                        pattern: ^(-?(0|[1-9][0-9]{0,17})([.][0-9]{1,20})?|([0-9]{1,20}([.][0-9]{1,20})? ?(ms|s|sec|m|min|h|d)
                          ?){1,5})$
                        x-kubernetes-preserve-unknown-fields: true
                        description: Seconds before a device is freed whose claim, sandbox and kubelet entry are all gone.
                        nullable: true
                    nullable: true
                nullable: true
          status:
            type: object
            properties:
              observedGeneration:
                type: integer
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
              nodes:
                type: integer
              appliedNodes:
                type: integer
