# Every replica gets a second interface in VLAN 100, with an address of its own.
# Requires: VLAN 100 on eth1 of each node, and a kernel with 802.1Q.
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata:
  name: storage-vlan
spec:
  spec:
    deviceManagerConfigs:
      macvlan:
        ifaces:
          - {name: storage-vlan, parentIfName: eth1, shared: true, count: 110, vlans: [100]}
---
apiVersion: dragoman.dev/v1alpha1
kind: AddressPool
metadata:
  name: storage
spec:
  ranges:
    - {cidr: 192.0.2.0/24, gateway: 192.0.2.1, exclude: [192.0.2.0/28]}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: storage-vlan
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].entry) && device.attributes["net.dragoman.dev"].entry == "storage-vlan"
  config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          podIfName: storage0
          vlan: 100
          addressFrom: {pool: storage}
          locked: [vlan, addressFrom, addresses, dhcp]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: storage-vlan
spec:
  spec:
    devices:
      requests:
        - name: net
          exactly:
            deviceClassName: storage-vlan
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: backup
spec:
  replicas: 3
  selector:
    matchLabels: {app: backup}
  template:
    metadata:
      labels: {app: backup}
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
          resourceClaimTemplateName: storage-vlan
