"""Features, private flags, rings and channels of a link, through the ethtool ioctl (ethtool.h).

The ioctl works on every supported kernel and reads a link's state in microseconds, so every snapshot can include it.
A *snapshot* is the record of a link's state on the host, from which it is restored after a pod has used it.

The four kinds of setting are called *groups* here. A call takes a command and 32-bit words, and returns the words as
the kernel has filled them in. Features and private flags are bits, whose names the driver lists in a *string set*.
"""

import array
import contextlib
import dataclasses
import fnmatch
import struct
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from dragoman_hookspecs import Channels, DeviceError, Ethtool, JsonObject, Rings, json_key
from dragoman_kit.hardware._ethtool_ioctl import Ioctl
from dragoman_kit.netlink import Rtnl, step
from dragoman_kit.wording import similar_names

_GSTRINGS, _GSSET_INFO = 0x1B, 0x37
# The command that sets a group is one more than the command that gets it. Private flags can change the other limits,
# so they come first.
_GET = {"privateFlags": 0x27, "channels": 0x3C, "rings": 0x10, "features": 0x3A}
_PRIVATE_FLAG_NAMES, _FEATURE_NAMES = 2, 4
"""The numbers of the two string sets."""
_NAME_BYTES = 32
_FEATURE_BLOCKS = 8
"""For how many blocks of 32 features a request has room. The kernel answers with the number that it uses."""
_U32 = 0xFFFFFFFF

_ALIASES = {
    alias: pattern
    for *aliases, pattern in (
        ("rx", "rx-checksumming", "rx-checksum"),
        ("tx", "tx-checksumming", "tx-checksum-*"),
        ("sg", "scatter-gather", "tx-scatter-gather*"),
        ("tso", "tcp-segmentation-offload", "tx-tcp*-segmentation"),
        ("gso", "generic-segmentation-offload", "tx-generic-segmentation"),
        ("gro", "generic-receive-offload", "rx-gro"),
        ("lro", "large-receive-offload", "rx-lro"),
        ("rxvlan", "rx-vlan-offload", "rx-vlan-hw-parse"),
        ("txvlan", "tx-vlan-offload", "tx-vlan-hw-insert"),
        ("ntuple", "ntuple-filters", "rx-ntuple-filter"),
        ("rxhash", "receive-hashing", "rx-hashing"),
    )
    for alias in aliases
}
"""The traditional names of ethtool(8), and the kernel's features that each stands for."""


class _Features(NamedTuple):
    """Bit masks of a link's features, each in words of 32 bits."""

    changeable: list[int]
    requested: list[int]
    active: list[int]


def set_features(netlink: Rtnl, name: str, features: Mapping[str, bool]) -> None:
    """Turn features of the link ``name`` on or off, by the names of ``ethtool -K``. Raises ``DeviceError``."""
    Driver(netlink, name).apply(Ethtool(features=features))


