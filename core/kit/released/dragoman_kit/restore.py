"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod import move_back
from dragoman_kit.pod._restore import SPARE_NAME

__all__ = ["SPARE_NAME", "move_back"]
