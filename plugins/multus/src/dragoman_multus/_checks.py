"""Checks NetworkAttachmentDefinitions and the annotation of pods for ``dragoman config check``.

What fails under Multus too is an error. What only Dragoman refuses is a warning, because Multus may keep serving it.

A ``Fault`` is an error unless it is a ``ConfigWarning``. A pod template is ``partial`` if the object's kind is unknown
and only the shape suggests a pod. Its ``prefix`` is its path in the document, or None for a bare pod spec, which
can have no annotations. It ``surges`` if an update starts a new pod before it stops the old one.

A *mention* is any place in a document that asks for networks, such as a chart's values. Its ``program`` is set if
another program, such as KubeVirt, writes the annotation from it. An *attachment* is one entry of that annotation.
"""

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, ObjectReader, Reference, RegisterChecks
from dragoman_hookspecs.rules import not_broadcast
from dragoman_kit.commands import kinds, offers
from dragoman_kit.commands.kinds import NETWORK_DEFINITIONS, NETWORKS
from dragoman_kit.commands.workloads import PodTemplate, pod_templates
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.offers import Wanted
from dragoman_kit.schema import json_errors
from dragoman_kit.wording import similar_names
from dragoman_multus._controller.conflicts import Footprints, footprint
from dragoman_multus._controller.not_offered import wanted
from dragoman_multus._controller.served import ServedNetworks
from dragoman_multus._definition import addressing, foreign_classes, translate
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._json.go_json import Unsupported, shown
from dragoman_multus._json.syntax_faults import SyntaxFault
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._pod import doubled, link_sysctls, mentions, named_networks
from dragoman_multus._pod.annotation import Attachment, located, parse_annotation
from dragoman_multus._pod.claims import claim_spec
from dragoman_multus._pod.workloads import is_misspelt, misspellings
from dragoman_multus._rule_checks import Rules

_CLAIMS_AND_CLASSES: Final = kinds.pattern(kinds.RESOURCE_CLAIMS, kinds.CLAIM_TEMPLATES, kinds.DEVICE_CLASSES)
_NETWORKS: Final = kinds.pattern(NETWORKS)
_SUGGESTIONS: Final = 20
"""How many missing networks get a "did you mean". Similar names are slow to find among many definitions."""


def register(request: RegisterChecks) -> None:
    """Register the checks. The check of definitions comes first, because the others use its result."""
    checker = _Checker()
    request.add_settings("multus", checker.rules.add_settings)
    request.add("k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", checker.definitions)
    request.add_matching(_CLAIMS_AND_CLASSES, checker.claims)
    request.add_matching(_NETWORKS, checker.pod_networks)
    request.add_matching(foreign_classes.KINDS, foreign_classes.check)
    request.add("*", "*", checker.workloads)
    request.add_matching(mentions.KEY_PATTERN, checker.other_documents)
    request.add_references(checker.references)
    request.add_notes(checker.rules.notes)
    offers.add_check(request, partial(request.add, NETWORK_DEFINITIONS.api_version, NETWORK_DEFINITIONS.kind), _wanted)


def _wanted(bodies: Sequence[JsonObject], objects: ObjectReader, driver: str) -> Iterator[list[Wanted]]:
    """Yield the needs of each definition that is served. Only its class shows whether it shares a trunk's device."""
    served = {network.name: network for network in ServedNetworks(bodies, objects, driver).networks}
    for body in bodies:
        network = None
        with contextlib.suppress(InvalidConfig):
            network = served.get(translate.name_of(body))
        yield wanted(network) if network else []


