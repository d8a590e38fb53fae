"""Seeded random faults on three real nodes, under pod churn, with an independent checker.

A run installs the chart, keeps pods starting and ending on every node (``workload``), and causes overlapping faults for
three minutes (``schedule``). It kills and freezes programs, cuts nodes off, reboots them, fills their disks, loses
their state, and upgrades and rolls back. Longer runs also lose and fence nodes, and restore etcd. Then the cluster must
recover within five minutes, and after the last pod nothing may be left.

The ``checker`` imports nothing of Dragoman. Every second it reads the kernels, the files and the API, and applies the
``rules``: no device or address is held twice, every container has its links, stable addresses stay, no borrowed link is
destroyed, and no forbidden flow passes. A few documented limits are reported, and do not fail the run. Each is excused
only close to the fault that causes it.

A seed always gives the same faults at the same times, but what they interrupt depends on the machine. A failed run
prints its seed, and a folder with all logs, ledgers and objects.

    tox run -e chaos -- --seed 7 --minutes 10
    tox run -e chaos -- --faults 30 --restore-every 4
    tox run -e chaos -- --plant no-guard    # a run with a planted bug, which must fail
    tox run -e chaos -- --help

``tests/cluster/test_planted_bugs.py`` runs all ``planted`` bugs. ``pytest tests/chaos`` tests each rule without nodes.
"""
