"""Looks for what no event announces.

``verifier`` finds lost and changed devices, ``sweep`` orphaned claims, and ``status_check`` a status that a restore of
etcd has undone.
"""
