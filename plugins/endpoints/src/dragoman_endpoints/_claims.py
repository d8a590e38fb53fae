"""Reads pods' links from the status of their claims, and decides which addresses may be published as endpoints.

Whoever can write an EndpointSlice can point an ingress or another client at any address (CVE-2021-25740). So nothing
here trusts what a tenant can write. It reads only the claim's status, which includes the scheduler's copy of the
class's parameters.

A *static* address is one from the parameter ``addresses``, which a tenant may have written. It is published only if the
class sets it, or has a *rule* for addresses under ``allowed``. Addresses from a provider, from DHCP or from the host's
link are not the tenant's choice, and are published.
"""

import contextlib
import ipaddress
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject, merge_parameters, values
from dragoman_kit.claims import ReportedDevice, reported_devices
from dragoman_kit.json_access import objects_at

type Address = ipaddress.IPv4Address | ipaddress.IPv6Address

_LOST = ("LinkLost", "DeviceLost")
"""The reasons of the condition ``NetworkReady`` for a link that has left its pod, and for a lost vfio device."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """A device in a pod, with its addresses."""

    pod_uid: str
    device_class: str
    definition: str
    """The ``namespace/name`` of its Multus definition, or empty."""
    addresses: tuple[Address, ...]
    """The addresses that may be published."""
    refused: tuple[Address, ...]
    """The static addresses that may not, because no administrator has chosen or allowed them."""
    of_network: bool = False
    """Whether its class is generated from the Network of the same name."""
    device: str = ""
    """The device's name on the pod's node."""
    is_lost: bool = False
    """Whether it has disappeared from the pod."""

    @property
    def class_title(self) -> str:
        """What messages call its class. For a Network's class that is the Network, which is what the user wrote."""
        return f"network {self.device_class}" if self.of_network else f"DeviceClass {self.device_class}"

    def is_on(self, network: str, namespace: str) -> bool:
        """Return whether a Service of the namespace means this link's network by that name."""
        return network == self.device_class or self.definition in (network, f"{namespace}/{network}")


def read_links(claim: JsonObject, driver: str) -> tuple[Link, ...] | None:
    """Return the driver's devices that a pod has now, or None."""
    links: list[Link] = []
    for device in reported_devices(claim, driver):
        # The API server validates neither data nor parameters, and one malformed claim must not stop the controller.
        with contextlib.suppress(KeyError, TypeError, ValueError, AttributeError):
            links += _links(claim, device)
    return tuple(links) or None


def _links(claim: JsonObject, device: ReportedDevice) -> list[Link]:
    # A standby has the address of the pod that answers, and would replace that pod's endpoint.
    addresses, refused = ((), ()) if device.status.is_muted else _vetted(device)
    # A vfio device is attached to no pod: every pod of the claim can open it.
    pods = [device.pod_uid] if device.pod_uid else [str(pod["uid"]) for pod in claim["status"]["reservedFor"]]
    return [
        Link(
            pod_uid=uid,
            device_class=device.device_class,
            definition=device.report_as,
            addresses=addresses,
            refused=refused,
            of_network=device.network is not None,
            device=device.name,
            is_lost=_is_lost(claim, device),
        )
        for uid in pods
    ]


def _is_lost(claim: JsonObject, device: ReportedDevice) -> bool:
    # Several shares of one device have the same name, so the entry is found by its data.
    entry = next(entry for entry in claim["status"]["devices"] if entry.get("data") == device.data)
    return any(condition.get("reason") in _LOST for condition in objects_at(entry, "conditions"))


def _vetted(device: ReportedDevice) -> tuple[tuple[Address, ...], tuple[Address, ...]]:
    """Return the addresses that may be published, and the static ones that may not."""
    present = [address for address in _hosts(device.ips) if _is_routable(address)]
    static = set(_hosts(device.parameters.get("addresses")))
    trusted = _allowed_by_class(device.class_parameters, static)
    if device.status.addresses:  # what an address provider has assigned
        trusted.update(_hosts(device.status.addresses.addresses))
    dynamic_versions = _dynamic_ip_versions(device)

    published, refused = [], []
    for address in present:
        if address in trusted:
            published.append(address)
        elif address in static:
            refused.append(address)
        elif address.version in dynamic_versions:
            published.append(address)
    return tuple(published), tuple(refused)


def _allowed_by_class(of_class: Sequence[JsonObject], static: set[Address]) -> set[Address]:
    """Return the static addresses that an administrator has chosen or allowed."""
    defaults = merge_parameters(of_class)
    rules = [config["allowed"]["addresses"] for config in of_class if "addresses" in (config.get("allowed") or ())]
    has_rule = bool(rules)
    if defaults.get("reportAs"):
        # A class with reportAs stands for a Multus definition. Its rule may allow any address just because Multus does,
        # and not because an administrator chose to. So only a rule that limits the addresses counts.
        has_rule = any(rule.keys() & {"within", "values"} for rule in rules)

    # With a rule, all static addresses are allowed ones: the node would have refused the claim otherwise.
    return set(static) if has_rule else set(_hosts(defaults.get("addresses")))


def _dynamic_ip_versions(device: ReportedDevice) -> tuple[int, ...]:
    """Return the IP versions in which the link gets addresses in its pod: from the host, its provider or DHCP."""
    inherited = [str(name).lower() for name in device.parameters.get("inherit") or ()]
    uses_dhcp = values.BOOLEAN.normalise(device.parameters.get("dhcp")) is True
    is_assigned_later = device.status.addresses and device.status.addresses.needs_link
    if "addresses" in inherited or is_assigned_later:
        return (4, 6)
    return (4,) if uses_dhcp else ()


def _hosts(addresses: Iterable[str] | None) -> list[Address]:
    return [ipaddress.ip_interface(address).ip for address in addresses or ()]


def _is_routable(address: Address) -> bool:
    """Return whether an endpoint may have the address. The API server refuses a whole slice for one that may not."""
    mapped = isinstance(address, ipaddress.IPv6Address) and address.ipv4_mapped
    is_unspecified = int(address) == 0  # 0.0.0.0 or ::
    return not (mapped or is_unspecified or address.is_loopback or address.is_link_local or address.is_multicast)
