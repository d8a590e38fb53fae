"""Checks Networks, and the pods and quotas that use them, for ``dragoman config check``.

The command checks the objects that a Network yields by the rules of its manager and of the address provider.
"""

import contextlib
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Final

from dragoman_allocator import quantity
from dragoman_allocator.errors import InvalidInput
from dragoman_hookspecs import (
    ConfigWarning,
    DeviceManager,
    Fault,
    GeneratedObject,
    InvalidConfig,
    JsonObject,
    ObjectGenerator,
    ObjectReader,
    Reference,
    RegisterChecks,
)
from dragoman_kit.commands import kinds, offers
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.offers import Wanted
from dragoman_kit.schema import dotted, unknown_key
from dragoman_kit.wording import similar_names
from dragoman_network._commands import _failover, _surroundings
from dragoman_network._commands._in_force import entries_in_force, translate_as_stored
from dragoman_network._state import _needs
from dragoman_network._translation import _managers, _paths
from dragoman_network.spec import KIND
from dragoman_network.translate import translate

_OBJECT_KEYS: Final = ("apiVersion", "kind", "metadata", "spec", "status")
_LIMIT_DOMAIN: Final = "deviceclass.resource.kubernetes.io"
_CLAIM_QUOTA: Final = ".deviceclass.resource.k8s.io/devices"
"""After a class's name: the quota that counts its devices, whether pods ask by a claim or by a limit."""
_TARGETS: Final = (KIND, kinds.DEVICE_CLASSES.kind)


def register(request: RegisterChecks) -> None:
    """Register the checks and the references."""
    generate = partial(_generate, request.managers)
    request.add_generator(ObjectGenerator(kind=NETWORKS, annotation=NETWORK_ANNOTATION, generate=generate))
    request.add(NETWORKS.api_version, KIND, lambda networks: map(_ignored_namespace, networks))
    request.add(NETWORKS.api_version, KIND, lambda networks: map(_failover.warnings, networks))
    _surroundings.register(request)
    offers.add_check(request, partial(request.add, NETWORKS.api_version, KIND), _wanted)
    request.add("*", "*", lambda workloads: map(_misspelt_limits, workloads))
    request.add("*", "*", lambda workloads: map(_ineffective_limits, workloads))
    request.add_matching(r"deviceclass\.resource\.kubernetes\.io/", lambda bodies: map(_ineffective_quotas, bodies))
    for find in (_network_references, _limit_references, _quota_references):
        request.add_references(find)


def _generate(managers: Mapping[str, DeviceManager], body: JsonObject, driver: str) -> list[GeneratedObject]:
    faults = [Fault(key, unknown_key(key, _OBJECT_KEYS)) for key in body if key not in _OBJECT_KEYS]
    if not text_at(body, "metadata", "name"):
        faults.append(Fault("metadata.name", "is required, and must be a string"))
    if faults:
        raise InvalidConfig(faults)

    network = translate(body, driver, entry_list=_managers.named_list(body, managers))
    if faults := list(_managers.faults(network.spec, managers)):
        raise InvalidConfig(faults)
    return [
        GeneratedObject(
            body=manifest,
            source_path=partial(_paths.source_path, network.spec, manifest["kind"]),
            manager=network.spec.type if manifest["kind"] == "DeviceClass" else "",
        )
        for manifest in network.objects
    ]


def _wanted(networks: Sequence[JsonObject], objects: ObjectReader, driver: str) -> Iterator[list[Wanted]]:
    selected = entries_in_force(objects, driver)
    for body in networks:
        try:
            network = translate_as_stored(body, objects, driver, selected[text_at(body, "metadata", "name")])
            yield [_needs.of_link(link) for link in network.links]
        except InvalidConfig:
            yield []  # The generator reports that.


def _ignored_namespace(network: JsonObject) -> Iterator[Fault]:
    """Report ``metadata.namespace``, which a cluster drops. It is an error if it leaves the Network open to all."""
    if not (namespace := text_at(network, "metadata", "namespace")):
        return
    spec, ignored = object_at(network, "spec"), "is ignored, because a Network is cluster-scoped"
    is_patch = "type" not in spec
    if is_patch or spec.keys() & {"namespaces", "namespaceSelector"}:
        yield ConfigWarning(
            "metadata.namespace", f"{ignored}; remove it (spec.namespaces limits who may use a Network)"
        )
    else:
        advice = f"remove it, and to keep other namespaces out, write spec.namespaces: [{namespace}]"
        yield Fault("metadata.namespace", f"{ignored}, so every namespace may use it; {advice}")


