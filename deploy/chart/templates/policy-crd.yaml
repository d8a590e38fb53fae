{{- /*
Every object keeps its unknown keys. The API server would otherwise drop a misspelt `from` or `ports`, and store a rule
that allows everything. Kept, the key voids its rule, and the controller reports it as PolicyInvalid.
*/}}
{{- define "dragoman.policyObject" -}}
type: object
x-kubernetes-preserve-unknown-fields: true
{{- end }}

{{- define "dragoman.policySelector" -}}
{{ include "dragoman.policyObject" . }}
x-kubernetes-map-type: atomic
properties:
  matchLabels: {type: object, additionalProperties: {type: string}}
  matchExpressions:
    type: array
    items:
      {{- include "dragoman.policyObject" . | nindent 6 }}
      required: [key, operator]
      properties:
        key: {type: string}
        operator: {type: string, enum: [In, NotIn, Exists, DoesNotExist]}
        values: {type: array, items: {type: string}}
{{- end }}

{{- /* Takes from or to. */}}
{{- define "dragoman.policyRules" -}}
description: A connection is allowed if one rule matches both its peer and its port.
type: array
items:
  {{- include "dragoman.policyObject" . | nindent 2 }}
  properties:
    {{ . }}:
      description: Peers. Without any, the rule matches all.
      type: array
      items:
        {{- include "dragoman.policyObject" . | nindent 8 }}
        properties:
          podSelector:
            description: Pods of the policy's namespace, or of those that namespaceSelector matches.
            {{- include "dragoman.policySelector" . | nindent 12 }}
          namespaceSelector:
            {{- include "dragoman.policySelector" . | nindent 12 }}
          ipBlock:
            {{- include "dragoman.policyObject" . | nindent 12 }}
            required: [cidr]
            properties:
              cidr: {type: string}
              except: {type: array, items: {type: string}}
    ports:
      description: Destination ports. Without any, the rule matches all.
      type: array
      items:
        {{- include "dragoman.policyObject" . | nindent 8 }}
        properties:
          protocol: {type: string, enum: [TCP, UDP, SCTP], description: The default is TCP.}
          port: {x-kubernetes-int-or-string: true, description: "A number, or the name of a container's port."}
          endPort: {type: integer, minimum: 1, maximum: 65535, description: The last port of a range that begins at port.}
{{- end }}

{{- define "dragoman.policyCrd" -}}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: multi-networkpolicies.k8s.cni.cncf.io
spec:
  group: k8s.cni.cncf.io
  scope: Namespaced
  names:
    kind: MultiNetworkPolicy
    plural: multi-networkpolicies
    singular: multi-networkpolicy
    shortNames: [multi-policy]
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Definitions, type: string, jsonPath: '.metadata.annotations.k8s\.v1\.cni\.cncf\.io/policy-for'}
        - {name: Classes, type: string, jsonPath: '.metadata.annotations.dragoman\.dev/policy-for-class'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: >-
            A NetworkPolicy for the extra networks that the annotation k8s.v1.cni.cncf.io/policy-for or
            dragoman.dev/policy-for-class names.
          type: object
          required: [spec]
          properties:
            spec:
              {{- include "dragoman.policyObject" . | nindent 14 }}
              properties:
                podSelector:
                  description: The pods of this namespace that the policy isolates. An empty selector matches all.
                  {{- include "dragoman.policySelector" . | nindent 18 }}
                policyTypes:
                  description: The isolated directions. The default is Ingress, and also Egress if there are egress rules.
                  type: array
                  items: {type: string, enum: [Ingress, Egress]}
                ingress:
                  {{- include "dragoman.policyRules" "from" | nindent 18 }}
                egress:
                  {{- include "dragoman.policyRules" "to" | nindent 18 }}
{{- end }}

{{- include "dragoman.sharedCrd" (list . (and (include "dragoman.policyEnforced" .) .Values.crds.install) "dragoman.policyCrd") }}
