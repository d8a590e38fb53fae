"""The rules of Kubernetes' Dynamic Resource Allocation (``resource.k8s.io``) as a library without I/O or a clock.

``decode`` turns JSON into the structs of ``objects``. With these, ``allocation`` computes what the scheduler would
allocate, ``reasons`` explains why a claim does not fit, ``pool_status`` counts free devices, ``validation`` returns the
API server's field errors, and ``accounting`` computes what a pod and its claims take from a node.
"""
