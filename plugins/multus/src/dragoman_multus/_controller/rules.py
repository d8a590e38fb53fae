"""Checks a translated network against the administrator's rule for its namespace."""

from __future__ import annotations

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from ipaddress import ip_network
from typing import Final, get_args

from dragoman_hookspecs import values
from dragoman_multus._controller.settings import ALL, MultusSettings, NamespaceRule, Privilege
from dragoman_multus._network import Link, Network
from dragoman_multus._objects import class_parameters

_UNTAGGED: Final = range(1)
_LISTS: Final = {"macvlan": "parents", "ipvlan": "parents", "vlan": "parents", "bridge": "bridges"}
# Shorter patterns, such as ab-* and af:*, could mean a link or a MAC, so they are not rewritten.
_MAC_WITH_DASHES: Final = re.compile(r"([0-9a-f]{2}-){3}[0-9a-f?*-]+")
_PCI_WITHOUT_DOMAIN: Final = re.compile(r"[0-9a-f?]{2}:[0-9a-f?*]{1,2}\.[0-7?*]")


def violations(network: Network, settings: MultusSettings) -> Iterator[str]:
    """Yield what the network uses without permission, each with the chart value that would allow it."""
    namespace = network.name.namespace
    if (rule := settings.rule(namespace)) is None:
        key, name = _device(network.link)
        yield (
            f"namespace {namespace} may not define networks: move the definition to default, or allow it with "
            f'the chart value multus.rules.{namespace}.{key}: ["{name or ALL}"]'
        )
        return
    for what, key in _forbidden(network, rule):
        yield f"namespace {namespace} may not use {what} (chart value multus.rules.{namespace}.{key})"
    if (resource := network.link.resource_name) and resource not in settings.resources:
        yield f"a pod's limit for {resource} would take a second device: add it to the chart value multus.resources"


def _device(link: Link) -> tuple[str, str]:
    """Return the rule's list that covers the link, and the name that must be in it."""
    if link.resource_name:
        return "resources", link.resource_name
    return _LISTS.get(link.plugin, "devices"), link.parent


def _forbidden(network: Network, rule: NamespaceRule) -> Iterator[tuple[str, str]]:
    key, name = _device(network.link)
    if not any(_matches(name, each) for each in getattr(rule, key)):
        yield f"{key.removesuffix('s')} {name}" if name else "the link of the default route", key
    allowed = {vlan for span in rule.vlan_ranges() for vlan in span}
    if refused := sorted({vlan for span in network.link.vlans or (_UNTAGGED,) for vlan in span} - allowed):
        more = f" and {len(refused) - 1} more" if refused[1:] else ""
        yield f"VLAN {refused[0]}{more}" if refused[0] else "the untagged network, which is VLAN 0", "vlans"
    subnets = [ip_network(each) for each in rule.subnets]
    static = (ip_network(each.address.ip) for each in network.ipam.addresses)
    for subnet in dict.fromkeys((*(each.subnet for each in network.ipam.ranges), *static)):
        if not any(subnet[0] in each and subnet[-1] in each for each in subnets):
            yield f"the addresses {subnet}", "subnets"
    if ALL not in rule.privileged:
        yield from ((each, "privileged") for each in _privileges(network) if each not in rule.privileged)


def _matches(name: str, entry: str) -> bool:
    # MACs and PCI addresses have colons, which the name of a link cannot have.
    if ":" not in name:
        return fnmatchcase(name, entry)
    pattern = values.PCI_ADDRESS.normalise(values.MAC.normalise(entry)).lower()
    if _MAC_WITH_DASHES.fullmatch(pattern):
        pattern = pattern.replace("-", ":")
    elif _PCI_WITHOUT_DOMAIN.fullmatch(pattern):
        pattern = f"0000:{pattern}"
    return fnmatchcase(name, pattern)


def _privileges(network: Network) -> list[str]:
    parameters = class_parameters(network)
    entries = network.link.settings.get("macvlan", {}).get("ifaces", ())
    # A VF's spoof check is a privilege when it is off.
    used = parameters | {"spoofCheck": parameters.get("spoofCheck") is False}
    used["passthru"] = any(each["mode"] == "passthru" for each in entries)
    # A subnet manager assigns partitions by GUID.
    used["guid"] = parameters.get("guid") or "infiniband-guid" in network.accepts
    return [name for name in get_args(Privilege) if used.get(name)]
