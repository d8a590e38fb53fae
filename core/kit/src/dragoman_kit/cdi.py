"""Build CDI specs that declare the lowest version their content needs.

By the CDI specification, a runtime refuses a version that is too low for the content or newer than it knows.
"""

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from dragoman_hookspecs import ContainerEdits, DeviceNode, DragomanError

__all__ = ["InvalidCdiName", "edits_json", "minimum_version", "qualified", "spec"]

_NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9_.:-]*[A-Za-z0-9])?")
_CLASS = re.compile(r"[A-Za-z]([A-Za-z0-9_-]*[A-Za-z0-9])?")
_VENDOR = re.compile(r"[A-Za-z]([A-Za-z0-9_.-]*[A-Za-z0-9])?")


class InvalidCdiName(DragomanError):
    """A vendor, class or device name that CDI does not allow."""


def qualified(vendor: str, class_: str, device: str) -> str:
    """Return ``vendor/class=device``. Raises ``InvalidCdiName``."""
    for pattern, text, what in ((_VENDOR, vendor, "vendor"), (_CLASS, class_, "class"), (_NAME, device, "device name")):
        if not pattern.fullmatch(text):
            raise InvalidCdiName(f"{text!r} cannot be a CDI {what}")
    return f"{vendor}/{class_}={device}"


def edits_json(edits: ContainerEdits) -> dict[str, Any]:
    """Return the ``containerEdits`` of a device."""
    encoded: dict[str, Any] = {}
    if edits.env:
        encoded["env"] = [f"{name}={value}" for name, value in sorted(edits.env.items())]
    if edits.device_nodes:
        encoded["deviceNodes"] = [_node_json(node) for node in edits.device_nodes]
    if edits.mounts:
        encoded["mounts"] = [
            {"hostPath": mount.host_path, "containerPath": mount.container_path, "options": list(mount.options)}
            for mount in edits.mounts
        ]
    return encoded


def _node_json(node: DeviceNode) -> dict[str, Any]:
    fields = {
        "hostPath": node.host_path,
        "type": node.type,
        "major": node.major,
        "minor": node.minor,
        "permissions": node.permissions,
    }
    return {"path": node.path} | {key: value for key, value in fields.items() if value not in (None, "")}


def minimum_version(devices: Sequence[Mapping[str, Any]]) -> str:
    """Return the lowest CDI version for devices that use only env, device nodes and mounts."""
    leading_digit = any(device["name"][0].isdigit() for device in devices)
    host_path = any(
        "hostPath" in node for device in devices for node in device["containerEdits"].get("deviceNodes", ())
    )
    return "0.5.0" if leading_digit or host_path else "0.3.0"


def spec(vendor: str, class_: str, devices: Mapping[str, ContainerEdits]) -> bytes:
    """Encode a spec file from a mapping of device names to edits, sorted by name.

    Raises ``InvalidCdiName`` for a name that CDI does not allow, and for a device without edits, which would make a
    runtime refuse the whole file.
    """
    entries = []
    for name, edits in sorted(devices.items()):
        qualified(vendor, class_, name)  # only to validate the names
        body = edits_json(edits)
        if not body:
            raise InvalidCdiName(f"CDI device {name!r} has no edits; a runtime refuses such a spec")
        entries.append({"name": name, "containerEdits": body})

    document = {"cdiVersion": minimum_version(entries), "kind": f"{vendor}/{class_}", "devices": entries}
    return msgspec.json.format(json.dumps(document).encode()) + b"\n"  # json itself indents in pure Python
