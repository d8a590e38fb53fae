"""``dragoman status``: what is wrong on a node or in the cluster."""
