"""A node's ordinary addresses, which it assigns locally from its own AddressBlocks (see ``model.blocks``).

A node's first block has 2 addresses. Further ones grow with its use of the pool, up to 16, and get smaller as the pool
fills (``allocator``). A node returns a block that has been unused for ``idleSeconds``, and recreates a deleted one
whose addresses are in use (``_maintenance``). If the pool runs low, or another node finds no free address, the nodes
are asked to return their free addresses. ``cache`` reads pools and blocks; ``_requested`` serves
``requestedAddresses``.
"""
