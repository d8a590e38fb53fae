"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod._shaping import apply, capped, limit, remove, undo

__all__ = ["apply", "capped", "limit", "remove", "undo"]
