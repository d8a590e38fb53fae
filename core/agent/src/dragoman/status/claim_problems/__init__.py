"""Finds what is wrong with claims and pods, beyond the failures that the ledger records."""
