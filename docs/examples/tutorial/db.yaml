apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: db}
spec:
  devices:
    requests:
      - {name: net, exactly: {deviceClassName: lan}}
    config:
      - opaque:
          driver: net.dragoman.dev
          parameters: {requestedAddresses: [192.0.2.10]}
---
apiVersion: v1
kind: Pod
metadata:
  name: db
  labels: {app: db}
spec:
  resourceClaims: [{name: lan, resourceClaimName: db}]
  containers:
    - name: app
      image: python:3.15-slim
      command: [python3, -c, "import socket, time; s = socket.create_server(('', 5432)); time.sleep(1e9)"]
      ports: [{name: sql, containerPort: 5432}]
      resources: {claims: [{name: lan}]}
