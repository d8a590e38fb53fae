"""Checks a pod or pod template as the API server does, then together with its claims as attach does.

A *partial* template is something that only looks like a pod spec, inside an object of an unknown kind. A manager's
*reach* is how far the traffic of its links goes. Links that reach only their ``pod`` or ``node`` are not on a network
that other pods or nodes share, so equal addresses do not clash there.

In the functions below, ``keys`` maps the names in a pod's ``resourceClaims`` to the claims and claim templates that
they refer to, and ``claims`` has what is known about each of those.
"""

import itertools
import sys
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Final, NamedTuple

from dragoman.cli.parameter_check.requests import Request
from dragoman.model.claims import runtimes
from dragoman.model.claims.parameters import COMMON_KEYS
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import Pod
from dragoman_allocator.objects.pods import PodSpec
from dragoman_allocator.validation import unknown_fields
from dragoman_allocator.validation.manifests import completed, pod_problems
from dragoman_check._check import device_nodes, replicas, resource_limits
from dragoman_check._check.results import Results
from dragoman_hookspecs import ConfigWarning, Fault, values
from dragoman_kit import link_names
from dragoman_kit.allocated_networks import network_of
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.workloads import PodTemplate
from dragoman_kit.entries import ATTRIBUTE as ENTRY_ATTRIBUTE
from dragoman_kit.json_access import objects_at, text_at

_LINK_KEYS: Final = COMMON_KEYS - {"vlan", "mac"}
"""Parameters that only a device with a link in the pod can take."""


class Key(NamedTuple):
    """Identifies a ResourceClaim or a ResourceClaimTemplate."""

    kind: str
    namespace: str
    name: str


@dataclass(frozen=True, slots=True)
class Claim:
    """What the check of a pod needs to know about one of its claims or claim templates."""

    names: Sequence[str]
    """The names of all its requests."""
    ours: Sequence[Request]
    """The requests that are for the driver."""


class ValidPod(NamedTuple):
    """A valid pod template, and the manifest that has it."""

    place: Manifest
    template: PodTemplate
    """It has only the fields of ``replicas.reduced``."""
    key: str
    """All that decides its findings, as a text that is equal for replicas."""


def check_templates(place: Manifest, templates: Sequence[PodTemplate], results: Results) -> list[ValidPod]:
    """Check each template of an object by itself. Return the valid ones, and complete those that are partial."""
    results.add(place, [fault for template in templates for fault in template.faults])
    valid = []
    for written in templates:
        if not written.body:
            results.note(place, f"not checked: there is no pod spec at {written.spec_path}")
            continue

        template = replace(written, body=completed(written.body)) if written.partial else written
        if template.partial and not results.is_repository:
            results.note(
                place, f"{template.spec_path} looks like a pod spec; it may be partial, so it gets only warnings"
            )
        reduced = replicas.reduced(template)
        key = sys.intern(repr((text_at(place.body, "metadata", "namespace"), reduced)))
        structure = ("pod spec", key, *unknown_fields.of_pod(template.body))
        if pod := results.unless_passed(structure, partial(_check_template, place, template, reduced, results)):
            valid.append(ValidPod(place, pod, key))
    return valid


def _check_template(
    place: Manifest, template: PodTemplate, reduced: PodTemplate, results: Results
) -> PodTemplate | None:
    """Return ``reduced`` if the template is valid."""
    faults = [Fault(template.path(problem.path), problem.text) for problem in pod_problems(template.body)]
    results.add(place, map(template.finding, faults))
    return None if faults else reduced


def check(
    pods: Iterable[tuple[ValidPod, Claim | None]],
    written: Mapping[Key, Claim],
    handlers: Mapping[str, str],
    driver: str,
    results: Results,
) -> None:
    """Check pods together with those of their claims that are in the input.

    Each pod comes with the claim that the scheduler makes of its resource limits. ``handlers`` has the handler of each
    RuntimeClass in the input.
    """
    users: Counter[Key] = Counter()  # how many of the pod templates so far use each ResourceClaim
    for pod, limits in pods:
        check_pod = partial(_check_pod, pod, limits, written, handlers, results)
        for key in results.unless_passed(("pod", driver, pod.key), check_pod):
            users[key] += 1
            if users[key] > 1 or pod.template.count > 1:
                results.note(pod.place, f"several pods use claim {key.name}, but only one at a time gets its links")


