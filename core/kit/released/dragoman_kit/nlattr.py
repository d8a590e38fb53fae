"""A released path. New code uses ``dragoman_kit.netlink.nlattr``."""

from dragoman_kit.netlink.nlattr import NESTED, Selector, pack, split

__all__ = ["NESTED", "Selector", "pack", "split"]
