# A server that listens on port 5432, and joins the Network lan.
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: app
          image: python:3.15-slim
          command: [python3, -c, "import socket, time; s = socket.create_server(('', 5432)); time.sleep(1e9)"]
          ports: [{name: sql, containerPort: 5432}]
          resources: {limits: {deviceclass.resource.kubernetes.io/lan: 1}}
