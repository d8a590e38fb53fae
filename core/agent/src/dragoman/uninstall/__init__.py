"""Removes Dragoman from a node or from a whole cluster, unless a pod still uses one of its devices."""
