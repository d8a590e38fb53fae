"""The agent's records and the rules that work on them. Nothing here does I/O or reads a clock.

``claims`` has a ResourceClaim and its parameters, ``allocations`` what the node does and stores for a claim,
``devices`` which of the node's devices are published, ``conflicts`` which fragment or Network loses a device, and
``slices`` how devices fit into ResourceSlices.
"""
