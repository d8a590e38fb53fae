"""Compares the ledger of a starting agent with the node's claims and pods, before any address is assigned."""
