"""The former name of ``dragoman_kit.host.created_links``, kept so that existing plugins can still import it."""

from dragoman_kit.host.created_links import by_name, ensure, is_of, probe_kind, remove

__all__ = ["by_name", "ensure", "is_of", "probe_kind", "remove"]
