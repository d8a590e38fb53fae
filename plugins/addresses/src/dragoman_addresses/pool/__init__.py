"""The provider for ``addressFrom: {pool: NAME}``, which runs in each agent.

A node takes *blocks*, small subnets of a pool, by creating AddressBlock objects (``blocks``), and assigns their
addresses locally (``allocator``). A *lease* is the agent's record of the addresses of one device. Stable and fixed
addresses are kept in AddressReservation objects instead (``_reservations``, ``_stable``). ``provider`` has the hooks.

No node asks the controller for an address. A node's first block has 2 addresses. Further ones grow with its use of the
pool, up to 16, and get smaller as the pool fills. A node returns a block that has been unused for ``idleSeconds``.
If the pool runs low, or another node finds no free address, the nodes are asked to return their free addresses. A node
recreates a deleted block whose addresses are in use. The controller frees the blocks of nodes that are shut down.

A pool also skips addresses that are taken in other ways (``_known``). A node knows its own links' and claims' addresses
and gateways at once. It learns those of other nodes, and other pools' gateways, from the pool's status, so only while
the controller runs. The addresses of LoadBalancer Services are in the record of a Network's pool.
"""
