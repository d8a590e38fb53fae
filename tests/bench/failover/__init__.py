"""How long a service on the LAN pauses during an update and five faults, with a fixed address and with keepalived.

The recipe docs/workloads/lan-service.md runs on two real workers, each with a controller, beside a separate control
plane. A copy of its Deployment has keepalived as a sidecar, and another address. Each event hits both at once.

    tox run -e bench-failover
    tox run -e bench-failover -- --rounds 1 --failover-seconds 1 3 --events power-cut only-cable
    tox run -e bench-failover -- --rounds 0 --failover-seconds 3 --watch 60    # while something else loads the machine

The exit code is 1 if two pods ever answer for the fixed address, or if it moves during --watch. The run fails if in the
end no pod answers.
"""
