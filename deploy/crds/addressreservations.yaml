apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: addressreservations.dragoman.dev
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  group: dragoman.dev
  scope: Cluster
  names:
    kind: AddressReservation
    listKind: AddressReservationList
    plural: addressreservations
    singular: addressreservation
  versions:
    - name: v1alpha1
      served: true
      storage: true
      selectableFields:
        - jsonPath: .spec.pool
        - jsonPath: .spec.namespace
        - jsonPath: .spec.owner.name
        - jsonPath: .spec.owner.ordinal
        - jsonPath: .spec.owner.node
      additionalPrinterColumns:
        - {name: Pool, type: string, jsonPath: .spec.pool}
        - {name: Addresses, type: string, jsonPath: .spec.addresses}
        - {name: Node, type: string, jsonPath: .spec.nodeName}
        - {name: Second, type: string, jsonPath: .spec.second.nodeName, priority: 1}
        - {name: MAC, type: string, jsonPath: .spec.mac, priority: 1}
        - {name: Device, type: string, jsonPath: .spec.device, priority: 1}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: >-
            The stable addresses of one device of a StatefulSet or DaemonSet pod, a named claim, an IPAMClaim or a running
            virtual machine, or a pool's fixed address. Agents create these objects, and the controller deletes them.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [pool, namespace, owner, device, mac]
              x-kubernetes-validations:
                - rule: >-
                    self.pool == oldSelf.pool && self.__namespace__ == oldSelf.__namespace__ &&
                    self.owner == oldSelf.owner && self.device == oldSelf.device
                  message: the pool, owner and device of a reservation cannot be changed
              properties:
                pool: {type: string, maxLength: 253}
                namespace: {type: string, maxLength: 63}
                owner:
                  type: object
                  required: [kind, name]
                  properties:
                    kind:
                      type: string
                      enum: [StatefulSet, DaemonSet, ResourceClaim, FixedAddress, IPAMClaim, VirtualMachineInstance]
                    name: {type: string, maxLength: 253}
                    ordinal: {type: integer, minimum: 0}
                    uid: {type: string, maxLength: 64}
                    node: {type: string, maxLength: 253}
                device:
                  description: >-
                    The device for which it was created: the claim's name in a StatefulSet pod, the request, and the
                    position in that request. For an IPAMClaim, the kind and name of the workload whose pods have the
                    addresses. For a VirtualMachineInstance, the interface.
                  type: string
                  maxLength: 253
                addresses:
                  description: One of each IP family, followed by @ and the pool's network if that has a name.
                  type: array
                  maxItems: 2
                  items: {type: string, maxLength: 128}
                mac:
                  description: For links that have a MAC of their own, unless the claim sets one.
                  type: string
                  pattern: ^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$
                nodeName:
                  description: The node on which the addresses may be in use. Only a migration's target gets them meanwhile.
                  type: string
                  maxLength: 253
                podName: {type: string, maxLength: 253}
                podUID: {type: string, maxLength: 64}
                lease:
                  description: The allocation on that node.
                  type: string
                  maxLength: 64
                instance:
                  description: The same for the two pods of a migration, such as the UID of their VirtualMachineInstance.
                  type: string
                  maxLength: 64
                nonce:
                  description: Changes whenever a node takes the reservation.
                  type: string
                  maxLength: 64
                second:
                  description: The target of a migration. It takes the place of the source once that has ended.
                  type: object
                  required: [nodeName, lease]
                  properties:
                    nodeName: {type: string, maxLength: 253}
                    podName: {type: string, maxLength: 253}
                    podUID: {type: string, maxLength: 64}
                    lease: {type: string, maxLength: 64}
                    instance: {type: string, maxLength: 64}
