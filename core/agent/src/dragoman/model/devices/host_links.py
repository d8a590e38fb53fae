"""The host-link rule, which keeps pods from taking links that the node or another device needs.

It is the same for every manager, and applies when devices are published, prepared and attached.

A device *takes* the host link that it moves into a pod and those in ``takes_over``. It *needs* the links in
``depends_on`` and ``takes_over``, and everything these are built on. No device may take a link that the host uses, and
two devices cannot be in use together if one takes a link that the other needs.

An *uplink* is a link that carries a default route of the host, or is part of one that does. A link's *identity* stays
the same when the link is renamed or moved.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from dragoman_hookspecs import Device, Link, LinkSource, Problem, Target
from dragoman_kit.causes import link_outage
from dragoman_kit.wording import as_utf8


class HostLink(NamedTuple):
    """A link on the host."""

    name: str
    identity: str = ""
    up: bool = True
    carrier: bool = True
    built_on: tuple[str, ...] = ()
    """The names of its ports, or of the link that it is stacked on."""
    carrier_losses: int = 0
    """The kernel's count of how often it has lost its carrier."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Topology:
    """The host's links, and which of them the host itself uses."""

    links: Mapping[str, HostLink] = field(default_factory=dict)
    """By name and alternative name."""
    uplinks: frozenset[str] = frozenset()
    """The links that no device may take."""
    host_use: Mapping[str, str] = field(default_factory=dict)
    """Why the host uses each link. Unless the link is an uplink, a device that was selected by name may take it."""

    def primary_name(self, name: str) -> str:
        """Resolve an alternative name."""
        return self.links[name].name if name in self.links else name

    def with_lower(self, names: Iterable[str]) -> set[str]:
        """Return these links and everything that they are built on."""
        reached: set[str] = set()
        todo = [self.primary_name(name) for name in names]
        while todo:
            if (name := todo.pop()) not in reached:
                reached.add(name)
                todo += self.links[name].built_on if name in self.links else ()
        return reached


class Rival(NamedTuple):
    """Another device that competes for a host link."""

    device: str
    link: str
    takes: bool
    """Whether that device takes the link. Otherwise it needs it."""

    def sentence(self, title: str) -> str:
        """Return why this excludes a device. ``title`` stands for the rival."""
        if self.takes:
            return f"it needs link {self.link}, which is taken by {title}"
        return f"it would take link {self.link} from {title}"


class LinkUsage:
    """The host links that the devices in use take and need."""

    def __init__(self, in_use: Iterable[Device], topology: Topology) -> None:
        self._topology = topology
        self._taken_by: dict[str, set[str]] = {}
        """For each link, the names of the devices that take it. ``_needed_by`` has those that need it."""
        self._needed_by: dict[str, set[str]] = {}
        for device in in_use:
            self.add(device)

    def add(self, device: Device) -> None:
        """Count a device as in use."""
        # If the device's link is in a pod and a new host link has got its name, the device does not take the new one.
        taken_links = _taken_over(device) if _name_was_reused(device, self._topology) else taken(device)
        for name in taken_links:
            self._taken_by.setdefault(self._topology.primary_name(name), set()).add(device.name)
        for name in self._topology.with_lower(_needed(device)):
            self._needed_by.setdefault(name, set()).add(device.name)

    def conflict(self, device: Device) -> str:
        """Return why the device cannot be used now, or ""."""
        if host_reason := host_conflict(device, self._topology):
            return host_reason
        if rival := self.rival(device):
            return rival.sentence(f"device {rival.device}") + ("" if rival.takes else ", which is in use")
        return ""

    def rival(self, device: Device) -> Rival | None:
        """Return a device in use that excludes this one."""
        for name in map(self._topology.primary_name, taken(device)):
            if users := self._needed_by.get(name, set()) - {device.name}:
                return Rival(min(users), name, takes=False)
        if not self._taken_by:  # This saves the walk through the topology.
            return None
        for name in sorted(self._topology.with_lower(_needed(device))):
            if users := self._taken_by.get(name, set()) - {device.name}:
                return Rival(min(users), name, takes=True)
        return None


