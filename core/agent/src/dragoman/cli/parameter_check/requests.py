"""Resolves and checks the requests of a claim.

``resolve`` picks the requests that are for the driver, and merges the parameters of class and claim for each.
``errors_by_key`` then checks those parameters, and the names that the links would get in the pod.

An *entry* is one item of the list ``config`` of a class or claim, and holds parameters for one driver. No device is at
hand here, so parameters are checked against the *candidates*: the managers whose devices the selectors can match. A
candidate is ``missing`` if it is not installed on this machine. A ``Kind`` is the set of parameters of one manager.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from msgspec import structs

from dragoman.cli.parameter_check.candidates import Candidates, Plugins, selection_of
from dragoman.cli.parameter_check.parameters import best_kinds, request_errors
from dragoman.model.claims import binding, unenforced
from dragoman.model.claims.claim import OpaqueConfig, base_request
from dragoman.model.claims.parameters import Kind, covers, key_of, merge
from dragoman.model.spelling import letters
from dragoman_allocator.cel.reads import Selection
from dragoman_allocator.objects import ClaimDevices, DeviceClass, DeviceSelector, DeviceSubRequest, ExactRequest
from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_hookspecs.rules import INTERFACE_NAME_BYTES
from dragoman_kit import link_names, shared_links, titles
from dragoman_kit.json_access import list_at
from dragoman_kit.schema import below

_MAX_DEVICES: Final = 32
"""The most devices that Kubernetes allocates to one claim."""


@dataclass(frozen=True, slots=True)
class Class:
    """A device class's selectors and its valid entries for the driver."""

    selectors: Sequence[DeviceSelector]
    configs: Sequence[OpaqueConfig]


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """A claim's request or subrequest for devices of the driver, with its merged parameters."""

    name: str
    """``request`` or ``request/subrequest``."""
    path: str
    """Where it is in the claim, below ``devices``."""
    count: int
    """The number of devices; 0 for all that match."""
    device_class: str
    class_known: bool
    """Whether its class is in the input, and valid."""
    configs: Sequence[OpaqueConfig]
    """The entries that apply to it: those of its class, then those of the claim."""
    values: JsonObject
    """The merged parameters."""
    candidates: Candidates
    selection: Selection
    """What the selectors of its class, and its own, ask for."""
    new_interface: str
    """The name that its link gets in the pod; empty if none is set or no link is added."""
    others: Sequence[str]
    """The names of the claim's other requests, of any driver."""

    @property
    def title(self) -> str:
        """What messages call it."""
        return titles.request(self.name, self.device_class)

    @property
    def interfaces(self) -> list[str]:
        """The names of its links in the pod. Empty if none is set, or the name has a number that is chosen later."""
        if not self.new_interface or link_names.NUMBER in self.new_interface:
            return []
        return link_names.series(self.new_interface, min(max(self.count, 1), _MAX_DEVICES))

    @property
    def device(self) -> unenforced.RequestedDevice:
        """Its device, of any kind that it may get."""
        return unenforced.RequestedDevice(
            request=self.name, device_class=self.device_class, kinds=self.candidates.kinds, configs=self.configs
        )


def resolve(
    devices: ClaimDevices, own: Sequence[OpaqueConfig], classes: Mapping[str, Class], driver: str, plugins: Plugins
) -> Iterator[Request]:
    """Yield the requests that the manifests show to be for ``driver``. ``own`` are the claim's entries for it."""
    all_parts = list(parts(devices))
    for path, name, part in all_parts:
        of_class = classes.get(part.device_class_name, Class((), ()))
        selection = selection_of([*of_class.selectors, *(part.selectors or ())], driver)
        configs = [*of_class.configs, *(entry for entry in own if covers(entry, name))]

        # A claim's entry that names no requests applies to all of them. If they have different classes, such an entry
        # does not show which of them are the driver's, and does not count.
        has_one_class = all(other.device_class_name == part.device_class_name for _, _, other in all_parts)
        has_our_parameters = bool(of_class.configs) or any(has_one_class or entry.requests for entry in configs)
        # ``allows({})`` is false if the selectors rule out every device of the driver.
        is_ours = selection.names_driver or (has_our_parameters and selection.allows({}))
        if not is_ours:
            continue

        values = merge(configs, driver, name)
        candidates = plugins.selected(selection)
        for config in configs:
            candidates = plugins.for_parameters(candidates, config.parameters)
        new_interface = "" if _in_place(part, candidates) else values.get("podIfName")
        yield Request(
            name=name,
            path=path,
            count=part.count,
            device_class=part.device_class_name,
            class_known=part.device_class_name in classes,
            configs=configs,
            values=values,
            candidates=candidates,
            selection=selection,
            new_interface=new_interface or "",
            others=[other for _, other, _ in all_parts if base_request(other) != base_request(name)],
        )


