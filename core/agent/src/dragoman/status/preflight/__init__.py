"""Checks that the node and the agent's container are set up so that devices can be attached safely."""
