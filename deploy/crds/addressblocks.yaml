apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: addressblocks.dragoman.dev
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  group: dragoman.dev
  scope: Cluster
  names: {kind: AddressBlock, listKind: AddressBlockList, plural: addressblocks, singular: addressblock}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: CIDR, type: string, jsonPath: .spec.cidr}
        - {name: Node, type: string, jsonPath: .spec.nodeName}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: >-
            Addresses that only one node may assign, or with an empty nodeName the stable address of an AddressReservation.
            Agents create and delete these objects.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [cidr, nodeName]
              x-kubernetes-validations:
                - {rule: self == oldSelf, message: a block cannot be changed}
              properties:
                cidr:
                  description: The addresses. On a named network, "@" and its name follow.
                  type: string
                  maxLength: 113
                nodeName: {type: string, maxLength: 253}
