"""A released path. New code uses ``dragoman_kit.pod.source_routing``."""

from dragoman_kit.netlink import Netlink
from dragoman_kit.pod._routing import cluster, link_tables
from dragoman_kit.pod._routing.changes import prune, update
from dragoman_kit.pod._routing.link_tables import clear as remove
from dragoman_kit.pod._routing.link_tables import enable
from dragoman_kit.pod._routing.numbers import DERIVED as PROTOCOL
from dragoman_kit.pod._routing.numbers import table_of

__all__ = ["PROTOCOL", "enable", "mirror", "prune", "remove", "table_of", "update"]


def mirror(inside: Netlink, index: int) -> None:
    """Route the addresses of a link that is not Dragoman's by a copy of its routes. Raises ``OSError``."""
    cluster.pin(inside, index)
    link_tables.set_sources(inside, index, inside.addresses(index))
