"""Translates the objects that define an SR-IOV extended resource into ConfigFragments that offer the same devices.

These are the SR-IOV operator's SriovNetworkNodePolicy and the device plugin's ConfigMap. The devices get the resource's
name as attributes, by which the class of a definition with that resource selects them.

VFs are offered by *groups*, the entries in the settings of the sriov manager. Other NICs are offered by selectors of
the netdev manager. The input is read through ``Fields``, which collects errors and notes on its keys: ``refuse``
records an error for a key that is set, ``drop`` records a note, ``finish`` notes all unread keys, and
``findings.check()`` raises the errors. ``label`` makes a name from its first argument and a hash of all of them.
"""

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from dragoman_hookspecs import InvalidConfig, JsonObject, values
from dragoman_kit.generated import config_fragment, label
from dragoman_kit.hardware import vfio
from dragoman_kit.labels import LabelSelector
from dragoman_multus._definition.main_plugins import literal_pattern, mtu
from dragoman_multus._definition.names import resource_attributes
from dragoman_multus._json import go_json
from dragoman_multus._json.go_json import Fields, shown

_MAX_VFS = 65535
_MAX_ENTRIES = 256
_LINK_LAYERS = {"eth": "Ethernet", "ether": "Ethernet", "ib": "InfiniBand", "infiniband": "InfiniBand"}
_UIO_DRIVERS = frozenset({"igb_uio", "uio_pci_generic"})
_PER_NODE_CONFIG_MAP = "device-plugin-config"
"""The name of the SR-IOV operator's ConfigMap, in which each key is the name of a node."""
_TOPOLOGY = "not needed: only the resources in the chart value plugins.numa.resources are aligned"
_VIRTIO_FUNCTION_DRIVER, _VIRTIO_LINK_DRIVER = "virtio-pci", "virtio_net"

HOST_SETS_PF_UP = (
    "where the host creates the VFs, it must also set their PF up at every boot. Dragoman does that only for a PF "
    "whose VFs it creates, and the VFs of a PF that is down get no pods"
)

type _Choice = tuple[str, tuple[str, ...]]
"""A PF's name or address, and the indexes of its VFs, or none for all."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Resource:
    """An extended resource, perhaps without its prefix, and the ConfigFragment that offers its devices."""

    name: str
    fragment: JsonObject
    excludes_topology: bool = False
    """The key ``excludeTopology``: whether the device plugin hides the devices' NUMA node from the kubelet."""


def of_policy(body: Fields) -> list[Resource]:
    """Translate a node policy. Raises ``InvalidConfig``."""
    metadata, spec = body.section("metadata"), body.section("spec")
    nic, count = spec.section("nicSelector"), spec.number("numVfs", 0, _MAX_VFS)
    if count == 0:
        spec.note("numVfs", "is 0, so the policy offers nothing; existing VFs are not removed")
        return []

    _refuse_unsupported(spec, nic)
    name, nodes = _resource_name(spec, ""), _node_labels(spec)
    hardware = {"vendorIDs": _id(nic, "vendor"), "deviceIDs": _id(nic, "deviceID")}
    driver = "vfio-pci" if spec.choice("deviceType", "netdevice", "vfio-pci") == "vfio-pci" else "kernel"
    common = {
        "vfCount": None if spec.flag("externallyManaged") else count,
        "mtu": mtu(spec),
        "linkLayer": _LINK_LAYERS.get(spec.choice("linkType", "eth", "ib")),
        "rdma": spec.flag("isRdma") and driver == "kernel",
        "driver": driver,
        "needVhostNet": spec.flag("needVhostNet"),
        "priority": spec.number("priority", 0, 99),
    }
    groups = [common | group for group in _by_pf(nic, hardware)]

    if spec.flag("externallyManaged"):
        spec.note("externallyManaged", HOST_SETS_PF_UP)
    if spec.raw("numVfs") is None:
        spec.error("numVfs", "is required")
    if not any(group.get("pfs") for group in groups):
        spec.error("nicSelector", "needs vendor, deviceID, pfNames or rootDevices")
    spec.finish("the SR-IOV operator")

    source = label(metadata.text("name"), metadata.text("namespace"), "policy", shown=1)
    body.findings.check()
    return [_with_topology(_resource(name, source, groups=groups, nics=[], nodes=nodes), spec)]