def _check_pod(
    valid: ValidPod, limits: Claim | None, written: Mapping[Key, Claim], handlers: Mapping[str, str], results: Results
) -> list[Key]:
    """Check one pod, and return the ResourceClaims that it names and that are for the driver."""
    place, template, _ = valid
    pod = template.body
    spec = decode(Pod, {"spec": pod["spec"]}).spec
    listed = _keys(place, template)
    keys = {name: key for name, key in listed.items() if key in written}
    claims = {key: written[key] for key in keys.values()}
    faults = [*_repeated_claims(spec, listed), *_unknown_requests(spec, keys, claims)]
    faults += device_nodes.check(pod["spec"], _named_requests(keys, claims))

    if limits:
        # As with a template, each pod gets a claim of its own. Its containers need not refer to it.
        keys[resource_limits.CLAIM_NAME] = key = Key("ResourceClaimTemplate", "", resource_limits.CLAIM_NAME)
        claims[key] = limits
    faults += _name_clashes(keys, claims)

    ours = [request for key in keys.values() for request in claims[key].ours]
    if ours and pod["spec"].get("hostNetwork") is True:
        text = "a pod on the host's network has no network namespace to attach a link to"
        if any(map(_needs_link, ours)):
            faults.append(Fault("hostNetwork", text))
        else:
            results.note(place, f"hostNetwork: {text}")

    faults += _hidden_links(ours, handlers.get(text_at(pod, "spec", "runtimeClassName"), ""))
    repeated = list(_repeated_addresses(keys, claims, one_per_node=template.per_node)) if template.has_replicas else []
    faults += repeated or _stalled_rollout(keys, claims, template)
    faults += _fixed_macs(keys, claims, template)
    results.add(place, map(template.finding, faults), template.spec_path)
    return sorted({key for key in keys.values() if key.kind == "ResourceClaim" and claims[key].ours})


def isolated_claims(pods: Iterable[ValidPod]) -> set[Key]:
    """Return the claims and templates that only pods without the cluster's network use."""
    isolated: set[Key] = set()
    connected: set[Key] = set()
    for place, template, _ in pods:
        group = isolated if template.body["spec"].get("podNetwork") == "Isolated" else connected
        group.update(_keys(place, template).values())
    return isolated - connected


def _keys(place: Manifest, template: PodTemplate) -> dict[str, Key]:
    """Return a pod's claims and templates by their names in the pod."""
    namespace = text_at(place.body, "metadata", "namespace") or "default"
    keys = {}
    for claim in objects_at(template.body, "spec", "resourceClaims"):
        if name := text_at(claim, "resourceClaimName"):
            keys[claim["name"]] = Key("ResourceClaim", namespace, name)
        else:
            keys[claim["name"]] = Key("ResourceClaimTemplate", namespace, text_at(claim, "resourceClaimTemplateName"))
    return keys


def _named_requests(keys: Mapping[str, Key], claims: Mapping[Key, Claim]) -> Iterator[tuple[list[str], Request]]:
    """Yield (the names that a claim has in the pod, request) for each request of the pod's claims.

    A ResourceClaim that the pod lists twice is one claim with two names. A template yields a new claim for each name.
    """
    for name, key in keys.items():
        names = [alias for alias in keys if keys[alias] == key] if key.kind == "ResourceClaim" else [name]
        yield from ((names, request) for request in claims[key].ours)


def _needs_link(request: Request) -> bool:
    """Return whether the request is sure to put a link into the pod.

    A manager with parameters of its own may hand over a device without a link, as with VFIO.
    """
    may_lack_link = request.candidates.missing or any(manager.parameters for manager in request.candidates.managers)
    return not _LINK_KEYS.isdisjoint(request.values) or not may_lack_link


def _hidden_links(requests: Sequence[Request], handler: str) -> Iterator[Fault]:
    """Yield a finding if the runtime with this handler would hide the links of the pod's requests."""
    with_link = [request for request in requests if request.values.get("driver") != "vfio-pci"]
    if not with_link or not runtimes.ignoring_links(handler):
        return
    text = f"the pod {runtimes.refusal(handler)}"
    if any(map(_needs_link, with_link)):
        yield Fault("runtimeClassName", text)
    else:
        yield ConfigWarning("runtimeClassName", f"{text}, unless its devices are under vfio")


def _repeated_claims(spec: PodSpec, keys: Mapping[str, Key]) -> Iterator[Fault]:
    """Yield an error for each ResourceClaim that the pod lists twice, unless the pod bypasses the scheduler."""
    first_names: dict[Key, str] = {}
    for name, key in keys.items():
        first = first_names.setdefault(key, name)
        if first != name and key.kind == "ResourceClaim" and not spec.node_name:
            text = f"{first} and {name} are both claim {key.name}, and the scheduler fails to bind such a pod"
            yield Fault("resourceClaims", f"{text}; list the claim once, and use that name in all containers")


def _unknown_requests(spec: PodSpec, keys: Mapping[str, Key], claims: Mapping[Key, Claim]) -> Iterator[Fault]:
    """Yield an error where a container uses a request that its claim does not have."""
    for field, containers in (("containers", spec.containers), ("initContainers", spec.init_containers)):
        for index, container in enumerate(containers or ()):
            for position, use in enumerate(container.resources.claims or ()):
                if not use.request or use.name not in keys:
                    continue
                names = claims[keys[use.name]].names
                if use.request not in names:
                    path = f"{field}[{index}].resources.claims[{position}].request"
                    yield Fault(path, f"claim {use.name} has no request {use.request}, only {', '.join(names)}")


