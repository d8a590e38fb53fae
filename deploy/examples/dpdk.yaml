# A DPDK application with one SR-IOV virtual function in VLAN 100. See docs/workloads/dpdk.md.
# Requires: an SR-IOV card ens1f0, an IOMMU, the module vfio-pci, and huge pages
apiVersion: dragoman.dev/v1alpha1
kind: Network
metadata: {name: dpdk}
spec:
  type: sriov
  parent: ens1f0
  vfCount: 8
  vlan: 100
  parameters: {driver: vfio-pci, resourceName: example.com/dpdk, spoofCheck: true}
---
apiVersion: v1
kind: Pod
metadata: {name: testpmd}
spec:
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
        limits: {deviceclass.resource.kubernetes.io/dpdk: 1, cpu: 2, memory: 512Mi, hugepages-2Mi: 512Mi}
      volumeMounts: [{name: hugepages, mountPath: /dev/hugepages}]
  volumes:
    - {name: hugepages, emptyDir: {medium: HugePages}}