def _refuse_unsupported(spec: Fields, nic: Fields) -> None:
    if spec.choice("eSwitchMode", "legacy", "switchdev") == "switchdev":
        spec.error("eSwitchMode", "Dragoman neither switches a card to switchdev nor connects its representors")
    spec.refuse("vDPA devices are not supported", "vdpaType")
    spec.refuse("Open vSwitch stays with Multus", "bridge")
    nic.refuse("the cloud's networks are unknown here; use pfNames or rootDevices", "netFilter")
    spec.drop("only ports of this type are used; Dragoman does not change the card's firmware", "linkType")
    spec.drop(_TOPOLOGY, "excludeTopology")


def _node_labels(spec: Fields) -> JsonObject:
    labels = spec.mapping("nodeSelector")
    for key, value in labels.items():
        if not isinstance(value, str):
            spec.error("nodeSelector", f"the value of {shown(key)} must be a string; put {shown(value)} in quotes")
            return {}
    try:
        LabelSelector(match_labels=labels)
    except InvalidConfig as error:
        spec.error("nodeSelector", error.faults[0].message)
    return labels


def _id(nic: Fields, key: str) -> list[str]:
    # An unquoted 8086 is a number in YAML, but means the same digits.
    value = nic.raw(key)
    text = str(value) if type(value) is int else nic.text(key)
    pci_id = nic.parsed(key, text, values.PCI_ID.parse, values.PCI_ID.expected)
    return [pci_id] if pci_id else []


def is_device_plugin_config(body: JsonObject) -> bool:
    """Return whether a ConfigMap configures the SR-IOV device plugin."""
    data = body.get("data")
    return isinstance(data, dict) and any(map(_has_resources, data.values()))


def _has_resources(text: object) -> bool:
    """Return whether a text is a JSON object with the key ``resourceList`` before any nested object."""
    return isinstance(text, str) and re.match(r'\s*\{[^{]*"resourceList"', text, re.IGNORECASE) is not None


def of_config_map(body: Fields) -> list[Resource]:
    """Translate the device plugin's configuration. Raises ``InvalidConfig``."""
    resources = []
    metadata = body.section("metadata")
    name, namespace = metadata.text("name"), metadata.text("namespace")
    for key, text in body.mapping("data").items():
        if not _has_resources(text):
            body.findings.notes += InvalidConfig.at(f"data.{key}", "left out: it has no resourceList").faults
            continue
        config = Fields(go_json.parse(text, f"data.{key}"), body.findings)
        # The operator writes one configuration for each node.
        nodes = _of_node(key) if name == _PER_NODE_CONFIG_MAP and key != "config.json" else {}
        for position, entry in enumerate(config.sections("resourceList")):
            resource_name = _resource_name(entry, entry.text("resourcePrefix"))
            source = label(resource_name, namespace, name, key, str(position), shown=1)
            groups, nics = _devices(entry, position)
            resources.append(_with_topology(_resource(resource_name, source, groups, nics, nodes), entry))
        config.finish("the device plugin")

    if resources:
        body.note("", f"the device plugin creates no VFs, and neither do these settings; {HOST_SETS_PF_UP}")
    body.findings.check()
    return resources


def _of_node(name: str) -> JsonObject:
    """Return the labels that select one node. Raises ``InvalidConfig`` if its name is not a valid label value."""
    labels = {"kubernetes.io/hostname": name}
    try:
        LabelSelector(match_labels=labels)
    except InvalidConfig:
        message = "no label can hold this node's name; convert the operator's node policies instead"
        raise InvalidConfig.at(f"data.{name}", message) from None
    return labels


