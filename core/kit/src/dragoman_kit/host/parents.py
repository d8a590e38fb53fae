"""Finds the host links that stay on the node while a manager builds on them, such as parents and PFs.

An *entry* is one item of a manager's setting ``ifaces``. It chooses its links by one name or by selectors.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_hookspecs import AttributeValue, Fault, InvalidConfig
from dragoman_hookspecs.rules import interface_name
from dragoman_kit import hardware
from dragoman_kit.hardware import pci
from dragoman_kit.host import _uplinks, created_links, tags
from dragoman_kit.host._selectors import Selector, is_representor, select
from dragoman_kit.netlink import LinkInfo, Netlink

__all__ = [
    "Choice",
    "Chosen",
    "DefaultRoute",
    "Resolution",
    "Resolver",
    "below",
    "check_choices",
    "choice_faults",
    "find",
    "label",
    "stable_name",
]

type Choice = str | tuple[Selector, ...]
"""How an entry chooses its links: a name or alternative name, or selectors of which any may match."""

_PAIRS = frozenset({"veth", "netkit"})
"""Kinds whose ``lower`` is a peer and not a link below them."""
_HARDWARE_NAME = re.compile(r"[0-9a-f]{4,}-[0-9a-f]{2}-[0-9a-f]{2}-[0-7]|[0-9a-f]{12}")
"""The forms of ``stable_name`` for a PCI address and a MAC."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Chosen:
    """A host link that an entry of ``ifaces`` has chosen."""

    entry: int
    """The index of the entry."""
    link: LinkInfo
    name: str
    """The name in the settings, or else the link's ``stable_name``."""
    by_name: bool
    """Whether the entry spells out the link's name or PCI address."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Resolution:
    """What the entries of ``ifaces`` choose on this host."""

    chosen: tuple[Chosen, ...]
    """The links, in the order of the entries."""
    problems: Mapping[int, str]
    """Why an entry has no link, by its index."""


class DefaultRoute:
    """Finds the links that the selector ``defaultRoute`` matches: the link of the node's default route.

    With ``physical``, the selector matches the NICs below that link instead, such as the ports of a bond.
    """

    def __init__(self, sys: Path, choices: Sequence[Choice], *, physical: bool = False) -> None:
        self.is_used = any(
            selector.default_route for choice in choices if not isinstance(choice, str) for selector in choice
        )
        self._sys = sys
        self._physical = physical
        self._index: int | None = None
        """The index of the link that had the default route at the last lookup."""

    def indexes(self, netlink: Netlink, links: Sequence[LinkInfo]) -> set[int]:
        """Return the indexes of the matching links, given all ``links`` of the host. Raises ``OSError``."""
        if not self.is_used:
            return set()

        # The route disappears while a lease is renewed or the card resets. Until it is back, its last link is used.
        link = _uplinks.default_link(netlink, links)
        if link is None:
            link = next((candidate for candidate in links if candidate.index == self._index), None)
        self._index = link.index if link else None
        if link is None:
            return set()
        if not self._physical:
            return {link.index}

        nics = {lower.index for lower in below(link, links) if hardware.device_of(self._sys, lower)}
        return nics or {link.index}

    def problem(self, selectors: Sequence[Selector]) -> str:
        """Return a message if these selectors need a default route and the last lookup found none, else ""."""
        needed = any(selector.default_route for selector in selectors)
        return "the node has no default route" if needed and self._index is None else ""


class Resolver:
    """Resolves the entries of ``ifaces`` to host links.

    A link belongs to the entry that names it, or else to the first whose selectors match it. A VF of one of the node's
    PFs may go to a pod at any time, so it matches only by exact name, PCI address or ``defaultRoute``.
    The entries with an index in ``sharing`` are exempt from this ownership: they get every link that they match, and
    other entries can still get the same links. For ``physical``, see ``DefaultRoute``.
    """

    def __init__(
        self, sys: Path, choices: Sequence[Choice], *, physical: bool = False, sharing: Collection[int] = ()
    ) -> None:
        self._sys = sys
        self._sharing = frozenset(sharing)
        self._choices = choices
        self.default_route = DefaultRoute(sys, choices, physical=physical)

    def resolve(self, netlink: Netlink, links: Sequence[LinkInfo]) -> Resolution:
        """Choose among all ``links`` of the host. Raises ``OSError`` if the routes cannot be read."""
        by_name = created_links.by_name(links)
        default_route = self.default_route.indexes(netlink, links)

        # Entries that name a link own it before any selectors are tried. ``owners`` maps a link's index to its entry.
        named = {
            entry: by_name[name]
            for entry, name in enumerate(self._choices)
            if isinstance(name, str) and name in by_name
        }
        owners = {link.index: entry for entry, link in named.items() if entry not in self._sharing}

        chosen: list[Chosen] = []
        problems: dict[int, str] = {}
        # Entries with equal selectors are matched only once.
        matching: dict[Choice, list[Chosen]] = {}
        for entry, choice in enumerate(self._choices):
            if isinstance(choice, str):
                if entry in named:
                    chosen.append(Chosen(entry=entry, link=named[entry], name=choice, by_name=True))
                else:
                    problems[entry] = "there is no such link"
                continue

            if choice not in matching:
                matching[choice] = list(self._matches(entry, choice, links, default_route))
            matches = [replace(match, entry=entry) for match in matching[choice]]
            if not matches:
                problems[entry] = self.default_route.problem(choice) or "its selectors match no link"
            elif entry in self._sharing:
                chosen += matches
            elif owned := _take_ownership(matches, owners):
                chosen += owned
            else:
                link = matches[0].link
                problems[entry] = f"its selectors match {link.name}, which belongs to ifaces[{owners[link.index]}]"
        return Resolution(chosen=tuple(chosen), problems=problems)

    def _matches(
        self, entry: int, selectors: Sequence[Selector], links: Sequence[LinkInfo], default_route: set[int]
    ) -> Iterator[Chosen]:
        """Yield the links that the selectors match. ``default_route`` has the indexes that ``defaultRoute`` matches."""
        routed = [selector for selector in selectors if selector.default_route]
        for link in links:
            try:
                match = select(self._sys, selectors, link, default_route)
                # The link is a VF (it has a physical function) and was not named. Only defaultRoute may then match it.
                if match and match.function and match.function.physical_function and not match.by_name:
                    match = select(self._sys, routed, link, default_route)
                if match:
                    yield Chosen(entry=entry, link=link, name=stable_name(self._sys, link), by_name=match.by_name)
            except OSError:  # The card is being unplugged, and its link event follows.
                continue


def _take_ownership(matches: Sequence[Chosen], owners: dict[int, int]) -> list[Chosen]:
    """Enter the matches' entry in ``owners`` for each link that has no owner yet. Return the matches that it owns."""
    for match in matches:
        owners.setdefault(match.link.index, match.entry)
    return [match for match in matches if owners[match.link.index] == match.entry]


