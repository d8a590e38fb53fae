"""The probe for address conflicts, of ``Safeguards.probe`` and of the parameter ``detectConflicts``.

It is on by default, and so has to work on any wire. Not every answer is a conflict; see ``_holders``.
"""

import errno
import ipaddress
import logging
from collections.abc import Sequence

from dragoman_hookspecs import AddressConflict, EarlyProbe, Netns, Parameters, ProbeAttempt
from dragoman_kit import netns
from dragoman_kit.host.identity import identify
from dragoman_kit.netlink import LinkInfo, Netlink, _configure, nlattr, wire
from dragoman_kit.pod import _arp_budget, _carrier, _neighbours
from dragoman_kit.pod._arp_budget import Account
from dragoman_kit.pod._arp_schedule import Priority
from dragoman_kit.pod._holders import Holder, HolderSearch, Interface, recent_samples

_log = logging.getLogger(__name__)

_ROUND_SECONDS = 0.025
"""How long each round of requests waits. Wired hosts answer within milliseconds, and a pod is waiting."""
_VIRTUAL_CARRIER_SECONDS = 0.3
"""How long to wait for the carrier of a link that is not hardware, and so has no speed to negotiate."""
_BUDGET_SECONDS = 5.0
"""How long a probe inside a hook may wait for the ARP budget, which is well within the hook's timeout."""
IFF_NOARP = 0x80
_RTM_GETLINK, _IFLA_LINKINFO, _ATTRIBUTES_OFFSET = 18, 18, 32


def can_probe(link: LinkInfo) -> bool:
    """Return whether the link has neighbours to ask. A dummy link has none, nor has an ipvlan link in an l3 mode."""
    return _neighbours.is_ethernet(link) and not link.flags & IFF_NOARP


def blocking_bridge(host: Netlink, link: LinkInfo) -> int | None:
    """Return the index of the bridge that must probe in a veth link's place, or None. Raises ``OSError``.

    Spanning tree, which NetworkManager turns on by default, blocks a new port for 30 s. The bridge itself reaches the
    same machines at once, unless it filters VLANs.
    """
    port = host.link_at(link.lower) if link.kind == "veth" and link.lower else None
    bridge = host.link_at(port.master) if port and port.master else None
    if bridge is None or bridge.kind != "bridge":
        return None
    (message,) = host.request(wire.LINK, _RTM_GETLINK, {"index": bridge.index})
    attributes = dict(nlattr.split(message, _ATTRIBUTES_OFFSET))
    info = wire.decode_attribute(wire.LINK, _IFLA_LINKINFO, attributes[_IFLA_LINKINFO])
    return bridge.index if info.get(("data", "br_stp_state")) and not info.get(("data", "br_vlan_filtering")) else None


def is_required(parameters: Parameters, attempt: ProbeAttempt, host_link: int | None) -> bool:
    """Return whether a link may not start without its probe, which ``host_link`` sends if given. Raises ``OSError``.

    A bridge with spanning tree and no uplink has no carrier until a pod's port has forwarded, which takes 30 s. Each
    failed attach would start that time again, and there is nobody to ask meanwhile.
    """
    if attempt.is_long:
        return True
    if not (parameters.detect_conflicts and host_link):
        return parameters.detect_conflicts

    with Netlink() as host:
        sender = host.link_at(host_link)
        if sender is None or sender.kind != "bridge" or sender.carrier:
            return True
        return any(port.master == sender.index and port.kind != "veth" for port in host.links())


def carrier_timeout(link: LinkInfo, attempt: ProbeAttempt, *, required: bool) -> float:
    """Return the seconds that a link's probe waits for carrier."""
    if attempt.early is EarlyProbe.NO_CARRIER:
        return 0
    is_awaited_hardware = link.kind is None and attempt.waits_for_hardware
    return _carrier.CARRIER_SECONDS if required or is_awaited_hardware else _VIRTUAL_CARRIER_SECONDS


def account_in_hook(target: Netns, link: LinkInfo, identity: str) -> Account:
    """Return the account of a probe for which a hook waits."""
    gives_up = _arp_budget.after(_BUDGET_SECONDS)
    return Account(target=target, link=link, identity=identity, priority=Priority.ATTACH, gives_up=gives_up)


