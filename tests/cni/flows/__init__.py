"""Compares by packets where a pod's traffic goes: under the CNI plugins, under Dragoman, and under release 0.1.4.

``scenarios`` generates definitions and an annotation from a seed. ``topology`` builds the node and the LANs around the
pod. ``attacher`` gives the pod its links as an agent does, ``probe`` tries all flows at once, and ``rules`` judges.
In a second pod, ``workload`` changes a route first.
"""
