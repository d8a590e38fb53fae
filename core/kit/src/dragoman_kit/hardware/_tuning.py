"""Reads and writes a NIC's link modes, interrupt coalescing and other ethtool settings (ethtool.h, net_tstamp.h).

They are recorded before a link goes into a pod, and restored afterwards. ``link.ethtool`` takes a command and the
32-bit words of its structure, and returns those words as the kernel has filled them in. *Link modes* are speed, duplex
and autonegotiation, with bit masks of the supported and the advertised modes.

Each ``read`` returns JSON with only what can be configured, and each ``write`` takes that JSON. All raise ``OSError``.
"""

from __future__ import annotations

import contextlib
import struct
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware import _steering
from dragoman_kit.hardware._ethtool_ioctl import Ioctl, to_bytes, to_words

_GLINK, _GCOALESCE, _SCOALESCE, _PER_QUEUE, _GLINKSETTINGS, _SLINKSETTINGS = 0x0A, 0x0E, 0x0F, 0x4B, 0x4C, 0x4D
_SIOCSHWTSTAMP, _SIOCGHWTSTAMP = 0x89B0, 0x89B1
_COALESCE_WORDS, _ADAPTIVE, _QUEUE_MASK_WORDS = 22, (9, 10), 128
"""The size of ``struct ethtool_coalesce``, the positions of its two adaptive flags, and the size of a queue mask."""
_LINK_HEADER = struct.Struct("=IBBBBBBBb32x")
"""``struct ethtool_link_settings`` after its command. The fields at its end must be written as zero."""
_LINK_FIELDS = ("speed", "duplex", "port", "phy", "autoneg", "mdio", "mdix_state", "mdix", "mask_words")
_FEC_NONE, _FEC_AUTO = 0x1, 0x2
_UNKNOWN_SPEEDS = frozenset({0, 0xFFFF, 0xFFFFFFFF})


@dataclass(frozen=True, slots=True)
class Structure:
    """An ethtool setting that is one structure of 32-bit words."""

    command: int
    """The command that reads it. The next one writes it."""
    request: Sequence[int]
    """The words that follow the command."""
    settable: Sequence[int]
    """The positions to keep. The other words are limits, negotiated state or a password."""

    def read(self, link: Ioctl) -> list[int]:
        """Return the settable words."""
        words = link.ethtool(self.command, *self.request)
        return [words[position] for position in self.settable]

    def write(self, link: Ioctl, wanted: Sequence[int]) -> None:
        """Change the settable words."""
        words = dict(enumerate(link.ethtool(self.command, *self.request)))
        link.ethtool(self.command + 1, *(words | dict(zip(self.settable, wanted, strict=True))).values())


def _tunable(command: int, number: int, size: int) -> Structure:
    """Return the structure of a tunable, which is a single value that ethtool addresses by a number.

    ``command`` is 0x48 for the NIC's tunables and 0x4E for its PHY's. The words are the number, the type, the size in
    bytes, and the value.
    """
    return Structure(command, (number, size.bit_length(), size, 0), (3,))  # The types of 1, 2 and 4 bytes are 1 to 3.


STRUCTURES = {
    "pause": Structure(0x12, [0] * 3, (0, 1, 2)),
    "eee": Structure(0x44, [0] * 9, (1, 4, 5, 6)),
    "wol": Structure(0x05, [0] * 4, (1,)),
    "msglvl": Structure(0x07, [0], (0,)),
    "rx-copybreak": _tunable(0x48, 1, 4),
    "tx-copybreak": _tunable(0x48, 2, 4),
    "pfc-prevention-tout": _tunable(0x48, 3, 2),
    "tx-buf-size": _tunable(0x48, 4, 4),
    "downshift": _tunable(0x4E, 1, 1),
    "fast-link-down": _tunable(0x4E, 2, 1),
    "energy-detect-power-down": _tunable(0x4E, 3, 2),
}
"""By their names in ethtool(8)."""
FEC = Structure(0x50, [0] * 3, (1,))


def write_fec(link: Ioctl, wanted: Sequence[int]) -> None:
    """Set forward error correction. The kernel refuses the mode "none" (never configured), so that becomes "auto"."""
    FEC.write(link, [wanted[0] & ~_FEC_NONE or _FEC_AUTO])


def read_coalescing(link: Ioctl) -> list[int]:
    """Return the interrupt coalescing of the whole link."""
    return link.ethtool(_GCOALESCE, *[0] * _COALESCE_WORDS)


def write_coalescing(link: Ioctl, wanted: Sequence[int]) -> None:
    """Set the interrupt coalescing of the whole link."""
    _coalesce(link, (_SCOALESCE,), wanted)


