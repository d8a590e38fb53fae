"""Checks the size of a hook's result, and the values in it that the runtime, the kernel or the API server must accept.

The results have the right types already. Sizes are those of the JSON form.
"""

import ipaddress
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final

import msgspec

from dragoman_hookspecs import (
    AssignedAddresses,
    Attached,
    ContainerEdits,
    DeviceDescription,
    Fault,
    Inventory,
    Record,
    Variables,
    Verified,
    WrittenMetadata,
)
from dragoman_kit import cdi

_MIB: Final = 1 << 20
MAX_ANSWER: Final = _MIB
"""Bytes of an answer about one device or claim, including the plan or state that the ledger is to store."""
MAX_INVENTORY: Final = 128 * _MIB
"""Bytes of all devices of one scan."""
_MAX_VARIABLE: Final = 128 * 1024 - 2
"""Bytes of a variable's name and value. Linux runs no program with a longer one (MAX_ARG_STRLEN)."""
_MAC: Final = re.compile(r"[0-9A-Fa-f]{2}([:-][0-9A-Fa-f]{2})+")


def size_errors(answer: object, record: Record | None = None) -> Iterator[Fault]:
    """Yield an error if an answer is too large, or has text that is not UTF-8. ``record`` is what it is about."""
    try:
        size = _size(answer)
    except UnicodeEncodeError:
        if not isinstance(answer, Inventory):
            yield Fault("", "holds bytes that are not UTF-8")
            return
        # One invalid attribute must not fail the scan, so look at the rest only.
        size = len(repr(answer))
        yield from _unencodable_devices(answer)

    if not isinstance(answer, Inventory):
        # A state that is stored already may always be returned, or its device could be neither detached nor freed.
        if size > MAX_ANSWER and size > MAX_ANSWER + _stored_excess(record):
            yield _too_large("", size, MAX_ANSWER)
    elif size > MAX_INVENTORY:
        yield _too_large("", size, MAX_INVENTORY)
    elif size > MAX_ANSWER:
        for index, device in enumerate(answer.devices):
            if (device_size := _lenient_size(device)) > MAX_ANSWER:
                yield _too_large(f"devices[{index}]", device_size, MAX_ANSWER)


def value_errors(answer: object) -> Iterator[Fault]:
    """Yield the values that would make the runtime refuse a CDI spec, or that are no address."""
    match answer:
        case ContainerEdits():
            yield from _edit_errors("", answer)
        case DeviceDescription() | Variables():
            yield from _variable_errors("env", answer.env)
        case WrittenMetadata():
            for request, edits in answer.edits.items():
                yield from _edit_errors(f"edits.{request}.", edits)
            for request, names in answer.cdi_devices.items():
                yield from _cdi_name_errors(f"cdi_devices.{request}", names)
        case Verified(attached=Attached() as attached) | (Attached() as attached):
            yield from _address_errors("ips", (*attached.ips, *attached.autoconfigured))
        case AssignedAddresses():
            yield from _address_errors("addresses", answer.addresses)
            if answer.mac and not _MAC.fullmatch(answer.mac):
                yield Fault("mac", f"{answer.mac!r} is not a MAC address")


def _size(value: object) -> int:
    """Raises ``UnicodeEncodeError``."""
    try:
        return len(msgspec.json.encode(value, enc_hook=_as_builtin))
    except TypeError, RecursionError:  # an attribute of any type, which is dropped when slices are built
        return len(repr(value))


def _as_builtin(value: Any) -> object:
    return dict(value) if isinstance(value, Mapping) else repr(value)


def _lenient_size(value: object) -> int:
    try:
        return _size(value)
    except UnicodeEncodeError:
        return len(repr(value))


def _unencodable_devices(listing: Inventory) -> Iterator[Fault]:
    for index, device in enumerate(listing.devices):
        try:
            _size(replace(device, attributes={}))
        except UnicodeEncodeError:
            yield Fault(f"devices[{index}]", "holds bytes that are not UTF-8")
    try:
        _size(replace(listing, devices=()))
    except UnicodeEncodeError:
        yield Fault("counter_sets", "holds bytes that are not UTF-8")


def _stored_excess(record: Record | None) -> int:
    """Return the size of the largest plan or state of a record, if that is past the limit, and otherwise 0."""
    stored = (record.plan, record.prepared, record.attached, record.addresses) if record else ()
    return max((size for size in map(_lenient_size, stored) if size > MAX_ANSWER), default=0)


def _too_large(path: str, size: int, limit: int) -> Fault:
    return Fault(path, f"has {size} bytes as JSON, and the limit is {limit // _MIB} MiB")


def _edit_errors(prefix: str, edits: ContainerEdits) -> Iterator[Fault]:
    yield from _variable_errors(f"{prefix}env", edits.env)
    for index, mount in enumerate(edits.mounts):
        place = f"{prefix}mounts[{index}]"
        yield from _text_errors(f"{place}.host_path", mount.host_path)
        yield from _text_errors(f"{place}.container_path", mount.container_path)
        if any("\0" in option for option in mount.options):
            yield Fault(f"{place}.options", "must not contain a NUL byte")
    for index, node in enumerate(edits.device_nodes):
        place = f"{prefix}device_nodes[{index}]"
        yield from _text_errors(f"{place}.path", node.path)
        yield from _text_errors(f"{place}.host_path", node.host_path) if node.host_path else ()
        if node.permissions != "none" and not set(node.permissions) <= set("rwm"):
            yield Fault(f"{place}.permissions", f"must consist of r, w and m, not {node.permissions!r}")


def _variable_errors(path: str, variables: Mapping[str, str]) -> Iterator[Fault]:
    for name, value in variables.items():
        if not name or "=" in name or "\0" in name:
            yield Fault(path, f"{name!r} cannot be the name of a variable")
        elif "\0" in value:
            yield Fault(f"{path}.{name}", "must not contain a NUL byte")
        elif len(f"{name}{value}".encode()) > _MAX_VARIABLE:
            yield Fault(f"{path}.{name}", "must be shorter than 128 KiB")


def _text_errors(path: str, text: str) -> Iterator[Fault]:
    if not text:
        yield Fault(path, "must not be empty")
    elif "\0" in text:
        yield Fault(path, "must not contain a NUL byte")


def _cdi_name_errors(path: str, names: Iterable[str]) -> Iterator[Fault]:
    for name in names:
        kind, _, device = name.partition("=")
        vendor, _, class_ = kind.partition("/")
        try:
            cdi.qualified(vendor, class_, device)
        except cdi.InvalidCdiName:
            yield Fault(path, f"{name!r} is not a CDI name of the form vendor/class=device")


def _address_errors(path: str, addresses: Iterable[str]) -> Iterator[Fault]:
    for address in addresses:
        try:
            ipaddress.ip_interface(address)
        except ValueError:
            yield Fault(path, f"{address!r} is not an IP address")
