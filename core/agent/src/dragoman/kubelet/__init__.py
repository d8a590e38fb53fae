"""The agent's gRPC interface to the kubelet: registration, the DRA services, and the pod-resources client."""