def stable_name(sys: Path, link: LinkInfo) -> str:
    """Return a name for a host link that survives udev's renames and a reboot, and is a valid interface name.

    That is its PCI address (``0000-3b-00-0``), or its permanent MAC (``0c42a1b2c3d4``) if it has no PCI function to
    itself. A virtual link keeps the name that its administrator gave it. Raises ``OSError``.
    """
    if (device := hardware.device_of(sys, link)) is None:
        return tags.fitting_name(link.name)
    if address := _pci_address(device):
        # The address names the link only if it is the function's single link. Representors, which stand for VFs on the
        # card's switch, show the same address and do not count.
        representors = sum(is_representor(sys, name) for name in pci.link_names(sys, address))
        if hardware.link_count(sys, device) - representors <= 1 and not is_representor(sys, link.name):
            return tags.fitting_name(re.sub("[:.]", "-", address))
    return tags.fitting_name(link.permanent_mac.replace(":", "") if link.permanent_mac else link.name)


def find(sys: Path, links: Sequence[LinkInfo], name: str) -> LinkInfo | None:
    """Return the link that a ``Chosen.name`` stands for now, or None. Raises ``OSError``."""
    named = created_links.by_name(links).get(name)
    # A name in the form of a PCI address or MAC is looked up as hardware first, because a link can return from a pod
    # under any name, even that one.
    if named and not _HARDWARE_NAME.fullmatch(name):
        return named
    return next((link for link in links if stable_name(sys, link) == name), named)


def below(link: LinkInfo, links: Sequence[LinkInfo]) -> list[LinkInfo]:
    """Return a link, its ports and the link that it is stacked on, and so on down to the hardware."""
    stack = [link]
    # The loop also visits the links that it appends.
    for upper in stack:
        lower = None if upper.kind in _PAIRS else upper.lower
        stack += [
            other for other in links if (other.master == upper.index or other.index == lower) and other not in stack
        ]
    return stack


def locality(sys: Path, parent: LinkInfo, links: Sequence[LinkInfo]) -> dict[str, AttributeValue]:
    """Return the standard attributes for the PCIe root and the NUMA node, each if all NICs below ``parent`` agree.

    The bus ID is left out: a link on a NIC is not that PCI device.
    """
    try:
        addresses = [_pci_address(device) for link in below(parent, links) if (device := hardware.device_of(sys, link))]
        nics = [pci.read(sys, address).standard_attributes() if address else {} for address in addresses]
    except OSError:  # The card is being unplugged.
        return {}
    if not nics:
        return {}
    first = nics[0]
    keys = (key for key in (pci.PCIE_ROOT, pci.NUMA_NODE) if key in first)
    return {key: first[key] for key in keys if all(nic.get(key) == first[key] for nic in nics)}


def label(entry: int, choice: Choice) -> str:
    """Return how messages name an entry."""
    return choice if isinstance(choice, str) else f"ifaces[{entry}]"


def choice_faults(key: str, name: str, selectors: Sequence[Selector]) -> Iterator[Fault]:
    """Yield the errors of an entry that needs either ``selectors`` or a ``name``, whose JSON key is ``key``."""
    if bool(name) == bool(selectors):
        yield Fault(key, "cannot be combined with selectors" if name else "is required unless selectors are given")
    elif name and (message := interface_name(name)):
        yield Fault(key, message)


def check_choices(key: str, choices: Sequence[Choice]) -> None:
    """Raise ``InvalidConfig`` if two entries have the same name, whose JSON key is ``key``, or the same selectors."""
    faults = []
    for entry, choice in enumerate(choices):
        if not choice or choice not in choices[:entry]:
            continue
        if isinstance(choice, str):
            faults.append(Fault(f"ifaces[{entry}].{key}", f"{choice} is listed twice"))
        else:
            first = choices.index(choice)
            faults.append(Fault(f"ifaces[{entry}].selectors", f"are the same as those of ifaces[{first}]"))
    if faults:
        raise InvalidConfig(faults)


def _pci_address(device: str) -> str | None:
    """Return the PCI address in a device's sysfs path, if any. A lookup by the link's name could race with a rename."""
    path = Path(device)
    # A virtio device is a child of its PCI device.
    name = path.parent.name if path.name.startswith("virtio") else path.name
    return name if pci.is_address(name) else None
