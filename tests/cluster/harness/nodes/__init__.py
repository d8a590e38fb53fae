"""Kubernetes on the machines: the control plane, the kubelet, the container runtime and the pod network."""
