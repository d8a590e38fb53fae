"""The kubelet plugin: registration, DRA v1 and v1beta1, and pod resources (grpc)."""
