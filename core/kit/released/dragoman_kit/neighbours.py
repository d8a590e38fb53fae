"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod import announce
from dragoman_kit.pod._neighbours import AddressConflict, announce_on_carrier, is_ethernet, probe

__all__ = ["AddressConflict", "announce", "announce_on_carrier", "is_ethernet", "probe"]
