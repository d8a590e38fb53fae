"""A released path. New code uses ``dragoman_kit.host.created_links``."""

from dragoman_kit.host.created_links import by_name, ensure, is_of, probe_kind, remove

__all__ = ["by_name", "ensure", "is_of", "probe_kind", "remove"]