def _repeated_addresses(keys: Mapping[str, Key], claims: Mapping[Key, Claim], *, one_per_node: bool) -> Iterator[Fault]:
    """Yield a warning for each fixed address that all replicas of a workload would ask for."""
    for name, key in keys.items():
        if key.kind != "ResourceClaimTemplate":
            continue
        for request in claims[key].ours:
            if static := _clashing_addresses(request, one_per_node=one_per_node):
                yield _repeated(name, "addresses", static[0])
            # A provider gives an address to one pod only, whatever its link.
            if requested := request.values.get("requestedAddresses"):
                yield _repeated(name, "requestedAddresses", requested[0])


def _stalled_rollout(keys: Mapping[str, Key], claims: Mapping[Key, Claim], template: PodTemplate) -> Iterator[Fault]:
    """Yield a warning for each address for which the new pod of an update would wait while the old one waits for it."""
    if not (template.keeps_old and template.count):
        return
    for key in keys.values():
        for request in claims[key].ours if key.kind == "ResourceClaimTemplate" else ():
            static = _clashing_addresses(request, one_per_node=False) if _probes(request) else ()
            if awaited := static or request.values.get("requestedAddresses"):
                what = f"the {'static' if static else 'requested'} address {awaited[0]} of {request.title}"
                yield ConfigWarning("resourceClaims", template.stalled_rollout(what))


def _probes(request: Request) -> bool:
    """Return whether the request's pod waits while another has its static address. On a Network that is the default."""
    if (written := request.values.get("detectConflicts")) is not None:
        return values.BOOLEAN.normalise(written) is True
    entries = request.selection.required(ENTRY_ATTRIBUTE)
    return any(network_of(request.device_class, None, entry=entry) for entry in entries)


def _fixed_macs(keys: Mapping[str, Key], claims: Mapping[Key, Claim], template: PodTemplate) -> Iterator[Fault]:
    """Yield a warning for each fixed MAC that two pods of a workload could have on the same network."""
    # The reaches at which replicas cannot meet. Those of a DaemonSet (``per_node``) are all on different nodes.
    unshared = {"pod", "node"} if template.per_node else {"pod"}
    for name, key in keys.items():
        if key.kind != "ResourceClaimTemplate":
            continue
        for request in claims[key].ours:
            if not (mac := request.values.get("mac")):
                continue
            reaches = {manager.reach for manager in request.candidates.managers}
            if template.has_replicas and reaches - unshared:
                text = f"all replicas have the MAC {mac} of claim {name}"
                yield ConfigWarning("resourceClaims", f"{text}; to give each its own, remove the parameter mac")
            # A workload that *surges* starts a new pod before it stops the old one, and both may be on one node.
            elif template.surges and reaches - {"pod"}:
                advice = template.end_old_pod_first
                text = f"during a rolling update, the old and the new pod both have the MAC {mac} of claim {name}"
                yield ConfigWarning("resourceClaims", f"{text}; {advice}")


def _clashing_addresses(request: Request, *, one_per_node: bool) -> Sequence[str]:
    """Return the static addresses that several replicas would have on the same network.

    If one of the possible managers has links that reach only their pod, a /32 or /128 address is assumed to be a
    service address on such a link, and is not returned.
    """
    addresses: Sequence[str] = request.values.get("addresses") or ()
    reaches = {manager.reach for manager in request.candidates.managers}
    unshared = {"pod", "node"} if one_per_node else {"pod"}
    if reaches <= unshared:
        return ()
    if "pod" in reaches:
        return [address for address in addresses if not address.endswith("/128" if ":" in address else "/32")]
    return addresses


def _repeated(claim: str, parameter: str, address: str) -> Fault:
    text = f"claim {claim} asks for the same static address {address} for all replicas"
    return ConfigWarning("resourceClaims", f"{text}; to give each its own, use addressFrom without {parameter}")


def _name_clashes(keys: Mapping[str, Key], claims: Mapping[Key, Claim]) -> Iterator[Fault]:
    """Yield an error where two claims of a pod could give their links the same name."""
    owners: dict[str, str] = {}  # each explicit link name, and the first claim that sets it
    for name, key in keys.items():
        interfaces = [interface for request in claims[key].ours for interface in request.interfaces]
        for interface in interfaces:
            other = owners.setdefault(interface, name)
            # A template that is named twice generates two claims; a claim that is named twice is one.
            is_same_claim = other == name or (key.kind == "ResourceClaim" and keys[other] == key)
            if not is_same_claim:
                yield Fault("resourceClaims", f"claims {other} and {name} both set podIfName {interface}")

    # A ``podIfName`` may also be a pattern, which gets a free number. Claims are prepared in any order, so that number
    # may produce a name that a later claim sets explicitly.
    for name, key in keys.items():
        patterns = [request.new_interface for request in claims[key].ours]
        for pattern, (interface, other) in itertools.product(patterns, owners.items()):
            if keys[other] != key and link_names.may_become(pattern, interface):
                text = f"podIfName {pattern} of claim {name} can become {interface}, which claim {other} sets"
                yield Fault("resourceClaims", text)
