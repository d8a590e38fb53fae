# Ceph's public network for Rook, on a subnet in which each node has an address on eth1 outside the pods' range.
# Requires: Rook, and these chart values:
#   multus:
#     namespaces: [rook-ceph]
#     rules:
#       rook-ceph: {parents: [eth1], privileged: [nodeAccess]}
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  name: ceph-public
  namespace: rook-ceph
  annotations:
    multus.dragoman.dev/node-access: "true"
spec:
  config: |
    {
      "cniVersion": "1.0.0",
      "type": "macvlan",
      "master": "eth1",
      "mode": "bridge",
      "ipam": {"type": "whereabouts", "range": "198.18.0.0/16", "range_start": "198.18.16.0"}
    }
