"""Finds what a class or claim has written for a device, and would silently not be in force.

``parameters.effective`` looks at the merged parameters, and passes every key that some device of the claim takes. This
module looks at the config entries, of which each may be for other devices. For example, a host NIC does not take
``hairpin`` and a bridge port does. If a claim has both, an entry with that key is valid if it covers the two, and an
error if it covers the NIC alone. A VLAN is never skipped in this way, because the NIC's traffic would be untagged.

Releases up to 0.1.7 accepted some of these errors. They therefore stop only a claim that has never been prepared.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from dragoman.model.claims import link_plugins, policy
from dragoman.model.claims.claim import OpaqueConfig, base_request
from dragoman.model.claims.parameters import Kind, covers, merge, not_applicable
from dragoman_hookspecs import Fault, values
from dragoman_kit.json_access import list_at

VLAN = "vlan"


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestedDevice:
    """A device of a claim, with the config entries of its class and of the claim."""

    request: str
    """``request`` or ``request/subrequest``."""
    device_class: str
    kinds: Sequence[Kind]
    """Its kind, or before the allocation every kind that it may have."""
    configs: Sequence[OpaqueConfig]
    """This driver's entries, which may include those for other requests."""

    def takes(self, key: str) -> bool:
        """Return whether the device may take a parameter."""
        return any(key in kind.keys for kind in self.kinds)

    def entries(self, source: str = "") -> list[OpaqueConfig]:
        """Return the entries that cover the device. ``source`` keeps only those ``FromClass`` or ``FromClaim``."""
        return [entry for entry in self.configs if source in ("", entry.source) and covers(entry, self.request)]

    def merged(self, key: str, source: str = "") -> object:
        """Return a parameter as its entries have written it, or None."""
        entries = self.entries(source)
        return merge(entries, entries[0].driver, self.request, policy.CLASS_KEYS).get(key) if entries else None


def errors(device: RequestedDevice, others: Sequence[RequestedDevice]) -> list[Fault]:
    """Return the errors for a device of one known kind. ``others`` are the claim's other devices."""
    (kind,) = device.kinds
    faults: list[Fault] = []
    for entry in device.entries():
        covered = [other for other in others if _is_shared(entry, device, other)]
        for key, value in entry.parameters.items():
            if value is None or key in kind.keys | policy.KEYS or (key == VLAN and entry.source == "FromClass"):
                continue
            if not any(other.takes(key) for other in covered):
                faults.append(not_applicable(key, kind))

    return list(dict.fromkeys(faults or vlan_errors(device, others)))


def _is_shared(entry: OpaqueConfig, device: RequestedDevice, other: RequestedDevice) -> bool:
    """Return whether an entry of ``device`` covers ``other`` too."""
    if entry.source == "FromClass" and device.device_class:
        # Depending on its release, the scheduler copies a class's entry for each request, or once for all of them.
        return other.device_class == device.device_class
    return covers(entry, other.request)


def vlan_errors(device: RequestedDevice, others: Sequence[RequestedDevice]) -> Iterator[Fault]:
    """Yield an error if the class or the claim puts a device into a VLAN, and its traffic would be untagged."""
    (kind,) = device.kinds
    is_of_class = bool(_vlan(device, "FromClass"))
    # A device without any parameter, such as a token that only counts, has no traffic.
    takes_nothing = kind.keys <= {link_plugins.KEY}
    if VLAN in kind.keys or not (is_of_class or (_vlan(device) and not takes_nothing)):
        return

    if not kind.request_lists:
        advice = "name the requests that the VLAN is for in the entry's requests"
        if is_of_class:
            advice = f"the device class has a VLAN, so it must not select {kind.type} devices"
        yield Fault(VLAN, f"does not apply to a {kind.type} device, whose traffic would be untagged; {advice}")
        return

    # A bond sends through its members, so it is in their VLAN.
    names = [name for key in kind.request_lists for name in list_at(device.merged(key))]
    members = [other for other in others if other.request in names or base_request(other.request) in names]
    if not members or not all(member.takes(VLAN) and _vlan(member) == _vlan(device) for member in members):
        advice = f"every member must get VLAN {_vlan(device)}"
        yield Fault(VLAN, f"does not apply to a {kind.type} device, only to its members; {advice}")


def _vlan(device: RequestedDevice, source: str = "") -> object:
    return values.INTEGER.normalise(device.merged(VLAN, source)) or 0
