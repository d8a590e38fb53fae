apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: addresspools.dragoman.dev
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  group: dragoman.dev
  scope: Cluster
  names: {kind: AddressPool, listKind: AddressPoolList, plural: addresspools, singular: addresspool, categories: [dragoman]}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Size, type: integer, jsonPath: .status.size}
        - {name: Used, type: integer, jsonPath: .status.used}
        - {name: Free, type: integer, jsonPath: .status.free}
        - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Message, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
        - {name: Unclaimed, type: integer, jsonPath: .status.unclaimed, priority: 1}
      schema:
        openAPIV3Schema:
          description: IP addresses for devices whose parameters name this pool in addressFrom.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [ranges]
              # The restrictions are nullable, or the API server would drop a null before Dragoman could refuse it.
              properties:
                ranges:
                  description: The subnets. A device gets one address of each IP family that occurs here.
                  type: array
                  minItems: 1
                  maxItems: 64
                  items:
                    type: object
                    required: [cidr]
                    properties:
                      cidr:
                        description: The subnet. Addresses are configured with its prefix length. Host bits are dropped.
                        type: string
                        maxLength: 49
                        x-kubernetes-validations:
                          - {rule: isCIDR(self), message: must be a subnet such as 192.0.2.0/24}
                      start:
                        description: The first address to assign; by default that of the subnet.
                        nullable: true
                        type: string
                        maxLength: 45
                        x-kubernetes-validations:
                          - {rule: isIP(self), message: must be an IP address}
                      end:
                        description: The last address to assign; by default that of the subnet.
                        nullable: true
                        type: string
                        maxLength: 45
                        x-kubernetes-validations:
                          - {rule: isIP(self), message: must be an IP address}
                      gateway:
                        description: The next hop of routes that name none. It is never assigned.
                        nullable: true
                        type: string
                        maxLength: 45
                        x-kubernetes-validations:
                          - {rule: isIP(self), message: must be an IP address}
                      exclude:
                        description: Addresses, networks and ranges (FIRST-LAST) that are never assigned.
                        nullable: true
                        type: array
                        maxItems: 256
                        items:
                          type: string
                          maxLength: 93
                          pattern: ^[0-9a-fA-F:.]+(/[0-9]+| ?- ?[0-9a-fA-F:.]+)?$
                          x-kubernetes-validations:
                            - rule: isIP(self) || isCIDR(self) || self.contains('-')
                              message: must be an IP address, a network or a range
                      group:
                        description: The values of the label groupBy on the nodes that assign from this range. Without
                          this key, the range is for the nodes that are in no group.
                        nullable: true
                        type: array
                        maxItems: 1024
                        items: {type: string, maxLength: 63}
                groupBy:
                  description: The key of the node label whose values the ranges list under group. A pod gets routes to
                    the subnets of other groups, through its own gateway.
                  type: string
                  maxLength: 317
                routes:
                  description: Routes that every device gets with its address.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [destination]
                    properties:
                      destination:
                        description: A network, one address, or "default".
                        type: string
                        maxLength: 49
                        x-kubernetes-validations:
                          - rule: self.lowerAscii() == 'default' || isCIDR(self) || isIP(self)
                            message: must be a network, an IP address or "default"
                      gateway:
                        description: The next hop; by default the gateway of the address's range.
                        type: string
                        maxLength: 45
                        x-kubernetes-validations:
                          - {rule: isIP(self), message: must be an IP address}
                      metric:
                        x-kubernetes-int-or-string: true
                        pattern: ^(0|[1-9][0-9]{0,9})$
                        minimum: 0
                        maximum: 4294967295
                      table:
                        x-kubernetes-int-or-string: true
                        pattern: ^[1-9][0-9]{0,9}$
                        minimum: 1
                        maximum: 4294967295
                namespaces:
                  description: The namespaces whose claims may use this pool; all without this key and namespaceSelector.
                  nullable: true
                  type: array
                  maxItems: 1024
                  items: {type: string, maxLength: 63}
                namespaceSelector:
                  description: A label selector for further namespaces whose claims may use this pool.
                  nullable: true
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                detectConflicts:
                  description: Pods probe for their address by default. false turns that off, and true requires it.
                  x-kubernetes-preserve-unknown-fields: true
                  enum: &booleans
                        [true, false, 1, 0, "1", "0", "true", "True", "TRUE", "false", "False", "FALSE",
                         "yes", "Yes", "YES", "no", "No", "NO", "on", "On", "ON", "off", "Off", "OFF"]
                network:
                  description: Pools on different networks may use the same addresses. Unset is the default network.
                  type: string
                  pattern: ^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?$
                allowOverlap:
                  description: Share addresses with other pools that set this too. Each is still assigned only once.
                  x-kubernetes-preserve-unknown-fields: true
                  enum: *booleans
                stable:
                  description: A StatefulSet's or DaemonSet's pod, or a named claim, keeps its address when it is recreated.
                  x-kubernetes-preserve-unknown-fields: true
                  enum: *booleans
                fixed:
                  description: Addresses that only certain pods get. The first item that matches a pod counts.
                  type: array
                  maxItems: 256
                  items:
                    type: object
                    required: [namespace, addresses]
                    properties:
                      namespace:
                        description: The namespace of the pods. Whoever can create pods in it can take the addresses.
                        type: string
                        maxLength: 63
                      podLabels:
                        description: Only the pods that have all these labels. Each gets one of the addresses, or waits.
                        nullable: true
                        type: object
                        maxProperties: 16
                        additionalProperties: {type: string, maxLength: 63}
                      statefulSet:
                        description: Only the pods of this StatefulSet, by their ordinals. Further ones use the ranges.
                        nullable: true
                        type: string
                        maxLength: 253
                      addresses:
                        description: Addresses and ranges (FIRST-LAST) anywhere in the subnets.
                        type: array
                        minItems: 1
                        maxItems: 1024
                        items:
                          type: string
                          maxLength: 93
                          pattern: ^[0-9a-fA-F:.]+( ?- ?[0-9a-fA-F:.]+)?$
                      mac:
                        description: The MAC of the pod's link, if the addresses are for one pod.
                        type: string
                        maxLength: 17
                      forwarding:
                        description: Let these pods route the packets that arrive on the link.
                        x-kubernetes-preserve-unknown-fields: true
                        enum: *booleans
                whereabouts:
                  description: Share the ranges with whereabouts, if that is installed, through its IPPool objects.
                  nullable: true
                  type: object
                  properties:
                    networkName:
                      description: The network_name in its configuration.
                      type: string
                    namespace:
                      description: Where it runs. By default the namespace of its other IPPools, or kube-system.
                      type: string
                      pattern: ^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?$
            status:
              type: object
              properties:
                observedGeneration: {type: integer, format: int64}
                size: {type: integer, format: int64, description: Addresses that can be assigned.}
                used: {type: integer, format: int64, description: Addresses that claims hold.}
                free: {type: integer, format: int64, description: Addresses that are neither used nor reserved.}
                unclaimed: {type: integer, format: int64, description: Addresses that are in no node's block.}
                network: {type: string, description: The network that the controller has counted the pool on.}
                reserved:
                  description: Addresses of the pool that a node has, or a claim from another source. Nodes skip them.
                  type: array
                  maxItems: 4096
                  items: {type: string, maxLength: 45}
                otherGateways:
                  description: Addresses of the pool that are gateways of other pools. Nodes skip them.
                  type: array
                  items: {type: string, maxLength: 45}
                otherNetworks:
                  description: The networks of Multus definitions with host-local that have the pool's addresses on the same
                    parent and VLAN. Nodes skip the addresses in their blocks.
                  type: array
                  maxItems: 64
                  items: {type: string}
                links:
                  description: The nodes' links on which its pods were last seen. They show which wire it belongs to.
                  type: array
                  maxItems: 256
                  items:
                    type: object
                    required: [parent]
                    properties:
                      parent: {type: string}
                      vlan: {type: integer}
                conditions:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, lastTransitionTime]
                    properties:
                      type: {type: string}
                      status: {type: string}
                      reason: {type: string}
                      message: {type: string}
                      lastTransitionTime: {type: string, format: date-time}
