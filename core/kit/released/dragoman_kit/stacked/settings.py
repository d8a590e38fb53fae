"""A released path. New code uses ``dragoman_kit.managers``."""

from dragoman_kit.managers import LINKS, vlan_ids

__all__ = ["LINKS", "vlan_ids"]
