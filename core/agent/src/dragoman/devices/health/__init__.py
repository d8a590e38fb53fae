"""Device health: the kubelet's health stream, and taints on unhealthy devices."""
