"""A released path. New code uses ``dragoman_kit.pod.source_routing``."""

from dragoman_kit.pod.source_routing import PROTOCOL, enable, mirror, prune, remove, table_of, update

__all__ = ["PROTOCOL", "enable", "mirror", "prune", "remove", "table_of", "update"]
