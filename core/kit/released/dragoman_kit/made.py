"""A released path. New code uses ``dragoman_kit.host.created_links``."""

from dragoman_kit.host.created_links import by_name, ensure, find, is_of, probe_kind, prune, remove

__all__ = ["by_name", "ensure", "find", "is_of", "probe_kind", "prune", "remove"]
