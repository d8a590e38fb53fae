{{- define "dragoman.multusCrd" -}}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: network-attachment-definitions.k8s.cni.cncf.io
spec:
  group: k8s.cni.cncf.io
  scope: Namespaced
  names:
    kind: NetworkAttachmentDefinition
    plural: network-attachment-definitions
    singular: network-attachment-definition
    shortNames: [nad, net-attach-def]
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Status, type: string, jsonPath: '.metadata.annotations.multus\.dragoman\.dev/status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: A network that pods ask for with the annotation k8s.v1.cni.cncf.io/networks.
          type: object
          properties:
            spec:
              type: object
              properties:
                config: {type: string, description: "A CNI configuration, or a list of them, as JSON."}
{{- end }}

{{- include "dragoman.sharedCrd" (list . (and (include "dragoman.multusEnabled" .) .Values.crds.install) "dragoman.multusCrd") }}
