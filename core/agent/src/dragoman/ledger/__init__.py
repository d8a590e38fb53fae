"""The ledger, the agent's SQLite database of prepared devices, and the lock that admits one active agent per node.

Start at ``ledger``. The rows themselves are defined in ``dragoman.model.allocations.records``.
"""
