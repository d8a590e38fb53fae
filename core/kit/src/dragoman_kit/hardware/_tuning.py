"""Reads and writes a NIC's link modes, interrupt coalescing and other ethtool settings (ethtool.h, net_tstamp.h).

They are recorded before a link goes into a pod, and restored afterwards. ``link.ethtool`` takes a command and the
32-bit words of its structure, and returns those words as the kernel has filled them in. *Link modes* are speed, duplex
and autonegotiation, with bit masks of the supported and the advertised modes.

Each ``read`` returns JSON with only what can be configured, and each ``write`` takes that JSON. All raise ``OSError``.
"""

import contextlib
import struct
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware import _steering
from dragoman_kit.hardware._ethtool_ioctl import Ioctl, to_bytes, to_words

_GLINK = 0x0A
_GCOALESCE, _SCOALESCE = 0x0E, 0x0F
_PER_QUEUE = 0x4B
_GLINKSETTINGS, _SLINKSETTINGS = 0x4C, 0x4D
_NIC_TUNABLE, _PHY_TUNABLE = 0x48, 0x4E
_SIOCSHWTSTAMP, _SIOCGHWTSTAMP = 0x89B0, 0x89B1
_COALESCE_WORDS = 22
"""The size of ``struct ethtool_coalesce``."""
_ADAPTIVE = (9, 10)
"""The positions of that structure's two flags for adaptive coalescing."""
_QUEUE_MASK_WORDS = 128
_TUNABLE_TYPES = {1: 1, 2: 2, 4: 3}
"""The kernel's type of an unsigned tunable, by its size in bytes."""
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
        words = link.ethtool(self.command, *self.request)
        for position, word in zip(self.settable, wanted, strict=True):
            words[position] = word
        link.ethtool(self.command + 1, *words)


def _tunable(command: int, *, number: int, size: int) -> Structure:
    """Return the structure of a tunable, which is a single value that ethtool addresses by a number.

    The words are the number, the type, the size in bytes, and the value.
    """
    return Structure(command, request=(number, _TUNABLE_TYPES[size], size, 0), settable=(3,))


STRUCTURES = {
    "pause": Structure(0x12, request=[0] * 3, settable=(0, 1, 2)),
    "eee": Structure(0x44, request=[0] * 9, settable=(1, 4, 5, 6)),
    "wol": Structure(0x05, request=[0] * 4, settable=(1,)),
    "msglvl": Structure(0x07, request=[0], settable=(0,)),
    "rx-copybreak": _tunable(_NIC_TUNABLE, number=1, size=4),
    "tx-copybreak": _tunable(_NIC_TUNABLE, number=2, size=4),
    "pfc-prevention-tout": _tunable(_NIC_TUNABLE, number=3, size=2),
    "tx-buf-size": _tunable(_NIC_TUNABLE, number=4, size=4),
    "downshift": _tunable(_PHY_TUNABLE, number=1, size=1),
    "fast-link-down": _tunable(_PHY_TUNABLE, number=2, size=1),
    "energy-detect-power-down": _tunable(_PHY_TUNABLE, number=3, size=2),
}
"""By their names in ethtool(8)."""
FEC = Structure(0x50, request=[0] * 3, settable=(1,))


def write_fec(link: Ioctl, wanted: Sequence[int]) -> None:
    """Set forward error correction. The kernel refuses the mode "none" (never configured), so that becomes "auto"."""
    modes = wanted[0] & ~_FEC_NONE
    FEC.write(link, [modes or _FEC_AUTO])


def read_coalescing(link: Ioctl) -> list[int]:
    """Return the interrupt coalescing of the whole link."""
    return link.ethtool(_GCOALESCE, *[0] * _COALESCE_WORDS)


def write_coalescing(link: Ioctl, wanted: Sequence[int]) -> None:
    """Set the interrupt coalescing of the whole link."""
    _coalesce(link, (_SCOALESCE,), wanted)


def read_queue_coalescing(link: Ioctl) -> dict[str, list[int]]:
    """Return the coalescing of the queues that differ from the whole link."""
    # The reply repeats the request, and then has one structure for each queue: a command word, and the values.
    count = _steering.queue_count(link)
    size = 1 + _COALESCE_WORDS
    all_queues = (1 << count) - 1
    request = (_GCOALESCE, *_queue_mask(all_queues))
    words = link.ethtool(_PER_QUEUE, *request, *[0] * size * count)[len(request) :]
    usual = read_coalescing(link)
    queues = {str(queue): words[queue * size + 1 : (queue + 1) * size] for queue in range(count)}
    return {queue: values for queue, values in queues.items() if values != usual}


def write_queue_coalescing(link: Ioctl, wanted: Mapping[str, Sequence[int]]) -> None:
    """Set these queues, and let the others follow the whole link."""
    usual = read_coalescing(link)
    for queue in read_queue_coalescing(link).keys() | wanted.keys():
        # After the mask of the queues comes a whole coalescing structure, which repeats the command.
        command = (_PER_QUEUE, _SCOALESCE, *_queue_mask(1 << int(queue)), _SCOALESCE)
        _coalesce(link, command, wanted.get(queue, usual))


def _coalesce(link: Ioctl, command: Sequence[int], wanted: Sequence[int]) -> None:
    """Write coalescing values, with the words of ``command`` in front."""
    if any(wanted[position] for position in _ADAPTIVE):
        # Intel's drivers take new intervals only while adaptive coalescing is off.
        with contextlib.suppress(OSError):
            link.ethtool(*command, *(0 if position in _ADAPTIVE else word for position, word in enumerate(wanted)))
    link.ethtool(*command, *wanted)


def _queue_mask(bits: int) -> list[int]:
    return [(bits >> (32 * word)) & 0xFFFFFFFF for word in range(_QUEUE_MASK_WORDS)]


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
    are_speeds_known = _UNKNOWN_SPEEDS.isdisjoint((present["speed"], wanted["speed"]))
    if wanted["autoneg"]:
        certain = [*keys, "advertised"] if present["supported"] == wanted["supported"] else keys
    elif present["carrier"] == wanted["carrier"] or are_speeds_known:
        certain = keys
    else:
        certain = ["autoneg", "mdix"]
    if all(present[key] == wanted[key] for key in certain):
        return

    fields, supported, advertised = _link_settings(link)
    if len(wanted["advertised"]) == len(advertised):  # The length depends on the kernel.
        advertised = wanted["advertised"]
    fields |= {key: wanted[key] for key in keys}
    header = _LINK_HEADER.pack(*fields.values())
    # The third mask has the modes of the link's partner, which cannot be set.
    link.ethtool(_SLINKSETTINGS, *to_words(header), *supported, *advertised, *[0] * len(supported))


def _link_settings(link: Ioctl) -> tuple[dict[str, int], list[int], list[int]]:
    """Return the fields of the link's settings, and the masks of its supported and its advertised modes."""
    # The kernel answers a request without room for the masks with their length, negated.
    reply = link.ethtool(_GLINKSETTINGS, *to_words(bytes(_LINK_HEADER.size)))
    length = -_LINK_HEADER.unpack(to_bytes(reply))[-1]

    # Ask again with that length as the last field, and room for three masks: supported, advertised, and the partner's.
    header = to_words(_LINK_HEADER.pack(*[0] * 8, length))
    words = link.ethtool(_GLINKSETTINGS, *header, *[0] * 3 * length)
    masks = words[len(header) :]
    fields = dict(zip(_LINK_FIELDS, _LINK_HEADER.unpack_from(to_bytes(words)), strict=True))
    return fields, masks[:length], masks[length : 2 * length]
