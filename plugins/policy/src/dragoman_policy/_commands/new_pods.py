"""Finds the workloads whose next pods policy or the source check would refuse, for ``dragoman config check``.

The findings are warnings, because a manifest shows neither the kind of a link nor what a webhook will change.
"""

import contextlib
import json
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_kit.commands.workloads import PodTemplate
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.wording import some
from dragoman_policy import _bypass, _findings
from dragoman_policy._names import KIND, class_network, covers, is_network_object, networks_of
from dragoman_policy._policy import Policy
from dragoman_policy._source_check.parameters import TYPE

_ANNOTATIONS: Final = ("k8s.v1.cni.cncf.io/networks", "multus.dragoman.dev/networks")
_LIMIT_PREFIX: Final = "deviceclass.resource.kubernetes.io/"


class _Class(NamedTuple):
    networks: frozenset[str]
    parameters: Sequence[JsonObject]


class NewPods:
    """The classes, claims and templates of the input, against which pod templates are checked."""

    def __init__(self) -> None:
        self._classes: dict[str, _Class] = {}
        """By each of the class's network names."""
        self._devices: dict[tuple[str, str, str], JsonObject] = {}
        """The ``devices`` of each claim and template, by its kind, namespace and name."""

    def add(self, body: JsonObject) -> None:
        """Keep a DeviceClass, ResourceClaim or ResourceClaimTemplate."""
        kind, name = text_at(body, "kind"), text_at(body, "metadata", "name")
        if kind == "DeviceClass":
            parameters = _parameters(object_at(body, "spec"))
            reported = [text_at(entry, "reportAs", "name") for entry in parameters if "reportAs" in entry]
            is_of_network = text_at(body, "metadata", "annotations", NETWORK_ANNOTATION) == name
            networks = networks_of(name, reported[-1] if reported else "", is_of_network=is_of_network)
            self._classes |= dict.fromkeys(networks, _Class(networks, parameters))
        else:
            devices = object_at(body, "spec", "devices") or object_at(body, "spec", "spec", "devices")
            self._devices[kind, text_at(body, "metadata", "namespace") or "default", name] = devices

    def add_network(self, name: str) -> None:
        """Keep a Network, unless the input has its class."""
        networks = networks_of(name, "", is_of_network=True)
        for network in networks:
            self._classes.setdefault(network, _Class(networks, ()))

    def serves(self, network: str) -> bool:
        """Return whether a class or Network of the input provides a network."""
        return network in self._classes

    def held_back(self, template: PodTemplate, namespace: str, holding: Sequence[Policy]) -> Iterator[Fault]:
        """Yield a warning for each of the namespace's ``holding`` policies that keeps the pods off a Network."""
        labels = {key: str(value) for key, value in object_at(template.body, "metadata", "labels").items()}
        classes = filter(None, (self._classes.get(network) for network, _ in self._links(template.body, namespace)))
        if holding and any(is_network_object(network) for known in classes for network in known.networks):
            for policy in holding:
                if policy.selector.matches(labels):
                    text = f"a new pod would wait: {_findings.held_pod(policy)}; {_findings.release_advice(policy)}"
                    yield ConfigWarning(template.spec_path, text)

    def warnings(self, template: PodTemplate, namespace: str, policies: Sequence[Policy]) -> Iterator[Fault]:
        """Yield why the template's pods would wait. ``policies`` are those of the namespace that refuse a bypass."""
        pod = {"metadata": object_at(template.body, "metadata"), "spec": object_at(template.body, "spec")}
        labels = {key: str(value) for key, value in object_at(pod, "metadata", "labels").items()}
        selecting = [policy for policy in policies if policy.selector.matches(labels)]

        for network, own_parameters in self._links(pod, namespace):
            networks, parameters = self._classes.get(network) or _Class(frozenset({network}), ())
            names = sorted(policy.name for policy in selecting if covers(policy.networks, networks))
            if names and (bypass := _bypass.of_new_pod(pod)):
                text = f"the pod would wait: it is selected by {KIND} {some(names)}, but {bypass}"
                advice = "change the pod, or set the chart value plugins.policy.unenforceable to report"
                yield ConfigWarning(template.spec_path, f"{text}; {advice}")
            if _minds_net_raw([*parameters, *own_parameters]) and (net_raw := _bypass.raw_sockets(pod)):
                text = f"the pod would wait, unless its link is a bridge port: it has the source check, but {net_raw}"
                yield ConfigWarning(template.spec_path, f"{text}; list NET_RAW under securityContext.capabilities.drop")

    def _links(self, pod: JsonObject, namespace: str) -> Iterator[tuple[str, Sequence[JsonObject]]]:
        """Yield the network of each link that a pod may get, with the parameters of its claim."""
        for reference in objects_at(pod, "spec", "resourceClaims"):
            if name := text_at(reference, "resourceClaimName"):
                key = ("ResourceClaim", namespace, name)
            else:
                key = ("ResourceClaimTemplate", namespace, text_at(reference, "resourceClaimTemplateName"))
            devices = self._devices.get(key, {})
            for request, device_class in requested_classes(devices):
                yield class_network(device_class), _parameters(devices, request)
        yield from ((class_network(name), ()) for name in limited_classes(pod))

        # Only a definition that Dragoman serves has a class.
        for annotation in _ANNOTATIONS:
            for definition in _definitions(text_at(pod, "metadata", "annotations", annotation), namespace):
                if definition in self._classes:
                    yield definition, ()


def requested_classes(devices: JsonObject) -> Iterator[tuple[str, str]]:
    """Yield the name of each request in a claim's ``devices``, with each class that it may use."""
    for request in objects_at(devices, "requests"):
        for choice in objects_at(request, "firstAvailable") or [object_at(request, "exactly")]:
            yield text_at(request, "name"), text_at(choice, "deviceClassName")


def limited_classes(pod: JsonObject) -> Iterator[str]:
    """Yield the classes that a pod's containers ask for by a limit."""
    for container in (*objects_at(pod, "spec", "initContainers"), *objects_at(pod, "spec", "containers")):
        for resource, count in object_at(container, "resources", "limits").items():
            if resource.startswith(_LIMIT_PREFIX) and str(count) != "0":
                yield resource.removeprefix(_LIMIT_PREFIX)


def _parameters(owner: JsonObject, request: str = "") -> list[JsonObject]:
    """Return the parameters in the ``config`` of a class, or in that of a claim for one of its requests."""
    found = []
    for entry in objects_at(owner, "config"):
        requests = [str(name).partition("/")[0] for name in list_at(entry, "requests")]
        if not requests or request in requests:
            found.append(object_at(entry, "opaque", "parameters"))
    return found


def _minds_net_raw(parameters: Sequence[JsonObject]) -> bool:
    """Return whether the parameters turn the source check on, and leave ``netRaw`` at its default."""
    checks = [object_at(entry, "linkPlugins").get(TYPE) for entry in parameters]
    enabled = [check for check in checks if isinstance(check, dict)]
    return bool(enabled) and all(check.get("netRaw") is None for check in enabled)


def _definitions(annotation: str, namespace: str) -> Iterator[str]:
    """Yield ``namespace/name`` of each network in Multus's annotation, in either of its two forms."""
    if annotation.lstrip().startswith("["):
        with contextlib.suppress(ValueError, RecursionError):
            for entry in objects_at(json.loads(annotation)):
                yield f"{text_at(entry, 'namespace') or namespace}/{text_at(entry, 'name')}"
        return
    for text in filter(None, map(str.strip, annotation.split(","))):
        name = text.partition("@")[0]
        yield name if "/" in name else f"{namespace}/{name}"