def _devices(entry: Fields, position: int) -> tuple[list[JsonObject], list[JsonObject]]:
    """Return the groups of VFs, and the selectors of NICs that have no PF on the node.

    ``entry`` is the resource at ``position`` in the device plugin's ``resourceList``.
    """
    if entry.text("deviceType") not in ("", "netDevice"):
        entry.error("deviceType", "only netDevice is supported, not accelerators or subfunctions")
        entry.skip("selectors")
        return [], []
    entry.refuse("the variables have no room for extra information", "additionalInfo")
    entry.drop(_TOPOLOGY, "excludeTopology")

    groups, nics = list[JsonObject](), list[JsonObject]()
    listed = entry.sections("selectors") if isinstance(entry.raw("selectors"), list) else [entry.section("selectors")]
    for selectors in listed:
        selectors.refuse("devices cannot be selected by this", "acpiIndexes", "ddpProfiles", "pKeys")
        selectors.refuse("vDPA devices are not supported", "vdpaType")
        hardware = _without_empty(_hardware(selectors))
        rdma = selectors.flag("isRdma")
        vhost = selectors.flag("needVhostNet")
        layers = selectors.each("linkTypes", _link_layer, "ether or infiniband")
        common = {"linkLayer": layers[0] if len(set(layers)) == 1 else None, "rdma": rdma}

        # The device plugin gives a device to the first resource that matches it.
        of_vfs = {"selectors": [hardware] if hardware else None, "needVhostNet": vhost, "priority": position}
        by_pf = _by_pf(selectors, hardware={})
        groups += [common | of_vfs | group for group in by_pf]
        # Selectors that name no PF can also match a whole NIC, or a VF that was passed into a virtual machine.
        if hardware and not any(group.get("pfs") for group in by_pf):
            nics.append(_with_link_drivers(hardware, selectors) | common | {"standalone": True})
            selectors.drop("applies only to VFs whose PF is on the node; else set it in the class", "needVhostNet")
    return groups, nics


def _hardware(selectors: Fields) -> JsonObject:
    """Translate the selectors for PCI IDs, addresses and drivers. UIO drivers are an error if no other is listed."""
    drivers = selectors.texts("drivers")
    if uio := [driver for driver in drivers if driver in _UIO_DRIVERS]:
        report = selectors.error if len(uio) == len(drivers) else selectors.note
        report("drivers", f"devices that are bound to {uio[0]} are not offered; bind them to vfio-pci")
    return {
        "vendorIDs": list(selectors.each("vendors", values.PCI_ID.parse, values.PCI_ID.expected)),
        "deviceIDs": list(selectors.each("devices", values.PCI_ID.parse, values.PCI_ID.expected)),
        "pciAddrs": list(selectors.each("pciAddresses", values.PCI_ADDRESS.parse, values.PCI_ADDRESS.expected)),
        "drivers": [driver for driver in drivers if driver not in _UIO_DRIVERS],
    }


def _with_link_drivers(hardware: JsonObject, selectors: Fields) -> JsonObject:
    """Return the selector with virtio's link driver added, if it names virtio's PCI driver.

    The device plugin compares the PCI function's driver, and the netdev manager the link's. The two differ for virtio.
    """
    drivers = hardware.get("drivers", [])
    if _VIRTIO_FUNCTION_DRIVER not in drivers:
        return hardware

    if "pciAddrs" not in hardware:
        selectors.note(
            "drivers",
            f"{_VIRTIO_FUNCTION_DRIVER} also matches a node's uplink if that is a virtio NIC. Dragoman withholds the "
            "uplink and reports it as a problem, but cannot detect every other use of a NIC; list the pods' NICs in "
            "pciAddresses, and convert again",
        )
    return hardware | {"drivers": list(dict.fromkeys([*drivers, _VIRTIO_LINK_DRIVER]))}


def _link_layer(text: str) -> str:
    if text.lower() not in _LINK_LAYERS:
        raise ValueError(text)
    return _LINK_LAYERS[text.lower()]


def _by_pf(selectors: Fields, hardware: JsonObject) -> list[JsonObject]:
    """Return one partial group for each set of VF indexes in ``pfNames`` and ``rootDevices``.

    For example, ``pfNames: [ens1f0#0-3]`` gives ``{"pfs": [{"ifNames": ["ens1f0"]}], "indexes": ["0-3"]}``.
    ``hardware`` has further conditions on the PFs.
    """
    expected = "a list such as [{}] or [{}#0-3]"
    names = selectors.each("pfNames", _parse_pf_name, expected.format("ens1f0", "ens1f0"))
    addresses = selectors.each("rootDevices", _parse_pf_address, expected.format("0000:3b:00.0", "0000:3b:00.0"))
    if any(indexes for _, indexes in names) and any(indexes for _, indexes in addresses):
        selectors.error("rootDevices", "cannot have ranges of VFs if pfNames has them too")
        return []
    if len(names) + len(addresses) > _MAX_ENTRIES:
        selectors.error("", f"lists more than {_MAX_ENTRIES} PFs")
        return []

    groups: list[JsonObject] = []
    for name_indexes, pf_names in _by_indexes(names):
        for address_indexes, pf_addresses in _by_indexes(addresses):
            pf = _without_empty(hardware | {"ifNames": pf_names, "pciAddrs": pf_addresses})
            groups.append({"pfs": [pf] if pf else None, "indexes": name_indexes + address_indexes})
    return groups


