"""Machines made of namespaces, their processes, and the switch between them."""