def without_joined(devices: ClaimDevices, classes: Iterable[DeviceClass]) -> ClaimDevices:
    """Return the claim of a pod's limits with one request for each link that several containers share."""
    metadata = (device_class.metadata for device_class in classes)
    sharing = {each.name for each in metadata if link_names.ONE_LINK_ANNOTATION in (each.annotations or ())}
    links = {
        name: (part.device_class_name, part.count)
        for _, name, part in parts(devices)
        if part.device_class_name in sharing
    }
    joined = {name for names in shared_links.group(links).values() for name in names}
    return structs.replace(devices, requests=[each for each in devices.requests or () if each.name not in joined])


def errors_by_key(
    requests: Sequence[Request],
    entries: Mapping[str, OpaqueConfig],
    plugins: Plugins,
    namespace: str | None,
    *,
    is_isolated: bool = False,
) -> Iterator[tuple[Fault, str]]:
    """Yield the errors of one claim, each with the top-level parameter that it is about.

    ``entries`` are the claim's own, by their paths. All paths start below the claim's ``devices``. ``is_isolated``
    means that the claim's pods have no cluster network, and so no ``eth0``.
    """
    taken = ("lo",) if is_isolated else ("lo", "eth0")
    for index, request in enumerate(requests):
        faults = [*_name_errors(request, _beside(request, requests[:index]), taken), *_unknown_requests(request)]
        if request.configs:
            faults += _parameter_errors(request, _beside(request, requests), plugins, namespace)

        for fault in faults:
            # Report the fault at the claim's last entry that sets the parameter, or else at the request.
            entry_paths = [
                path
                for path, entry in entries.items()
                if covers(entry, request.name) and key_of(fault) in entry.parameters
            ]
            finding = ConfigWarning if isinstance(fault, ConfigWarning) else Fault
            if entry_paths:
                placed = finding(below(entry_paths[-1], fault.path), fault.message)
            else:
                placed = finding(request.path, str(fault))
            yield placed, key_of(fault)


def _parameter_errors(
    request: Request, beside: Sequence[Request], plugins: Plugins, namespace: str | None
) -> list[Fault]:
    """Return the certain errors in a request's parameters. ``beside`` are the claim's other requests for the driver."""
    kinds = request.candidates.kinds
    # The kinds of the claim's other devices, for which a parameter may be meant. A request for several devices may get
    # them from different managers, so its own kinds count too.
    others = [kind for other in beside for kind in other.candidates.kinds]
    if request.count != 1:
        others += kinds
    if any(other.candidates.missing for other in beside):
        others.append(Kind(type="", applies=frozenset(request.values)))  # that device may take any of the keys
    faults = request_errors(
        request.configs, request.name, kinds, others, plugins, class_known=request.class_known, namespace=namespace
    )
    faults = list(filter(request.candidates.can_judge, faults))
    if all(isinstance(fault, ConfigWarning) for fault in faults):
        faults += filter(request.candidates.can_judge, _binding_errors(request) or _unenforced(request, beside))
    return faults


def _binding_errors(request: Request) -> Sequence[Fault]:
    """Return the class's values that the claim may not change, on any kind of device that fits the parameters best."""
    kinds = best_kinds(request.candidates.kinds, request.values)
    return max((binding.violations(request.configs, request.name, kind) for kind in kinds), key=len)


