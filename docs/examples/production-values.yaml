# Chart values for production; see docs/start/production.md. The namespace backup gets VLAN 100 on bond0.
# The class needs an AddressPool named storage. A Network can replace the class, the pool and the macvlan settings.
image:
  repository: registry.example.com/dragoman
host:
  preset: standard                 # or crio, openshift, gke, k0s, k3s, rke2, microk8s
settings:
  interleaveDevices: true
  deviceManagerConfigs:
    macvlan:
      ifaces:
        - {parentIfName: bond0, shared: true, count: 110, vlans: [100]}
  pools:
    - {name: storage, filter: {parentIfNames: [bond0]}}
deviceClasses:
  storage:
    pool: storage
    parameters:
      vlan: 100
      addressFrom: {pool: storage}
      namespaces: [backup]
      locked: ["*"]
      allowed: {podIfName: {}}
admission:
  unknownParameters: Deny
controller:
  replicas: 2
monitoring:
  serviceMonitor: {enabled: true}
  alerts: {enabled: true}
  dashboard: {enabled: true}
