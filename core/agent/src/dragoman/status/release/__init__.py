"""Answers ``dragoman allocations release``, which frees the devices of a claim by hand."""
