"""Reads a MultiNetworkPolicy object into a ``Policy``, the form in which it is enforced.

The API server checks little of such an object, and a mistake in it must not open a pod. So reading never fails: it
records the mistakes, and leaves out the rules that they affect.

A policy *isolates* the pods that it selects in a direction: only what its rules or another policy's allow may then
pass. Its annotations name the *networks* that it is for, as Multus definitions, Networks or DeviceClasses.
"""

import contextlib
import enum
from collections.abc import Callable, Iterator, Mapping, Set
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, rules
from dragoman_kit import schema
from dragoman_kit.json_access import object_at
from dragoman_kit.labels import LabelSelector
from dragoman_policy import _spec
from dragoman_policy._names import (
    EVERY_LINK,
    FOR_CLASSES,
    FOR_DEFINITIONS,
    class_network,
    covers,
    is_definition,
    is_network_object,
    network_object,
    short_name,
)
from dragoman_policy._peers import PodQuery
from dragoman_policy._ranges import ADDRESS_TYPES, Ranges, Span, merged

_ANNOTATIONS = (FOR_DEFINITIONS, FOR_CLASSES)


class Direction(enum.StrEnum):
    """Who opens the connection: a peer, or the selected pod."""

    INGRESS = "ingress"
    EGRESS = "egress"


@dataclass(frozen=True, kw_only=True)
class Rule:
    """One valid entry of a policy's ``ingress`` or ``egress``."""

    index: int
    """Its position in that list."""
    peers: tuple[_spec.Peer, ...]
    """Empty means all peers."""
    ports: tuple[_spec.Port, ...]
    """Empty means all ports."""

    @cached_property
    def blocks(self) -> Mapping[int, Ranges]:
        """The addresses of all its ``ipBlock`` peers, by IP version."""
        by_version: dict[int, list[Span]] = {}
        for peer in self.peers:
            if peer.ip_block:
                version, spans = peer.ip_block.spans()
                by_version.setdefault(version, []).extend(spans)

        blocks = {version: Ranges(ADDRESS_TYPES[version], merged(spans)) for version, spans in by_version.items()}
        return {version: ranges for version, ranges in blocks.items() if ranges.spans}


@dataclass(frozen=True, slots=True, kw_only=True)
class Policy:
    """A MultiNetworkPolicy as it is enforced."""

    namespace: str
    name: str
    uid: str
    networks: frozenset[str]
    """The networks that its annotations name."""
    has_malformed_network: bool = False
    """Whether an annotation has a mistake, so that the policy may be meant for any other network too."""
    selector: LabelSelector
    """Its ``podSelector``."""
    rules: Mapping[Direction, tuple[Rule, ...]]
    """The valid rules. It has a key only for the directions that the policy isolates."""
    faults: tuple[Fault, ...] = ()
    """Its mistakes.

    A rule with a mistake is left out. If the mistake is elsewhere in the spec, the policy has no rules, and isolates
    every pod that it may have meant.
    """

    @property
    def key(self) -> str:
        """``namespace/name``."""
        return f"{self.namespace}/{self.name}"

    @property
    def subjects(self) -> PodQuery:
        """The pods that it selects."""
        return PodQuery(networks=self.networks, namespace=self.namespace, pods=self.selector)

    @property
    def written_networks(self) -> list[str]:
        """One network for each name in its annotations, sorted. A bare name appears as its definition."""
        return sorted(name for name in self.networks if name != EVERY_LINK and not is_network_object(name))

    def is_bare(self, network: str) -> bool:
        """Return whether a definition is named without its namespace, so that a Network of that name matches too."""
        name = short_name(network)
        return network == f"{self.namespace}/{name}" and network_object(name) in self.networks

    def meanings(self, network: str) -> tuple[str, ...]:
        """Return the networks that one of ``written_networks`` can stand for."""
        if is_definition(network) and not self.is_bare(network):
            return (network,)
        return network, network_object(short_name(network))

    def holds_back(self, may_exist: Callable[[str], bool]) -> bool:
        """Return whether it protects no link by mistake, so that the pods that it selects must not join a Network.

        That is so if it names no network, or only Networks and classes that do not exist. A bare name counts as a
        Network's, unless its definition exists. ``may_exist`` is false only for a network that is known to be missing.
        """
        if self.has_malformed_network or EVERY_LINK in self.networks:
            return False
        written = self.written_networks
        if any(is_definition(network) and not self.is_bare(network) for network in written):
            return False
        return not any(may_exist(meaning) for network in written for meaning in self.meanings(network))

    def on(self, networks: Set[str]) -> Policy | None:
        """Return the policy as it applies to a link of these networks, or None if it does not apply.

        With ``policy-for: "lan, wan backup"``, a link of ``lan`` gets the rules. Every other link is isolated.
        """
        if covers(self.networks, networks):
            return self
        if self.has_malformed_network:
            return replace(self, networks=frozenset(), rules=dict.fromkeys(self.rules, ()))
        return None


def trimmed(body: JsonObject) -> JsonObject:
    """Return the parts of an object that ``read_policy`` reads."""
    metadata = object_at(body, "metadata")
    annotations = object_at(metadata, "annotations")
    kept: JsonObject = {key: metadata[key] for key in ("namespace", "name", "uid") if key in metadata}
    kept["annotations"] = {key: annotations[key] for key in _ANNOTATIONS if key in annotations}
    return {"metadata": kept, "spec": body.get("spec")}


