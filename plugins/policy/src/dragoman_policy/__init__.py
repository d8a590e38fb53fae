"""Network policy on extra networks: a link plugin that filters in the pod, and a controller that resolves peers."""
