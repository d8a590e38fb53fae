"""Translates the main CNI plugin of a definition, which gives the pod its link: macvlan, bridge, sriov and so on.

``READERS`` has a function for each plugin type. It takes the plugin's keys, and the extended resource that the Multus
definition names in an annotation, or "". It returns the link's parameters and a ``Link``, which has the settings that
make nodes offer the device and the attributes by which a class selects it.

The keys are read through ``Fields``, which collects errors and notes for the definition's author. ``refuse`` records an
error for a key that is set, and ``drop`` records a note that it has no effect.
"""

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from dragoman_hookspecs import JsonObject, rules, values
from dragoman_kit.generated import label
from dragoman_multus._definition.names import RESOURCE_ANNOTATION
from dragoman_multus._definition.network import Link
from dragoman_multus._json.go_json import Fields
from dragoman_multus._json.syntax_faults import unrendered

BRIDGE_RESOURCE = "bridge.network.kubevirt.io/"
"""The prefix of KubeVirt's *bridge markers*: extended resources that a node has for each of its bridges."""
UNTAGGED = range(1)
"""The untagged network, among the VLANs of a link or a rule."""
_MAX_VLAN = 4094
_LINKS_PER_PARENT = 1000
_BRIDGE_MTU = 1500  # of a veth
_BOND_MTU = 1500
_BOND_MODES = ("balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb")
_HASH_POLICIES = ("layer2", "layer2+3", "layer3+4", "encap2+3", "encap3+4", "vlan+srcmac")


@dataclass(frozen=True, slots=True, kw_only=True)
class Main:
    """What a main plugin contributes to a ``Network``."""

    link: Link
    parameters: JsonObject = field(default_factory=dict)
    """A parameter that is None is not set."""
    takes_mac: bool = False
    """Whether a pod's annotation may set the link's MAC."""
    is_gateway: bool = False
    """Whether the node's bridge gets the address of the pods' gateway."""
    is_default_gateway: bool = False
    """Whether the pod's default route also leads to that bridge."""


def mtu(plugin: Fields, key: str = "mtu") -> int | None:
    """Return an MTU; 0 is the same as none."""
    size = plugin.number(key, 0, rules.MTU_MAX)
    if size and (message := rules.mtu(size)):
        plugin.error(key, message)
    return size or None


def offered(manager: str, key: str, entry: JsonObject, hint: str) -> tuple[dict[str, str], JsonObject]:
    """Return the attributes by which a class selects an entry's devices, and the settings that offer those devices.

    ``entry`` goes into the list ``key`` of the manager's settings. Its name is ``hint`` and a hash of its content, so
    equal entries of several definitions get the same name, and become one.
    """
    name = label(hint, json.dumps(entry, sort_keys=True), shown=1)
    return {"deviceManager": manager, "entry": name}, {manager: {key: [{"name": name, **entry}]}}


def _stacked(plugin: Fields, kind: str, entry: JsonObject, vlans: tuple[range, ...] = ()) -> Link:
    """Return a link that is created on the plugin's ``master``, or else on the link of the default route."""
    plugin.refuse("the parent must be a link of the node", "linkInContainer")
    master = plugin.link_name("master")
    parent = {"parentIfName": master} if master else {"selectors": [{"defaultRoute": True}]}
    attributes, settings = offered(kind, "ifaces", parent | entry, f"{kind}-{master or 'default-route'}")
    return Link(plugin=kind, attributes=attributes, parent=master, vlans=vlans, settings=settings)


def parent_use(link: Link) -> str:
    """Return how a link occupies its parent, or "" if it cannot conflict with another use of that parent."""
    if link.plugin in ("vlan", "host-device"):
        return link.plugin if link.parent else ""
    if link.plugin not in ("macvlan", "ipvlan"):
        return ""

    # The kernel lets macvlan's modes share a parent, except for passthru. All ipvlan links of a parent have one mode.
    mode = link.settings[link.plugin]["ifaces"][0]["mode"]
    if link.plugin == "ipvlan" or mode == "passthru":
        return f"{link.plugin} in mode {mode}"
    return "macvlan"


def _macvlan(plugin: Fields, _resource: str) -> Main:
    plugin.refuse("the length of the broadcast queue cannot be set", "bcqueuelen")
    mode = plugin.choice("mode", "bridge", "private", "vepa", "passthru") or "bridge"
    count = {"count": 1} if mode == "passthru" else {"shared": True, "count": _LINKS_PER_PARENT}
    link = _stacked(plugin, "macvlan", {"mode": mode, **count})
    return Main(link=link, parameters={"mtu": mtu(plugin), "mac": plugin.mac("mac")}, takes_mac=True)


