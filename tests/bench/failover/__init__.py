"""How long a service on the LAN pauses during an update and three faults, with a fixed address and with keepalived.

The recipe docs/workloads/lan-service.md runs on two of three real nodes, with the chart's defaults. The third node has
the controller. A copy of its Deployment has keepalived as a sidecar, and another address. Each event hits both at once.

    tox run -e bench-failover -- --rounds 3

The exit code is 1 if two pods ever answer for the fixed address. The run fails if in the end none does.
"""
