"""Moves a fixed address from a pod that has failed to a standby.

The controller only chooses. It names a successor in the reservation (see ``model._failover``), the holder's agent
mutes the link and releases, and the successor's agent takes over. With ``failoverSeconds: 3``:

    0 s   dns-a, the holder, becomes unready
    3 s   the controller reads both pods again, and names dns-b, which is ready
    4 s   dns-b has the address, and dns-a stands by
    9 s   dns-a is ready again, and stays a standby

If the holder is silent on the wire, or its node is not ready, its agent may never answer. The controller then removes
the holder itself, and the successor's probe keeps it muted while the old holder still answers on the wire. Without
``failoverSeconds``, only an unready holder gives way, and only its agent releases the address.

Each step is one write that names the version it read, and only waits are kept in memory. So a restart at any point just
begins a wait again. Waits use this process's monotonic clock, and never a timestamp from another machine.

``facts`` has what is observed and remembered, ``rules`` decides, and ``reconciler`` acts.
"""