def read_policy(body: JsonObject) -> Policy:
    """Read a MultiNetworkPolicy object, valid or not."""
    metadata = object_at(body, "metadata")
    faults: list[Fault] = []
    namespace = str(metadata.get("namespace") or "default")
    annotations = object_at(metadata, "annotations")
    networks = frozenset(_networks(annotations, namespace, faults))
    if not (networks or faults):
        faults += [Fault(_path(key), "names no network") for key in _ANNOTATIONS if key in annotations]
    has_malformed_network = bool(faults)

    data = _without_nulls({} if body.get("spec") is None else body["spec"])
    try:
        spec = _read_spec(data)
    except InvalidConfig as error:
        faults += error.faults
        spec = _spec_without_rules(object_at(data))

    isolated = {Direction(policy_type.lower()) for policy_type in spec.policy_types}
    # Kubernetes' default for a policy without policyTypes.
    if not isolated:
        isolated = {Direction.INGRESS, Direction.EGRESS} if spec.egress else {Direction.INGRESS}

    # Both directions are decoded, so that the mistakes in unused rules are recorded too.
    valid_rules = {direction: tuple(_rules(direction, spec, faults)) for direction in Direction}
    return Policy(
        namespace=namespace,
        name=str(metadata.get("name", "")),
        uid=str(metadata.get("uid", "")),
        networks=networks,
        has_malformed_network=has_malformed_network,
        selector=spec.pod_selector,
        rules={direction: valid_rules[direction] for direction in Direction if direction in isolated},
        faults=tuple(faults),
    )


def _read_spec(data: Any) -> _spec.Spec:
    """Decode a spec, but not its rules, which can be large and are decoded later. Raises ``InvalidConfig``."""
    members = object_at(data)
    lists: dict[str, Any] = {key: tuple(members[key]) for key in Direction if isinstance(members.get(key), list)}
    rest = {key: value for key, value in members.items() if key not in lists} if lists else data
    return replace(schema.decode(_spec.Spec, rest, "spec"), **lists)


def _spec_without_rules(data: JsonObject) -> _spec.Spec:
    """Return the replacement for an invalid spec.

    It has no rules. It selects at least the pods, and isolates at least the directions, that ``data`` may have meant.
    """
    # Take the narrowest selector that is valid: the whole podSelector, else its matchLabels, else all pods. The wider
    # one is tried first, and the narrower one overwrites it.
    selector = LabelSelector()
    only_labels = {"matchLabels": object_at(data, "podSelector").get("matchLabels", {})}
    for attempt in (only_labels, data.get("podSelector", {})):
        with contextlib.suppress(InvalidConfig):
            selector = schema.decode(LabelSelector, attempt)

    default_types = ["Ingress", "Egress"] if data.get("egress") else ["Ingress"]
    try:
        types = schema.decode(_spec.Spec, {"policyTypes": data.get("policyTypes") or default_types}).policy_types
    except InvalidConfig:
        types = ("Ingress", "Egress")
    return _spec.Spec(pod_selector=selector, policy_types=types)


def _rules(direction: Direction, spec: _spec.Spec, faults: list[Fault]) -> Iterator[Rule]:
    """Yield the valid rules of a direction, and add the mistakes of the others to ``faults``."""
    for index, entry in enumerate(spec.ingress if direction is Direction.INGRESS else spec.egress):
        path = f"spec.{direction}[{index}]"
        try:
            if direction is Direction.INGRESS:
                ingress = schema.decode(_spec.IngressRule, entry, path)
                yield Rule(index=index, peers=ingress.from_, ports=ingress.ports)
            else:
                egress = schema.decode(_spec.EgressRule, entry, path)
                yield Rule(index=index, peers=egress.to, ports=egress.ports)
        except InvalidConfig as error:
            faults += error.faults


def _networks(annotations: JsonObject, namespace: str, faults: list[Fault]) -> Iterator[str]:
    """Yield the networks that a policy's annotations name, and add invalid entries to ``faults``."""
    for key in _ANNOTATIONS:
        path = _path(key)
        text = annotations.get(key) or ""
        if not isinstance(text, str):
            faults.append(Fault(path, 'must be text, with commas between the names, such as "storage,backup"'))
            continue

        for entry in filter(None, map(str.strip, text.split(","))):
            # The checks of ``rules`` return an error message, so a valid name gives a false result.
            if key == FOR_CLASSES and entry == EVERY_LINK:
                yield EVERY_LINK
            elif key == FOR_CLASSES and not rules.dns_subdomain(entry):
                yield class_network(entry)
            elif key == FOR_DEFINITIONS and (definition := _definition(entry, namespace)):
                yield definition
                if "/" not in entry:
                    yield network_object(entry)
            elif entry == EVERY_LINK:
                faults.append(Fault(path, f"{entry!r} works only in the annotation {FOR_CLASSES}"))
            else:
                form = "a DeviceClass's name" if key == FOR_CLASSES else "a definition's name or namespace/name"
                faults.append(Fault(path, f"{entry[:64]!r} is not {form}"))


def _path(annotation: str) -> str:
    return schema.dotted(("metadata", "annotations", annotation))


def _definition(entry: str, own_namespace: str) -> str:
    """Return a definition's name as ``namespace/name``, or "" if it is invalid."""
    namespace, slash, name = map(str.strip, entry.rpartition("/"))
    # The checks of ``rules`` return an error message, so a true result means an invalid name.
    if rules.dns_subdomain(name) or (slash and rules.dns_label(namespace)):
        return ""
    return f"{namespace or own_namespace}/{name}"


def _without_nulls(value: Any, depth: int = 12) -> Any:
    """Remove the keys whose value is null, as the API server does. No valid spec is deeper than ``depth``."""
    if depth and isinstance(value, dict):
        return {key: _without_nulls(item, depth - 1) for key, item in value.items() if item is not None}
    if depth and isinstance(value, list):
        return [_without_nulls(item, depth - 1) for item in value]
    return value
