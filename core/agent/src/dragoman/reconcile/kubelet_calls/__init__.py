"""Turns the kubelet's prepare and unprepare calls, and ``dragoman allocations release``, into passes of the loop.

Start at ``claims``. ``holders`` waits for a device that an earlier allocation still has.
"""
