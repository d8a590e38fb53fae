"""Finds the node's devices and publishes them in ResourceSlices.

``scanner`` asks the managers for their devices, ``advertised`` decides what to offer, and ``publisher`` writes it.
"""
