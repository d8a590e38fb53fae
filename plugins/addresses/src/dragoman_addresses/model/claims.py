"""Reads the addresses that ResourceClaims report in their device status, as ``Usage`` records.

The controller and the commands learn from these who has which address, which costs the nodes no extra write.

An agent reports each device in an entry of ``status.devices``. The entry's ``data``, decoded as ``StatusData``, has the
device's parameters (``config``), its pod (``attachment``) and the address provider's answer (``addresses``).

The agent cuts parts of that ``data`` if it is too large. So each fact has a second source that is never cut, such as
the claim's allocation or the entry's ``networkData``.
"""

import contextlib
import functools
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from dragoman_hookspecs import AddressRole, JsonObject, values
from dragoman_kit.claims import (
    StatusData,
    allocated_devices,
    device_classes,
    joined_requests,
    reported_network,
)
from dragoman_kit.commands.kinds import RESOURCE_CLAIMS, collection_paths
from dragoman_kit.controllers import shared
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.networks import VfCount
from dragoman_kit.pools import holders, ipset
from dragoman_kit.pools.holders import Standing

CLAIMS = tuple(collection_paths(RESOURCE_CLAIMS).values())


class Link(NamedTuple):
    """Where a device is connected on its node."""

    parent: str
    vlan: int = 0
    """0 if untagged."""
    local: bool = False
    """Whether it may end at the node, as a bridge does."""

    def __str__(self) -> str:
        return f"{self.parent}, VLAN {self.vlan}" if self.vlan else self.parent


@dataclass(frozen=True, slots=True, kw_only=True)
class Usage:
    """One address of one device."""

    address: int
    """An integer that encodes the IP address and, if it is from a pool, that pool's network name. See ``ipset``."""
    source: str
    """``static``, ``dhcp``, ``link`` (inherited or autoconfigured), or a provider's type."""
    pool: str = ""
    """The AddressPool that it is from, if any."""
    state: JsonObject = field(default_factory=dict, hash=False)
    """What the pool provider has stored with the address, such as the name of its reservation."""
    link: Link | None = None
    """None for a device that leads nowhere."""
    node: str = ""
    namespace: str = ""
    claim: str = ""
    claim_uid: str = ""
    pod: str = ""
    pod_uid: str = ""
    interface: str = ""
    mac: str = ""
    """The link's MAC if it is fixed, stable, or a Network's parameter. So it is never one that ipvlan links share."""
    link_mac: str = field(default="", compare=False)
    """The MAC that the link has in its pod, wherever it comes from."""
    pod_network: str = ""
    """The name of the device's Network."""
    live: bool = True
    """Whether a pod has the device now, and its link is neither muted nor displaced."""
    role: AddressRole | None = None
    """Set if the address can move between running pods."""
    standing: Standing | None = field(default=None, compare=False)
    """What the reservation of a fixed address says about the link. ``with_standings`` sets it."""
    is_requested: bool = False
    """Whether the parameter ``requestedAddresses`` has chosen it."""
    ipam_claim: str = ""
    """The name of the IPAMClaim that keeps the address."""
    definition: str = ""
    """The network name that its class reports, as for a Multus network."""
    of_network: bool = False
    """Whether its device is from the Network that has the pool's name."""
    has_node_tag: bool = False
    """Whether a Multus definition that the claim uses applies only to some nodes."""

    @property
    def standby(self) -> bool:
        """Whether its pod does not hold the address, and only waits to take it over."""
        return self.role is AddressRole.STANDBY

    @property
    def reservation(self) -> str:
        """The name of its reservation if its link has a fixed address, and otherwise ""."""
        return holders.fixed_reservation(self.state)

    @property
    def is_holder(self) -> bool:
        """Whether the reservation of its fixed address is known to name its pod."""
        return self.standing is Standing.HOLDER

    @property
    def is_displaced(self) -> bool:
        """Whether its pod has lost the address in a failover, and its agent has not reported that."""
        return self.standing is Standing.DISPLACED


def with_standings(reported: Iterable[Usage], find_reservation: Callable[[str], JsonObject | None]) -> list[Usage]:
    """Return the usages, each with what its reservation says. Only those of fixed addresses are looked up."""

    def with_standing(usage: Usage) -> Usage:
        if not (name := usage.reservation) or (reservation := find_reservation(name)) is None:
            return usage
        standing = holders.standing(reservation, usage.node, usage.pod_uid, usage.role)
        return replace(usage, standing=standing, live=usage.live and standing is not Standing.DISPLACED)

    return list(map(with_standing, reported))


