"""Chooses the Kubernetes release and feature gates whose scheduling rules ``explain`` applies.

They come from the options, from the API server, or from what the objects of a dump reveal.
"""

import re
from collections.abc import Collection, Mapping
from typing import Final

from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.features import RELEASES, Features
from dragoman_allocator.objects.versions import known_release, kubelet_version, newest_release, server_version
from dragoman_explain._model.store import CLUSTER, Misused, Store, Unusable

_GATED_FIELDS: Final = {
    "nodeAllocatableResources": "DRANodeAllocatableResources",
    "allowMultipleAllocations": "DRAConsumableCapacity",
    "consumesCounters": "DRAPartitionableDevices",
    "bindingConditions": "DRADeviceBindingConditions",
    "taints": "DRADeviceTaints",
    **dict.fromkeys(("ints", "bools", "strings", "versions"), "DRAListTypeAttributes"),
}
"""Fields of a device or of its attributes, each with the feature gate without which the API server drops it."""
_GATE: Final = re.compile(r"(\w+)=(true|false)", re.IGNORECASE)


def features(release: str | None, gates: str | None, implied: Collection[str] = ()) -> Features:
    """Return the gates of a release (None: 1.37) and the ``implied`` ones, changed by ``A=true,B=false``.

    Raises ``Misused``.
    """
    try:
        defaults = Features.of(None, release)  # no gate is changed yet
        changes = dict.fromkeys(implied, True) | _changes(gates)
        Features.of(changes)  # refuses gates that are not known
    except InvalidInput as error:
        raise Misused(str(error)) from error

    enabled = {gate for gate, value in changes.items() if value}
    disabled = changes.keys() - enabled
    return Features((defaults.gates | enabled) - disabled, defaults.rules)


def implied_gates(store: Store) -> set[str]:
    """Return the gates that stored slices show to be on: the API server drops the fields of a gate that is off."""
    fields: set[str] = set()
    for _, slice_ in store.of_kind("ResourceSlice"):
        stored = slice_.source == CLUSTER or "resourceVersion" in slice_.body["metadata"]
        match slice_.body:
            case {"spec": {"devices": list(devices)}} if stored:
                fields.update(*map(_fields, devices))
    return {gate for field, gate in _GATED_FIELDS.items() if field in fields}


def _fields(device: object) -> set[str]:
    """Return the fields of a device and of its attributes."""
    match device:
        case {"attributes": dict(attributes), **others}:
            fields = set(map(str, others))
            for value in attributes.values():
                if isinstance(value, dict):
                    fields.update(value)
            return fields
        case dict():
            return set(device)
    return set()


def implied_release(store: Store) -> str:
    """Return the release of the newest kubelet, but none before the default."""
    return newest_release(kubelet_version(node.body) for _, node in store.of_kind("Node"))


def release_of(version: Mapping[str, object]) -> str:
    """Return the supported release that is closest to a server's ``/version``. Raises ``Unusable``."""
    if (numbers := server_version(version)) is None:
        raise Unusable("the API server does not report its version: give --release")
    if (release := known_release(numbers)) is None:
        known = f"its rules are known from {RELEASES[0]} on"
        raise Unusable(f"the cluster has Kubernetes {numbers[0]}.{numbers[1]}; {known}: give --release")
    return release


def _changes(gates: str | None) -> dict[str, bool]:
    changes = {}
    for part in (gates or "").split(","):
        if not part.strip():
            continue
        match = _GATE.fullmatch(part.strip())
        if match is None:
            raise Misused(f"--features: {part.strip()!r} is not GATE=true or GATE=false")
        changes[match[1]] = match[2].lower() == "true"
    return changes
