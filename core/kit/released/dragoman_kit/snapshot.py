"""A released path. New code uses ``dragoman_kit.host``."""

from dragoman_kit.host._snapshot import find_unchanged, remnant, shown
from dragoman_kit.pod import snapshot

__all__ = ["find_unchanged", "remnant", "shown", "snapshot"]
