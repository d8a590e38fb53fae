"""Describes a claim's static addresses for the address providers, which may refuse those that they assign."""

from collections.abc import Mapping, Sequence

from dragoman.model.claims import parameters
from dragoman.model.claims.claim import OpaqueConfig
from dragoman_hookspecs import Device, JsonObject, NetworkLink
from dragoman_kit.claims import StatusData
from dragoman_kit.json_access import list_at, object_at

WIRE_ATTRIBUTES = ("parentIfName", "pfName", "vlan")
"""The attributes of a device that show where it is connected."""


def unapproved(merged: JsonObject, configs: Sequence[OpaqueConfig], driver: str, request: str) -> list[str]:
    """Return the ``addresses`` in a request's merged parameters that its class neither sets nor allows."""
    if not merged.get("addresses"):
        return []

    of_class = [
        entry
        for entry in configs
        if entry.source == "FromClass" and entry.driver == driver and parameters.covers(entry, request)
    ]
    if any("addresses" in object_at(dict(entry.parameters), "allowed") for entry in of_class):
        return []
    approved = _addresses(parameters.merge(of_class, driver, request))
    return [address for address in _addresses(merged) if address not in approved]


def _addresses(merged: JsonObject) -> list[str]:
    normalised = parameters.applicable({"addresses": merged.get("addresses")}, kind=None)
    return [str(address) for address in list_at(normalised, "addresses")]


def device_link(manager: str, device: Device, merged: JsonObject, device_class: str) -> NetworkLink:
    """Return where a device is connected. The parent is empty for one that leads nowhere, such as a dummy link."""
    status = status_of(manager, device.attributes, host_link=next(iter(device.depends_on), device.link))
    return link_of(status, merged, device_class)


def status_of(manager: str, attributes: Mapping[str, object], host_link: str | None = None) -> StatusData:
    """Return the part of a device's status from which the controller, too, reads where it is connected."""
    advertised: JsonObject = {
        name: {"int": value} if isinstance(value, int) else {"string": str(value)}
        for name in WIRE_ATTRIBUTES
        if (value := attributes.get(name))
    }
    if attributes.get("hasUplink") is False:
        advertised["hasUplink"] = {"bool": False}
    data = {"manager": manager, "hostLink": host_link, "advertised": {"attributes": advertised}}
    return StatusData.decode({"apiVersion": StatusData.VERSION, **data}) or StatusData()


def link_of(status: StatusData, merged: JsonObject, device_class: str) -> NetworkLink:
    """Return where the device with this status and these parameters is connected."""
    parent, vlan = status.wire(merged)
    return NetworkLink(
        parent=parent,
        vlan=vlan,
        is_local=status.is_local,
        device_class=device_class,
        address_from=object_at(merged, "addressFrom"),
    )