def usages(claim: JsonObject, network_of_pool: Callable[[str], str] = lambda _: "") -> tuple[Usage, ...]:
    """Return a claim's addresses.

    ``network_of_pool`` returns the name of a pool's network. It is needed only if the agent has cut the address
    provider's answer, which normally has that name, from a status entry.
    """
    of_claim: list[Usage] = []
    for entry in (claim.get("status") or {}).get("devices") or ():
        # The API server does not validate this data, and one malformed entry must not stop the controller.
        with contextlib.suppress(KeyError, TypeError, ValueError, AttributeError):
            if data := StatusData.decode(entry["data"]):
                of_claim += _of_device(claim, entry, data, network_of_pool)
    return tuple(of_claim)


def _of_device(
    claim: JsonObject, entry: JsonObject, data: StatusData, network_of_pool: Callable[[str], str]
) -> Iterator[Usage]:
    """Yield the addresses of one entry of a claim's ``status.devices``."""
    network_data = entry.get("networkData") or {}
    metadata = claim["metadata"]
    config = _allocated_config(claim, entry) if data.config is None else data.config
    pool = sys.intern(str((config.get("addressFrom") or {}).get("pool", "")))

    # What the address provider has assigned.
    answer = data.addresses
    assigned = answer.addresses if answer else ()
    state = answer.state if answer else {}
    if state == {"pool": pool}:
        state = _plain_state(pool)
    network = state.get("network", "") if answer else network_of_pool(pool)

    # The pod, and the addresses that the link has there.
    attachment = data.attachment
    pod, pod_uid = pod_of(claim, data)
    attached_ips = attachment.attached.ips if attachment and attachment.attached else ()
    ips = attached_ips or network_data.get("ips") or ()

    # The uplink is the host link through which the device's traffic leaves. ``wire`` returns its name and the VLAN.
    link = shared(Link(*data.wire(config), local=data.manager == "bridge")) if data.uplink else None
    definition = sys.intern(str((config.get("reportAs") or {}).get("name") or ""))
    pod_network = sys.intern(_network_name(claim, entry, data))
    of_network = bool(reported_network(data, pool)) and pool in device_classes(claim)

    # The parameter goes before the provider's answer. Other classes may repeat a MAC on purpose, as Multus allows.
    if config.get("mac"):
        mac = values.MAC.normalise(config["mac"]) if of_network or data.pod_network else ""
    else:
        mac = (answer and answer.mac) or ""

    requested = {ipset.family(ipset.number(text)) for text in config.get("requestedAddresses") or ()}
    for address, source in _sources(config, assigned, ips).items():
        yield Usage(
            address=ipset.on_network(address, network) if source == "pool" else address,
            source=sys.intern(source),
            pool=pool if source == "pool" else "",
            state=state if source == "pool" else {},
            link=link,
            node=sys.intern(_node(claim, entry)),
            namespace=sys.intern(metadata["namespace"]),
            claim=sys.intern(metadata["name"]),
            claim_uid=sys.intern(metadata.get("uid", "")),
            pod=pod,
            pod_uid=pod_uid,
            interface=sys.intern(str(network_data.get("interfaceName", ""))),
            mac=str(mac).lower(),
            link_mac=str(network_data.get("hardwareAddress") or "").lower(),
            pod_network=pod_network,
            live=bool(attachment or ips) and not data.is_muted,
            role=data.role,
            is_requested=bool(requested) and ipset.family(address) in requested,
            ipam_claim=str((config.get("ipamClaim") or {}).get("name") or "") if source == "pool" else "",
            definition=definition,
            of_network=of_network,
            has_node_tag=bool(definition) and _has_node_tag(claim),
        )


def _network_name(claim: JsonObject, entry: JsonObject, data: StatusData) -> str:
    """Return the name of a device's Network, or "". Agents up to 0.1.9 do not report it, but the class shows it."""
    if data.pod_network:
        return data.pod_network.name
    device_class = next((device.device_class for device in allocated_devices(claim) if device.has_status(entry)), "")
    network = reported_network(data, device_class)
    return network.name if network else ""


@functools.lru_cache(maxsize=8192)
def _plain_state(pool: str) -> JsonObject:
    """Return the provider's state for an address without a reservation, as one object for all claims of the pool."""
    return {"pool": pool}


