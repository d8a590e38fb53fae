"""Validators for single settings. Each returns an error message to follow the key, or None.

The checks in ``rules`` work the same way, so a true result means that the value is invalid.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import fields
from decimal import Decimal
from pathlib import Path
from urllib.parse import urlsplit

from dragoman.model.devices.pool_attributes import name_faults
from dragoman.model.devices.pools import PoolConfig
from dragoman_hookspecs import Fault, InvalidConfig, json_key, rules

type Finding = tuple[str, str | None]
"""The path of a setting and its error message, which is None if the value is valid."""

_UID = re.compile(r"[A-Za-z0-9][-A-Za-z0-9]{0,62}")


def raise_if_invalid(findings: Iterable[Finding]) -> None:
    """Raise ``InvalidConfig`` if any finding has a message."""
    faults = [Fault(path, message) for path, message in findings if message]
    if faults:
        raise InvalidConfig(faults)


def between(value: float, low: float, high: float, unit: str) -> str | None:
    """Check a range, both ends included. Not a number (NaN) is in no range."""
    return None if low <= value <= high else f"must be {_plain(low)}–{_plain(high)} {unit}, is {_plain(value)}"


def _plain(number: float) -> str:
    """Format a number in full, without an exponent."""
    text = format(Decimal(str(number)), "f")
    return text.rstrip("0").rstrip(".") if "." in text else text


def absolute_path(value: Path) -> str | None:
    """Check that a path does not depend on the working directory and is free of ``..``."""
    return None if value.is_absolute() and ".." not in value.parts else f"must be an absolute path, is {str(value)!r}"


def http_url(value: str) -> str | None:
    """Check for a URL with scheme http or https and a host."""
    try:
        parts = urlsplit(value)
    except ValueError:
        return f"must be a http or https URL, is {value!r}"
    return None if parts.scheme in {"http", "https"} and parts.netloc else f"must be a http or https URL, is {value!r}"


def listen_address(value: str) -> tuple[str, int] | None:
    """Parse ``HOST:PORT`` or ``:PORT``; ``off`` is None. Raises ``ValueError``."""
    if value == "off":
        return None
    host, colon, port = value.rpartition(":")
    if not colon or not re.fullmatch("[0-9]{1,5}", port) or int(port) > 65535:
        raise ValueError(f"{value!r} is neither HOST:PORT nor off")
    return host.strip("[]"), int(port)


def dns_label(value: str) -> str | None:
    """Check for a DNS label (RFC 1123)."""
    return f"must be a DNS label, is {value!r}" if rules.dns_label(value) else None


def dns_subdomain(value: str, longest: int = 253) -> str | None:
    """Check for a DNS subdomain (RFC 1123), as names of objects and drivers are."""
    if len(value) > longest:
        return f"must have at most {longest} characters, has {len(value)}"
    return f"must be a DNS subdomain in lower case, is {value!r}" if rules.dns_subdomain(value) else None


def driver_name(value: str) -> str | None:
    """Check a DRA driver name: a DNS subdomain of at most 63 bytes; as CDI vendor it begins with a letter."""
    if message := dns_subdomain(value, longest=63):
        return message
    return None if value[0].isalpha() else f"must begin with a letter, because it is the CDI vendor, is {value!r}"


def uid(value: str) -> str | None:
    """Check a UID, which becomes part of socket names."""
    return None if _UID.fullmatch(value) else f"must be a UID of letters, digits and dashes, is {value!r}"


def pools(entries: Sequence[PoolConfig], driver: str) -> Iterator[Finding]:
    """Check the names of pools and their attributes, that no filter value is empty and no interface named twice.

    A duplicate within one pool is refused too, because it is probably a typo for another name.
    """
    first_index_by_name: dict[str, int] = {}
    first_path_by_if_name: dict[str, str] = {}
    for index, pool in enumerate(entries):
        path = f"pools[{index}]"
        yield f"{path}.name", _pool_name(pool.name)
        first_index = first_index_by_name.setdefault(pool.name, index)
        if first_index != index:
            yield f"{path}.name", f"{pool.name!r} is the name of pools[{first_index}] already"

        yield from _empty_values(path, pool)
        yield from ((f"{path}.{fault.path}", fault.message) for fault in name_faults(pool.attributes, driver))

        for position, if_name in enumerate(pool.filter.if_names if pool.filter else ()):
            item_path = f"{path}.filter.ifNames[{position}]"
            first_path = first_path_by_if_name.setdefault(if_name, item_path)
            if first_path != item_path:
                yield item_path, f"{if_name!r} is already listed in {first_path}; an interface belongs to one pool"


def _pool_name(name: str) -> str | None:
    if "/" in name:
        return f"must not contain '/', is {name!r}"
    # The name becomes the value of an attribute, which the API limits to 64 bytes.
    size = len(name.encode("utf-8", "surrogatepass"))
    return None if 1 <= size <= 64 else f"must have 1–64 bytes, has {size}"


def _empty_values(path: str, pool: PoolConfig) -> Iterator[Finding]:
    if not pool.filter:
        return
    for field in fields(pool.filter):
        for position, value in enumerate(getattr(pool.filter, field.name)):
            if not value:
                yield f"{path}.filter.{json_key(field.name)}[{position}]", "must not be empty"
