"""The listings of devices, allocations, plugins and settings."""
