# A DPDK application with one SR-IOV virtual function in VLAN 100. See docs/workloads/dpdk.md.
# Requires: an SR-IOV card ens1f0, an IOMMU, the module vfio-pci, and huge pages
apiVersion: dragoman.dev/v1alpha1
kind: ConfigFragment
metadata: {name: dpdk}
spec:
  spec:
    deviceManagerConfigs:
      sriov:
        groups:
          - {name: dpdk, pfs: [{ifNames: [ens1f0]}], vfCount: 8}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: dpdk}
spec:
  selectors:
    - cel:
        expression: >-
          device.driver == "net.dragoman.dev" &&
          has(device.attributes["net.dragoman.dev"].entry) &&
          device.attributes["net.dragoman.dev"].entry == "dpdk"
  config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          driver: vfio-pci
          resourceName: example.com/dpdk
          vlan: 100
          spoofCheck: true
          locked: ["*"]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: dpdk}
spec:
  spec:
    devices:
      requests:
        - {name: vf, exactly: {deviceClassName: dpdk}}
---
apiVersion: v1
kind: Pod
metadata: {name: testpmd}
spec:
  resourceClaims: [{name: vf, resourceClaimTemplateName: dpdk}]
  containers:
    - name: app
      image: registry.example.com/dpdk
      command:
        - sh
        - -c
        - exec dpdk-testpmd --in-memory -a "$PCIDEVICE_EXAMPLE_COM_DPDK" -- --total-num-mbufs 16384 --stats-period 10
      securityContext:
        capabilities: {add: [IPC_LOCK]}
      resources:
        claims: [{name: vf}]
        limits: {cpu: 2, memory: 512Mi, hugepages-2Mi: 512Mi}
      volumeMounts: [{name: hugepages, mountPath: /dev/hugepages}]
  volumes:
    - {name: hugepages, emptyDir: {medium: HugePages}}
