# The tutorial's cluster. Three nodes, so that traffic between pods crosses the second network.
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
name: dragoman
nodes:
  - role: control-plane
  - role: worker
  - role: worker
# Without this, the kubelet refuses to start on a machine that still has cgroup v1.
kubeadmConfigPatches:
  - |
    kind: KubeletConfiguration
    failCgroupV1: false
