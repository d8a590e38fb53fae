"""Records for the search for outdated pods, and functions that read those records from claims.

A running pod's link keeps the settings that it started with. The pod is *outdated* if a new pod with the same claim
would get another subnet, gateway, VLAN, parent or MTU, for example because the class has been edited. A ``PodLink``
is what the running pod has, as its claim's status shows it. A ``Change`` is one difference to what a new pod would get.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject, values
from dragoman_kit.claims import ReportedDevice, StatusData, is_generated, reported_devices
from dragoman_kit.json_access import object_at, objects_at, text_at

MALFORMED: Final = (KeyError, TypeError, ValueError, AttributeError)
"""What reading an object can raise: nothing validates parameters, status data or files."""
_COMPARED: Final = ("addresses", "addressFrom", "requestedAddresses", "dhcp", "routes", "vlan", "mtu")


class Change(NamedTuple):
    """A setting that a new pod would get with another value. The values are texts for the user."""

    setting: str
    old: str
    new: str
    fix_first: str = ""
    """What the user must correct first, before recreating the pod. Empty if recreating the pod is enough."""
    pool: str = ""
    """The AddressPool whose edit has caused it, if the link's class still names the same pool."""
    is_edit: bool = True
    """False if the link or its parent has changed, and its network has not."""
    raised_parent: str = ""
    """The parent whose MTU has risen, if that has caused it."""

    def __str__(self) -> str:
        return f"{self.setting} {self.old} (new pods get {self.new})"


def compare(setting: str, old: Iterable[object], new: Iterable[object]) -> Iterator[Change]:
    """Yield a change if two sets of values differ."""
    before = ", ".join(sorted(set(map(str, old)))) or "none"
    after = ", ".join(sorted(set(map(str, new)))) or "none"
    if before != after:
        yield Change(setting, before, after)


class Offer(NamedTuple):
    """The settings that a device gives to a claim without parameters. A number is 0 if it is not published."""

    parent: str = ""
    vlan: int = 0
    parent_mtu: int = 0
    default_mtu: int = 0

    @classmethod
    def of(cls, device: JsonObject) -> Offer:
        """Read a device of a slice or of a claim's status. Raises one of ``MALFORMED``."""
        attributes = device.get("attributes") or {}
        numbers = (int(attributes.get(name, {}).get("int", 0)) for name in ("vlan", "parentMtu", "defaultMtu"))
        offer = cls(attributes.get("parentIfName", {}).get("string", ""), *numbers)
        # A VF or a bridge's port neither takes nor follows the MTU of its PF or uplink.
        return offer._replace(parent_mtu=0) if attributes.keys() & {"pfName", "hasUplink"} else offer


class Assignment(NamedTuple):
    """An address provider's answer. ``gateways`` include the next hops of its routes."""

    addresses: Sequence[str] = ()
    gateways: Sequence[str] = ()
    records_gateways: bool = False
    """Whether the status has ``gateways``. The first releases did not record them."""
    pool: str = ""
    """The AddressPool that assigned the addresses."""
    network: str = ""
    """That pool's ``spec.network`` at the time. Empty for the default network."""
    is_reserved: bool = False
    """Whether an AddressReservation keeps the addresses."""
    routes: Sequence[JsonObject] = ()
    remote_subnets: tuple[str, ...] | None = None
    """As in ``AssignedAddresses``. None if an agent up to 0.1.9 has prepared the link."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class PodLink:
    """A device that is attached to a pod, with only those parts of its claim that the comparison needs."""

    pod: str
    """As ``namespace/name``."""
    node: str
    network: str
    """The network or class that the user has asked for."""
    is_of_network: bool
    """Whether its class is generated from a Network."""
    created: str
    """The claim's creation timestamp."""
    claim: str
    """As ``namespace/name``."""
    has_named_claim: bool
    """Whether the user created the claim, so that it outlives the pod."""
    device: str
    device_class: str
    request: str
    selectors: tuple[str, ...]
    """The request's own selectors."""
    has_tolerations: bool
    parameters: JsonObject
    """The merged parameters of the class and the claim that the link was set up with. Only those in ``_COMPARED``."""
    skipped_keys: frozenset[str]
    """The keys that were written for the link, and that its kind of device does not take."""
    claim_parameters: Sequence[JsonObject]
    """The claim's own parameters, unmerged. Merged over those of today's class, they give what a new pod would get."""
    ips: Sequence[str]
    assignment: Assignment
    offer: Offer | None
    """The device as it was prepared, or None if the agent has cut that from the status."""
    manager: str
    is_link: bool
    """Whether the pod has the device as a network interface. Only then is the MTU compared."""
    mtu: int
    """Its MTU in the pod. 0 if its agent does not report that, and for a member of a bond, which has the bond's."""
    unpublished_mtu: int
    """The MTU from the manager's own status data, or 0. It is used if neither ``parameters`` nor ``offer`` has one."""


