"""Runs the real agent on a real kernel with emulated network cards, in one QEMU virtual machine.

It needs root on Debian 12 for x86-64 and 3 GB of memory, but no KVM. The first run downloads about 500 MB and compiles
netdevsim. Delete ``~/.cache/dragoman/lab-*`` to move to the newest kernel and QEMU of trixie-backports.

    tox run -e lab -- -m "not extended"              # what CI runs
    tox run -e lab -- tests/lab/sriov -k vfio        # any pytest arguments
    DRAGOMAN_LAB_KERNEL=6.1 tox run -e lab           # 5.10, 6.1 or 6.12, which have no netdevsim
    .tox/lab/bin/python -m tests.lab exec ip link    # any command in the guest

The guest's cards share one Ethernet hub, which has no connection to the outside:

    pf0, pf1        igb, with up to 7 VFs each, and an IOMMU group for each VF
    pf2             igb, on NUMA node 1
    virt0, virt1    virtio-net

The guest sees the host's files, and its writes are discarded. Do not change the checkout during a run. The API server,
the kubelet and the runtime are the sandbox's fakes; ``tests.cluster.sriov`` has real ones.

To write a test, start from ``test_dummy.py``:

- The fixture ``nics`` has the cards, for calls of the kit or a manager. ``lab`` is the sandbox node (``node``), which
  is much slower. Both reset links, addresses, VFs and namespaces afterwards, but not policy rules or the RDMA mode.
- ``hardware`` adds netdevsim links and reloads drivers. ``daemons`` runs udev, NetworkManager and systemd-networkd.
- Mark a test that an older kernel cannot run with ``features.needs``.
- Python is 15 to 20 times slower here, so never start an interpreter. ``lab.agent.start`` and ``lab.run`` fork.

The emulation has limits:

- ``lab.reboot`` keeps the kernel running. To get other IOMMU groups, create the VFs in another order.
- A container with ``runAsUser`` has only its own device nodes, a read-only /sys, 8 MiB of locked memory and no
  capabilities. But it has no device cgroup, seccomp filter or security module.
- RDMA traffic runs only on rxe, whose device cannot move with a link, and drops what arrives on a macvlan link.
"""
