"""Publishes the ResourceSlices of this node."""
