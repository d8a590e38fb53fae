apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: {app: web}
spec:
  resourceClaims: [{name: lan, resourceClaimTemplateName: lan}]
  containers:
    - name: app
      image: python:3.15-slim
      command: [sleep, infinity]
      resources: {claims: [{name: lan}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: batch
  labels: {app: batch}
spec:
  resourceClaims: [{name: lan, resourceClaimTemplateName: lan}]
  containers:
    - name: app
      image: python:3.15-slim
      command: [sleep, infinity]
      resources: {claims: [{name: lan}]}
