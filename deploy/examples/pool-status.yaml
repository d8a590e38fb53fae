# Asks what is free in the pools of a driver. `dragoman controller` writes the answer into the status, once.
# With the feature gate DRAResourcePoolStatus, the same request works as resource.k8s.io/v1alpha3.
apiVersion: resource.dragoman.dev/v1alpha1
kind: ResourcePoolStatusRequest
metadata:
  name: free-devices
spec:
  driver: net.dragoman.dev
