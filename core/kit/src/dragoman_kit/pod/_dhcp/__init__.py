"""The DHCPv4 client of links in pods (RFC 2131).

A manager has one ``Leases`` object. It starts a ``Renewal`` thread for each link, which gets a lease, puts it on the
link and renews it. Each lease is also a file, so that the next agent continues where this one stopped.

Each module imports only those below it::

    problems      reports a lease that has ended
    leases        starts, finds and stops the clients of one manager
    renewal       the thread of one link: when to ask, and what a lease changes in the pod
    lease_file    the stored form of a lease
    client        the exchanges with a server
    timing        the delays between messages
"""
