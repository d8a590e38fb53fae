"""Builds and runs real Kubernetes nodes for tests. Start at ``nodes/node.py`` and ``case.py``."""