def _ipvlan(plugin: Fields, _resource: str) -> Main:
    mode = plugin.choice("mode", "l2", "l3", "l3s") or "l2"
    link = _stacked(plugin, "ipvlan", {"mode": mode, "shared": True, "count": _LINKS_PER_PARENT})
    return Main(link=link, parameters={"mtu": mtu(plugin)})


def _vlan(plugin: Fields, _resource: str) -> Main:
    for key in ("master", "vlanId"):
        if not plugin.raw(key):
            plugin.error(key, "is required" if plugin.raw(key) is None else "must not be empty or 0")
    vlan = plugin.number("vlanId", 0, _MAX_VLAN) or 0
    link = _stacked(plugin, "vlan", {"vlans": [vlan]}, (range(vlan, vlan + 1),))
    return Main(link=link, parameters={"mtu": mtu(plugin)})


def _bridge(plugin: Fields, resource: str) -> Main:
    if plugin.section("ipam").text("type"):
        plugin.refuse("Dragoman does not masquerade; route the subnet, or add the rule on the nodes", "ipMasq")
    else:
        plugin.drop("ignored, as by bridge, because there is no ipam", "ipMasq", "isGateway", "isDefaultGateway")
    plugin.drop("has no effect without ipMasq", "ipMasqBackend")
    if master := plugin.text("master"):
        advice = f"use the type macvlan, or name a bridge that has {master} as a port"
        plugin.warn("master", f"the bridge plugin ignores it, so pods are not connected to {master}; {advice}")
    plugin.drop("other addresses of the bridge are never removed", "forceAddress")

    name = plugin.link_name("bridge") or "cni0"  # the bridge plugin's default
    # ``vlan`` is the port's untagged VLAN, and ``trunk`` its tagged ones.
    vlan = plugin.number("vlan", 0, _MAX_VLAN)
    trunk = _trunk(plugin)
    vlans = (range(vlan, vlan + 1), *trunk) if vlan else trunk
    # With KubeVirt's bridge marker as the resource, somebody else creates the bridge, and only on some nodes.
    entry: JsonObject = {"ifName": name, "create": not resource.startswith(BRIDGE_RESOURCE)}
    if vlans:
        entry["vlans"] = _format_vlans(vlans)
    attributes, settings = offered("bridge", "bridges", entry, f"bridge-{name}")

    keeps_default = plugin.flag("preserveDefaultVlan")
    # The pod also reaches the bridge's untagged network, unless ``vlan`` takes the port out of the default VLAN. A
    # trunk without ``vlan`` always counts as reaching it, because ports prepared up to 0.1.7 are still in that VLAN.
    reached = vlans if vlan and not keeps_default else (UNTAGGED, *vlans)
    link = Link(plugin="bridge", attributes=attributes, parent=name, vlans=reached, settings=settings)

    switches = {
        "hairpin": plugin.flag("hairpinMode"),
        "promiscuousBridge": plugin.flag("promiscMode"),
        "spoofCheck": plugin.flag("macspoofchk"),
        "portIsolation": plugin.flag("portIsolation"),
        "leaveDown": plugin.flag("disableContainerInterface"),
        "preserveDefaultVlan": keeps_default and bool(vlans),
    }
    parameters: JsonObject = {key: True for key, value in switches.items() if value}
    parameters |= {"vlan": vlan or None, "vlanTrunk": _format_vlans(trunk) or None, "mtu": mtu(plugin) or _BRIDGE_MTU}
    if trunk and not vlan and keeps_default is False:
        parameters["preserveDefaultVlan"] = False
    parameters["mac"] = plugin.section("args").section("cni").mac("mac")
    # DAD is the duplicate address detection of IPv6.
    if plugin.flag("enabledad"):
        parameters["interfaceSysctlIPv6"] = {"accept_dad": "1", "enhanced_dad": "1"}

    is_default = bool(plugin.flag("isDefaultGateway"))
    is_gateway = bool(plugin.flag("isGateway")) or is_default
    return Main(link=link, parameters=parameters, takes_mac=True, is_gateway=is_gateway, is_default_gateway=is_default)


def _trunk(plugin: Fields) -> tuple[range, ...]:
    """Return the VLANs of the bridge plugin's ``vlanTrunk``, whose entries have an ``id``, a range, or both."""
    vlans = []
    for entry in plugin.sections("vlanTrunk"):
        single, low, high = (entry.number(key, 1, _MAX_VLAN) for key in ("id", "minID", "maxID"))
        if (entry.raw("minID") is None) != (entry.raw("maxID") is None):
            entry.error("", "needs both minID and maxID, or neither")
        elif low and high and low > high:
            entry.error("minID", f"{low} is greater than maxID")
        elif low and high:
            vlans.append(range(low, high + 1))
        if single:
            vlans.append(range(single, single + 1))
    return tuple(dict.fromkeys(vlans))


