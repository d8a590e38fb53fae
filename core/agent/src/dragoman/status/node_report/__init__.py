"""Writes the node's problems to events, its NodeReport and the status of its NodeConfig."""
