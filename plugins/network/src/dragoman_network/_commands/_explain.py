"""Lets ``dragoman explain`` speak of a pod's Networks, and not of the objects that they yield."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from dragoman_hookspecs import Cause, ExplainSubject, Fact, InvalidConfig, JsonObject, Origin
from dragoman_kit.claims import device_classes
from dragoman_kit.commands import offers
from dragoman_kit.commands.kinds import ADDRESS_POOLS, DEVICE_CLASSES, NAMESPACES, NETWORKS
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.offers import Lack
from dragoman_kit.wording import similar_names, some
from dragoman_network._commands._in_force import translate_as_stored
from dragoman_network._state import _needs
from dragoman_network._state._status import MANAGER_MISSING, PROGRESSING, READY, remarks
from dragoman_network._state._stored import Stored
from dragoman_network.translate import DRIVER_LABEL, Translation

_LIMIT_PREFIX: Final = "deviceclass.resource.kubernetes.io/"
_STOPS_ALLOCATION: Final = (PROGRESSING, "NotOffered", "Unhealthy", "MtuTooLarge", "FeatureGateOff")
"""The reasons of a Network that has its class, and for which the scheduler may find no device."""
_NOT_APPLIED: Final = ("InvalidSpec", MANAGER_MISSING, "NameTaken", "Refused", "AddressesRefused")


def explain(request: ExplainSubject) -> Iterator[Cause | Origin | Fact]:
    """Yield the origins of the subject's classes, and what its Networks have to do with its being stuck."""
    limits = _limits(request.subject)
    waiting = {name for claim in request.claims if not _is_allocated(claim) for name in device_classes(claim)}
    allocated = {name for claim in request.claims if _is_allocated(claim) for name in device_classes(claim)}
    waiting |= limits.keys() - allocated
    if not (waiting or allocated) or (listed := request.objects.list(DEVICE_CLASSES)) is None:
        return

    classes = {body["metadata"]["name"]: body for body in listed}
    for name in sorted(waiting | allocated):
        if name in classes:
            if not _is_generated(classes[name], request.driver):
                continue
            advice = {"keepClusterRoutes": f"set parameters.keepClusterRoutes: true in network {name}"}
            yield Origin(kind="DeviceClass", name=name, text=f"network {name}", how_to_enable=advice)
            yield from _of_labels(request, Stored(name, {("DeviceClass", name): classes[name]}))
        if request.stuck and (networks := request.objects.list(NETWORKS)) is not None:
            by_name = {body["metadata"]["name"]: body for body in networks}
            if name in by_name:
                yield from _of_network(request, by_name[name], classes.get(name), is_waiting=name in waiting)
            elif name in waiting and name not in classes:
                yield from _missing(name, by_name, classes, is_limit=name in limits)


def _of_network(
    request: ExplainSubject, body: JsonObject, device_class: JsonObject | None, *, is_waiting: bool
) -> Iterator[Cause | Fact]:
    """Yield what a Network has to do with a stuck subject. ``is_waiting``: the subject has no device of it yet."""
    name, has_class = body["metadata"]["name"], device_class is not None
    ready = next((each for each in objects_at(body, "status", "conditions") if each.get("type") == READY), {})
    reason = text_at(ready, "reason")
    if not reason and not has_class and is_waiting:
        yield Cause(
            text=f"no controller has served network {name} yet",
            advice="wait; if it stays so, check that the controller runs, and the chart value plugins.network.enabled",
        )
    elif reason not in ("", READY):
        text = f"network {name} is not ready: {text_at(ready, 'message')}"
        if not has_class:
            is_cause = is_waiting
        elif is_waiting:
            is_cause = reason in _STOPS_ALLOCATION
        else:
            is_cause = reason == "AddressesRefused" and _is_pool_refused(request, name)
        # With groups, the labels of each node say more than the status can.
        has_group_causes = (
            reason == "NotOffered" and object_at(body, "spec").get("groups") and name in request.unmatched
        )
        if is_cause and not has_group_causes:
            first = "wait" if reason == PROGRESSING else "correct that"
            yield Cause(text=text, advice=f"{first}; the pod then starts by itself")
            return
        yield Fact(text=text)

    try:
        selected = Stored(name, {("DeviceClass", name): device_class} if device_class else {}).entries
        network = translate_as_stored(body, request.objects, request.driver, selected)
    except InvalidConfig:
        return  # its class is from an earlier version, which is unknown
    yield from _of_subject(request.subject, network)
    if reason in _NOT_APPLIED:
        return  # The rest is about the written version, which new pods do not get.
    if any(name in device_classes(claim) and _has_parameters(claim, request.driver) for claim in request.claims):
        settable = f"only {some(sorted(network.spec.allowed), 6)}" if network.spec.allowed else "no parameter"
        yield Fact(text=f"network {name} lets a claim change {settable}; its field allowed decides that")
    if is_waiting:
        yield from _of_nodes(request, network)


def _is_pool_refused(request: ExplainSubject, name: str) -> bool:
    """Return whether the ranges in force are refused, and not just those of an edit."""
    pools = (body for body in request.objects.list(ADDRESS_POOLS) or () if body["metadata"]["name"] == name)
    conditions = objects_at(next(pools, None), "status", "conditions")
    return any((each.get("type"), each.get("status")) == (READY, "False") for each in conditions)


