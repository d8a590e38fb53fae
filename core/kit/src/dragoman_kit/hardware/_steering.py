"""How a NIC spreads received packets over its queues: RSS, flow hash fields and ntuple rules (``ethtool -X``, ``-N``).

RSS (receive-side scaling) hashes some *fields* of a packet's header with a *key*, and looks the queue up in an
*indirection table*. An *ntuple rule* sends certain flows to one queue; its *location* is its slot in the NIC.
``link.ethtool`` takes a command and the 32-bit words of its structure, and returns them as the kernel has filled them.

These settings are recorded before a link goes into a pod, and restored afterwards. Each ``read`` returns JSON, and each
``write`` takes it and changes only what differs. All raise ``OSError``.
"""

import errno
import itertools
import struct
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware._ethtool_ioctl import Ioctl, to_bytes, to_words

_GRXFH, _SRXFH, _GRXRINGS, _GRSSH, _SRSSH = 0x29, 0x2A, 0x2D, 0x46, 0x47
_RULE_COUNT, _RULE_GET, _RULE_LIST, _RULE_DELETE, _RULE_INSERT = 0x2E, 0x2F, 0x30, 0x31, 0x32
_FLOW_TYPES = (*range(0x01, 0x0D), *range(0x10, 0x1F))
"""TCP, UDP, SCTP, AH and ESP of both families; then plain IP, Ethernet and GTP."""
_NO_CHANGE = _ANY_LOCATION = 0xFFFFFFFF
_RSS_LAYOUT = struct.Struct("=IIIBB6x")
# ``struct ethtool_rxnfc`` after its command: its size in words, and the positions of its fields.
_WORDS = 47
_DATA = slice(1, 3)
"""A number of 64 bits, whose meaning depends on the command."""
_RULE = 3
_LOCATION = 43
_COUNT = 45
"""The number of rules. In a request about one rule, it is that rule's RSS context."""


class _RssHeader(NamedTuple):
    """``struct ethtool_rxfh`` after its command. The table and the key follow it."""

    context: int = 0
    table_size: int = 0
    key_size: int = 0
    function: int = 0
    transformation: int = 0

    def words(self) -> list[int]:
        return to_words(_RSS_LAYOUT.pack(*self))


def queue_count(link: Ioctl) -> int:
    """Return the number of receive queues."""
    # The number is small, so one of its two words is 0. Which one depends on the byte order.
    return sum(link.ethtool(_GRXRINGS, *[0] * _WORDS)[_DATA])


def read_rss(link: Ioctl) -> JsonObject:
    """Return the hash function, key and indirection table. Of a table that repeats, only the first period is kept."""
    present = _rss_header(link)
    size, key_size = present.table_size, present.key_size
    header = _RssHeader(table_size=size, key_size=key_size).words()
    words = link.ethtool(_GRSSH, *header, *[0] * size, *to_words(bytes(key_size)))[len(header) :]

    table = words[:size]
    # The period is the smallest shift after which the table equals itself: 2 for [0, 1, 0, 1].
    period = next((shift for shift in range(1, size) if table[shift:] == table[:-shift]), size)
    key = to_bytes(words[size:])[:key_size].hex()
    return {"function": present.function, "transformation": present.transformation, "key": key, "table": table[:period]}


def write_rss(link: Ioctl, wanted: JsonObject) -> None:
    """Send only the parts that differ: drivers refuse those that they cannot change."""
    changed = {key: wanted[key] for key, value in read_rss(link).items() if value != wanted[key]}
    # Repeat the recorded period until it fills the NIC's table.
    table = list(itertools.islice(itertools.cycle(changed.get("table", ())), _rss_header(link).table_size))
    key = bytes.fromhex(changed.get("key", ""))
    header = _RssHeader(
        table_size=len(table) or _NO_CHANGE,
        key_size=len(key),
        function=changed.get("function", 0),
        transformation=wanted["transformation"],
    )
    link.ethtool(_SRSSH, *header.words(), *table, *to_words(key))


