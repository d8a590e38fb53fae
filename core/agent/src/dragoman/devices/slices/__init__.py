"""Publishes the ResourceSlices of this node. Start reading at ``controller``."""
