"""A released path. New code uses ``dragoman_kit.host.multipath``."""

from dragoman_kit.host.multipath import rejoin, with_weights, withdraw

__all__ = ["rejoin", "with_weights", "withdraw"]
