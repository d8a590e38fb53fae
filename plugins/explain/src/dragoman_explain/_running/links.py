"""Reconstructs a running pod's links from its claims, so that ``dragoman explain`` need not enter the pod.

Any DRA driver may report a link's name and addresses in the claim's ``status.devices``. Dragoman's agent adds its own
status data there, such as the manager and the routes; a ``ReportedDevice`` is that data for one device.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from dragoman_allocator.decode import to_json
from dragoman_allocator.objects import Device, DeviceResult, ResourceClaim
from dragoman_allocator.objects.meta import Condition
from dragoman_allocator.reasons.survey import parts
from dragoman_explain._causes.changed_classes import changed_parameters
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.pod_network import Link, LinkWarning
from dragoman_explain._model.pods import DeviceHealth, PodDetails
from dragoman_explain._model.store import Key
from dragoman_explain._running.outages import outages_of
from dragoman_explain._waiting.start_failures import is_failure
from dragoman_hookspecs import JsonObject, values
from dragoman_kit.claims import ReportedDevice, joined_requests, reported_devices
from dragoman_kit.json_access import list_at, object_at, text_at
from dragoman_kit.pools import kinds

HEALTHY, UNHEALTHY, UNKNOWN = "healthy", "unhealthy", "unknown"


def links_of(cluster: ClusterState, pod: PodDetails, claims: Sequence[ResourceClaim], driver: str) -> list[Link]:
    """Return the pod's devices in the order of its claims and their requests."""
    return [link for claim in claims for link in _of_claim(cluster, pod, claim, driver)]


def _of_claim(cluster: ClusterState, pod: PodDetails, claim: ResourceClaim, driver: str) -> Iterator[Link]:
    stored = cluster.store.objects.get(Key("ResourceClaim", claim.metadata.namespace, claim.metadata.name))
    if stored is None or claim.status.allocation is None:
        return

    classes = {
        name: part.device_class_name for request in claim.spec.devices.requests or () for name, part in parts(request)
    }
    configs = to_json(claim.status.allocation.devices).get("config") or ()
    reported = reported_devices(stored.body, driver)
    joined = joined_requests(stored.body)

    for result in claim.status.allocation.devices.results or ():
        if result.request in joined:
            continue
        link = Link(
            claim=claim.metadata.name,
            request=result.request,
            device=f"{result.driver}/{result.pool}/{result.device}",
            device_class=classes.get(result.request) or "",
        )
        # What Dragoman's agent has reported about this device, if anything.
        own = _reported_device(reported, result) if result.driver == driver else None
        if own is not None and _is_in_other_pod(own, claim, pod):
            yield replace(link, is_in_other_pod=True)
            continue

        link = _with_network_data(link, stored.body, result)
        reported_health = _reported_health(pod, claim, result, own)
        link = _with_health(link, cluster, reported_health, claim, result, driver)
        if own is not None:
            link = _with_own_data(link, own, reported)
            changed = changed_parameters(cluster, link.device_class, configs, result, mtu=link.mtu)
            skipped = own.parameters.keys() - own.applied_parameters.keys()
            link = replace(
                link,
                changed=[key for key in changed if key not in skipped],
                outages=outages_of(result.device, cluster.events_of(pod)),
                lacks_uplink=_lacks_uplink(cluster, result) and not own.applied_parameters.get("gatewayAddresses"),
            )
        yield link


def _reported_device(reported: Sequence[ReportedDevice], result: DeviceResult) -> ReportedDevice | None:
    return next(
        (device for device in reported if (device.request, device.name) == (result.request, result.device)), None
    )


def _is_in_other_pod(device: ReportedDevice, claim: ResourceClaim, pod: PodDetails) -> bool:
    """Return whether the pod shares the claim with another pod, and the device is attached to that other pod."""
    users = {consumer.uid for consumer in claim.status.reserved_for or ()}
    return device.pod_uid != pod.metadata.uid and {device.pod_uid, pod.metadata.uid} <= users


def _with_network_data(link: Link, claim: JsonObject, result: DeviceResult) -> Link:
    """Add the interface, addresses and MAC from the standard ``networkData`` of the claim's status."""
    wanted = [result.driver, result.pool, result.device, result.share_id]
    for entry in claim["status"].get("devices") or ():
        if [entry.get(key) for key in ("driver", "pool", "device", "shareID")] == wanted:
            data = object_at(entry, "networkData")
            ips = data.get("ips")
            return replace(
                link,
                interface=str(data.get("interfaceName") or ""),
                addresses=list(map(str, ips)) if isinstance(ips, list) else (),
                mac=str(data.get("hardwareAddress") or ""),
            )
    return link


