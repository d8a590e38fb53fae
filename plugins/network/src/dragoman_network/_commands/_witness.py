"""Supplies the section ``witness`` to ``dragoman explain network``: how soon a fixed address leaves a dead node.

A standby trusts its holder's silence only while a gateway answers. Without such a witness, it waits for the Node.
"""

from collections.abc import Iterator, Sequence
from ipaddress import ip_address, ip_interface
from typing import Final

from dragoman_hookspecs import AddressRole, InvalidConfig, JsonObject, Section
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.json_access import list_at, object_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot
from dragoman_kit.pools.spec import Subnet, read_spec
from dragoman_kit.wording import some
from dragoman_network._commands._fixed import PodDevice
from dragoman_network.spec import NetworkSpec

_UNKNOWN: Final = "unknown, because the Network's last edit is not in force"
_BY_WIRE: Final = "an address leaves a dead node after failoverSeconds"
_BY_NODE: Final = "leaves a dead node only once Kubernetes has marked the Node, after about a minute"


def sections(spec: NetworkSpec | None, pool: JsonObject, devices: Sequence[PodDevice]) -> Iterator[Section]:
    """Yield the section if an item of the pool in force fails over. ``spec`` is None if that version is unknown."""
    try:
        valid = read_spec(object_at(pool, "spec"))
    except InvalidConfig:
        return
    items = PoolAnnotations(pool).record.with_failover(valid.fixed)
    if slots := [slot for item in items if item.fails_over for slot in item.slots]:
        yield Section(key="witness", summary=_summary(spec, valid.subnets, slots, devices) if spec else _UNKNOWN)


def _summary(spec: NetworkSpec, subnets: Sequence[Subnet], slots: Sequence[Slot], devices: Sequence[PodDevice]) -> str:
    if spec.type == "ipvlan" and spec.entry.get("mode", "l2") != "l2":
        return f"none, because a link in ipvlan's l3 modes cannot ask its neighbours; an address {_BY_NODE}"
    if spec.parameters.get("rateLimit") or spec.entry.get("bandwidth"):
        return f"none, because a link with a rate limit drops a standby's questions under load; an address {_BY_NODE}"
    if not any(subnet.gateway for subnet in subnets):
        return f"none, so an address {_BY_NODE}; name the network's router under gateways"

    on_nodes = {str(ip_interface(address).ip) for address in list_at(dict(spec.entry), "gatewayAddresses")}
    witnesses = {slot: _gateways(slot, subnets) - on_nodes for slot in slots}
    named = some(sorted(set().union(*witnesses.values())))
    lacking = some([str(slot) for slot, gateways in witnesses.items() if not gateways])
    if not named:
        return f"none, because no fixed address has a gateway other than itself or its node; an address {_BY_NODE}"
    if lacking:
        return f"{named}, so {_BY_WIRE}; but {lacking} has no gateway other than itself or its node, and {_BY_NODE}"
    return f"{named}, so {_BY_WIRE}{_exception(devices)}"


def _exception(devices: Sequence[PodDevice]) -> str:
    """Return the clause about the pods for which the witness does not count, or ""."""
    if limited := some(sorted({f"{each.namespace}/{each.pod}" for each in devices if _is_limited(each)})):
        return f"; but the address of {limited}, whose link has a rate limit, {_BY_NODE}"
    if older := some(sorted({f"{each.namespace}/{each.pod}" for each in devices if _lacks_gateway(each)})):
        return f"; but recreate {older}, which started before the Network had gateways"
    return ""


def _gateways(slot: Slot, subnets: Sequence[Subnet]) -> set[str]:
    """Return the gateways of a slot's subnets. A router pod cannot be the witness of its own address."""
    own = [subnet for subnet in subnets if any(address in subnet.network for address in slot.addresses)]
    gateways = {str(ip_address(subnet.gateway)) for subnet in own if subnet.gateway}
    return gateways - {str(ipset.ip(address)) for address in slot.addresses}


def _is_limited(each: PodDevice) -> bool:
    status = each.device.status
    return status.role is AddressRole.ACTIVE and status.is_rate_limited


def _lacks_gateway(each: PodDevice) -> bool:
    status = each.device.status
    return status.role is AddressRole.STANDBY and status.addresses is not None and not status.addresses.gateways
