"""Builds the JSON of an entry of a claim's ``status.devices``, and cuts it to the limits of the API.

The limits are those of KEP-4817 and of the validation of resource.k8s.io/v1.
"""

import ipaddress
import re
from collections.abc import Iterable, Mapping
from typing import Any

import msgspec

from dragoman.model.allocations.envelope import CUT, DISPENSABLE
from dragoman.model.claims.claim import Condition
from dragoman.model.claims.status import DeviceStatus
from dragoman.model.slices.limits import cut
from dragoman_hookspecs import JsonObject, NetworkData

DATA_BYTES = 10240
CONDITIONS = 8
IPS = 16
INTERFACE_BYTES = 256
HARDWARE_BYTES = 128
REASON_BYTES = 1024
MESSAGE_BYTES = 32768


def entry_json(device: DeviceStatus, times: Mapping[str, str]) -> JsonObject:
    """Return one entry. ``times`` maps condition types to ``lastTransitionTime``."""
    entry: JsonObject = {"driver": device.driver, "pool": device.pool, "device": device.device}
    if device.share_id:
        entry["shareID"] = device.share_id
    conditions = {condition.type: condition for condition in device.conditions}
    entry["conditions"] = [
        _condition(condition, times[condition.type]) for condition in list(conditions.values())[:CONDITIONS]
    ]
    if device.data:
        entry["data"] = bounded_data(device.data)
    if network := _network(device.network_data):
        entry["networkData"] = network
    return entry


def bounded_data(data: JsonObject) -> JsonObject:
    """Cut the driver's own ``data`` to the limit by removing top-level keys, and list those under the key ``CUT``.

    An agent that has lost its ledger rebuilds it from this data. So the keys that a rebuild can do without
    (``DISPENSABLE``) go first. After them go the largest.
    """
    result, removed = dict(data), []
    while encoded_size(result) > DATA_BYTES:
        # Warnings go before all else, and are not listed under ``CUT``. That is the stored form: a reader
        # refuses data that is listed as having lost a key outside ``DISPENSABLE``.
        if result.pop("warnings", None):
            continue

        parts = [key for key in result if key != CUT]
        dispensable = [key for key in DISPENSABLE if key in result]
        victim = dispensable[0] if dispensable else max(parts, key=lambda key: encoded_size(result[key]))
        del result[victim]
        removed.append(victim)
        result[CUT] = removed
    return result


def encoded_size(value: Any) -> int:
    """Return the size of a value as the server counts it: compact JSON in which Go escapes ``<``, ``>`` and ``&``."""
    encoded = msgspec.json.encode(value)
    # Each of these becomes an escape such as \u003c, which is five bytes longer.
    return len(encoded) + 5 * sum(encoded.count(character) for character in (b"<", b">", b"&"))


def canonical_ips(addresses: Iterable[str]) -> list[str]:
    """Return at most 16 distinct addresses in canonical CIDR form, without those that the API would reject."""
    canonical: dict[str, None] = {}
    for text in addresses:
        try:
            interface = ipaddress.ip_interface(text)
        except ValueError:
            continue
        if isinstance(interface, ipaddress.IPv6Interface) and interface.ip.ipv4_mapped:
            continue
        # Drops the zone of a link-local address.
        canonical[f"{interface.ip}/{interface.network.prefixlen}"] = None
    return list(canonical)[:IPS]


def _condition(condition: Condition, since: str) -> JsonObject:
    return {
        "type": condition.type,
        "status": condition.status,
        "reason": _reason(condition.reason),
        "message": cut(condition.message, MESSAGE_BYTES),
        "lastTransitionTime": since,
    }


def _reason(text: str) -> str:
    """Replace characters that a condition's reason may not contain."""
    # A reason must begin with a letter, and must not end in a comma or a colon.
    word = re.sub(r"[^A-Za-z0-9_,:]", "_", text).strip("_,:").lstrip("0123456789_,:")
    return word[:REASON_BYTES].rstrip(",:") or "Unspecified"


def _network(network: NetworkData | None) -> JsonObject:
    if network is None:
        return {}
    result: JsonObject = {}
    if network.interface_name and len(network.interface_name.encode()) <= INTERFACE_BYTES:
        result["interfaceName"] = network.interface_name
    if network.hardware_address and len(network.hardware_address.encode()) <= HARDWARE_BYTES:
        result["hardwareAddress"] = network.hardware_address
    if ips := canonical_ips(network.ips):
        result["ips"] = ips
    return result
