"""A released path. New code uses ``dragoman_kit.managers``."""

from dragoman_kit.managers import Mover, NetdevManager

__all__ = ["Mover", "NetdevManager"]
