"""The probe of ``Safeguards.probe``, which has to work on any wire because nobody has asked for it.

It differs from that of the parameter ``detectConflicts`` in that not every answer is a conflict:

- An answer with the link's own MAC comes from a switch that remembers a replica from before it moved here.
- A router with proxy ARP, as in clouds, answers for every address. So if a MAC answers, the link also asks for a few
  other addresses of the subnet. For example, with 192.0.2.5/24::

      answers for .5    answers for .17, .90, .131, .166, .204, .250    result
      A                 none, or other MACs                             conflict with A
      A                 A                                               free
      A and B           A                                               conflict with B
"""

import errno
import ipaddress
import logging
import random
from collections.abc import Sequence

from dragoman_hookspecs import AddressConflict, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import LinkInfo, Netlink, nlattr, wire
from dragoman_kit.pod import _neighbours

_log = logging.getLogger(__name__)

_ROUND_SECONDS = 0.025
"""How long each round of requests waits. Wired hosts answer within milliseconds, and the runtime starts no other pod
meanwhile."""
_VIRTUAL_CARRIER_SECONDS = 0.3
"""How long to wait for the carrier of a link that is not hardware, and so has no speed to negotiate."""
_SAMPLES = 6
"""How many other addresses tell a proxy from a machine with several addresses. Switches may limit the rate of ARP."""
_IFF_NOARP = 0x80
_RTM_GETLINK, _IFLA_LINKINFO, _ATTRIBUTES_OFFSET = 18, 18, 32


def can_probe(link: LinkInfo) -> bool:
    """Return whether the link has neighbours to ask. A dummy link has none, nor has an ipvlan link in an l3 mode."""
    return _neighbours.is_ethernet(link) and not link.flags & _IFF_NOARP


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


def probe(target: Netns, link: LinkInfo, addresses: Sequence[str], *, host_link: int | None, required: bool) -> None:
    """Check that no other machine uses one of the addresses, which have prefix lengths. Raises ``AddressConflict``.

    The probes leave through ``link`` in ``target``, or through ``host_link`` in the calling thread's namespace.
    ``required`` stands for ``detectConflicts: true``. The probe then waits longer for answers, and raises
    ``DeviceError`` or ``OSError`` if the link cannot probe. Otherwise such a link goes without.
    """
    _refuse_node_addresses(link, addresses, host_link)

    sender_netns, index = (netns.own(), host_link) if host_link else (target, link.index)
    if required:
        sender, seconds = _neighbours.ethernet_link(sender_netns, index), _neighbours.ROUND_SECONDS
    else:
        timeout = _VIRTUAL_CARRIER_SECONDS if link.kind else _neighbours.CARRIER_SECONDS
        with_carrier = _neighbours.wait_for_carrier(sender_netns, index, timeout)
        if with_carrier is None:
            _log.warning("link %s has no carrier, so %s is not probed", link.name, " and ".join(addresses))
            return
        sender, seconds = with_carrier, _ROUND_SECONDS

    try:
        holders = _holders(sender_netns, sender, addresses, seconds, own_mac=link.mac)
    except OSError as error:
        if required or error.errno != errno.EACCES:
            raise
        _log.warning("%s is not probed: %s", " and ".join(addresses), error.strerror)
        return
    if holders:
        address, mac = next(iter(holders.items()))
        raise AddressConflict(f"address {address} is already used by {mac} on the network of link {link.name}", holders)


def _refuse_node_addresses(link: LinkInfo, addresses: Sequence[str], host_link: int | None) -> None:
    """Raise ``AddressConflict`` if the host link that sends the probes has one of the addresses.

    That is ``host_link``, or the parent of a macvlan link. It never receives these probes, so it cannot answer them.
    """
    index = host_link
    if not index and link.kind == "macvlan" and link.lower_elsewhere:
        _, index = link.lower_elsewhere
    if not index:
        return

    with Netlink() as host:
        sender = host.link_at(index)
        if sender is None or not sender.mac:
            return
        of_node = {entry.get("local") or entry["address"] for entry in host.addresses(index)}
    ips = (str(ipaddress.ip_interface(address).ip) for address in addresses)
    if taken := [ip for ip in ips if ip in of_node]:
        message = f"address {taken[0]} is already used by this node, on its link {sender.name}"
        raise AddressConflict(message, dict.fromkeys(taken, sender.mac))


def _holders(
    target: Netns, link: LinkInfo, addresses: Sequence[str], seconds: float, *, own_mac: str | None
) -> dict[str, str]:
    """Return the MAC of another machine for each address that one uses."""
    answers = _neighbours.ask(target, link, addresses, seconds=seconds)
    holders = {}
    for address in map(ipaddress.ip_interface, addresses):
        ip = str(address.ip)
        macs = [mac for answered, mac in answers if answered == ip and mac not in (link.mac, own_mac)]
        if not macs:
            continue
        samples = _samples(address)
        sampled = _neighbours.ask(target, link, samples, seconds=seconds, rounds=2)
        if machines := [mac for mac in macs if not _is_proxy(mac, samples, sampled)]:
            holders[ip] = machines[0]
    return holders


def _samples(address: ipaddress.IPv4Interface | ipaddress.IPv6Interface) -> list[str]:
    """Return other addresses of the subnet, one from each of its equal parts, since a machine's tend to be adjacent."""
    subnet = address.network
    if subnet.num_addresses < 4:  # It has no other address that a machine could leave unanswered.
        subnet = subnet.supernet(new_prefix=subnet.max_prefixlen - 3)

    # Number the host addresses without the own one, and so without the subnet's first and last.
    own = int(address.ip) - int(subnet.network_address)
    count = subnet.num_addresses - 3
    parts = min(_SAMPLES, count)
    choose = random.SystemRandom().randrange
    offsets = (1 + choose(count * part // parts, count * (part + 1) // parts) for part in range(parts))
    return [str(subnet[offset + 1 if offset >= own else offset]) for offset in offsets]


def _is_proxy(mac: str, samples: Sequence[str], answers: Sequence[tuple[str, str]]) -> bool:
    """Return whether a MAC answers for every address. A few may have real machines, or be the cloud's reserved ones."""
    unanswered = set(samples).difference(address for address, _ in answers)
    of_mac = [address for address, answering in answers if answering == mac]
    return len(unanswered) <= len(samples) // 3 and len(of_mac) > len(samples) / 2
