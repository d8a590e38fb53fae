"""Finds the Network that a device is allocated for.

A Network's class has a second config entry, its *record*, which the scheduler copies into each allocation:

    - source: FromClass
      requests: [net]
      opaque: {driver: version.networks.dragoman.dev, parameters: {network: lan}}

No driver has that name, so agents that do not know the record ignore it. Readers ignore its unknown fields.
An allocation from a class of 0.1.9 or earlier has no record. It stays valid, and its Network is guessed.
"""

from collections.abc import Iterable
from typing import Final

from dragoman_hookspecs import AllocatedNetwork, JsonObject, select_parameters
from dragoman_kit.networks import NETWORK_ENTRY

__all__ = ["RECORD_DRIVER", "config_entry", "network_of", "pod_network", "recorded"]

RECORD_DRIVER: Final = "version.networks.dragoman.dev"
"""The ``opaque.driver`` of a record."""


def config_entry(network: AllocatedNetwork) -> JsonObject:
    """Return the record for the ``spec.config`` of a Network's class."""
    return {"opaque": {"driver": RECORD_DRIVER, "parameters": {"network": network.name}}}


def recorded(config: Iterable[JsonObject], request: str, device_class: str) -> AllocatedNetwork | None:
    """Decode the record of a request from ``status.allocation.devices.config``, or return None.

    Anyone who writes a claim or a class can add such an entry. It counts only if it is from the class, and names it.
    """
    of_class, _ = select_parameters(config, RECORD_DRIVER, request)
    # The scheduler of Kubernetes 1.34.0 gives each request the entries of all classes of the claim.
    names = [parameters.get("network") for parameters in of_class if isinstance(parameters, dict)]
    return AllocatedNetwork(name=device_class) if _may_be_network(device_class) and device_class in names else None


def network_of(
    device_class: str, record: AllocatedNetwork | None, *, entry: object = None, device_name: str = ""
) -> AllocatedNetwork | None:
    """Return the Network of an allocated device, or None. ``record`` is the result of ``recorded``.

    ``entry`` is the device's attribute of that name, and is "" if it has none. A caller that has only the claim's
    allocation passes the ``device_name`` instead.

    >>> network_of("lan", AllocatedNetwork(name="lan"), device_name="0000-3b-02-0")
    AllocatedNetwork(name='lan')
    >>> network_of("lan", None, entry="network-sriov-0a63b750f8")
    AllocatedNetwork(name='lan')
    >>> network_of("fast", AllocatedNetwork(name="fast"), entry="uplinks") is None
    True
    """
    if entry is not None and not NETWORK_ENTRY.fullmatch(str(entry)):
        return None  # A hand-written class may have a record that names it, as when it began as a copy.
    if record:
        return record

    has_generated_name = entry is not None or NETWORK_ENTRY.match(device_name)
    return AllocatedNetwork(name=device_class) if has_generated_name and _may_be_network(device_class) else None


def pod_network(network: AllocatedNetwork) -> JsonObject:
    """Return ``podNetwork`` for a device's status data, in the form of SIG Network's multi-network API."""
    return {"kind": "dragoman-network", "name": network.name}


def _may_be_network(device_class: str) -> bool:
    # The VFs of an extended resource such as ``network_a`` have an entry like a Network's. But the class of a Multus
    # definition has a dot, which a Network's name cannot have.
    return bool(device_class) and "." not in device_class