def pod_links(claim: JsonObject, driver: str) -> Iterator[PodLink]:
    """Yield a claim's attached devices of the driver. Raises one of ``MALFORMED``, after the readable ones."""
    entries = [entry for entry in objects_at(claim, "status", "devices") if entry["driver"] == driver]
    devices = reported_devices(claim, driver)
    for device in devices:
        status = device.status
        if status.attachment and status.attachment.pod_name:
            # An agent names the pool of its ResourceSlices after the node. A ReportedDevice lacks the pool, but its
            # ``data`` is the very object from its status entry, so identity finds that entry.
            node = next(entry["pool"] for entry in entries if entry.get("data") is device.data)
            pod = f"{claim['metadata']['namespace']}/{status.attachment.pod_name}"
            link = _link(claim, device, status, pod, node)
            is_member = any(other.status.has_member(device.request) for other in devices)
            yield replace(link, mtu=0) if is_member else link

    # reported_devices() silently skips an entry whose data it cannot parse, so look for such an entry.
    parsed = {id(device.data) for device in devices}
    for entry in entries:
        if object_at(entry, "data").get("attachment") and id(entry["data"]) not in parsed:
            raise ValueError("an attached device has unreadable status data")


def _link(claim: JsonObject, device: ReportedDevice, status: StatusData, pod: str, node: str) -> PodLink:
    data = device.data
    # report_as is the network name that the class sets, such as a Multus definition's namespace/name.
    network = device.network_name or device.report_as
    return PodLink(
        pod=pod,
        node=node,
        network=f"network {network}" if network else f"class {device.device_class}",
        is_of_network=device.network is not None,
        created=str(claim["metadata"].get("creationTimestamp") or ""),
        claim=claim_key(claim),
        has_named_claim=not is_generated(claim),
        device=device.name,
        device_class=device.device_class,
        request=device.request,
        selectors=selectors_of(requests_of(claim)[device.request]),
        has_tolerations=bool(requests_of(claim)[device.request].get("tolerations")),
        parameters=_compared(device.applied_parameters),
        skipped_keys=frozenset(device.parameters.keys() - device.applied_parameters.keys()),
        claim_parameters=device.claim_parameters,
        ips=device.ips,
        assignment=_assignment(status, data),
        offer=None if "advertised" in status.truncated else Offer.of(object_at(data, "advertised")),
        manager=status.manager,
        is_link=status.is_link,
        mtu=status.mtu or 0,
        # Before 0.1.4, only the SR-IOV manager's own data had the MTU of a VF's group. Without a default from the
        # group, use the MTU in the snapshot of the link from before it was attached.
        unpublished_mtu=number(object_at(data, "private", "defaults"), "mtu")
        or number(object_at(data, "snapshot"), "mtu"),
    )


def _assignment(status: StatusData, data: JsonObject) -> Assignment:
    if (answer := status.addresses) is None:
        return Assignment()
    next_hops = [route["gateway"] for route in answer.routes or () if route.get("gateway")]
    return Assignment(
        answer.addresses,
        (*answer.gateways, *next_hops),
        records_gateways="gateways" in data["addresses"],
        pool=text_at(answer.state, "pool"),
        network=text_at(answer.state, "network"),
        is_reserved="reservation" in answer.state,
        routes=answer.routes or (),
        remote_subnets=answer.remote_subnets,
    )


def _compared(parameters: JsonObject) -> JsonObject:
    """Return the parameters that decide a link's subnet, gateway, VLAN and MTU."""
    return {key: parameters[key] for key in _COMPARED if key in parameters}


def claim_key(claim: JsonObject) -> str:
    """Return ``namespace/name``."""
    return f"{claim['metadata']['namespace']}/{claim['metadata']['name']}"


def requests_of(claim: JsonObject) -> dict[str, JsonObject]:
    """Return the requests and subrequests by the names that results use."""
    requests: dict[str, JsonObject] = {}
    for request in objects_at(claim, "spec", "devices", "requests"):
        name = text_at(request, "name")
        if alternatives := objects_at(request, "firstAvailable"):
            requests |= {f"{name}/{text_at(alternative, 'name')}": alternative for alternative in alternatives}
        else:
            requests[name] = object_at(request, "exactly") or request  # v1beta1 has no "exactly"
    return requests


def selectors_of(owner: JsonObject) -> tuple[str, ...]:
    """Return the expressions of a request, or of a class's spec."""
    return tuple(text_at(selector, "cel", "expression") for selector in objects_at(owner, "selectors"))


def number(fields: JsonObject, key: str) -> int:
    """Return a number in any spelling that parameters allow, or 0. Raises one of ``MALFORMED``."""
    return int(values.INTEGER.parse(fields.get(key) or 0))