def _unenforced(request: Request, beside: Sequence[Request]) -> Sequence[Fault]:
    """Return what would not be in force on the request's device: errors if that holds for any kind, else warnings."""
    others = [request.device] if request.count != 1 else []
    for other in beside:
        any_key = Kind(type="", applies=frozenset({*request.values, unenforced.VLAN}))
        others.append(replace(other.device, kinds=[any_key]) if other.candidates.missing else other.device)
    # A bond's members may get their VLAN from a class that is not in the input.
    known = {base_request(other.name) for other in beside if other.class_known}
    has_unknown_classes = not known.issuperset(map(base_request, request.others))

    by_kind = []
    for kind in request.candidates.kinds:
        faults = unenforced.errors(replace(request.device, kinds=[kind]), others)
        is_vlan_unknown = has_unknown_classes and bool(kind.request_lists)
        by_kind.append([fault for fault in faults if not (is_vlan_unknown and fault.path == unenforced.VLAN)])
    if all(by_kind):
        return min(by_kind, key=len)
    if request.candidates.is_open:
        return []

    # The selectors leave the kind to the scheduler. Warn only of a key that seems valid because of another request.
    misleading = [fault for faults in by_kind for fault in faults if any(o.device.takes(fault.path) for o in beside)]
    return [ConfigWarning(fault.path, f"{fault.message}; the request may get such a device") for fault in misleading]


def parts(devices: ClaimDevices) -> Iterator[tuple[str, str, ExactRequest | DeviceSubRequest]]:
    """Yield path, name and content of each request or subrequest."""
    for index, request in enumerate(devices.requests or ()):
        # Nothing is configured or attached for admin access.
        if request.exactly is not None and not request.exactly.admin_access:
            yield f"requests[{index}]", request.name, request.exactly
        for position, sub in enumerate(request.first_available or ()):
            yield f"requests[{index}].firstAvailable[{position}]", f"{request.name}/{sub.name}", sub


def _beside(request: Request, requests: Iterable[Request]) -> list[Request]:
    """Return the requests that can be in a pod together with this one. Its fellow subrequests are alternatives."""
    return [other for other in requests if base_request(other.name) != base_request(request.name)]


def _in_place(part: ExactRequest | DeviceSubRequest, candidates: Candidates) -> bool:
    """Return whether ``podIfName`` selects an interface that the pod already has, instead of naming a new link.

    That is so for *in-place* managers, which work on a link that is in the pod already. The selectors may allow such
    managers and ordinary ones. The request then counts as in-place if the name of its class, or of a capacity that it
    asks for, contains the type of an in-place manager.
    """
    if candidates.missing:
        return True  # a missing manager may be in-place, so the name cannot be called a clash
    in_place_types = [manager.type for manager in candidates.managers if manager.in_place]
    all_in_place = len(in_place_types) == len(candidates.kinds)

    names = [part.device_class_name]
    if part.capacity and part.capacity.requests:
        names += part.capacity.requests
    is_named = any(letters(type_) in letters(name) for type_ in in_place_types for name in names)
    return all_in_place or is_named


def _unknown_requests(request: Request) -> Iterator[Fault]:
    """Yield a finding for each parameter that should name another request of the claim, and does not."""
    known = [*request.others, *map(base_request, request.others)]
    # If nothing names the manager, the key may mean something else to one that only the nodes have.
    finding = ConfigWarning if request.candidates.is_open else Fault
    choices = f"it has {', '.join(request.others)}" if known else "add it"
    # ``request_lists`` are those of a manager's parameters that list other requests by name.
    for manager in request.candidates.managers:
        for key in manager.request_lists:
            for name in list_at(request.values, key):
                if name not in known:
                    yield finding(key, f"{name} must be another request of this claim; {choices}")


def _name_errors(request: Request, earlier: Sequence[Request], taken: Sequence[str]) -> Iterator[Fault]:
    """Yield the first error in the names of the request's links, if there is one."""
    for name in request.interfaces:
        if name in taken:
            yield Fault("podIfName", f"the pod already has an interface {name}; choose another name, such as net1")
            return
        # The name as written is checked with the parameters. Only those derived for further devices are checked here.
        if name != request.new_interface and len(name) > INTERFACE_NAME_BYTES:
            yield Fault("podIfName", f"a device of {request.title} would be {name}, which is too long a name")
            return
        if other := next((previous for previous in earlier if name in previous.interfaces), None):
            both = f"requests {other.name} and {request.name}"
            if titles.OF_LIMIT.fullmatch(request.name):
                both = f"{other.title} and {request.title}"
            advice = "give each its own, or write {n} for a number"
            yield Fault("podIfName", f"{both} would both be {name}; {advice}")
            return