class Driver:
    """The driver settings of the link ``name`` in the network namespace of ``netlink``."""

    def __init__(self, netlink: Rtnl, name: str) -> None:
        self._call = Ioctl(netlink, name).ethtool
        self._name = name

    def state(self) -> JsonObject:
        """Return the kernel's numbers for each group of settings that the driver has, for ``restore``."""
        state = {}
        for group in _GET:
            with contextlib.suppress(OSError):
                state[group] = self._get(group)
        return state

    def features(self) -> JsonObject:
        """Return the part of ``state`` that every link has. Raises ``OSError``."""
        return {"features": self._get("features")}

    def restore(self, group: str, values: list[int]) -> None:
        """Set one group of ``state``, but only if it differs: a write may reset the device. Raises ``OSError``."""
        if self._get(group) != values:
            self._set(group, values)

    def apply(self, settings: Ethtool) -> None:
        """Apply the ``ethtool`` parameter. Raises ``DeviceError`` naming what the driver does not accept."""
        if settings.private_flags:
            with step(f"set the private flags of link {self._name}"):
                self._apply_private_flags(settings.private_flags)
        for group, counts in (("channels", settings.channels), ("rings", settings.rings)):
            if counts:
                with step(f"set the {group} of link {self._name}"):
                    self._apply_counts(group, counts)
        if settings.features:
            with step(f"set the features of link {self._name}"):
                self._apply_features(settings.features)

    def _apply_private_flags(self, flags: Mapping[str, bool]) -> None:
        names = self._names(_PRIVATE_FLAG_NAMES)[:32]  # The ioctl has one word of 32 bits for the flags.
        if unknown := sorted(flags.keys() - names):
            known = ", ".join(names) or "none"
            raise DeviceError(f"link {self._name} has no private flag {unknown[0]!r}; its driver has {known}")
        (bits,) = self._get("privateFlags")
        for name, on in flags.items():
            bits = _with_bits(bits, 1 << names.index(name), on=on)
        self.restore("privateFlags", [bits])

    def _apply_counts(self, group: str, counts: Rings | Channels) -> None:
        maximums, values = self._counts(group)
        # The fields of both classes are in the kernel's order.
        for index, (key, value) in enumerate(dataclasses.asdict(counts).items()):
            if value is None:
                continue
            if value > maximums[index]:
                path = f"ethtool.{group}.{json_key(key)}"
                raise DeviceError(f"{path} is {value}, but link {self._name} allows at most {maximums[index]}")
            values[index] = value
        self.restore(group, values)

    def _apply_features(self, features: Mapping[str, bool]) -> None:
        """Turn features on or off by name or alias. Raises ``DeviceError`` if one does not take effect."""
        names = self._names(_FEATURE_NAMES)
        masks = {name: self._mask(name, names) for name in features}
        # A feature that is set by its exact name is taken out of the aliases that cover it.
        exact = sum(mask for name, mask in masks.items() if name not in _ALIASES)
        requested = self._get("features")
        bits = _join(requested)
        for name, on in features.items():
            if name in _ALIASES:
                masks[name] &= ~exact
            bits = _with_bits(bits, masks[name], on=on)
        self._set("features", _split(bits, len(requested)))

        # The kernel may ignore a request without an error, so read back what is active.
        result = self._features()
        changeable, active = _join(result.changeable), _join(result.active)
        for name, on in features.items():
            # An alias such as "tx" covers several features. Check those that can be changed, or all if none can.
            mask = (masks[name] & changeable) or masks[name]
            # Variants of TSO can be active while plain TSO is not, so only the plain one proves that it is on.
            if on and name in ("tso", "tcp-segmentation-offload"):
                mask &= self._mask("tx-tcp-segmentation", names)
            if mask and bool(active & mask) != on:
                why = "it depends on another feature" if mask & changeable else "its driver does not allow that"
                raise DeviceError(
                    f"feature {name} of link {self._name} cannot be turned {'on' if on else 'off'}: {why}"
                )

    def _mask(self, name: str, names: Sequence[str]) -> int:
        """Return the bits of the features that a name or alias stands for. Raises ``DeviceError`` if there are none."""
        matching = fnmatch.filter(names, _ALIASES[name]) if name in _ALIASES else [name]
        if mask := sum(1 << bit for bit, feature in enumerate(names) if feature in matching):
            return mask
        close = similar_names(name, [*names, *_ALIASES], cutoff=0.6)
        advice = f"did you mean {close[0]}?" if close else "ethtool -k lists them"
        raise DeviceError(f"link {self._name} has no feature {name!r}; {advice}")

    def _get(self, group: str) -> list[int]:
        """Return the values of a group. For features, these are the requested ones among those that can be changed."""
        if group == "features":
            features = self._features()
            return [mask & bits for mask, bits in zip(features.changeable, features.requested, strict=True)]
        if group == "privateFlags":
            return self._call(_GET[group], 0)
        _, values = self._counts(group)
        return values

    def _set(self, group: str, values: list[int]) -> None:
        if group == "features":
            # The number of blocks, and then for each block the mask of the bits to change and their values.
            words = [len(values)]
            for mask, bits in zip(self._features().changeable, values, strict=True):
                words += [mask, bits]
        elif group == "privateFlags":
            words = values
        else:
            maximums, _ = self._counts(group)
            words = maximums + values
        self._call(_GET[group] + 1, *words)

    def _counts(self, group: str) -> tuple[list[int], list[int]]:
        """Return the four maximums and the four current values of the rings or the channels."""
        words = self._call(_GET[group], *[0] * 8)
        return words[:4], words[4:]

    def _features(self) -> _Features:
        # The reply is the number of blocks, and then four words for each block of 32 features.
        blocks, *words = self._call(_GET["features"], _FEATURE_BLOCKS, *[0] * 4 * _FEATURE_BLOCKS)
        used = words[: 4 * blocks]
        return _Features(changeable=used[0::4], requested=used[1::4], active=used[2::4])

    def _names(self, string_set: int) -> list[str]:
        """Return the names in one of the driver's string sets: first ask for their number, then for the names."""
        # The request names the string set by a bit in a 64-bit mask, which is passed as two words.
        mask = struct.unpack("=II", struct.pack("=Q", 1 << string_set))
        count = self._call(_GSSET_INFO, 0, *mask, 0)[-1]
        if not count:
            return []
        words = self._call(_GSTRINGS, string_set, count, *[0] * (count * _NAME_BYTES // 4))[2:]
        names = struct.iter_unpack(f"{_NAME_BYTES}s", array.array("I", words))
        return [name.partition(b"\0")[0].decode(errors="replace") for (name,) in names]


def _join(words: Sequence[int]) -> int:
    """Return words of 32 bits as one number, with the first word lowest."""
    return sum(word << (32 * index) for index, word in enumerate(words))


def _split(bits: int, count: int) -> list[int]:
    """Return a number as ``count`` words of 32 bits, with the lowest first."""
    return [(bits >> (32 * index)) & _U32 for index in range(count)]


def _with_bits(bits: int, mask: int, *, on: bool) -> int:
    return bits | mask if on else bits & ~mask