def _with_own_data(link: Link, device: ReportedDevice, of_claim: Sequence[ReportedDevice]) -> Link:
    """Add what Dragoman's own status data and parameters show. ``of_claim`` are all devices of the claim."""
    parameters, data = device.applied_parameters, device.status
    bonds = (other for other in of_claim if other.status.has_member(device.request))
    if not link.addresses and not _is_true(parameters.get("dhcp")):
        # A link may have only addresses from router advertisements, which are not in the network data.
        link = replace(link, addresses=data.autoconfigured or ())

    return replace(
        link,
        network=device.report_as or device.network_name,
        address_kinds=kinds.by_address(data.addresses.addresses, data.addresses.state) if data.addresses else {},
        manager=data.manager,
        parent=data.parent or data.host_link or "",
        vlan=data.vlan(parameters),
        mtu=data.mtu or 0,
        bond=next((bond.interface for bond in bonds), ""),
        routes=device.routes if data.is_link and link.interface else None,
        warnings=[LinkWarning(warning.reason, warning.message, warning.advice) for warning in device.status.warnings],
        learns_routes=device.learns_routes,
        gateways=list(data.addresses.gateways) if data.addresses else [],
        vrf=str(object_at(parameters, "vrf").get("name") or ""),
        mode=data.attribute("mode"),
        # The kernel does not let macvlan and ipvlan links reach their own node. The link plugin nodeAccess adds a way.
        hides_node=data.manager in ("macvlan", "ipvlan")
        and not _is_true(object_at(parameters, "linkPlugins", "nodeAccess").get("enabled")),
        source_routing=_is_true(parameters.get("sourceRouting")),
        confines_routes=_is_true(parameters.get("confineRoutes")),
        removes_default_route=_is_true(parameters.get("removeDefaultRoute")),
        dhcp_default_route=str(parameters.get("dhcpDefaultRoute") or "").lower(),
        keeps_cluster_routes=_is_true(parameters.get("keepClusterRoutes")),
        cluster_networks=[str(network) for network in list_at(parameters, "clusterNetworks")],
    )


def _is_true(parameter: object) -> bool:
    return values.BOOLEAN.normalise(parameter) is True


def _with_health(
    link: Link, cluster: ClusterState, reported: DeviceHealth, claim: ResourceClaim, result: DeviceResult, driver: str
) -> Link:
    """Add the device's health, from the pod's status, the device's taints, or the claim's conditions.

    The pod's status comes first, because it says why a device is unhealthy, and a taint does not.
    """
    if reported.health == "Unhealthy":
        return replace(link, health=UNHEALTHY, health_message=reported.message)
    if any(
        taint.key == f"{result.driver}/unhealthy"
        for device in _published(cluster, result)
        for taint in device.taints or ()
    ):
        return replace(link, health=UNHEALTHY)
    if failure := _failure(claim, result):  # One pod's share can fail while the device is healthy.
        return replace(link, health=UNHEALTHY, health_message=failure.message)

    if reported.health == "Unknown":
        return replace(link, health=UNKNOWN, health_message=reported.message or "its driver does not report")
    # Dragoman taints its unhealthy devices. So where taints work, a published device without that taint is healthy.
    is_untainted = result.driver == driver and cluster.features.on("DRADeviceTaints") and _published(cluster, result)
    return replace(link, health=HEALTHY) if reported.health or is_untainted else link


def _failure(claim: ResourceClaim, result: DeviceResult) -> Condition | None:
    wanted = (result.driver, result.pool, result.device, result.share_id)
    for device in claim.status.devices or ():
        if (device.driver, device.pool, device.device, device.share_id) == wanted:
            return next(filter(is_failure, device.conditions or ()), None)
    return None


def _reported_health(
    pod: PodDetails, claim: ResourceClaim, result: DeviceResult, own: ReportedDevice | None
) -> DeviceHealth:
    """Return the device's entry in the pod's status. A share's has the ID of its prepare, which may be an older one."""
    share_id = (text_at(own.data, "shareID") if own else "") or result.share_id or ""
    return next((health for health in pod.device_health if _is_about(health, claim, result, share_id)), DeviceHealth())


def _is_about(health: DeviceHealth, claim: ResourceClaim, result: DeviceResult, share_id: str) -> bool:
    """Return whether a health entry is about this device.

    The entry's ID is the device's first CDI name if it has one. Drivers usually build that name from the claim's UID,
    followed by the device's name.
    """
    if health.resource_id == f"{result.driver}/{result.pool}/{result.device}":
        return True
    pattern = rf"{re.escape(claim.metadata.uid)}\W(.*\W)?{re.escape(result.device)}(\.|$)"
    return re.search(pattern, health.resource_id) is not None and share_id in health.resource_id


def _lacks_uplink(cluster: ClusterState, result: DeviceResult) -> bool:
    """Read ``hasUplink`` from the slice, because the claim has the attributes from when the device was prepared."""
    attributes = (object_at(to_json(device), "attributes", "hasUplink") for device in _published(cluster, result))
    return any(attribute.get("bool") is False for attribute in attributes)


def _published(cluster: ClusterState, result: DeviceResult) -> list[Device]:
    return [
        device
        for slice_ in cluster.slices_of(result)
        for device in slice_.spec.devices or ()
        if device.name == result.device
    ]