def reset_rss_table(link: Ioctl, wanted: JsonObject) -> None:
    """Reset the RSS table to the driver's default, unless it is the wanted one.

    While a table that somebody has set is in force, the kernel refuses to remove the channels that it uses.
    """
    present = read_rss(link)
    if present["table"] != wanted["table"]:
        # A table size of 0 asks for the default table.
        link.ethtool(_SRSSH, *_RssHeader(table_size=0, transformation=present["transformation"]).words())


def delete_rss_context(link: Ioctl, context: int) -> None:
    """Delete an additional RSS context that no rule uses."""
    link.ethtool(_SRSSH, *_RssHeader(context=context, table_size=0).words())


def _rss_header(link: Ioctl) -> _RssHeader:
    reply = link.ethtool(_GRSSH, *_RssHeader().words())
    return _RssHeader(*_RSS_LAYOUT.unpack(to_bytes(reply)))


def read_hash_fields(link: Ioctl) -> dict[str, int]:
    """Return the mask of hashed header fields by flow type."""
    fields: dict[str, int] = {}
    for flow in _FLOW_TYPES:
        try:
            reply = link.ethtool(_GRXFH, flow, *[0] * _WORDS)
            (fields[str(flow)],) = struct.unpack("=Q", to_bytes(reply[_DATA]))
        except OSError as error:
            # Skip a flow type that the driver lacks. If it lacks even the first, TCP over IPv4, it has no such setting.
            if error.errno not in (errno.EINVAL, errno.EOPNOTSUPP) or not fields:
                raise
    return fields


def write_hash_fields(link: Ioctl, wanted: Mapping[str, int]) -> None:
    """Set the flow types whose fields differ."""
    for flow, fields in read_hash_fields(link).items():
        if wanted.get(flow, fields) != fields:
            link.ethtool(_SRXFH, int(flow), *to_words(struct.pack("=Q", wanted[flow])), *[0] * _WORDS)


def read_rules(link: Ioctl) -> dict[str, str]:
    """Return the kernel's bytes of each ntuple rule by location."""
    count = link.ethtool(_RULE_COUNT, *[0] * _WORDS)[_COUNT]
    if not count:
        return {}
    # The reply has the number of rules at ``_COUNT``, and then their locations.
    listed = link.ethtool(_RULE_LIST, *[0] * _COUNT, count, *[0] * (count + 1))
    locations = listed[_COUNT + 1 :][: listed[_COUNT]]

    rules = {}
    for location in locations:
        reply = link.ethtool(_RULE_GET, *_at(location))
        rules[str(location)] = to_bytes(reply[_RULE : _COUNT + 1]).hex()  # with its RSS context
    return rules


def delete_other_rules(link: Ioctl, wanted: Mapping[str, str]) -> None:
    """Delete the rules that are not wanted. They can block changes of channels, RSS contexts and ``ntuple``."""
    for location, rule in read_rules(link).items():
        if wanted.get(location) != rule:
            link.ethtool(_RULE_DELETE, *_at(int(location)))


def write_rules(link: Ioctl, wanted: Mapping[str, str]) -> None:
    """Delete other rules and insert the missing ones."""
    delete_other_rules(link, wanted)
    for location in wanted.keys() - read_rules(link).keys():
        words = [*[0] * _RULE, *to_words(bytes.fromhex(wanted[location])), 0]
        try:
            link.ethtool(_RULE_INSERT, *words)
        except OSError as error:
            if error.errno != errno.EINVAL:
                raise
            words[_LOCATION] = _ANY_LOCATION  # Some drivers choose the location themselves.
            link.ethtool(_RULE_INSERT, *words)


def _at(location: int) -> Sequence[int]:
    """Return the words of a request for the rule at this location."""
    return [location if position == _LOCATION else 0 for position in range(_WORDS)]
