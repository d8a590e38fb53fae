"""Workloads and situations that tests set up on a node."""