def _format_vlans(vlans: tuple[range, ...]) -> list[int | str]:
    """Return VLAN ranges as settings write them, such as ``[7, "100-199"]``."""
    return [span[0] if len(span) == 1 else f"{span[0]}-{span[-1]}" for span in dict.fromkeys(vlans)]


def _of_resource(plugin: str, resource: str, vlans: tuple[range, ...] = ()) -> Link:
    return Link(plugin=plugin, resource_name=resource, vlans=vlans)


def _host_device(plugin: Fields, resource: str) -> Main:
    """Translate host-device, which moves a device of the node into the pod. The first key that is set chooses it."""
    keys = ("device", "hwaddr", "kernelpath", "pciBusID")
    set_keys = [key for key in keys if plugin.text(key)]
    # Multus writes the allocated device into pciBusID, which the plugin tries last.
    if resource and set_keys in ([], ["pciBusID"]):
        plugin.drop("ignored, as under Multus, because the resource chooses the device", "pciBusID")
        return Main(link=_of_resource("host-device", resource), parameters={"resourceName": resource})
    if not set_keys:
        plugin.error("", f"needs one of {', '.join(keys)}, or the annotation {RESOURCE_ANNOTATION}")
        return Main(link=Link(plugin="host-device"))

    plugin.drop(f"ignored, as by host-device, because {set_keys[0]} is set", *set_keys[1:])
    parent, selector = _host_selector(plugin, set_keys[0])
    attributes, settings = offered("netdev", "selectors", selector, f"host-device-{parent}")
    return Main(link=Link(plugin="host-device", attributes=attributes, parent=parent, settings=settings))


def _host_selector(plugin: Fields, key: str) -> tuple[str, JsonObject]:
    """Return the name or address by which a key of host-device names its device, and netdev's selector for it."""
    if key == "hwaddr":
        mac = plugin.mac(key) or ""
        return mac, {"macs": [mac]}
    if key == "device":
        name = plugin.text(key)
        # An alternative name may have 127 characters, more than a link's name. The pattern allows printable ASCII
        # without "/" and ":". For any other text, link_name() records the error.
        if not re.fullmatch(r"[!-.0-9;-~]{1,127}", name) or unrendered(name):
            plugin.link_name(key)
        return name, {"ifNames": [literal_pattern(name)]}

    text = plugin.text(key)
    if key == "kernelpath":
        # The path ends in /net/NAME, or else its last PCI address before /virtio, /net or the end is the device.
        if link := re.search(r"/net/([!-.0-9;-~]{1,15})/?$", text):
            return link[1], {"ifNames": [literal_pattern(link[1])]}
        addresses = re.findall(r"[0-9a-fA-F]{4}:[0-9a-fA-F]{2}:[0-9a-fA-F]{2}\.[0-7](?=/virtio|/net|/?$)", text)
        text = addresses[-1] if addresses else ""
        if not text:
            plugin.error(key, "must be the path of a PCI function or of a link in /sys")
    address = plugin.parsed(key, text, values.PCI_ADDRESS.parse, values.PCI_ADDRESS.expected) or ""
    return address, {"pciAddrs": [address]}


def literal_pattern(name: str) -> str:
    """Return the pattern of ``ifNames`` that matches only this name."""
    # Put each wildcard character into brackets, where it stands for itself.
    return re.sub(r"[*?[]", r"[\g<0>]", name)


def _vf(plugin: Fields, kind: str, resource: str, vlans: tuple[range, ...] = ()) -> Link:
    """Return the link for a VF of the resource, or else for the one VF that ``deviceID`` names."""
    plugin.drop("only concerns the CNI plugin's own log", "logLevel", "logFile")
    if resource:
        plugin.drop("ignored, as under Multus, because the resource chooses the device", "deviceID")
        return _of_resource(kind, resource, vlans)

    address = plugin.parsed("deviceID", plugin.text("deviceID"), values.PCI_ADDRESS.parse, "a PCI address") or ""
    if not plugin.raw("deviceID"):
        plugin.error("", f"needs the annotation {RESOURCE_ANNOTATION}, which names the pool of VFs")
    entry = {"selectors": [{"pciAddrs": [address]}]}
    attributes, settings = offered("sriov", "groups", entry, f"vf-{address}")
    # The manager's settings are under "sriov", but its devices publish the name with a hyphen.
    attributes["deviceManager"] = "sr-iov"
    return Link(plugin=kind, attributes=attributes, parent=address, vlans=vlans, settings=settings)


def _switch(plugin: Fields, key: str) -> bool | None:
    return {"on": True, "off": False}.get(plugin.choice(key, "on", "off"))


