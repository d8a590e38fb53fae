"""A released path. New code uses ``dragoman_kit.commands``."""

from dragoman_kit.commands._durations import LONGEST, seconds

__all__ = ["LONGEST", "seconds"]
