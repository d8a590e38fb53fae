"""The provider for ``addressFrom: {pool: NAME}``, which runs in each agent.

A node takes small *blocks* of a pool by creating AddressBlock objects (``blocks``), and assigns their addresses locally
(``allocator``). A *lease* is the agent's record of the addresses of one device. Addresses that must survive a pod are
kept in AddressReservation objects instead (``_reservations``, ``_stable``). ``provider`` has the hooks.
"""
