"""``dragoman allocations release``: frees the devices of a claim by hand."""
