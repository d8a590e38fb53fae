"""A real kubelet on the emulated cards of the lab.

The lab's virtual machine joins a test cluster as ``node-2``, and gets the agent from the chart. It has:

    NUMA node 0    CPUs 0 and 1, 1.5 GiB, the SR-IOV cards pf0 and pf1
    NUMA node 1    CPU 2, 1 GiB, pf2
    other cards    virt0 with the RDMA device rxe0; virt1; the netdevsim link sim0 with eight queues
    cables         from all cards but sim0 to the other nodes' uplink0
    huge pages     128 of 2 MiB
    pod network    netkit, so that pods can lease RX queues; no Services or DNS
    images         the agent's, and a busybox:1.37 with iproute2, dpdk-testpmd and rping

There is no login. The pod ``host`` is in the node's network namespace, and the fixture ``site`` uses only the API
server and Helm. ``site.guest.set_cable`` pulls a cable, after which the emulated VFs keep their carrier.
``site.guest.reboot`` cuts the power, and only /var/lib survives.

Everything takes about 20 times as long as on the host, so the agent's ``limits`` and probes are longer here. A new
agent must still take over within 120 s, which needs a free core.
"""
