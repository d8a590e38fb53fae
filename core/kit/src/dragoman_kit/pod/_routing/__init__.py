"""The routing of a pod that has several links: which tables, rules and metrics Dragoman uses there.

The modules derive what they need from the pod's kernel state. The only stored record is the rank that a default route
had when its DHCP lease ended (``withholding``). In all of them, ``inside`` is a netlink handle in the pod's namespace.
The *workload* is what runs in the pod, and a *written* route or rule is one from the claim's parameters.

The main table belongs to the workload. Dragoman adds routes to it, but does not change, copy or hide the workload's.
``owners`` distinguishes the workload's routes from the *given* routes, which came from the container runtime or from
Dragoman. Where a given route is wrong for some packets, a *detour* takes them round that one route (``detours``).
``choices`` decides what the parameters ask for, and ``changes`` has the steps that follow an attach, a new lease or a
detach. Below, N is the index of a link.

Tables::

    number         content                                                       owner
    254, main      subnets, written, inherited and leased routes                 the workload
    255, local     copies of the routes to IPv6 multicast groups                 ``routes``
    as written     ``routes`` with ``table``, and the subnets that they cover    the claim
    10,000 and up  a VRF without ``table``                                       ``written``
    1,999,999      the default routes taken from eth0; no rule leads there       ``cluster``
    2,000,000 + N  the link's routes that are not in the main table, and         ``link_tables``
                   copies (protocol 218) of its given routes that are
    3,000,000 + N  nothing; a rule to it marks a confined link                   ``confinement``
    4,000,000 + N  for a standby: its peer's routes and its own, over the link   ``standby``
    5,000,000 + N  for a standby: the link's routes, over its peer               ``standby``

Rules, in the order in which one packet meets them::

    priority    protocol  rule                                                   owner
    lower       any       those added without a priority, such as wg-quick's     the workload
    32764       223       a router forwards nothing over eth0 into the cluster   ``forwarded``
    32764       224       from a standby's address, stay on its muted link       ``standby``
    as written  none      ``rules``, by default at 32765                         ``written``
    32765       218       ``sourceRouting``: from the link's address, or bound   ``link_tables``
                          to the link, use its table
    32765       219       the mark of a confined link                            ``confinement``
    32765       221       from a pinned link's address, take detours round the   ``pins``
                          given routes of other links
    32765       224       other unicast takes detours round a standby's link     ``standby``
    32765       222       replies and the cluster's traffic use the main table;  ``confinement``
                          other packets take detours to confined routes
    32766       kernel    the main table
    32767       218       ``keepClusterRoutes``: bound to the link, use its      ``link_tables``
                          table

Ours have these priorities so that they come after the workload's, even if they are added later.

Metrics::

    0, IPv6 1024     a link's default route; that of a lease has protocol 220    ``defaults``
    IPv6 below 1024  the same, where it must outrank a lower metric or avoid     ``defaults``
                     that of router advertisements
    next free        a route that another link has too                           ``routes``
    + 100,000        a given default route that has made way                     ``defaults``
    + 5,000,000      a default route that is taken from eth0                     ``cluster``
    10,000,000       in a link's table: a default route that is withheld for     ``withholding``
                     one of the workload
    10,000,000 + N   a lease's routes (protocol dhcp)                            the DHCP client
                     the cluster's networks over eth0 (protocol 218)             ``cluster``
    20,000,000       the subnets of a Network's other groups, without a gateway  ``remote``

Interface groups, for links that have none::

    2,000,000 + N    a link of Dragoman                                          ``owners``
    4,000,000 + N    a link of the runtime, once its routes have a rival         ``owners``
"""
