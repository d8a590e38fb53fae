"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod import find_inside, move_back, move_in, snapshot
from dragoman_kit.pod._links import current

__all__ = ["current", "find_inside", "move_back", "move_in", "snapshot"]
