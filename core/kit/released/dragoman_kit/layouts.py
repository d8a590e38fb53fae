"""A released path, with aliases of the message classes. New code uses ``dragoman_kit.netlink.wire``."""

from __future__ import annotations

import functools
import re
import struct

from dragoman_hookspecs import JsonObject
from dragoman_kit.netlink import wire
from dragoman_kit.netlink.wire import narrow

__all__ = [
    "ADDRESS",
    "LINK",
    "NEIGHBOUR",
    "ROUTE",
    "RULE",
    "TABLE_COMPAT",
    "TRAFFIC_CONTROL",
    "Layout",
    "narrow",
    "new_link",
]

TABLE_COMPAT = wire.TABLE_COMPAT

_NETLINK_HEADER_BYTES = 16


class Layout:
    """One kind of message: the class in ``wire`` that ``fallback`` names.

    Without one, the message is a ``header`` in the format of ``struct``, whose ``fields`` are separated by spaces.
    """

    def __init__(self, fallback: str, header: str, fields: str, /, **attributes: object) -> None:
        del attributes  # The class knows them.
        self.fallback = fallback
        self._header, self._fields = header, fields

    @functools.cached_property
    def message_class(self) -> wire.MessageClass:
        """The class that encodes and decodes it."""
        if self.fallback:
            return getattr(wire, self.fallback)

        order = self._header[:1].strip("xbBhHiIlLqQ0123456789")
        names = iter(self._fields.split())
        fields = []
        for count, code in re.findall(r"(\d*)([a-zA-Z])", self._header):
            fields += [("__pad" if code == "x" else next(names), order + code) for _ in range(int(count or 1))]
        return wire.load().header_only(tuple(fields))

    def encode(self, entry: JsonObject) -> bytes | None:
        """Return the message without its netlink header, or None if a value does not fit."""
        try:
            return wire.encode(self, entry, 0, 0, 0)[_NETLINK_HEADER_BYTES:]
        except (KeyError, TypeError, ValueError, AttributeError, OSError, struct.error):
            return None

    def decode(self, message: bytes) -> JsonObject | None:
        """Return the entry of a message with its netlink header, or None if it is cut short."""
        try:
            return wire.entry_of(self, struct.pack("=I", len(message)) + message[4:])
        except struct.error:
            return None


LINK = Layout("LINK", "", "")
ADDRESS = Layout("ADDRESS", "", "")
ROUTE = Layout("ROUTE", "", "")
RULE = Layout("RULE", "", "")
NEIGHBOUR = Layout("NEIGHBOUR", "", "")
TRAFFIC_CONTROL = Layout("TRAFFIC_CONTROL", "", "")


def new_link(options: JsonObject) -> JsonObject | None:
    """Return the ``LINK`` entry that creates a link."""
    return wire.new_link(options)
