"""Translates the CNI plugins that follow the main one in a list, such as tuning, sbr and bandwidth.

``READERS`` has a function for each plugin type. It takes the plugin's keys and the network so far, records errors and
notes on those keys, and returns the changed network.
``refuse`` records an error for a key that is set, ``drop`` records a note, and ``skip`` accepts a key silently.
sbr is the plugin for source-based routing.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import replace

from dragoman_hookspecs import Fault, JsonObject
from dragoman_multus._definition import addressing
from dragoman_multus._definition.main_plugins import mtu
from dragoman_multus._definition.network import Network, SourceRouting, StaysWithMultus
from dragoman_multus._definition.rdma import link_plugins
from dragoman_multus._json.go_json import Fields, parse_ip, shown

_U32 = 2**32 - 1
_MIN_RATE, _MAX_RATE = 8000, 10**13
"""The bounds of a rate limit, in bits per second."""
_LINK_SYSCTL = re.compile(r"net\.ipv([46])\.conf\.IFNAME\.([^.]+)")
"""A sysctl of the link itself, for which tuning has the placeholder IFNAME. The groups are IP version and name."""


def _with(network: Network, parameters: JsonObject, *accepts: str) -> Network:
    """Return the network with these parameters merged in. ``accepts`` are further keys that a pod's annotation may set.

    A parameter that is None or empty changes nothing, and a mapping is merged with the one that is there.
    """
    merged = dict(network.parameters)
    for key, value in parameters.items():
        if value is None or value == {}:
            continue
        if isinstance(value, dict):
            merged[key] = merged.get(key, {}) | value
        else:
            merged[key] = value
    return replace(network, parameters=merged, accepts=network.accepts.union(accepts))


def has_capability(plugin: Fields, name: str) -> bool:
    """Return whether the runtime passes this key of a pod's annotation to the plugin."""
    return plugin.mapping("capabilities").get(name) is True


def _tuning(plugin: Fields, network: Network) -> Network:
    """Translate the plugin that sets a link's MAC, MTU, flags and sysctls."""
    has_fixed_mac = network.link.plugin in ("ipvlan", "ib-sriov")
    plugin.drop("not needed: the agent keeps the link's previous settings", "dataDir")
    # ``args.cni`` comes second, so its values override the plugin's own.
    for source in (plugin, plugin.section("args").section("cni")):
        parameters = {
            "mac": source.mac("mac"),
            "mtu": mtu(source),
            "promiscuous": source.flag("promisc") or None,
            "allMulticast": source.flag("allmulti"),
            "txQueueLength": source.number("txQLen", 0, _U32),
        }
        if parameters["mac"] and has_fixed_mac:
            source.error("mac", f"the MAC of an {network.link.plugin} link cannot be changed")
        network = _with(network, parameters | _sysctls(source))
    # With tuning, a pod's annotation may set the MAC, on the links that allow it.
    return network if has_fixed_mac else _with(network, {}, "mac")


def _sysctls(source: Fields) -> JsonObject:
    """Sort tuning's sysctls into the parameters for the link and for the whole pod."""
    parameters: JsonObject = {"interfaceSysctlIPv4": {}, "interfaceSysctlIPv6": {}, "podSysctls": {}}
    for key, value in source.mapping("sysctl").items():
        name = key.replace("/", ".").strip(".")
        if not isinstance(value, str):
            source.error("sysctl", f"the value of {shown(key)} must be a string, not {shown(value)}")
        elif not name.startswith("net."):
            source.error("sysctl", f"{shown(key)} is not a network sysctl")
        elif match := _LINK_SYSCTL.fullmatch(name):
            version, setting = match.groups()
            parameters[f"interfaceSysctlIPv{version}"][setting] = value.strip()
        else:
            parameters["podSysctls"][name] = " ".join(value.split())
    return parameters


def _sbr(plugin: Fields, network: Network) -> Network:
    keeps_subnet = bool(plugin.flag("addSourceHints"))
    table = plugin.number("table", 1, _U32)
    gateways = plugin.each("gateways", parse_ip, "a list of IP addresses")
    if len({gateway.version for gateway in gateways}) < len(gateways):
        plugin.error("gateways", "takes one address of each IP family")
    if table and network.ipam.is_external:
        plugin.error("table", f"cannot be combined with {network.ipam.plugin}; remove it, and a table is chosen")
    if not network.ipam.plugin:
        plugin.note("type", "sbr has no effect on a link without addresses")
        return network

    network = replace(network, source_routing=SourceRouting(table=table, gateways=gateways, keeps_subnet=keeps_subnet))
    # Without ``table``, sbr uses table 100. Dragoman chooses another number, which matters to a pod that adds routes.
    if not table and not gateways and not addressing.has_gateway(network):
        advice = "write a default router into sbr's gateways, and other routes into ipam"
        plugin.note("type", f"sbr works, but a route that the pod adds to table 100 has no effect; for those, {advice}")
    for static in addressing.with_foreign_gateway(network):
        plugin.error(
            "type",
            f"a link has one gateway for each IP family, so packets from {static.address.ip} would use that of the "
            "first address that has one; move this address to a definition of its own",
        )
    return network


