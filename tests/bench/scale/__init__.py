"""What Dragoman costs in a large cluster.

``site`` runs a real control plane, the controller and one real node. ``copies`` turns that node's objects into those of
all other nodes, and ``store`` writes them straight into etcd, which takes seconds where the API server would take many
minutes. ``networks``, ``vlans`` and ``rails`` are the shapes of cluster, and ``orders`` compares the orders of devices
in the last. They use the measurements of ``probes``, which are CPU time, memory, requests and bytes, because those hold
on a busy machine too. ``results`` compares them with the targets.
"""
