"""Relays that record or interrupt the traffic on the agent's sockets."""
