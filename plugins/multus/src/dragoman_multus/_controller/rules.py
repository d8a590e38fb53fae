"""Checks a ``Network``, which is a translated Multus definition, against the administrator's rule for its namespace.

A ``NamespaceRule`` lists the parents, VLANs, subnets and privileges that the namespace's definitions may use. Each
violation knows the entries that the rule lacks, so that the refusal can show the rule that would allow the network.
"""

import glob
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from ipaddress import ip_network
from typing import Final, NamedTuple, get_args

from dragoman_hookspecs import values
from dragoman_kit.link_names import split_vlan_link
from dragoman_kit.wording import some
from dragoman_multus._controller.rule_advice import how_to_allow
from dragoman_multus._controller.settings import ALL, MultusSettings, NamespaceRule, Privilege
from dragoman_multus._definition import address_spans, node_access
from dragoman_multus._definition.address_spans import Span, span, without
from dragoman_multus._definition.generated import class_parameters
from dragoman_multus._definition.main_plugins import UNTAGGED
from dragoman_multus._definition.network import Link, Network

_ALL_IPV4: Final = span(ip_network("0.0.0.0/0"))
_PROXY_ARP: Final = ("proxy_arp", "proxy_arp_pvlan")
_LISTS: Final = {"macvlan": "parents", "ipvlan": "parents", "vlan": "parents", "bridge": "bridges"}
"""For a main CNI plugin, the rule's list that must have its host link. The other plugins use ``devices``."""
# Other spellings of a MAC and of a PCI address in a rule's pattern, which ``_matches`` rewrites to the usual ones.
# Shorter patterns, such as ab-* and af:*, could mean a link or a MAC, so they are not rewritten.
_MAC_WITH_DASHES: Final = re.compile(r"([0-9a-f]{2}-){3}[0-9a-f?*-]+")
_PCI_WITHOUT_DOMAIN: Final = re.compile(r"[0-9a-f?]{2}:[0-9a-f?*]{1,2}\.[0-7?*]")


class _Violation(NamedTuple):
    """Something that a network uses without permission."""

    what: str
    """Its description in the refusal."""
    key: str
    """The field of the rule that would allow it."""
    entries: Sequence[int | str]
    """What must be added to that field."""


def violations(network: Network, settings: MultusSettings) -> Iterator[str]:
    """Yield what the network uses without permission, with the chart values that would allow it."""
    namespace = network.name.namespace
    rule = settings.rule(namespace)
    if rule and rule.is_closed:
        key = namespace if namespace in settings.rules else ALL
        yield (
            f"the chart value multus.rules.{key} allows nothing, as when a key such as subnets has no "
            "value (null); give that key a value, or remove it"
        )
        return
    if forbidden := list(_forbidden(network, rule or NamespaceRule())):
        if rule is None:
            cause = "may not define networks, unlike namespace default"
        else:
            cause = "may not use " + ", nor ".join(dict.fromkeys(violation.what for violation in forbidden))
        yield f"namespace {namespace} {cause}; {how_to_allow(settings, namespace, _entries_by_list(forbidden))}"

    resource = network.link.resource_name
    if rule and resource and resource not in settings.resources:
        yield f"a pod's limit for {resource} would take a second device: add it to the chart value multus.resources"


def missing_entries(network: Network, rule: NamespaceRule) -> dict[str, list[int | str]]:
    """Return what each list of the rule lacks to allow the network."""
    return _entries_by_list(_forbidden(network, rule))


def _entries_by_list(forbidden: Iterable[_Violation]) -> dict[str, list[int | str]]:
    missing: dict[str, list[int | str]] = defaultdict(list)
    for violation in forbidden:
        missing[violation.key] += violation.entries
    return missing


def _device(link: Link) -> tuple[str, str]:
    """Return the rule's list that covers the link, and the name that must be in it."""
    if link.resource_name:
        return "resources", link.resource_name
    return _LISTS.get(link.plugin, "devices"), link.parent


def _is_on_vlan_link(link: Link) -> bool:
    """Return whether its only network is a VLAN link of the node, such as ``eth1.100``. A rule permits that by name."""
    _, vlan = split_vlan_link(link.parent)
    return bool(vlan) and link.plugin in ("macvlan", "ipvlan", "host-device")


def _permits_device(link: Link, rule: NamespaceRule) -> bool:
    key, name = _device(link)
    # If the rule does not allow the untagged network, a wildcard in devices is meant for VFs. It must not also admit
    # a VLAN link such as eth1.100, which would bypass the rule's VLANs. So such a link must be listed by name.
    if key == "devices" and _is_on_vlan_link(link) and not _allows_untagged(rule):
        return glob.escape(name) in rule.devices
    return any(_matches(name, entry) for entry in getattr(rule, key))


def _allows_untagged(rule: NamespaceRule) -> bool:
    return any(0 in vlans for vlans in rule.vlan_ranges())