def _has_node_tag(claim: JsonObject) -> bool:
    """Return whether the claim has a ``nodeTag`` device, which restricts a Multus definition to some nodes."""
    # Leave out the device through which a node only publishes its number of VFs.
    entries = (entry for entry in claim["status"]["devices"] if entry.get("device") != VfCount.DEVICE)
    reported = (StatusData.decode(entry.get("data")) for entry in entries)
    return any(data and data.manager == "nodeTag" for data in reported)


def _sources(config: JsonObject, assigned: Sequence[str], ips: Sequence[str]) -> dict[int, str]:
    """Return the source of each address of a device. ``assigned`` are the provider's, and ``ips`` the link's."""
    provider = str(next(iter(config.get("addressFrom") or ()), ""))  # its only key, such as "pool" or "cni"

    # Choose the source of the link's addresses that are neither static nor in ``assigned``.
    if config.get("dhcp"):
        default_source = "dhcp"
    elif provider and not assigned:
        # The provider's answer was cut, or the provider assigns only once the link is in the pod.
        default_source = provider
    else:
        default_source = "link"

    sources = {address: default_source for address in map(ipset.number, ips) if not ipset.ip(address).is_link_local}
    sources |= dict.fromkeys(map(ipset.number, config.get("addresses") or ()), "static")
    return sources | dict.fromkeys(map(ipset.number, assigned), provider)


def _allocated_config(claim: JsonObject, entry: JsonObject) -> JsonObject:
    """Return the parameters of a status entry, as written."""
    for device in allocated_devices(claim):
        if device.has_status(entry) and not device.is_admin:
            # ``dhcp`` may be written as text, such as "false", which would count as true.
            return device.parameters | {"dhcp": values.BOOLEAN.normalise(device.parameters.get("dhcp"))}
    return {}


def pod_of(claim: JsonObject, data: StatusData) -> tuple[str, str]:
    """Return the name and UID of the pod that has a device, or else of one that the claim is reserved for."""
    if data.attachment:
        return data.attachment.pod_name, data.attachment.pod_uid
    for consumer in claim["status"].get("reservedFor") or ():
        if consumer["resource"] == "pods":
            return str(consumer.get("name", "")), str(consumer.get("uid", ""))
    return "", ""


def _node(claim: JsonObject, entry: JsonObject) -> str:
    """Return the node that the allocation selects, or else the entry's DRA pool, which is named after the node."""
    terms = (claim["status"].get("allocation") or {}).get("nodeSelector", {}).get("nodeSelectorTerms", ())
    names = (name for term in terms for requirement in term.get("matchFields", ()) for name in requirement["values"])
    return str(next(names, entry.get("pool", "")))


def unreported_nodes(claim: JsonObject) -> frozenset[str]:
    """Return the node of a claim that uses an AddressPool, unless its status shows the addresses of every device.

    Such a claim may have addresses that the controller cannot see.
    """
    status = claim.get("status") or {}
    devices = (status.get("allocation") or {}).get("devices") or {}
    configs = (config.get("opaque") or {} for config in devices.get("config") or ())
    drivers = {opaque["driver"] for opaque in configs if _names_pool(opaque.get("parameters"))}
    reported = [entry for entry in status.get("devices") or () if _shows_addresses(entry)]
    joined = joined_requests(claim)
    pooled = (device for device in allocated_devices(claim) if device.driver in drivers)
    unreported = (device for device in pooled if not any(map(device.has_status, reported)))
    # An agent names the pool of its ResourceSlices after the node.
    return frozenset(device.pool for device in unreported if device.request not in joined)


def named_pools(claim: JsonObject) -> tuple[str, ...]:
    """Return the AddressPools that the parameters of an allocated claim or of its classes name."""
    names = set()
    for config in objects_at(claim, "status", "allocation", "devices", "config"):
        parameters = object_at(config, "opaque", "parameters")
        if _names_pool(parameters):
            names.add(text_at(parameters, "addressFrom", "pool"))
    return tuple(sorted(names))


def _names_pool(parameters: object) -> bool:
    source = parameters.get("addressFrom") if isinstance(parameters, dict) else None
    return isinstance(source, dict) and "pool" in source


def _shows_addresses(entry: JsonObject) -> bool:
    data = StatusData.decode(entry.get("data"))
    return data is not None and "addresses" not in data.truncated