def probe(
    account: Account,
    addresses: Sequence[str],
    *,
    host_link: int | None,
    required: bool,
    likely_routers: Sequence[Interface] = (),
    carrier_seconds: float = 0,
) -> None:
    """Check that no other machine uses one of the addresses, which have prefix lengths. Raises ``AddressConflict``.

    The probes leave through the account's link, or through ``host_link`` in the calling thread's namespace.
    ``required`` makes it a long probe, which raises ``DeviceError`` or ``OSError`` if the link cannot probe.
    Otherwise such a link goes without. Any probe raises ``DeviceError`` if the account gives up waiting.
    ``likely_routers`` are as in ``HolderSearch``.
    """
    target, link = account.target, account.link
    refuse_node_addresses(link, addresses, host_link)

    sender_netns, index = (netns.own(), host_link) if host_link else (target, link.index)
    sender = _carrier.wait_for_carrier(sender_netns, index, carrier_seconds)
    if required:
        sender = _neighbours.require_ethernet(sender)
    elif sender is None:
        _log.warning("link %s has no carrier, so %s is not probed", link.name, " and ".join(addresses))
        return

    try:
        with _neighbours.resolver(sender_netns, sender, _neighbours.versions_of(addresses), account) as resolver:
            holders = HolderSearch(
                resolver=resolver,
                samples=recent_samples(account.identity),
                addresses=[ipaddress.ip_interface(address) for address in addresses],
                round_seconds=_neighbours.ROUND_SECONDS if required else _ROUND_SECONDS,
                own_macs=(sender.mac, link.mac),
                likely_routers=likely_routers,
            ).run()
    except OSError as error:
        if required or error.errno != errno.EACCES:
            raise
        _log.warning("%s is not probed: %s", " and ".join(addresses), error.strerror)
        return
    if holders:
        message = _describe(*next(iter(holders.items())), link)
        raise AddressConflict(message, {address: holder.mac for address, holder in holders.items()})


def conflicts_on_host(link: LinkInfo, addresses: Sequence[str], gateways: Sequence[str] = ()) -> dict[str, str]:
    """Return the MAC of whoever answers for each address that a link of the node is about to get.

    The addresses have prefix lengths, and the result's have none. A router that answers for every address counts only
    for one that may be its own: one of the network's ``gateways``, or without those the subnet's first or last.
    The link needs carrier. It takes 0.3 s or more. Raises ``DeviceError`` or ``OSError``.
    """
    interfaces = [ipaddress.ip_interface(address) for address in addresses]
    named = [address for address in interfaces if address.ip in map(ipaddress.ip_address, gateways)]
    host = netns.own()
    account = account_in_hook(host, link, identify(link))
    with _neighbours.resolver(host, link, _neighbours.versions_of(addresses), account) as resolver:
        holders = HolderSearch(
            resolver=resolver,
            samples={},
            addresses=interfaces,
            round_seconds=_neighbours.ROUND_SECONDS,
            own_macs=(link.mac,),
            likely_routers=[*named, *unnamed_routers(addresses, gateways)],
        ).run()
    return {address: holder.mac for address, holder in holders.items()}


def drawn_routers(parameters: Parameters, attempt: ProbeAttempt, gateways: Sequence[str]) -> list[Interface]:
    """Return the ``unnamed_routers`` of a pod's link. Its default route names the router as well as ``gateways``."""
    default_routes = (route.normalised() for route in parameters.routes if not route.network.prefixlen)
    return unnamed_routers(attempt.drawn, [*gateways, *(route.gateway for route in default_routes if route.gateway)])


def unnamed_routers(drawn: Sequence[str], gateways: Sequence[str]) -> list[Interface]:
    """Return the drawn addresses that are their subnet's first or last host address, in families without a gateway.

    >>> [str(address) for address in unnamed_routers(["192.0.2.254/24", "192.0.2.9/24", "2001:db8::1/64"], [])]
    ['192.0.2.254/24', '2001:db8::1/64']
    """
    named_versions = {ipaddress.ip_address(gateway).version for gateway in gateways}
    routers = []
    for address in map(ipaddress.ip_interface, drawn):
        subnet = address.network
        if address.version in named_versions or subnet.num_addresses < 4:
            continue
        last = subnet[-2] if address.version == 4 else subnet[-1]  # IPv6 has no broadcast address.
        if address.ip in (subnet[1], last):
            routers.append(address)
    return routers


def _describe(address: str, holder: Holder, link: LinkInfo) -> str:
    if holder.is_proxy:
        return (
            f"address {address} may be that of the router {holder.mac}, which answers for every address on the network "
            f"of link {link.name} and is not listed under gateways"
        )
    return f"address {address} is already used by {holder.mac} on the network of link {link.name}"


def refuse_node_addresses(link: LinkInfo, addresses: Sequence[str], host_link: int | None) -> None:
    """Raise ``AddressConflict`` if the host link that sends the probes has one of the addresses.

    That is ``host_link``, or the parent of a macvlan link. It never receives these probes, so it cannot answer them.
    """
    index = host_link
    if not index and link.kind == "macvlan":
        index = link.lower_elsewhere[1] if link.lower_elsewhere else link.lower
    if not index:
        return

    with Netlink() as host:
        sender = host.link_at(index)
        if sender is None or not sender.mac:
            return
        of_node = {_configure.own_ip(entry) for entry in host.addresses(index)}
    ips = (str(ipaddress.ip_interface(address).ip) for address in addresses)
    if taken := [ip for ip in ips if ip in of_node]:
        message = f"address {taken[0]} is already used by this node, on its link {sender.name}"
        raise AddressConflict(message, dict.fromkeys(taken, sender.mac))
