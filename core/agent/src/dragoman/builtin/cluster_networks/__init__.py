"""Finds the networks that ``keepClusterRoutes`` keeps on the cluster's link."""
