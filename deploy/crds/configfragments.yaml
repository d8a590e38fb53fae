# Generated from the settings classes by tools/docs.py. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: configfragments.dragoman.dev
spec:
  group: dragoman.dev
  scope: Cluster
  names:
    kind: ConfigFragment
    plural: configfragments
    singular: configfragment
    shortNames:
    - dcf
    categories:
    - dragoman
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        description: Devices that a group of nodes offers besides those of its settings.
        type: object
        properties:
          spec:
            type: object
            description: Devices that a group of nodes offers besides those of its settings.
            x-kubernetes-preserve-unknown-fields: true
            properties:
              nodeSelector:
                type: object
                description: The nodes to add them to. An empty or missing selector matches all nodes.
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
                description: What a fragment adds.
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  deviceManagerConfigs:
                    type: object
                    description: 'By device manager: lists of entries, each with a `name`, that are appended to those of the
                      node.'
                    additionalProperties:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    nullable: true
                  pools:
                    type: array
                    description: Pools for the devices of these entries, and for no others.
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
                nullable: true