class _Checker:
    """The checks of one run. It remembers the definitions in the input, to check pods against them.

    A check takes documents, and returns a list of faults for each document.
    """

    def __init__(self) -> None:
        self._networks: dict[NetworkName, Network | None] = {}
        """The definitions by name. None for one without a translation, or with several, as in Kustomize overlays."""
        self._without_namespace: set[str] = set()
        """The names of the definitions that have no namespace."""
        self._pod_networks: set[str] = set()
        """The names of the objects of the kind Network, which an annotation may name by mistake."""
        self._suggestions = 0
        """How many missing networks were reported so far."""
        self.rules = Rules()
        """The checks against the administrator's rules for namespaces."""
        self._other_drivers = doubled.OtherDrivers()

    def definitions(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        """Check each definition alone, and then for conflicts with the others."""
        results, footprints = [], {}
        for index, body in enumerate(bodies):
            network, faults = self._definition(body)
            results.append(faults)
            if network:
                footprints[index] = footprint(network, body)

        # A footprint is what a definition occupies, such as its parent link and addresses.
        neighbours = Footprints(footprints.values())
        for index, own in footprints.items():
            conflicts = list(neighbours.conflicts(own))
            results[index] += map(_conflict_warning, conflicts)
            has_several_versions = self._networks[own.name] is None
            if conflicts and has_several_versions:
                text = f"has several versions, so a conflict may be between overlays; {mentions.RENDER_FIRST}"
                results[index].append(ConfigWarning("", text))
        return [list(map(translate.located, faults)) for faults in results]

    def workloads(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        """Check the networks annotation in each pod and pod template."""
        return [list(self._workload(body)) for body in bodies]

    def claims(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        """Remember the claims and classes for the check of pods. Reports no faults."""
        self._other_drivers = doubled.OtherDrivers(bodies)
        return [[] for _ in bodies]

    def pod_networks(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        """Remember the names of the Networks. Reports no faults."""
        ours = (body for body in bodies if body.get("apiVersion") == NETWORKS.api_version)
        self._pod_networks = {text_at(body, "metadata", "name") for body in ours if body.get("kind") == NETWORKS.kind}
        return [[] for _ in bodies]

    def other_documents(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        """Check chart values, patches and the like. A chart may still change the text, so all findings are warnings."""
        return [
            [ConfigWarning(fault.path, fault.message, location=fault.location) for fault in self._document(body)]
            for body in bodies
        ]

    def references(self, body: JsonObject) -> Iterator[Reference]:
        """Yield the names of networks that the checks here have not looked up, for the general check of misspelt names.

        These are the networks of KubeVirt and Rook, or all networks if the input has no definition.
        """
        if not mentions.may_have(body) or json_errors(body):
            return
        for mention in mentions.find(body):
            was_looked_up = bool(self._networks) and not mention.program
            if was_looked_up or not isinstance(mention.value, str):
                continue
            with contextlib.suppress(InvalidConfig):
                for attachment in parse_annotation(mention.value, mention.namespace or "default"):
                    yield Reference(
                        path=mention.path,
                        name=attachment.network.name,
                        kinds=("NetworkAttachmentDefinition",),
                        namespace=attachment.network.namespace if mention.namespace else "",
                        mistaken_for=(
                            ("Network", named_networks.advice(attachment.network.name)),
                            ("DeviceClass", "give the pod a claim for it in resourceClaims"),
                        ),
                    )

    def _document(self, body: JsonObject) -> Iterator[Fault]:
        """Check a document's requests for networks, except those on pod templates, which ``workloads`` checks."""
        templates = pod_templates(body, include_missing=True) if "kind" in body and "apiVersion" in body else []
        # Leave a workload of a known kind entirely to ``workloads``.
        if not all(template.partial for template in templates):
            return

        checked = tuple(template.path("metadata.annotations.") for template in templates if template.prefix is not None)
        for path in misspellings(body):
            if not path.startswith(checked):
                yield Fault(path, f"ignored, as by Multus; did you mean {NETWORKS_ANNOTATION}?")
        for mention in mentions.find(body):
            if mention.is_template:
                yield Fault(mention.path, f"is a template or invalid YAML; to check it, {mentions.RENDER_FIRST}")
            elif not (mention.program or mention.replaces_eth0 or mention.path.startswith(checked)):
                # Check the annotation as if it stood on a pod.
                pod = {"metadata": {"annotations": {NETWORKS_ANNOTATION: mention.value}}}
                template = PodTemplate(body=pod, prefix="", spec_path="", surges=doubled.chart_surges(mention))
                yield from map(mention.located, self._template(mention.namespace, template))

    def _definition(self, body: JsonObject) -> tuple[Network | None, list[Fault]]:
        """Translate and remember a definition. Return its network, if it has one, and its faults."""
        network, faults = None, list[Fault]()
        try:
            network = translate.translate(body)
            faults = [*network.warnings, *addressing.address_warnings(network)]
            faults += self.rules.check_definition(body)
        except InvalidConfig as error:
            # Bad syntax stays an error. The rest become warnings, or are dropped if the definition is left to Multus.
            faults = [fault if isinstance(fault, SyntaxFault) else _unserved(fault) for fault in error.faults]
            if self.rules.leave_to_multus(text_at(body, "metadata", "name")):
                faults = [fault for fault in faults if isinstance(fault, SyntaxFault)]

        with contextlib.suppress(InvalidConfig):
            name = translate.name_of(body)
            # A second, different version of the same definition makes its translation unknown.
            is_consistent = self._networks.get(name, network) == network
            self._networks[name] = network if is_consistent else None
            if not object_at(body, "metadata").get("namespace"):
                self._without_namespace.add(name.name)
        return network, faults

    def _workload(self, body: JsonObject) -> Iterator[Fault]:
        for template in pod_templates(body, include_missing=True):
            if template.prefix is not None:
                yield from _misplaced(body, template)
                yield from _early_sysctls(template)
                # A patch does not show the workload's update strategy, so do not warn about rolling updates.
                is_patch = "containers" not in object_at(template.body, "spec")
                pods = replace(template, surges=False) if is_patch else template
                for fault in self._template(mentions.namespace_of([body]), pods):
                    yield template.finding(located(fault, template.prefix))

    def _template(self, namespace: str, template: PodTemplate) -> list[Fault]:
        """Return the faults of a pod template's networks annotation. ``namespace`` is "" if it is unknown."""
        pod = template.body
        if (text := object_at(pod, "metadata", "annotations").get(NETWORKS_ANNOTATION)) in (None, ""):
            return []
        if not isinstance(text, str):
            faults = [Fault("networks", f"must be a string, not {shown(text)}; put it in quotes")]
        elif object_at(pod, "spec").get("hostNetwork") is True:
            faults = [ConfigWarning("networks", "ignored, as by Multus, because of hostNetwork")]
        else:
            try:
                faults = self._attachments(text, namespace, template)
            except InvalidConfig as error:
                faults = [_unserved(fault) if isinstance(fault, Unsupported) else fault for fault in error.faults]
        return faults

    def _attachments(self, text: str, namespace: str, template: PodTemplate) -> list[Fault]:
        """Return the warnings about the text of a networks annotation. Raises ``InvalidConfig``."""
        attachments = parse_annotation(text, namespace or "default")
        resolved = {attachment.network: self._resolve(attachment.network, namespace) for attachment in attachments}
        networks = {}
        for name, target in resolved.items():
            network = self._networks[target] if target else None
            if network:
                networks[name] = network

        # The claim can be built only if all of the pod's networks are known.
        if len(networks) == len(resolved):
            sysctls = link_sysctls.of_attachments(object_at(template.body, "spec"), text)
            notes = claim_spec(attachments, networks, "", sysctls).notes
        else:
            notes = tuple(note for attachment in attachments for note in attachment.notes)

        warnings: list[Fault] = [note for note in notes if isinstance(note, ConfigWarning)]
        warnings += self.rules.check_pod(namespace, attachments)
        for index, attachment in enumerate(attachments):
            if self._networks and not resolved[attachment.network]:
                message = self._why_missing(attachment.network, namespace)
                warnings.append(ConfigWarning(f"networks[{index}]", message))
            if message := _repeated_address(template, attachment, networks.get(attachment.network)):
                warnings.append(ConfigWarning(f"networks[{index}]", message))
            for message in filter(None, (not_broadcast(str(address)) for address in attachment.ips)):
                warnings.append(ConfigWarning(f"networks[{index}]", f"{message}; choose another"))
            if message := doubled.shared_mac(template, attachment, networks.get(attachment.network)):
                warnings.append(ConfigWarning(f"networks[{index}]", message))
        warnings += self._other_drivers.warnings(object_at(template.body, "spec"), namespace, networks.values())
        return warnings

    def _resolve(self, name: NetworkName, namespace: str) -> NetworkName | None:
        """Return the definition that a pod means by ``name``, or None. ``namespace`` is the pod's, or "" if unknown.

        An object without a namespace may be applied in any. Such definitions are stored under "default".
        """
        if name in self._networks:
            return name
        if name.name in self._without_namespace:
            return NetworkName("default", name.name)
        if namespace or name.namespace != "default":
            return None
        # Neither the pod nor its annotation names a namespace, so the only definition of that name is meant.
        namesakes = [known for known in self._networks if known.name == name.name]
        return namesakes[0] if len(namesakes) == 1 else None

    def _why_missing(self, name: NetworkName, namespace: str) -> str:
        if name.name in self._pod_networks and all(known.name != name.name for known in self._networks):
            return f"{named_networks.cause(name.name)}; {named_networks.advice(name.name)}"
        is_ambiguous = not namespace and name.namespace == "default"
        if is_ambiguous and any(known.name == name.name for known in self._networks):
            return f"which {name.name} this is depends on the namespace; to check it, {mentions.RENDER_FIRST}"
        return f"{name} is not among the definitions; {self._advice(name)}"

    def _advice(self, name: NetworkName) -> str:
        self._suggestions += 1
        names = {known.name: known for known in self._networks} if self._suggestions <= _SUGGESTIONS else {}
        if not (close := similar_names(name.name, names)):
            return "the pod waits unless the cluster has it"
        meant = NetworkName(name.namespace, close[0]) if close[0] in self._without_namespace else names[close[0]]
        return f"did you mean {meant}?"


def _repeated_address(template: PodTemplate, attachment: Attachment, network: Network | None) -> str:
    """Return the warning for an address that all replicas get, or the old and the new pod of an update, or ""."""
    addresses = list(attachment.ips)
    is_requested = bool(addresses) and network is not None and network.ipam.takes_requests
    if is_requested and template.keeps_old and template.count and not template.has_replicas:
        return template.stalled_rollout(f"the requested address {addresses[0]} on {attachment.network}")
    if network:
        # A DaemonSet on a bridge is exempt: it has one pod per node, and the bridge's network may end at that node.
        is_alone = network.link.plugin == "bridge" and template.per_node
        if is_alone or network.ipam.plugin in ("", "dhcp"):
            return ""
        addresses += [static.address for static in network.ipam.addresses]
    if not (addresses and template.has_replicas):
        return ""
    return (
        f"all replicas ask for the same static address {addresses[0]} on {attachment.network}; to give each its own, "
        "remove it and use an ipam type with a range, such as whereabouts"
    )


def _early_sysctls(template: PodTemplate) -> Iterator[Fault]:
    """Yield a warning for each sysctl of an extra link that stays in the spec of a pod with claims.

    The runtime writes such a sysctl before the link exists.
    """
    spec = object_at(template.body, "spec")
    if not spec.get("resourceClaims"):
        return
    annotation = object_at(template.body, "metadata", "annotations").get(NETWORKS_ANNOTATION)
    moved = link_sysctls.of_attachments(spec, str(annotation)) if annotation else []
    for sysctl in link_sysctls.of_pod(spec):
        if sysctl.is_of_extra_link and sysctl not in moved:
            cause = f"if {sysctl.link} comes from a claim, the pod cannot start: {sysctl.name} is written too early"
            yield ConfigWarning(template.path(link_sysctls.PATH), f"{cause}; set it in {link_sysctls.IN_CLAIM}")


def _misplaced(body: JsonObject, template: PodTemplate) -> Iterator[Fault]:
    """Yield a warning for each networks annotation that is misspelt or in the wrong place."""
    metadata, right_path = object_at(template.body, "metadata"), template.path("metadata.annotations")
    for key in filter(is_misspelt, map(str, object_at(metadata, "annotations"))):
        yield ConfigWarning(f"{right_path}.{key}", f"ignored, as by Multus; did you mean {NETWORKS_ANNOTATION}?")
    if NETWORKS_ANNOTATION in object_at(metadata, "annotations"):
        return

    places = {template.path("metadata.labels"): object_at(metadata, "labels")}
    # Look at the enclosing objects only for known kinds. An unknown controller may pass their annotations on to pods.
    if template.prefix and not template.partial:
        for path, outer in nested_objects(body):
            if right_path.startswith(path):
                places[f"{path}metadata.annotations"] = object_at(outer, "metadata", "annotations")
    for path, keys in places.items():
        if NETWORKS_ANNOTATION in keys:
            yield ConfigWarning(f"{path}.{NETWORKS_ANNOTATION}", f"has no effect here; move it to {right_path}")


def _conflict_warning(conflict: Fault) -> Fault:
    advice = "If these definitions are for different clusters, run the check once for each cluster"
    return ConfigWarning(conflict.path, f"{conflict.message}. {advice}")


def _unserved(fault: Fault) -> Fault:
    """Return an error as a warning, for something that only Dragoman refuses."""
    return ConfigWarning(fault.path, f"{fault.message} (Dragoman cannot serve it)", location=fault.location)
