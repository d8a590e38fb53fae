"""Reads from a ResourceClaim which devices it has, and what the agent reports about the prepared ones."""

import contextlib
from collections.abc import Sequence
from dataclasses import dataclass
from ipaddress import ip_interface
from typing import NamedTuple

from dragoman_hookspecs import (
    AllocatedNetwork,
    AssignedAddresses,
    JsonObject,
    Route,
    merge_parameters,
    select_parameters,
    values,
)
from dragoman_kit import allocated_networks, entries
from dragoman_kit._status_data import HolderReport, StatusData
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at

__all__ = [
    "AllocatedDevice",
    "HolderReport",
    "ReportedDevice",
    "StatusData",
    "allocated_devices",
    "claim_names",
    "classes_by_request",
    "device_classes",
    "is_generated",
    "joined_requests",
    "reported_devices",
    "reported_network",
]

_DEVICE_KEYS = ("driver", "pool", "device", "shareID")


class AllocatedDevice(NamedTuple):
    """A result of a claim's allocation, with its class and parameters. A malformed field is empty."""

    request: str
    driver: str
    pool: str
    name: str
    share_id: str | None
    is_admin: bool
    """Whether it is allocated for admin access."""
    device_class: str
    config: Sequence[JsonObject]
    """The allocation's ``config``, for all its devices."""

    @property
    def parameters(self) -> JsonObject:
        """The merged parameters, as written. Only reading these can fail for a malformed claim."""
        of_class, of_claim = select_parameters(self.config, self.driver, self.request)
        return merge_parameters([*of_class, *of_claim])

    def has_status(self, entry: JsonObject) -> bool:
        """Return whether an entry of ``status.devices`` is this device's."""
        return (self.driver, self.pool, self.name, self.share_id) == tuple(map(entry.get, _DEVICE_KEYS))


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportedDevice:
    """A prepared device, as the status of its claim reports it. A tenant can write only ``claim_parameters``."""

    name: str
    request: str
    device_class: str
    network: AllocatedNetwork | None = None
    """The Network that it is allocated for."""
    report_as: str
    """The name that its class reports, such as a Multus definition's ``namespace/name``, or empty."""
    pod_uid: str
    """The pod that it is attached to. Empty before that, and for a device with nothing to attach."""
    interface: str
    ips: tuple[str, ...]
    """Its addresses, each with a prefix length."""
    class_parameters: Sequence[JsonObject]
    """The parameters from the class, in the order in which they merge."""
    claim_parameters: Sequence[JsonObject]
    """The parameters from the claim, which merge in order after those of the class."""
    data: JsonObject
    """The field ``data`` of the status entry."""
    drift: str = ""
    """Why the agent cannot repair the device or a link plugin's work on it, or empty."""

    @property
    def network_name(self) -> str:
        """The name of its Network, or ""."""
        return self.network.name if self.network else ""

    @property
    def status(self) -> StatusData:
        """``data``, decoded."""
        return StatusData.decode({"apiVersion": StatusData.VERSION} | self.data) or StatusData()

    @property
    def parameters(self) -> JsonObject:
        """The merged parameters, spelt as they were written."""
        return merge_parameters([*self.class_parameters, *self.claim_parameters])

    @property
    def applied_parameters(self) -> JsonObject:
        """``parameters`` without the keys that this kind of device does not take.

        An entry of the claim may cover several kinds. All keys count if the agent had to shorten the status.
        """
        in_effect = self.status.config
        return {key: value for key, value in self.parameters.items() if in_effect is None or key in in_effect}

    @property
    def routes(self) -> tuple[Route, ...]:
        """The normalised routes of its link: to its subnets, from its address provider, and from the parameters.

        They are what the agent set, not what the kernel has now, and lack ``scope``, ``mtu`` and ``advmss``.
        Malformed ones are left out.
        """
        subnets: list[Route] = []
        for address in self.ips:
            with contextlib.suppress(ValueError):
                if (subnet := ip_interface(address).network).num_addresses > 1:
                    subnets.append(Route(destination=str(subnet)))

        written = _routes(self.applied_parameters.get("routes"))
        provider_answer = self.status.addresses
        from_provider = _routes(provider_answer.routes) if provider_answer else []
        # A subnet route or a route of the parameters replaces the provider's route to the same destination.
        replaced = {(route.destination, route.table) for route in (*written, *subnets)}
        provided = [route for route in from_provider if (route.destination, route.table) not in replaced]
        # The agent leaves out the routes through the link's own address, except for a Multus definition.
        own = () if "reportAs" in self.parameters else {address.partition("/")[0] for address in self.ips}
        routes = [route for route in dict.fromkeys((*subnets, *provided, *written)) if route.gateway not in own]
        if provider_answer:
            with contextlib.suppress(ValueError):
                routes += AssignedAddresses(remote_subnets=provider_answer.remote_subnets).remote_routes(routes)
        return tuple(routes)

    @property
    def learns_routes(self) -> bool:
        """Whether its link may have routes beyond ``routes``.

        They can come from DHCP, be inherited from the node, or come from an address provider whose answer the status
        lacks because it is given only once the link exists.
        """
        parameters = self.applied_parameters
        provider_answer = self.status.addresses
        is_dhcp = values.BOOLEAN.normalise(parameters.get("dhcp")) is True
        inherits_routes = "routes" in str(parameters.get("inherit"))
        answers_late = provider_answer is None or provider_answer.needs_link
        has_late_provider = bool(parameters.get("addressFrom")) and answers_late
        return is_dhcp or inherits_routes or has_late_provider


