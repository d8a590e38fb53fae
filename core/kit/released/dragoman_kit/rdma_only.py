"""A released path. New code uses ``dragoman_kit.hardware.rdma_only``."""

from dragoman_kit.hardware.rdma_only import Facts, RdmaOnly

__all__ = ["Facts", "RdmaOnly"]
