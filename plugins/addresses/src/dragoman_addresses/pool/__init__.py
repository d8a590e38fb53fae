"""The provider for ``addressFrom: {pool: NAME}``, which runs in each agent. No node asks the controller for an address.

``provider`` has the hooks, and ``_session`` serves them. A *lease* is the agent's record of the addresses of one
device. They come from the node's own ``blocks``, or from ``reservations`` if they are stable or fixed.

For both, ``_admission`` and ``_static_check`` refuse pods, ``_groups`` chooses the node's ranges, ``_network_routes``
adapts the routes, and ``_waiting`` lets a claim wait for an address.

A pool skips addresses that answered a probe (``_taken``), or are taken in other ways (``_known``). A node knows its own
links' and claims' addresses and gateways at once. It learns those of other nodes, and other pools' gateways, from the
pool's status, so only while the controller runs. The addresses of LoadBalancer Services are in a Network's record.
"""