def _routes(listed: object) -> list[Route]:
    routes = []
    for entry in listed if isinstance(listed, list) else ():
        with contextlib.suppress(KeyError, TypeError, ValueError, AttributeError):
            metric, table = (values.INTEGER.parse(entry.get(key) or 0) for key in ("metric", "table"))
            gateway, source = entry.get("gateway"), entry.get("source")
            route = Route(destination=entry["destination"], gateway=gateway, source=source, metric=metric, table=table)
            routes.append(route.normalised())
    return routes


def claim_names(pod: JsonObject) -> list[str]:
    """Return the names of a pod's ResourceClaims, with those that have been generated for it."""
    references = [
        *objects_at(pod, "spec", "resourceClaims"),
        *objects_at(pod, "status", "resourceClaimStatuses"),
        object_at(pod, "status", "extendedResourceClaimStatus"),
    ]
    return [name for reference in references if (name := text_at(reference, "resourceClaimName"))]


def is_generated(claim: JsonObject) -> bool:
    """Return whether Kubernetes has created the claim for one pod, from a template or for the pod's limits."""
    owner_kinds = {owner.get("kind") for owner in objects_at(claim, "metadata", "ownerReferences")}
    return bool(text_at(claim, "metadata", "generateName")) or "Pod" in owner_kinds


def device_classes(claim: JsonObject) -> set[str]:
    """Return the names of the DeviceClasses that a claim of any API version requests, with all alternatives."""
    choices = []
    for request in objects_at(claim, "spec", "devices", "requests"):
        # In the API version v1beta1, the request itself names the class.
        choices += [request, object_at(request, "exactly"), *objects_at(request, "firstAvailable")]
    return {name for choice in choices if (name := text_at(choice, "deviceClassName"))}


def classes_by_request(claim: JsonObject) -> dict[str, str]:
    """Return the DeviceClass of each request, by the name that allocation results use: ``net`` or ``net/choice``."""
    classes = {}
    for request in objects_at(claim, "spec", "devices", "requests"):
        name = text_at(request, "name")
        # In the API version v1beta1, the request itself names the class.
        classes[name] = text_at(object_at(request, "exactly") or request, "deviceClassName")
        for choice in objects_at(request, "firstAvailable"):
            classes[f"{name}/{text_at(choice, 'name')}"] = text_at(choice, "deviceClassName")
    return classes


def allocated_devices(claim: JsonObject, driver: str | None = None) -> list[AllocatedDevice]:
    """Return a claim's devices in the order of its allocation: those of one driver, or all. Never raises."""
    allocation, classes = object_at(claim, "status", "allocation", "devices"), classes_by_request(claim)
    config, devices = objects_at(allocation, "config"), []
    for result in objects_at(allocation, "results"):
        request, own_driver, pool, name, share_id = (text_at(result, key) for key in ("request", *_DEVICE_KEYS))
        if driver in (None, own_driver):
            is_admin, device_class = bool(result.get("adminAccess")), classes.get(request, "")
            devices.append(
                AllocatedDevice(request, own_driver, pool, name, share_id or None, is_admin, device_class, config)
            )
    return devices


def joined_requests(claim: JsonObject) -> set[str]:
    """Return the requests that get the link of another, as when two containers have the limit of one Network.

    Their devices are allocated, but never get a status entry.
    """
    listed = (list_at(entry, "data", "joinedRequests") for entry in objects_at(claim, "status", "devices"))
    return {str(request) for requests in listed for request in requests}


def reported_devices(claim: JsonObject, driver: str) -> list[ReportedDevice]:
    """Return the driver's devices in a claim of any API version, except for admin access and malformed entries."""
    allocated, devices = allocated_devices(claim, driver), []
    for entry in (claim.get("status") or {}).get("devices") or ():
        # The API server validates neither data nor parameters, and one malformed claim must not stop a controller.
        with contextlib.suppress(KeyError, TypeError, ValueError, AttributeError, StopIteration):
            data = StatusData.decode(entry["data"]) if entry["driver"] == driver else None
            if data and (device := _device(allocated, entry, data)):
                devices.append(device)
    return devices


def reported_network(
    data: StatusData, device_class: str, record: AllocatedNetwork | None = None
) -> AllocatedNetwork | None:
    """Return the Network of a prepared device, or None. ``record`` is that of its request."""
    if data.pod_network and data.pod_network.name == device_class:
        # The agent has seen the device, whose attributes it may have cut from the status.
        return record or AllocatedNetwork(name=device_class)
    return allocated_networks.network_of(device_class, record, entry=data.attribute(entries.ATTRIBUTE))


def _device(allocated: Sequence[AllocatedDevice], entry: JsonObject, data: StatusData) -> ReportedDevice | None:
    """Combine a status entry with its allocated device. Return None for admin access, or no class."""
    device = next(candidate for candidate in allocated if candidate.has_status(entry))
    if device.is_admin or not device.device_class:
        return None

    network = entry.get("networkData") or {}
    of_class, of_claim = select_parameters(device.config, device.driver, device.request)
    record = allocated_networks.recorded(device.config, device.request, device.device_class)
    conditions = entry.get("conditions") or ()
    drifted = (condition for condition in conditions if condition.get("reason") == "Drifted")
    return ReportedDevice(
        name=device.name,
        request=device.request,
        device_class=device.device_class,
        network=reported_network(data, device.device_class, record),
        report_as=str((merge_parameters(of_class).get("reportAs") or {}).get("name", "")),
        pod_uid=data.attachment.pod_uid if data.attachment else "",
        interface=str(network.get("interfaceName") or ""),
        ips=tuple(network.get("ips") or ()),
        class_parameters=of_class,
        claim_parameters=of_claim,
        data=entry["data"],
        drift=next((str(condition.get("message") or "Drifted") for condition in drifted), ""),
    )
