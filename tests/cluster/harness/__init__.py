"""Builds and runs real Kubernetes nodes for tests. Start at ``nodes/node.py`` and ``case.py``.

The fixture ``case`` gives a test a fresh namespace, and ``case.agent`` can stop, freeze and restart the agent.
``objects`` builds claims and pods. There is no registry: pods use the image ``dragoman.invalid/busybox:1``. In
``fleet``, each module installs a release with ``cluster.install(values)``.

To cause a fault, use a node's ``parts``, such as ``node.parts["kubelet"]``, or its methods ``power_off``, ``reboot``,
``partition`` and ``unregister``. Whatever a test does to a machine is undone before the next one.

Each node has these links:

    node0               its own address in 10.77.0.0/24; the API server is at 10.77.0.1
    uplink0, uplink1    ports of two bridges on ``cluster.switch``; on a single machine, veth pairs with uplink0-wire
                        and uplink1-wire
    lender0, lender1    local veth pairs, for pods to borrow

A single machine has no Services or DNS. Several nodes have a network like kind's: pods in 10.244.0.0/16 behind a
masquerade, kube-proxy for 10.96.0.0/16, and CoreDNS. The shape ``production`` adds IPv6, an intermediate certificate
authority, and a second API server behind HAProxy.
"""
