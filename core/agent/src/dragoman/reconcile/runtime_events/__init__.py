"""Turns the container runtime's events into passes of the loop.

Start at ``sandboxes``. ``pod_lookup`` finds the claims of a pod that the ledger does not know.
"""
