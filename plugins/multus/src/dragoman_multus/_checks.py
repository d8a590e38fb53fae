"""Checks NetworkAttachmentDefinitions and the annotation of pods for ``dragoman config check``.

What fails under Multus too is an error. What only Dragoman refuses is a warning, because Multus may keep serving it.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, RegisterChecks
from dragoman_kit.commands.manifests import runs_several_pods
from dragoman_kit.wording import similar_names
from dragoman_multus import _addressing, _annotation, _sysctls, _translate
from dragoman_multus._claims import claim_spec
from dragoman_multus._controller.conflicts import Footprints, footprint
from dragoman_multus._go_json import Unsupported, shown
from dragoman_multus._names import NETWORKS_ANNOTATION
from dragoman_multus._network import Network, NetworkName
from dragoman_multus._syntax_faults import SyntaxFault
from dragoman_multus._workloads import is_misspelt, part

_TEMPLATE: Final = ("spec", "template")
_PODS: Final[Mapping[tuple[str, str], tuple[str, ...]]] = {
    ("v1", "Pod"): (),
    ("v1", "ReplicationController"): _TEMPLATE,
    **{("apps/v1", kind): _TEMPLATE for kind in ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")},
    ("batch/v1", "Job"): _TEMPLATE,
    ("batch/v1", "CronJob"): ("spec", "jobTemplate", *_TEMPLATE),
}
"""Where each kind keeps its pod."""
_SUGGESTIONS: Final = 20  # They are slow to find among many definitions.


def register(request: RegisterChecks) -> None:
    """Add the checks. That of definitions comes first, because the others use its result."""
    checker = _Checker()
    request.add("k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", checker.definitions)
    for (version, kind), keys in _PODS.items():
        request.add(version, kind, partial(checker.workloads, keys))


class _Checker:
    def __init__(self) -> None:
        self._networks: dict[NetworkName, Network | None] = {}
        """None for a definition without a translation, or with several, as in overlays."""
        self._without_namespace: set[str] = set()
        self._suggestions = 0

    def definitions(self, objects: Sequence[JsonObject]) -> list[list[Fault]]:
        results, footprints = [], {}
        for index, body in enumerate(objects):
            network, faults = self._definition(body)
            results.append(faults)
            if network:
                footprints[index] = footprint(network, body)
        neighbours = Footprints(footprints.values())
        for index, own in footprints.items():
            results[index] += [ConfigWarning(each.path, each.message) for each in neighbours.conflicts(own)]
        return [list(map(_translate.located, faults)) for faults in results]

    def workloads(self, keys: Sequence[str], objects: Sequence[JsonObject]) -> list[list[Fault]]:
        return [list(self._workload(each, keys)) for each in objects]

    def _definition(self, body: JsonObject) -> tuple[Network | None, list[Fault]]:
        network, faults = None, list[Fault]()
        try:
            network = _translate.translate(body)
            faults = [*network.warnings, *_addressing.gateway_warnings(network)]
        except InvalidConfig as error:
            faults = [each if isinstance(each, SyntaxFault) else _unserved(each) for each in error.faults]
        with contextlib.suppress(InvalidConfig):
            name = _translate.name_of(body)
            self._networks[name] = network if self._networks.get(name, network) == network else None
            if not part(body, "metadata").get("namespace"):
                self._without_namespace.add(name.name)
        return network, faults

    def _workload(self, body: JsonObject, keys: Sequence[str]) -> Iterator[Fault]:
        yield from _misplaced(body, keys)
        pod, prefix = part(body, *keys), _prefix(keys)
        if (text := part(pod, "metadata", "annotations").get(NETWORKS_ANNOTATION)) in (None, ""):
            return
        if not isinstance(text, str):
            faults = [Fault("networks", f"must be a string, not {shown(text)}; put it in quotes")]
        elif part(pod, "spec").get("hostNetwork") is True:
            faults = [ConfigWarning("networks", "ignored, as by Multus, because of hostNetwork")]
        else:
            try:
                faults = self._attachments(text, body, part(pod, "spec"))
            except InvalidConfig as error:
                faults = [_unserved(each) if isinstance(each, Unsupported) else each for each in error.faults]
        yield from (_annotation.located(each, prefix) for each in faults)

    def _attachments(self, text: str, workload: JsonObject, spec: JsonObject) -> list[Fault]:
        """Return the warnings. Raises ``InvalidConfig``."""
        namespace = str(part(workload, "metadata").get("namespace") or "")
        attachments = _annotation.parse_annotation(text, namespace or "default")
        given = {each.network: self._given(each.network, namespace) for each in attachments}
        networks = {name: network for name, found in given.items() if found and (network := self._networks[found])}
        if len(networks) == len(given):
            notes = claim_spec(attachments, networks, "", _sysctls.of_attachments(spec, text)).notes
        else:
            notes = tuple(note for each in attachments for note in each.notes)
        warnings: list[Fault] = [each for each in notes if isinstance(each, ConfigWarning)]
        for index, each in enumerate(attachments):
            if self._networks and not given[each.network]:
                message = f"{each.network} is not among the definitions; {self._advice(each.network)}"
                warnings.append(ConfigWarning(f"networks[{index}]", message))
            if message := _repeated_address(workload, each, networks.get(each.network)):
                warnings.append(ConfigWarning(f"networks[{index}]", message))
        return warnings

    def _given(self, name: NetworkName, namespace: str) -> NetworkName | None:
        """Return the definition that a pod means. An object without a namespace may be applied in any."""
        if name in self._networks:
            return name
        if name.name in self._without_namespace:
            return NetworkName("default", name.name)
        if namespace or name.namespace != "default":
            return None
        namesakes = [each for each in self._networks if each.name == name.name]
        return namesakes[0] if len(namesakes) == 1 else None

    def _advice(self, name: NetworkName) -> str:
        self._suggestions += 1
        names = {each.name: each for each in self._networks} if self._suggestions <= _SUGGESTIONS else {}
        close = similar_names(name.name, names)
        return f"did you mean {names[close[0]]}?" if close else "the pod waits unless the cluster has it"


def _repeated_address(workload: JsonObject, attachment: _annotation.Attachment, network: Network | None) -> str:
    """Return the warning for a static address that all replicas get, or ""."""
    addresses = list(attachment.ips)
    if network:
        # A bridge may end at its node, and a DaemonSet has one pod there.
        is_alone = network.link.plugin == "bridge" and workload.get("kind") == "DaemonSet"
        if is_alone or network.ipam.plugin in ("", "dhcp"):
            return ""
        addresses += [each.address for each in network.ipam.addresses]
    if not (addresses and runs_several_pods(workload)):
        return ""
    return (
        f"all replicas ask for the same static address {addresses[0]} on {attachment.network}; to give each its own, "
        "remove it and use an ipam type with a range, such as whereabouts"
    )


def _misplaced(body: JsonObject, keys: Sequence[str]) -> Iterator[Fault]:
    """Yield a warning for each near miss of the pod's annotation."""
    pod, right = part(body, *keys, "metadata"), f"{_prefix(keys)}metadata.annotations"
    for key in filter(is_misspelt, map(str, part(pod, "annotations"))):
        yield ConfigWarning(f"{right}.{key}", f"ignored, as by Multus; did you mean {NETWORKS_ANNOTATION}?")
    if NETWORKS_ANNOTATION in part(pod, "annotations"):
        return
    places = [(*keys[:depth], "metadata", "annotations") for depth in range(0, len(keys), 2)]
    for place in (*places, (*keys, "metadata", "labels")):
        if NETWORKS_ANNOTATION in part(body, *place):
            yield ConfigWarning(_prefix(place) + NETWORKS_ANNOTATION, f"has no effect here; move it to {right}")


def _prefix(keys: Sequence[str]) -> str:
    return "".join(f"{key}." for key in keys)


def _unserved(fault: Fault) -> Fault:
    return ConfigWarning(fault.path, f"{fault.message} (Dragoman cannot serve it)", location=fault.location)