def _vrf(plugin: Fields, network: Network) -> Network:
    name, table = plugin.link_name("vrfname"), plugin.number("table", 0, _U32)
    if not plugin.raw("vrfname"):
        plugin.error("vrfname", "is required")
    if not name:
        return network
    vrf = {"name": name, "table": table} if table else {"name": name}
    return _with(network, {"vrf": vrf})


def rate_limit(entry: Fields) -> JsonObject:
    """Return the parameter ``rateLimit`` for the rates and bursts of the bandwidth plugin, which are in bits."""
    limit = {}
    for direction in ("ingress", "egress"):
        rate = entry.number(f"{direction}Rate", 0, 2**64)
        # The plugin counts the burst in bits. The parameter counts it in bytes, as a number of 32 bits.
        burst = entry.number(f"{direction}Burst", 0, 8 * _U32)
        if rate and rate < _MIN_RATE:
            entry.error(f"{direction}Rate", f"must be 0 or at least {_MIN_RATE} bits per second, not {rate}")
        elif rate:
            limit[direction] = min(rate, _MAX_RATE)
            if burst:
                limit[f"{direction}Burst"] = max(burst // 8, 1)
        elif burst:
            entry.error(f"{direction}Burst", f"needs {direction}Rate")
    return limit


def _bandwidth(plugin: Fields, network: Network) -> Network:
    # The definition's own values win over the pod's, even if they are 0.
    is_fixed = any(plugin.raw(key) is not None for key in ("ingressRate", "ingressBurst", "egressRate", "egressBurst"))
    accepts = ("bandwidth",) if has_capability(plugin, "bandwidth") and not is_fixed else ()

    limit = rate_limit(plugin)
    if limit or accepts:
        plugin.refuse("a limit applies to all of the link's traffic", "shapedSubnets", "unshapedSubnets")
    else:
        plugin.drop("has no effect without a rate", "shapedSubnets", "unshapedSubnets")
    return _with(network, {"rateLimit": limit}, *accepts)


def _portmap(plugin: Fields, network: Network) -> Network:
    """The plugin acts only on the mappings that the runtime passes, and only for a link with an address."""
    plugin.skip("backend", "snat", "masqAll", "markMasqBit", "externalSetMarkChain", "conditionsV4", "conditionsV6")
    if not (has_capability(plugin, "portMappings") and network.ipam.plugin):
        return network
    plugin.note("type", "maps no ports to this link: a hostPort leads to eth0, and a pod with portMappings is refused")
    return _with(network, {}, "portMappings")


def _firewall(plugin: Fields, network: Network) -> Network:
    """The plugin lets the pod's addresses through the node's FORWARD chain, which most links bypass."""
    plugin.skip("backend", "iptablesAdminChainName", "firewalldZone")
    isolates = plugin.choice("ingressPolicy", "open", "same-bridge", "isolated") not in ("", "open")
    ipvlans = network.link.settings.get("ipvlan", {}).get("ifaces", ())
    is_forwarded = network.link.plugin == "bridge" or any(entry["mode"] != "l2" for entry in ipvlans)
    if isolates or (is_forwarded and network.ipam.plugin):
        message = "firewall changes the node's rules for this link, which Dragoman does not, so it stays with Multus"
        raise StaysWithMultus([Fault(plugin.path("type"), message)])
    return network


def _rdma(plugin: Fields, network: Network) -> Network:
    plugin.section("args").section("cni").drop("only concerns the CNI plugin's own log", "debug")
    if network.link.plugin not in ("sriov", "ib-sriov", "host-device"):
        plugin.error("type", f"rdma needs a PCI device, which {network.link.plugin} does not give the pod")
    return _with(network, {"linkPlugins": link_plugins(plugin)})


READERS: Mapping[str, Callable[[Fields, Network], Network]] = {
    "tuning": _tuning,
    "cnv-tuning": _tuning,
    "sbr": _sbr,
    "vrf": _vrf,
    "bandwidth": _bandwidth,
    "rdma": _rdma,
    "portmap": _portmap,
    "firewall": _firewall,
}
