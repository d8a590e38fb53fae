# Three pods on the sandbox's class "shared". db listens on port 5432.
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  name: db
spec:
  devices:
    requests:
      - {name: net, exactly: {deviceClassName: shared}}
    config:
      - opaque:
          driver: net.dragoman.dev
          parameters: {podIfName: net1, addresses: [192.0.2.10/24]}
---
apiVersion: v1
kind: Pod
metadata:
  name: db
  labels: {app: db}
spec:
  containers:
    - name: app
      image: python:3.13
      command: [python3, -c, "import socket, time; s = socket.create_server(('', 5432)); time.sleep(1e9)"]
      ports: [{name: sql, containerPort: 5432}]
  resourceClaims:
    - {name: net, resourceClaimName: db}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  name: web
spec:
  devices:
    requests:
      - {name: net, exactly: {deviceClassName: shared}}
    config:
      - opaque:
          driver: net.dragoman.dev
          parameters: {podIfName: net1, addresses: [192.0.2.11/24]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: {app: web}
spec:
  containers:
    - name: app
      image: python:3.13
      command: [sleep, infinity]
  resourceClaims:
    - {name: net, resourceClaimName: web}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  name: batch
spec:
  devices:
    requests:
      - {name: net, exactly: {deviceClassName: shared}}
    config:
      - opaque:
          driver: net.dragoman.dev
          parameters: {podIfName: net1, addresses: [192.0.2.12/24]}
---
apiVersion: v1
kind: Pod
metadata:
  name: batch
  labels: {app: batch}
spec:
  containers:
    - name: app
      image: python:3.13
      command: [sleep, infinity]
  resourceClaims:
    - {name: net, resourceClaimName: batch}