def _by_indexes(choices: Sequence[_Choice]) -> Iterator[tuple[list[str], list[str]]]:
    """Yield each distinct list of VF indexes, with the PFs that have it. Without PFs, yield one empty pair."""
    if not choices:
        yield [], []
    for indexes in dict.fromkeys(indexes for _, indexes in choices):
        yield list(indexes), [pf for pf, pf_indexes in choices if pf_indexes == indexes]


def _choice(text: str) -> _Choice:
    """Parse a PF with optional ranges of VFs, such as ``ens1f0#0-3,6``. Raises ``ValueError``."""
    pf, mark, ranges = text.partition("#")
    indexes = tuple(part.strip() for part in ranges.split(",")) if mark else ()
    for index_range in indexes:
        # One index, or a range such as 0-3.
        match = re.fullmatch(r"([0-9]{1,5})(?:-([0-9]{1,5}))?", index_range)
        if not match:
            raise ValueError(text)
        first, last = int(match[1]), int(match[2] or match[1])
        if first > last or last >= _MAX_VFS:
            raise ValueError(text)
    return pf, indexes


def _parse_pf_name(text: str) -> _Choice:
    name, indexes = _choice(text)
    if not name:
        raise ValueError(text)
    return literal_pattern(name), indexes


def _parse_pf_address(text: str) -> _Choice:
    address, indexes = _choice(text)
    return values.PCI_ADDRESS.parse(address), indexes


def _resource_name(source: Fields, prefix: str) -> str:
    if not (name := source.text("resourceName")):
        source.error("resourceName", "is required")
    # A name without a prefix is checked with a made-up one.
    elif "/" in name or list(vfio.resource_name_faults(f"{prefix or 'example.com'}/{name}")):
        source.error("resourceName", f"{shown(name)} is not the name of a resource")
    return f"{prefix}/{name}" if prefix else name


def _with_topology(resource: Resource, source: Fields) -> Resource:
    return replace(resource, excludes_topology=source.raw("excludeTopology") is True)


def _without_empty(entry: JsonObject) -> JsonObject:
    return {key: value for key, value in entry.items() if value}


def _resource(
    name: str, source: str, groups: Sequence[JsonObject], nics: Sequence[JsonObject], nodes: JsonObject
) -> Resource:
    """Return the resource with its ConfigFragment.

    ``source`` identifies the object that defines the resource, and names the fragment. ``nodes`` are the labels of the
    nodes that it applies to. The fragment's device pool gives the devices the resource's name as attributes.
    """

    def named(entries: Sequence[JsonObject]) -> list[JsonObject]:
        # The name is a hash of the content, so equal entries become one.
        by_name = {}
        for entry in map(_without_empty, entries):
            by_name[label(name, source, json.dumps(entry), shown=1)] = entry
        # Without isRdma, the device plugin gives a pod no RDMA device. That takes an explicit false here.
        return [{"name": entry_name, **entry, "rdma": "rdma" in entry} for entry_name, entry in by_name.items()]

    managers = {"sriov": {"groups": named(groups)}}
    if nics:
        managers["netdev"] = {"selectors": named(nics)}
    required, optional = resource_attributes(name)
    attributes = {key: {"value": value} for key, value in (required | optional).items()}
    settings = {"deviceManagerConfigs": managers, "pools": [{"name": source, "filter": {}, "attributes": attributes}]}
    selector = {"matchLabels": nodes} if nodes else None
    return Resource(name=name, fragment=config_fragment(f"sriov.{source}", settings, selector))
