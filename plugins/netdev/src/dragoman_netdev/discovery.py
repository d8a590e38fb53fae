"""Turns the host links that the settings select into devices, and explains why a selected link is not offered.

A device needs a name and an identity that survive its stay in a pod. Hardware is known by its PCI address where that
has one link, and otherwise by its MAC. ``functions`` finds the devices that have no link.

A *selector* is an item of the settings that matches links. Selectors with the same name form an *entry*, which a device
shows in its attribute ``entry``.
"""

from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_hookspecs import AttributeValue, Device, DeviceError, Problem
from dragoman_kit import hardware
from dragoman_kit.causes import link_outage, not_offered
from dragoman_kit.hardware import pci, rdma
from dragoman_kit.hardware.rdma_only import Facts
from dragoman_kit.host import Selected, Selector, identity, select, tags
from dragoman_kit.netlink import LinkInfo
from dragoman_kit.networks import HOST_ADDRESS
from dragoman_kit.pod import is_up_for_probe
from dragoman_netdev import _addressed_nics, functions
from dragoman_netdev._addressed_nics import AddressedNics
from dragoman_netdev.settings import NamedSelector, by_entry, fitting, giving_rdma, with_entry

_IMMOVABLE = frozenset({"bond", "bridge", "openvswitch", "team", "vrf"})
"""The kinds of link that the kernel does not move to another network namespace."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Nic:
    """A selected link, with what decides its name and identity."""

    selected: Selected
    multiport: bool
    """Whether its hardware has further links."""
    twins: Sequence[LinkInfo]
    """The other links with its MAC."""

    @property
    def link(self) -> LinkInfo:
        return self.selected.link

    @property
    def virtual(self) -> bool:
        return self.selected.device is None

    @property
    def vf(self) -> LinkInfo | None:
        """The VF that accelerates this link and follows it into a pod, if this is Hyper-V's virtual NIC (netvsc)."""
        if not hardware.is_netvsc(self.link):
            return None
        return next((twin for twin in self.twins if twin.parent_bus == "pci"), None)

    @property
    def identity(self) -> str:
        if self.vf:
            return f"vmbus:{self.link.parent_device}"
        return f"mac:{_mac(self.link)}" if self.multiport else identity.identify(self.link)

    @property
    def name(self) -> str:
        """The device's name. Hardware is not named after its link, which may return from a pod under another name."""
        if self.virtual:
            return tags.device_name(f"nic-{self.link.name}")
        if self.selected.function and not self.multiport:
            return functions.device_name(self.selected.function.address)
        return "nic-" + _mac(self.link).replace(":", "")


def discover(
    sys: Path,
    selectors: Sequence[Selector],
    links: Sequence[LinkInfo],
    addresses: Mapping[str, str] = frozendict(),
    held: Container[str] = (),
) -> tuple[list[Device], list[Problem]]:
    """Return the devices, and the reason for each selected link that cannot be offered.

    ``addresses`` is the result of ``AddressedNics.read``, and ``held`` has the names of the devices that claims hold.
    """
    devices: list[Device] = []
    problems: list[Problem] = []
    rdma_devices = rdma.devices(sys)
    addressed = AddressedNics(selectors)
    selectors_by_entry = {name: each for name, each in by_entry(selectors).items() if name not in addressed.companions}
    by_mac: dict[str, list[LinkInfo]] = {}
    for link in links:
        by_mac.setdefault(_mac(link), []).append(link)

    for link in links:
        matches: dict[str, Selected] = {}
        try:
            matches = _matches_by_entry(sys, selectors_by_entry, link)
            if not matches:
                problems += filter(None, [_missing_rdma(sys, selectors, link)])
                continue

            selected = next(iter(matches.values()))
            multiport = selected.device is not None and hardware.link_count(sys, selected.device) > 1
            twins = [other for other in by_mac[_mac(link)] if other is not link]
            nic = _Nic(selected=selected, multiport=multiport, twins=twins)
            if not _is_offered(sys, selectors, nic):
                continue

            # Of the entries that match the link and do not skip it, the first one gets it.
            address = "" if nic.name in held else addresses.get(link.name, "")
            entry = next((name for name in matches if not (address and addressed.skips(name, matches[name]))), None)
            if entry is None:
                problems.append(_addressed_nics.cause(link.name, address, list(matches)))
                continue

            nic = replace(nic, selected=matches[entry])
            device = with_entry(_device(sys, nic, rdma_devices), entry)
            if addressed.is_of_network(entry):
                shown = "" if nic.selected.by_name else address
                device = replace(device, attributes={**device.attributes, HOST_ADDRESS: shown})
            of_entry = selectors_by_entry[entry]
            with_rdma = giving_rdma(of_entry)
            gives_rdma = with_rdma == of_entry or _select(sys, with_rdma, link)
            devices.append(device if gives_rdma else rdma.withheld(device))
        except (OSError, DeviceError) as error:
            headline = f"link {link.name} is not offered"
            problems.append(not_offered("LinkUnusable", headline, str(error), link=link.name, entries=matches))
    return devices, problems


def _matches_by_entry(
    sys: Path, selectors_by_entry: Mapping[str, Sequence[Selector]], link: LinkInfo
) -> dict[str, Selected]:
    matches = {}
    for entry, selectors in selectors_by_entry.items():
        if selected := _select(sys, selectors, link):
            matches[entry] = selected
    return matches


