# Requires: a cluster, since the sandbox runs no StatefulSets and no DNS server.
# Each replica keeps its address and MAC on any node, and is db-N.db-storage.default.svc on that network.
# The links come from the device pool "storage" of deploy/settings.yaml.
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  name: databases
spec:
  stable: true
  ranges:
    - {cidr: 203.0.113.0/24}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: database-link
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].pool) && device.attributes["net.dragoman.dev"].pool == "storage"
  config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: storage0
          addressFrom: {pool: databases}
          locked: [addressFrom]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: database-link
spec:
  spec:
    devices:
      requests:
        - name: net
          exactly:
            deviceClassName: database-link
---
apiVersion: v1
kind: Service
metadata:
  name: db-storage
  annotations:
    dragoman.dev/network: database-link
    dragoman.dev/selector: app=db
spec:
  clusterIP: None
  ports:
    - {name: sql, port: 5432}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 2
  serviceName: db-storage
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
        - name: app
          image: busybox:1.37
          command: [sh, -c, "ip address show storage0; sleep infinity"]
          resources:
            claims:
              - name: storage
      resourceClaims:
        - name: storage
          resourceClaimTemplateName: database-link