def read_queue_coalescing(link: Ioctl) -> dict[str, list[int]]:
    """Return the coalescing of the queues that differ from the whole link."""
    # The reply repeats the request, and then has one structure for each queue: a command word, and the values.
    count, size = _steering.queue_count(link), _COALESCE_WORDS + 1
    request = (_GCOALESCE, *_queue_mask((1 << count) - 1))
    words, usual = link.ethtool(_PER_QUEUE, *request, *[0] * size * count)[len(request) :], read_coalescing(link)
    queues = {str(queue): words[queue * size + 1 : (queue + 1) * size] for queue in range(count)}
    return {queue: values for queue, values in queues.items() if values != usual}


def write_queue_coalescing(link: Ioctl, wanted: Mapping[str, Sequence[int]]) -> None:
    """Set these queues, and let the others follow the whole link."""
    usual = read_coalescing(link)
    for queue in read_queue_coalescing(link).keys() | wanted.keys():
        _coalesce(link, (_PER_QUEUE, _SCOALESCE, *_queue_mask(1 << int(queue)), _SCOALESCE), wanted.get(queue, usual))


def _coalesce(link: Ioctl, command: Sequence[int], wanted: Sequence[int]) -> None:
    """Write coalescing values, with the words of ``command`` in front."""
    if any(wanted[position] for position in _ADAPTIVE):
        # Intel's drivers take new intervals only while adaptive coalescing is off.
        with contextlib.suppress(OSError):
            link.ethtool(*command, *(0 if position in _ADAPTIVE else word for position, word in enumerate(wanted)))
    link.ethtool(*command, *wanted)


def _queue_mask(bits: int) -> list[int]:
    return [bits >> 32 * word & 0xFFFFFFFF for word in range(_QUEUE_MASK_WORDS)]


def read_timestamping(link: Ioctl) -> list[int]:
    """Return the flags, transmit type and receive filter of hardware timestamping."""
    return link.call(_SIOCGHWTSTAMP, [0] * 3)


def write_timestamping(link: Ioctl, wanted: Sequence[int]) -> None:
    """Set hardware timestamping."""
    link.call(_SIOCSHWTSTAMP, wanted)


def read_link_modes(link: Ioctl) -> JsonObject:
    """Return the link modes, and the state of the link that decides which of them can be compared."""
    fields, supported, advertised = _link_settings(link)
    (carrier,) = link.ethtool(_GLINK, 0)
    modes = {key: fields[key] for key in ("autoneg", "mdix", "speed", "duplex")}
    return modes | {"supported": supported, "advertised": advertised, "carrier": carrier}


def write_link_modes(link: Ioctl, wanted: JsonObject) -> None:
    """Write the link modes, but only if they certainly differ, because a write makes the link negotiate again.

    Not every difference is certain: without carrier, most drivers report no speed, and some report other modes.
    """
    present = read_link_modes(link)
    # ``keys`` are the fields to write. ``certain`` are those in which a difference can be trusted.
    keys = ["autoneg", "mdix"] if wanted["autoneg"] else ["autoneg", "mdix", "speed", "duplex"]
    if wanted["autoneg"]:
        certain = [*keys, "advertised"] if present["supported"] == wanted["supported"] else keys
    elif present["carrier"] == wanted["carrier"] or not {present["speed"], wanted["speed"]} & _UNKNOWN_SPEEDS:
        certain = keys
    else:
        certain = ["autoneg", "mdix"]
    if all(present[key] == wanted[key] for key in certain):
        return

    fields, supported, advertised = _link_settings(link)
    if len(wanted["advertised"]) == len(advertised):  # The length depends on the kernel.
        advertised = wanted["advertised"]
    header = _LINK_HEADER.pack(*(fields | {key: wanted[key] for key in keys}).values())
    link.ethtool(_SLINKSETTINGS, *to_words(header), *supported, *advertised, *[0] * len(supported))


def _link_settings(link: Ioctl) -> tuple[dict[str, int], list[int], list[int]]:
    """Return the fields of the link's settings, and the masks of its supported and its advertised modes."""
    # The kernel answers a request without room for the masks with their length, negated.
    length = -_LINK_HEADER.unpack(to_bytes(link.ethtool(_GLINKSETTINGS, *to_words(bytes(_LINK_HEADER.size)))))[-1]
    header = to_words(_LINK_HEADER.pack(*[0] * 8, length))
    words = link.ethtool(_GLINKSETTINGS, *header, *[0] * 3 * length)
    masks = words[len(header) :]
    fields = dict(zip(_LINK_FIELDS, _LINK_HEADER.unpack_from(to_bytes(words)), strict=True))
    return fields, masks[:length], masks[length : 2 * length]
