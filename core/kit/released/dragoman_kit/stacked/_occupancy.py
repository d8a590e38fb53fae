"""A released path. New code uses ``dragoman_kit.managers``."""

from dragoman_kit.managers._occupancy import Occupancy

__all__ = ["Occupancy"]
