"""Compares the ledger of a starting agent with the node's claims and pods, before any address is assigned.

A ledger can be intact and still out of date, for example after the state folder was restored from a backup. The agent
would then assign addresses that running pods have. Start at ``runner`` and ``check``.
"""