def _network_references(body: JsonObject) -> Iterator[Reference]:
    if (body.get("apiVersion"), body.get("kind")) != (NETWORKS.api_version, KIND):
        return
    for index, name in enumerate(list_at(body, "spec", "namespaces")):
        yield Reference(path=f"spec.namespaces[{index}]", name=str(name), kinds=("Namespace",))
    pool = text_at(body, "spec", "parameters", "addressFrom", "pool")
    yield Reference(path="spec.parameters.addressFrom.pool", name=pool, kinds=(kinds.ADDRESS_POOLS.kind,))


def _resources(body: JsonObject) -> Iterator[tuple[str, str, JsonObject]]:
    """Yield the path and the name of each resource that a workload asks for, with its container's ``resources``.

    For a class's own resource, Kubernetes also accepts a request without a limit.
    """
    for template in pod_templates(body):
        for field in ("initContainers", "containers"):
            for index, container in enumerate(objects_at(template.body, "spec", field)):
                resources = object_at(container, "resources")
                sections = {key: part for part in ("requests", "limits") for key in object_at(resources, part)}
                for resource, section in sections.items():
                    path = dotted(("spec", field, index, "resources", section, resource))
                    yield template.path(path), str(resource), resources


def _limits(body: JsonObject) -> Iterator[tuple[str, str, str]]:
    """Yield the path, the domain and the name of each extended resource that a workload asks for."""
    for path, resource, _ in _resources(body):
        domain, _, name = resource.partition("/")
        if name:
            yield path, domain, name


def _ineffective_limits(workload: JsonObject) -> Iterator[Fault]:
    """Yield a warning for each amount that Kubernetes accepts, and that gives the pod no link."""
    for path, resource, resources in _resources(workload):
        if not resource.startswith(f"{_LIMIT_DOMAIN}/"):
            continue
        limit = object_at(resources, "limits").get(resource)
        with contextlib.suppress(InvalidInput):  # The check of the pod reports that.
            requested = quantity.parse(object_at(resources, "requests").get(resource, limit))
            if requested != quantity.parse(requested.units):
                yield ConfigWarning(path, "a pod with a fraction of a link never starts; write a whole number")
            elif not requested.units and quantity.parse(limit).units:
                yield ConfigWarning(path, "gives no link, because its request is 0; remove the request")


def _limit_references(body: JsonObject) -> Iterator[Reference]:
    for path, domain, name in _limits(body):
        if domain == _LIMIT_DOMAIN:
            yield Reference(path=path, name=name, kinds=_TARGETS)


def _misspelt_limits(workload: JsonObject) -> Iterator[Fault]:
    for path, domain, name in _limits(workload):
        if domain != _LIMIT_DOMAIN and similar_names(domain, [_LIMIT_DOMAIN], cutoff=0.8):
            yield ConfigWarning(path, f"no Network or class provides this; did you mean {_LIMIT_DOMAIN}/{name}?")


def _quota_keys(body: JsonObject) -> Iterator[tuple[str, str]]:
    """Yield the path and the text of each key of a ResourceQuota."""
    if body.get("kind") == "ResourceQuota":
        yield from ((dotted(("spec", "hard", key)), str(key)) for key in object_at(body, "spec", "hard"))


def _quota_references(body: JsonObject) -> Iterator[Reference]:
    for path, key in _quota_keys(body):
        name = key.removesuffix(_CLAIM_QUOTA).removeprefix(f"requests.{_LIMIT_DOMAIN}/")
        if name != key:
            yield Reference(path=path, name=name, kinds=_TARGETS, effect="the quota limits nothing")


def _ineffective_quotas(body: JsonObject) -> Iterator[Fault]:
    """Yield a warning for a key that is written like a pod's limit. Kubernetes counts only requests of such names."""
    for path, key in _quota_keys(body):
        domain, _, name = key.partition("/")
        if domain.removeprefix("limits.") == _LIMIT_DOMAIN:
            yield ConfigWarning(path, f"limits nothing; write {name}{_CLAIM_QUOTA}")
