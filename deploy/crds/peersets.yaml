apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: peersets.dragoman.dev
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  group: dragoman.dev
  # A role in a namespace cannot grant it, so no tenant can add an address to another's peers.
  scope: Cluster
  names: {kind: PeerSet, listKind: PeerSetList, plural: peersets, singular: peerset}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: >-
            The addresses of the pods that a peer of a MultiNetworkPolicy selects, or a part of them. The controller writes
            these objects, and each agent watches those that its pods need.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [shard]
              properties:
                shard: {type: integer, minimum: 0, description: The number of this part. A set is complete once it has part 0.}
                members:
                  description: Addresses. For a named port, a space and the pod's number for that port follow.
                  type: array
                  items: {type: string, maxLength: 64}
                excluded:
                  description: >-
                    By network, the members that do not count on its links, because the address belongs to another pod there.
                  type: array
                  items:
                    type: object
                    required: [network, members]
                    properties:
                      network: {type: string, description: "A definition's namespace/name, or class: and a DeviceClass's name."}
                      members:
                        type: array
                        items: {type: string, maxLength: 64}