def _sriov(plugin: Fields, resource: str) -> Main:
    vlan, qos = plugin.number("vlan", 0, _MAX_VLAN), plugin.number("vlanQoS", 0, 7)
    protocol = plugin.choice("vlanProto", "802.1Q", "802.1ad")
    low, high = (plugin.number(key, 0, 10**7) for key in ("min_tx_rate", "max_tx_rate"))
    for key, is_set in (("vlanQoS", qos), ("vlanProto", protocol == "802.1ad")):
        if is_set and not plugin.raw("vlan"):
            plugin.error(key, "needs a vlan other than 0")
    if low and high and low > high:
        plugin.error("min_tx_rate", "is greater than max_tx_rate")

    parameters = {
        "resourceName": resource or None,
        "vlan": vlan,
        "vlanQos": qos or None,
        "vlanProtocol": protocol if protocol == "802.1ad" else None,
        "mac": plugin.mac("mac"),
        "minTxRate": low,
        "maxTxRate": high,
        "spoofCheck": _switch(plugin, "spoofchk"),
        "trust": _switch(plugin, "trust"),
        "linkState": plugin.choice("link_state", "auto", "enable", "disable") or None,
    }
    link = _vf(plugin, "sriov", resource, (range(vlan, vlan + 1),) if vlan else ())
    return Main(link=link, parameters=parameters, takes_mac=True)


def _ib_sriov(plugin: Fields, resource: str) -> Main:
    plugin.refuse("ib-kubernetes passes GUIDs through Multus; set them with infiniband-guid", "ibKubernetesEnabled")
    plugin.drop("only read by ib-kubernetes; the subnet manager assigns partitions by GUID", "pkey")
    plugin.drop("not needed: in exclusive mode the RDMA device always moves with its link", "rdmaIsolation")
    arguments = plugin.section("args").section("cni")
    parameters = {
        "resourceName": resource or None,
        "linkState": plugin.choice("link_state", "auto", "enable", "disable") or None,
        "driver": "vfio-pci" if plugin.flag("vfioPciMode") else None,
        "guid": arguments.parsed("guid", arguments.text("guid"), values.GUID.parse, values.GUID.expected),
    }
    return Main(link=_vf(plugin, "ib-sriov", resource), parameters=parameters)


def _bond(plugin: Fields, _resource: str) -> Main:
    members = tuple(link.link_name("name") for link in plugin.sections("links"))
    has_duplicates = len(set(members)) < len(members)
    if len(members) < 2 or not all(members) or has_duplicates:
        plugin.error("links", 'must name two or more interfaces, each once: [{"name": "net1"}, {"name": "net2"}]')
    for key in ("mode", "miimon"):
        if plugin.raw(key) in (None, ""):
            plugin.error(key, "is required")

    mode = plugin.choice("mode", *_BOND_MODES)
    fail_over_mac = plugin.number("failOverMac", 0, 2) or 0
    dynamic = plugin.number("tlbDynamicLb", 0, 1)
    policy = plugin.choice("xmitHashPolicy", *_HASH_POLICIES)
    balances_load = mode in ("balance-tlb", "balance-alb")
    hashes = balances_load or mode in ("balance-xor", "802.3ad")
    if dynamic is not None and not balances_load:
        plugin.error("tlbDynamicLb", "needs the mode balance-tlb or balance-alb")
    if mode == "balance-alb" and policy and dynamic != 0:
        plugin.warn("xmitHashPolicy", 'the kernel ignores it in mode balance-alb; remove it, or set "tlbDynamicLb": 0')
    for key, applies in (("failOverMac", mode == "active-backup"), ("xmitHashPolicy", hashes)):
        if not applies:
            plugin.drop(f"ignored, as by the kernel, in mode {mode}", key)

    parameters = {
        "bondMode": mode,
        "failOverMac": ("none", "active", "follow")[fail_over_mac] if mode == "active-backup" else None,
        "miimon": plugin.parsed("miimon", plugin.text("miimon"), _milliseconds, 'milliseconds, such as "100"'),
        "mtu": mtu(plugin) or _BOND_MTU,
        "xmitHashPolicy": policy if policy and hashes else None,
        "tlbDynamicLb": None if dynamic is None else bool(dynamic),
        "allMembersActive": bool(plugin.number("allSlavesActive", 0, 1)) or None,
    }
    attributes, settings = offered("bond", "bonds", {"count": _LINKS_PER_PARENT}, "bond")
    link = Link(plugin="bond", attributes=attributes, settings=settings, members=members)
    return Main(link=link, parameters=parameters)


def _milliseconds(text: str) -> int:
    if not re.fullmatch("[+]?[0-9]{1,9}", text):
        raise ValueError(text)
    return int(text)


READERS: Mapping[str, Callable[[Fields, str], Main]] = {
    "macvlan": _macvlan,
    "ipvlan": _ipvlan,
    "vlan": _vlan,
    "bridge": _bridge,
    "cnv-bridge": _bridge,  # the same program, as OpenShift Virtualization installs it
    "host-device": _host_device,
    "sriov": _sriov,
    "ib-sriov": _ib_sriov,
    "bond": _bond,
}