def _forbidden(network: Network, rule: NamespaceRule) -> Iterator[_Violation]:
    """Yield the network's violations of the rule: its device, VLANs, addresses, nv-ipam pools and privileges."""
    if not network.link.members:  # A bond is on the wires of its members, whose own definitions are checked.
        key, name = _device(network.link)
        if not _permits_device(network.link, rule):
            what = f"{key.removesuffix('s')} {name}" if name else "the link of the default route"
            # The tenant chose the name, so it must not become a wildcard.
            yield _Violation(what, key, [glob.escape(name) or ALL])
        if not _is_on_vlan_link(network.link):
            yield from _vlans_outside(network, rule)

    # A span is a range of addresses. ``without(a, b)`` yields the parts of the spans ``a`` that lie outside ``b``.
    subnets = [span(ip_network(subnet)) for subnet in rule.subnets]
    yield from _addresses_outside(network, subnets)
    for pool in network.ipam.pools:
        if not any(fnmatchcase(pool, pattern) for pattern in rule.nv_ipam_pools):
            yield _Violation(f"the nv-ipam pool {pool}", "nv_ipam_pools", [pool])

    if ALL not in rule.privileged:
        limits_ipv4 = any(without([_ALL_IPV4], subnets))  # some IPv4 address is outside the rule's subnets
        needed = _privileges(network, limits_ipv4=limits_ipv4, checks_sources=rule.source_check is not None)
        yield from (_Violation(name, "privileged", [name]) for name in needed if name not in rule.privileged)


def _vlans_outside(network: Network, rule: NamespaceRule) -> Iterator[_Violation]:
    """Yield the VLANs that a pod would reach and the rule does not allow. VLAN 0 is the untagged network."""
    reached = {vlan for vlans in network.link.vlans or (UNTAGGED,) for vlan in vlans}
    refused = reached.difference(*rule.vlan_ranges())
    if 0 in refused:
        cause = ""
        if network.parameters.get("vlanTrunk") and not network.parameters.get("vlan"):
            cause = " and which a trunk needs unless it also has a vlan"
        elif network.parameters.get("preserveDefaultVlan"):
            cause = " and which preserveDefaultVlan keeps the pod in"
        yield _Violation(f"the untagged network, which is VLAN 0{cause}", "vlans", [0])
    if tagged := sorted(refused - {0}):
        yield _Violation(f"VLAN {some(list(map(str, tagged)), 1)}", "vlans", _as_ranges(set(tagged)))


def _as_ranges(vlans: set[int]) -> list[int | str]:
    firsts = sorted(vlan for vlan in vlans if vlan - 1 not in vlans)
    lasts = sorted(vlan for vlan in vlans if vlan + 1 not in vlans)
    return [first if first == last else f"{first}-{last}" for first, last in zip(firsts, lasts, strict=True)]


def _addresses_outside(network: Network, subnets: Sequence[Span]) -> Iterator[_Violation]:
    """Yield the addresses of pods and of the node that lie outside the rule's subnets.

    A pod's prefix length and routers describe the wire, which other teams may share, so they do not count.
    """
    for source in network.ipam.ranges:
        if outside := list(without(address_spans.pooled(network, source), subnets)):
            what = f"the addresses {outside[0]}{' and more' if len(outside) > 1 else ''} of {source.subnet}"
            yield _Violation(what, "subnets", [str(address_spans.enclosing(part)) for part in outside])

    for address in without(address_spans.static(network), subnets):
        yield _Violation(f"the address {address}", "subnets", [str(address_spans.enclosing(address))])

    for gateway in address_spans.bridge_gateways(network):
        if any(without([span(gateway.ip)], subnets)):
            what = f"the gateway address {gateway.ip} for the node's bridge"
        elif any(without([span(gateway.network)], subnets)):
            what = f"the gateway {gateway}, for which the node would route all of {gateway.network} to its bridge"
        else:
            continue
        yield _Violation(what, "subnets", [str(gateway.network)])


def _matches(name: str, entry: str) -> bool:
    """Return whether a link's name, MAC or PCI address matches a rule's pattern, however the pattern spells it."""
    # MACs and PCI addresses have colons, which the name of a link cannot have.
    if ":" not in name:
        return fnmatchcase(name, entry)

    pattern = values.PCI_ADDRESS.normalise(values.MAC.normalise(entry)).lower()
    if _MAC_WITH_DASHES.fullmatch(pattern):
        pattern = pattern.replace("-", ":")
    elif _PCI_WITHOUT_DOMAIN.fullmatch(pattern):
        pattern = f"0000:{pattern}"
    return fnmatchcase(name, pattern)


def _privileges(network: Network, *, limits_ipv4: bool, checks_sources: bool) -> list[str]:
    """Return the privileges that the network needs. Some count only if the rule limits addresses or checks sources."""
    parameters = class_parameters(network)
    macvlans = network.link.settings.get("macvlan", {}).get("ifaces", ())

    # Most privileges are named after a parameter, and are needed if that is set. The others are worked out here.
    # A VF's spoof check is a privilege when it is off.
    used = parameters | {"spoofCheck": parameters.get("spoofCheck") is False}
    used["passthru"] = any(macvlan["mode"] == "passthru" for macvlan in macvlans)
    used["nodeAccess"] = node_access.PLUGIN in parameters.get("linkPlugins", {})
    # A bond takes its addresses to any network that the pod may use, also to those of other namespaces.
    used["bond"] = bool(network.link.members)
    # A subnet manager assigns partitions by GUID.
    used["guid"] = parameters.get("guid") or "infiniband-guid" in network.accepts
    # A DHCP server can assign any address, and with proxy ARP a pod answers for any.
    used["dhcp"] = limits_ipv4 and network.ipam.plugin == "dhcp"
    sysctls = parameters.get("interfaceSysctlIPv4", {})
    used["proxyArp"] = limits_ipv4 and any(sysctls.get(key, "0") != "0" for key in _PROXY_ARP)
    # The source check trusts the link's MAC, even if another host has it too. So choosing a MAC would evade the check.
    used["mac"] = checks_sources and parameters.get("mac")
    return [name for name in get_args(Privilege) if used.get(name)]