def host_conflict(device: Device, topology: Topology) -> str:
    """Return why the host cannot do without a link that the device takes, or ""."""
    for name in map(topology.primary_name, taken(device)):
        use = topology.host_use.get(name)
        if name in topology.uplinks:
            return use or f"link {name} carries a default route of the host, or is part of a link that does"
        if use and not device.selected_by_name:
            return f"{use}; it is offered only if the settings select it by its exact name or PCI address"
    return ""


def conflict(device: Device, in_use: Iterable[Device], topology: Topology) -> str:
    """Return why the device cannot be used beside those in use, or ""."""
    return LinkUsage(in_use, topology).conflict(device)


def needs_topology(device: Device, in_use: Iterable[Device]) -> bool:
    """Return False if there can be no conflict whatever the topology is, which saves reading it."""
    if taken(device):
        return True
    return bool(_needed(device)) and any(map(taken, in_use))


def dependency_problem(device: Device, topology: Topology) -> Problem | None:
    """Return why a link in ``depends_on`` cannot carry the device's traffic."""
    for name in device.depends_on:
        link = topology.links.get(name)
        if link is None:
            shown = as_utf8(name)
            return Problem(reason="NoParent", message=f"host link {shown} does not exist", links=(shown,))
        if not link.up:
            return link_outage(f"host link {name} is down", down=[name])
        if not link.carrier:
            dead = _dead_ports(link, topology) or [link]
            return link_outage(
                f"host link {name} has no carrier",
                down=[port.name for port in dead if not port.up],
                no_carrier=[port.name for port in dead if port.up],
            )
    return None


def _dead_ports(link: HostLink, topology: Topology) -> list[HostLink]:
    """Return the lowest links below this one that do not work. A VLAN or a bond has no cable of its own."""
    below = (topology.links.get(name) for name in sorted(topology.with_lower(link.built_on)))
    return [lower for lower in below if lower and not lower.built_on and not (lower.up and lower.carrier)]


def as_prepared(device: Device, target: Target) -> Device:
    """Return the device with the host link that attach will really move, whatever its manager declared."""
    if not isinstance(target, Link):
        return device
    # An identity that begins with "tag:" is that of a link that was created for the claim, not of a host link.
    if device.link is None and target.identity.startswith("tag:"):
        return device
    # A shareable device lists in ``takes_over`` every link that a share may get. This share takes only its own.
    picked = device.allow_multiple_allocations and target.name in device.takes_over
    return replace(
        device,
        link=target.name,
        link_source=LinkSource.HOST,
        allow_multiple_allocations=False,
        takes_over=() if picked else device.takes_over,
    )


def moved_link(device: Device) -> str | None:
    """Return the host link that the device moves into a pod. The link of a shareable device stays."""
    moves = device.effective_link_source is LinkSource.HOST and not device.allow_multiple_allocations
    return device.link if moves else None


def taken(device: Device) -> tuple[str, ...]:
    """Return the host links that nobody else can use while the device is in use."""
    link = moved_link(device)
    return _taken_over(device) if link is None else (link, *_taken_over(device))


def dependencies(device: Device) -> tuple[str, ...]:
    """Return the links that the device depends on.

    A device may leave out ``depends_on`` and name its parent only for pool filters. The bridge manager does, and stored
    rows of every release have that form.
    """
    values = (device.filter_values.get(key) for key in ("parentIfNames", "pfNames"))
    return device.depends_on or tuple(name for name in values if isinstance(name, str) and name != moved_link(device))


def _taken_over(device: Device) -> tuple[str, ...]:
    # In rows that 0.1.0 stored, which lack takes_over, this is the only sign of a macvlan that takes its parent.
    passthru = device.attributes.get("mode") == "passthru" and "mode" not in device.pool_attributes
    return device.takes_over or (dependencies(device) if passthru else ())


def _needed(device: Device) -> tuple[str, ...]:
    """Return the links that must stay on the host for the device, including its own link if that does not move."""
    staying = (device.link,) if device.link and not moved_link(device) else ()
    return (*dependencies(device), *device.takes_over, *staying)


def _name_was_reused(device: Device, topology: Topology) -> bool:
    """Return whether another link got the name of the device's link while that is in a pod."""
    link = topology.links.get(device.link or "")
    if link is None or link.identity == device.identity:
        return False
    # An identity begins with its kind, before a colon. Only two of the same kind prove that the links differ.
    return link.identity.partition(":")[0] == device.identity.partition(":")[0]
