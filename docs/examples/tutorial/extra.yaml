apiVersion: v1
kind: Pod
metadata:
  name: extra
  labels: {app: extra}
spec:
  resourceClaims: [{name: lan, resourceClaimTemplateName: lan}]
  containers:
    - name: app
      image: python:3.15-slim
      command: [sleep, infinity]
      resources: {claims: [{name: lan}]}
