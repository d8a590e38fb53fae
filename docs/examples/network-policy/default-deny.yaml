apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  name: default-deny
  annotations:
    dragoman.dev/policy-for-class: shared
spec:
  podSelector: {}
  policyTypes: [Ingress]
