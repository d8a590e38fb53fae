"""Brings back the node's devices when the agent starts.

``restart`` recovers those that the ledger has, as after a crash or a reboot. ``rebuild`` restores a lost ledger.
"""
