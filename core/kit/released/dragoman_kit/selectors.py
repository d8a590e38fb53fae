"""A released path. New code uses ``dragoman_kit.host``."""

from dragoman_kit.host import Selected, Selector, is_representor, select

__all__ = ["Selected", "Selector", "is_representor", "select"]