def _select(sys: Path, selectors: Sequence[Selector], link: LinkInfo) -> Selected | None:
    """Match a link against selectors, including their ``standalone``, ``rdma`` and ``linkLayer``."""
    # The kit's `select` does not know those three fields. They depend on the link's PCI function, which the first match
    # finds. If they rule out some selectors, match again with the others.
    selected = select(sys, selectors, link)
    if not selected:
        return None
    narrowed = fitting(sys, selectors, selected.function)
    return select(sys, narrowed, link) if len(narrowed) < len(selectors) else selected


def _missing_rdma(sys: Path, selectors: Sequence[Selector], link: LinkInfo) -> Problem | None:
    """Explain an unselected link that a selector names exactly, and would match without ``rdma``."""
    entries = []
    for selector in selectors:
        if isinstance(selector, NamedSelector) and selector.rdma and selector.matches_name(link):
            selected = _select(sys, [replace(selector, rdma=None)], link)
            if selected and selected.by_name:
                entries.append(selector.name)
    if not entries:
        return None

    headline, evidence = f"link {link.name} is not offered", "its selector asks for an RDMA device, and it has none"
    problem = not_offered("LinkUnusable", headline, evidence, link=link.name, entries=entries)
    return replace(problem, advice="load the NIC's RDMA driver on the node, such as mlx5_ib, or change the selector")


def _is_offered(sys: Path, selectors: Sequence[Selector], nic: _Nic) -> bool:
    """Return whether a selected link is offered. Raises ``DeviceError`` if the administrator should learn why not."""
    link = nic.link
    if link.kind in _IMMOVABLE:
        raise DeviceError(f"the kernel does not move a {link.kind} link between network namespaces")

    # On Hyper-V, a netvsc link and its VF move together, so only the netvsc link is a device.
    netvsc = next(filter(hardware.is_netvsc, nic.twins), None) if link.parent_bus == "pci" else None
    if netvsc:
        if select(sys, selectors, netvsc):
            return False
        raise DeviceError(f"it is the VF of {netvsc.name} and follows that link everywhere; select {netvsc.name}")
    # Before Linux 6.12, the VF stays on the host when its netvsc link moves into a pod. Its master is then in another
    # network namespace, so the symlink in sysfs leads nowhere.
    master = sys / "class/net" / link.name / "master"
    if link.master and master.is_symlink() and not master.exists():
        return False

    if not nic.identity.startswith("mac:"):
        return True
    if not (link.mac or "").strip("0:"):  # no MAC, or one of only zeros
        raise DeviceError("it has neither a PCI address nor a MAC address to be recognised by")

    # A link that is known by its MAC must be the only one with that MAC.
    for twin in nic.twins:
        if twin.index == link.master:
            continue  # A master takes its port's MAC. The agent withholds such a port anyway, with a better reason.
        if link.permanent_mac and not twin.permanent_mac:
            continue  # A VLAN link, say, has inherited the MAC. Only the hardware has it as its permanent MAC.
        raise DeviceError(f"it is recognised by its MAC address, which {twin.name} also has; give it one of its own")
    return True


def _device(sys: Path, nic: _Nic, rdma_devices: Sequence[rdma.RdmaDevice]) -> Device:
    link, function, driver = nic.link, nic.selected.function, nic.selected.driver
    rdma_names = rdma.of_link(rdma_devices, link.name, function.address if function else None)
    topology: dict[str, AttributeValue] = {}
    if nic.vf and nic.vf.parent_device:
        rdma_names += rdma.of_link(rdma_devices, nic.vf.name, nic.vf.parent_device)
        topology = pci.read(sys, nic.vf.parent_device).standard_attributes()

    attributes: dict[str, AttributeValue | None] = {
        "ifName": link.name,
        "mac": link.mac,
        "mtu": link.mtu,
        "speed": None if nic.virtual else _speed(sys, link.name),
        "carrier": link.carrier,
        "driver": driver,
        "rdma": bool(rdma_names),
        "rdmaDevice": min(rdma_names, default=None),
    }
    if rdma_names:
        facts = Facts.read(sys, min(rdma_names))
        attributes |= {"linkLayer": facts.link_layer, "guid": facts.guid}

    device = Device(
        name=nic.name,
        identity=nic.identity,
        link=link.name,
        selected_by_name=nic.selected.by_name,
        attributes={name: value for name, value in attributes.items() if value is not None} | topology,
        filter_values={"ifNames": frozenset({link.name, *link.altnames}), "drivers": driver or ""},
    )
    # A tap gets its carrier from the program in the pod.
    should_have_carrier = link.up and link.kind != "tun" and not is_up_for_probe(link)
    if should_have_carrier and not link.carrier:
        device = device.with_cause(link_outage(f"link {link.name} has no carrier", no_carrier=[link.name]))
    return functions.with_function(sys, device, function) if function else device


def _mac(link: LinkInfo) -> str:
    return link.permanent_mac or link.mac or ""


def _speed(sys: Path, link: str) -> int | None:
    try:
        text = (sys / "class/net" / link / "speed").read_text().strip()
    except OSError:  # This is how a driver says that it has no value.
        return None
    return int(text) if text.isdigit() else None
