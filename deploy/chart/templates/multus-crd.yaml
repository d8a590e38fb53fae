{{- /* Rendered only while the cluster lacks the kind, and then kept, so that Multus's own CRD is never touched. */}}
{{- if and (include "dragoman.multusEnabled" .) .Values.crds.install (not (.Capabilities.APIVersions.Has "k8s.cni.cncf.io/v1/NetworkAttachmentDefinition")) }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: network-attachment-definitions.k8s.cni.cncf.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    {{- include "dragoman.keptByArgo" . | nindent 4 }}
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
