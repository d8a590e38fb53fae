"""Limits and name rules of a ``resource.k8s.io/v1`` ResourceSlice (Kubernetes 1.35 to 1.37)."""

import enum
import re
from dataclasses import dataclass

from dragoman_allocator import semver
from dragoman_hookspecs import DragomanError, rules
from dragoman_kit.wording import as_utf8

ENTRIES_PER_DEVICE = 32
"""Attributes and capacities of a device, together."""
VALUES_PER_DEVICE = 48
"""Attribute values of a device; a list counts by its length."""
STRING_BYTES = 64
"""Bytes of a string or version attribute."""
TAINTS_PER_DEVICE = 16
COUNTERS_PER_SET = 32
CONSUMPTIONS_PER_DEVICE = 2
BINDING_CONDITIONS = 4
"""Binding conditions of a device, and as many binding failure conditions."""
VALID_VALUES = 10
"""Entries of ``requestPolicy.validValues``."""
LISTS_SINCE = 36
"""Minor version of Kubernetes that knows list attributes."""

_IDENTIFIER = re.compile(r"[A-Za-z_][A-Za-z0-9_]{0,31}")
_LABEL_VALUE = re.compile(r"[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")


class Unfit(DragomanError):
    """The device cannot be published at all, and why."""


class WarningKind(enum.StrEnum):
    """What a ``SliceWarning`` is about."""

    ADJUSTED = enum.auto()
    """Something was cut or left out to fit the API's limits."""
    WITHHELD = enum.auto()
    """The device is not published."""
    SEVERAL_POOLS = enum.auto()
    """The device matches the filters of several pools."""
    DROPPED_BY_SERVER = enum.auto()
    """The API server has not stored a field, because its feature gate is off."""


@dataclass(frozen=True, slots=True, kw_only=True, order=True)
class SliceWarning:
    """A warning that something was changed, dropped or left out so that the API accepts the rest."""

    device: str = ""
    """Empty if it concerns no single device."""
    what: str = ""
    """The field that it concerns."""
    why: str
    kind: WarningKind = WarningKind.ADJUSTED

    @property
    def text(self) -> str:
        """The sentence without the device."""
        return f"{self.what}: {self.why}" if self.what else self.why

    def __str__(self) -> str:
        return f"device {self.device}: {self.text}" if self.device else self.text


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """What is known of the API server."""

    minor: int | None = None
    """Its minor version of Kubernetes. None stands for a current one."""

    @property
    def takes_lists(self) -> bool:
        """Whether list attributes can be published."""
        return self.minor is None or self.minor >= LISTS_SINCE


def is_dns_label(text: str) -> bool:
    """Return whether a device, counter set or counter may have this name."""
    return rules.dns_label(text) is None


def is_dns_subdomain(text: str, limit: int = 253) -> bool:
    """Return whether this is a DNS subdomain of at most so many characters."""
    return len(text) <= limit and rules.dns_subdomain(text) is None


def is_qualified_name(text: str) -> bool:
    """Return whether an attribute or capacity may have this name: ``identifier`` or ``domain/identifier``.

    The API does not look at names with more slashes; they are refused here, because nothing can refer to them.
    """
    domain, slash, identifier = text.rpartition("/")
    # The API takes upper case in the domain.
    return _IDENTIFIER.fullmatch(identifier) is not None and (not slash or is_dns_subdomain(domain.lower(), 63))


def is_label_key(text: str) -> bool:
    """Return whether a taint or condition may have this name: ``name`` or ``domain/name`` of a label."""
    domain, slash, name = text.rpartition("/")
    return _LABEL_VALUE.fullmatch(name) is not None and (not slash or is_dns_subdomain(domain))


def is_label_value(text: str) -> bool:
    """Return whether a taint may have this value."""
    return not text or _LABEL_VALUE.fullmatch(text) is not None


def is_semver(text: str) -> bool:
    """Return whether this is a version of semver 2.0.0, without ``v`` and leading zeros, of at most 64 bytes."""
    return len(text) <= STRING_BYTES and semver.is_version(text)


def cut(text: str, limit: int = STRING_BYTES) -> str:
    """Truncate to a number of UTF-8 bytes, on a character boundary. Invalid Unicode becomes a question mark."""
    return as_utf8(text).encode()[:limit].decode(errors="ignore")
