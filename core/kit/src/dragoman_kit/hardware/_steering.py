"""How a NIC spreads received packets over its queues: RSS, flow hash fields and ntuple rules (``ethtool -X``, ``-N``).

RSS (receive-side scaling) hashes some *fields* of a packet's header with a *key*, and looks the queue up in an
*indirection table*. An *ntuple rule* sends certain flows to one queue; its *location* is its slot in the NIC.
``link.ethtool`` takes a command and the 32-bit words of its structure, and returns them as the kernel has filled them.

Each ``read`` returns JSON, and each ``write`` takes it and changes only what differs. All raise ``OSError``.
"""

from __future__ import annotations

import errno
import itertools
import struct
from collections.abc import Mapping, Sequence

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware._ethtool_ioctl import Ioctl, to_bytes, to_words

_GRXFH, _SRXFH, _GRXRINGS, _GRSSH, _SRSSH = 0x29, 0x2A, 0x2D, 0x46, 0x47
_RULE_COUNT, _RULE_GET, _RULE_LIST, _RULE_DELETE, _RULE_INSERT = 0x2E, 0x2F, 0x30, 0x31, 0x32
_FLOW_TYPES = (*range(0x01, 0x0D), *range(0x10, 0x1F))
"""TCP, UDP, SCTP, AH and ESP of both families; then plain IP, Ethernet and GTP."""
_NO_CHANGE = _ANY_LOCATION = 0xFFFFFFFF
_RSS_HEADER = struct.Struct("=IIIBB6x")
"""``struct ethtool_rxfh`` after its command: context, table size, key size, hash function, input transformation."""
# Word positions in ``struct ethtool_rxnfc`` after its command. The count doubles as a rule's RSS context.
_DATA, _RULE, _LOCATION, _COUNT, _WORDS = slice(1, 3), 3, 43, 45, 47


def queue_count(link: Ioctl) -> int:
    """Return the number of receive queues."""
    return sum(link.ethtool(_GRXRINGS, *[0] * _WORDS)[_DATA])


def read_rss(link: Ioctl) -> JsonObject:
    """Return the hash function, key and indirection table. Of a table that repeats, only the first period is kept."""
    _, size, key_size, function, transformation = _rss_header(link)
    header = to_words(_RSS_HEADER.pack(0, size, key_size, 0, 0))
    words = link.ethtool(_GRSSH, *header, *[0] * size, *to_words(bytes(key_size)))[len(header) :]
    table = words[:size]
    period = next((length for length in range(1, size) if table[length:] == table[:-length]), size)
    key = to_bytes(words[size:])[:key_size].hex()
    return {"function": function, "transformation": transformation, "key": key, "table": table[:period]}


def write_rss(link: Ioctl, wanted: JsonObject) -> None:
    """Send only the parts that differ: drivers refuse those that they cannot change."""
    changed = {key: wanted[key] for key, value in read_rss(link).items() if value != wanted[key]}
    table = list(itertools.islice(itertools.cycle(changed.get("table", ())), _rss_header(link)[1]))
    key = bytes.fromhex(changed.get("key", ""))
    header = _RSS_HEADER.pack(
        0, len(table) or _NO_CHANGE, len(key), changed.get("function", 0), wanted["transformation"]
    )
    link.ethtool(_SRSSH, *to_words(header), *table, *to_words(key))


def reset_rss_table(link: Ioctl, wanted: JsonObject) -> None:
    """Reset the RSS table to the driver's default, unless it is the wanted one.

    While a table that somebody has set is in force, the kernel refuses to remove the channels that it uses.
    """
    present = read_rss(link)
    if present["table"] != wanted["table"]:
        # A table size of 0 asks for the default table.
        link.ethtool(_SRSSH, *to_words(_RSS_HEADER.pack(0, 0, 0, 0, present["transformation"])))


def delete_rss_context(link: Ioctl, context: int) -> None:
    """Delete an additional RSS context that no rule uses."""
    link.ethtool(_SRSSH, *to_words(_RSS_HEADER.pack(context, 0, 0, 0, 0)))


def _rss_header(link: Ioctl) -> tuple[int, ...]:
    return _RSS_HEADER.unpack(to_bytes(link.ethtool(_GRSSH, *to_words(bytes(_RSS_HEADER.size)))))


def read_hash_fields(link: Ioctl) -> dict[str, int]:
    """Return the mask of hashed header fields by flow type."""
    fields = {}
    for flow in _FLOW_TYPES:
        try:
            fields[str(flow)] = struct.unpack("=Q", to_bytes(link.ethtool(_GRXFH, flow, *[0] * _WORDS)[_DATA]))[0]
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
    return {
        str(location): to_bytes(link.ethtool(_RULE_GET, *_at(location))[_RULE : _COUNT + 1]).hex()
        for location in listed[_COUNT + 1 :][: listed[_COUNT]]
    }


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
