"""Publishes how many VFs of each resource the node has, so that the scheduler rejects a short node at once."""
