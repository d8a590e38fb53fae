{{- define "dragoman.ipamClaimCrd" -}}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ipamclaims.k8s.cni.cncf.io
spec:
  group: k8s.cni.cncf.io
  scope: Namespaced
  names: {kind: IPAMClaim, plural: ipamclaims, singular: ipamclaim}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Network, type: string, jsonPath: .spec.network}
        - {name: Addresses, type: string, jsonPath: .status.ips}
        - {name: Pod, type: string, jsonPath: .status.ownerPod.name}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: Keeps the addresses of one interface of a virtual machine until this object is deleted.
          type: object
          properties:
            spec:
              type: object
              required: [interface, network]
              properties:
                network: {type: string, description: "The name in a CNI configuration, or that of an AddressPool."}
                interface: {type: string, description: The link's name in the pod. It may be empty.}
            status:
              type: object
              required: [ips]
              properties:
                ips: {type: array, items: {type: string}, description: The addresses with their prefix lengths.}
                ownerPod:
                  description: The pod that has the addresses; during a migration, its source.
                  type: object
                  properties:
                    name: {type: string}
                conditions:
                  type: array
                  items: {type: object, x-kubernetes-preserve-unknown-fields: true}
{{- end }}

{{- include "dragoman.sharedCrd" (list . .Values.crds.ipamClaims "dragoman.ipamClaimCrd") }}
