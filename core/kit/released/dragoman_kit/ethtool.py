"""A released path. New code uses ``dragoman_kit.hardware``."""

from dragoman_kit.hardware._ethtool import Driver

__all__ = ["Driver"]
