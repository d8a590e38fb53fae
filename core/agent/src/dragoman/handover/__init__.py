"""Keeps one agent active on each node, and lets it hand over to a new agent during an upgrade.

The *active* agent holds the node lock and has the ledger open. A *passive* one forwards its calls to the active one.
Start at ``coordinator``.
"""
