# A guest in VLAN 100 that keeps its address when it migrates. See docs/workloads/virtual-machines.md.
# Requires: KubeVirt with ipam-extensions, and a bridge br1 with VLAN filtering on each node
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata: {name: guests}
spec:
  config: |
    {"cniVersion": "1.0.0", "name": "guests", "type": "bridge", "bridge": "br1",
     "vlan": 100, "preserveDefaultVlan": false, "allowPersistentIPs": true,
     "ipam": {"type": "whereabouts", "range": "192.0.2.0/24", "exclude": ["192.0.2.0/28"]}}
---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: web}
spec:
  runStrategy: Always
  template:
    spec:
      networks:
        - {name: lan, multus: {networkName: guests}}
      domain:
        memory: {guest: 1Gi}
        devices:
          interfaces:
            - {name: lan, bridge: {}, macAddress: "02:00:00:00:01:01"}
          disks:
            - {name: root, disk: {bus: virtio}}
      volumes:
        - {name: root, containerDisk: {image: registry.example.com/guest}}