def _of_subject(subject: JsonObject, network: Translation) -> Iterator[Cause]:
    """Yield the reasons for which a node refuses the subject."""
    name, spec, namespace = network.name, network.spec, text_at(subject, "metadata", "namespace")
    if spec.namespaces and not spec.namespace_selector and namespace and namespace not in spec.namespaces:
        yield Cause(
            text=f"network {name} is only for the namespace {some(spec.namespaces)}, not for {namespace}",
            advice=f"use another network, or add {namespace} to its namespaces and recreate the pod",
        )

    # On a shared parent, the containers get one link. A device for vfio has no interface whose name could collide.
    is_vfio = "vfio-pci" in (spec.parameters.get("driver"), spec.entry.get("driver"))
    has_names_apart = is_vfio or "{n}" in spec.pod_if_name
    if not (network.links[0].is_shared or has_names_apart) and (containers := _limits(subject)[name]) > 1:
        interface = spec.pod_if_name or name
        yield Cause(
            text=f"{containers} containers have the limit of network {name}, so {containers} links would be "
            f"named {interface}",
            advice="keep the limit on one container, because all containers of a pod see its links",
        )


def _of_labels(request: ExplainSubject, stored: Stored) -> Iterator[Cause | Fact]:
    """Yield that the Network's selector keeps the subject's namespace out, or that this is unknown."""
    name, namespace = stored.name, text_at(request.subject, "metadata", "namespace")
    access = NamespaceAccess.of(stored.parameters)
    is_prepared = any(
        objects_at(claim, "status", "devices") for claim in request.claims if name in device_classes(claim)
    )
    if is_prepared or access is None or not access.needs_labels(namespace):
        return

    text = f"network {name} is only for these namespaces: {access}"
    body = next(
        (each for each in request.objects.list(NAMESPACES) or () if each["metadata"]["name"] == namespace), None
    )
    if body is None:
        yield Fact(text=f"{text}; the labels of namespace {namespace} are unknown here")
    elif not access.admits(namespace, object_at(body, "metadata", "labels")):
        yield Cause(
            text=f"{text}, and {namespace} is not one of them",
            advice=f"use another network, or have namespace {namespace} labelled; the pod then starts by itself",
        )


def _of_nodes(request: ExplainSubject, network: Translation) -> Iterator[Cause | Fact]:
    """Yield why the nodes on which the subject finds no device have none, and which links other nodes keep."""
    survey, spec = offers.survey(request.nearby, request.driver), network.spec
    rest = set(request.unmatched.get(network.name, ()))
    if rest and (spec.node_selector or spec.groups):
        labels = survey.nodes.labels or {}
        nodes_by_cause = defaultdict(list)
        for node in sorted(rest & labels.keys()):
            if why := _why_unselected(network, labels[node]):
                nodes_by_cause[why].append(node)
                rest.remove(node)
        yield from (_not_offered(network, names, why) for why, names in nodes_by_cause.items())

    for link in network.links:
        need = _needs.of_link(link).need
        if not (rest or need.host_use_entry):
            continue
        diagnosis = survey.diagnose(need)
        for absence in diagnosis.absences:
            if absence.lack is not Lack.UNKNOWN and (part := absence.among(rest)):
                rest.difference_update(part.nodes)
                yield _not_offered(network, part.nodes, part.why, part.advice)
        yield from (Fact(text=f"network {network.name}: {remark}") for remark in remarks(link, diagnosis))


def _not_offered(network: Translation, nodes: Sequence[str], why: str, advice: str = "") -> Cause:
    return Cause(
        text=f"network {network.name} is not offered on node {some(nodes)}: {why}",
        advice=f"{advice or 'correct that'}, or let the pod run on a node that offers it",
        nodes=list(nodes),
    )


def _why_unselected(network: Translation, labels: Mapping[str, str]) -> str:
    """Return why a node with these labels is not meant to offer the Network, or ""."""
    spec = network.spec
    if spec.node_selector and not spec.node_selector.matches(labels):
        return "its nodeSelector does not match"
    if any(not link.nodes or link.nodes.matches(labels) for link in network.links):
        return ""
    key, value = spec.group_by, labels.get(spec.group_by)
    return f"it lacks the label {key}" if value is None else f"its label {key}={value} is in none of the groups"


def _missing(
    name: str, networks: Mapping[str, JsonObject], classes: Mapping[str, JsonObject], *, is_limit: bool
) -> Iterator[Cause]:
    """Yield that nothing has this name. A claim may well mean a class, so it needs a Network with a similar name."""
    similar = similar_names(name, sorted({*networks, *classes}), cutoff=0.6)
    if (is_limit and networks) or (similar and similar[0] in networks):
        hint = f"; did you mean {similar[0]}?" if similar else ""
        yield Cause(text=f"there is no Network or DeviceClass {name}{hint}", advice="correct the name, or create it")


def _limits(subject: JsonObject) -> Counter[str]:
    """Count the containers that ask for devices of each class at the same time. Others reuse those devices."""
    starters = objects_at(subject, "spec", "initContainers")
    sidecars = [container for container in starters if container.get("restartPolicy") == "Always"]
    lasting = (*sidecars, *objects_at(subject, "spec", "containers"))
    counts = Counter(name for container in lasting for name in _limits_of(container))
    return counts | Counter({name for container in starters for name in _limits_of(container)})


def _limits_of(container: JsonObject) -> Iterator[str]:
    for resource, amount in object_at(container, "resources", "limits").items():
        if resource.startswith(_LIMIT_PREFIX) and str(amount) != "0":
            yield resource.removeprefix(_LIMIT_PREFIX)


def _has_parameters(claim: JsonObject, driver: str) -> bool:
    return any(text_at(each, "opaque", "driver") == driver for each in objects_at(claim, "spec", "devices", "config"))


def _is_allocated(claim: JsonObject) -> bool:
    return bool(object_at(claim, "status", "allocation"))


def _is_generated(device_class: JsonObject, driver: str) -> bool:
    is_ours = text_at(device_class, "metadata", "labels", DRIVER_LABEL) == driver
    return is_ours and bool(annotation(device_class, NETWORK_ANNOTATION))
