"""Finds the devices, classes and pods that a change concerns, for ``dragoman config diff``.

Most nodes publish the same devices, apart from attributes that nothing selects by. So a device is reduced to its
*shape*, the JSON of what matters here, and selectors run once for each shape.

A ``Transition`` predicts each device's fate under a node's new settings: the *forms* that it may have afterwards, such
as with another ``pool`` attribute, and whether it may be withdrawn.
"""

import functools
import json
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman.model.claims.claim import AllocationResult, Claim
from dragoman.model.claims.parameters import merge
from dragoman_allocator.cel import CompileError, Environment, EvaluationError
from dragoman_allocator.cel.reads import Selection
from dragoman_allocator.decode import read as read_struct
from dragoman_allocator.features import NEWEST, Features
from dragoman_allocator.objects import Device
from dragoman_check._diff.devices import READ_ATTRIBUTES, Transition, attribute
from dragoman_check._diff.nodes import Labels
from dragoman_hookspecs import Consequence, InvalidConfig, JsonObject
from dragoman_kit.commands import kinds
from dragoman_kit.commands.namespace_change import NamespaceChange
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.networks import NETWORK_ANNOTATION

type Shapes = Mapping[str, str]
"""The shape of each of a node's devices, by device name."""


class Classes:
    """The DeviceClasses, either now or after the change. ``selecting(shape)`` returns those that select a device."""

    def __init__(self, bodies: Mapping[str, JsonObject], driver: str) -> None:
        self.expressions = {
            name: [text_at(selector, "cel", "expression") for selector in objects_at(body, "spec", "selectors")]
            for name, body in bodies.items()
        }
        self.selecting = functools.cache(self._selecting)
        self._selections = {name: Selection(expressions, driver) for name, expressions in self.expressions.items()}
        self._driver = driver
        self._compile = functools.cache(Environment(Features.of("all", NEWEST)).compile)

    def may_select(self, name: str, known: Mapping[str, str]) -> bool:
        """Return whether a class may select a device with these attributes."""
        return name in self._selections and self._selections[name].allows(known)

    def _selecting(self, shape: str) -> frozenset[str]:
        device = read_struct(Device, shape)
        return frozenset(name for name, expressions in self.expressions.items() if self._holds(expressions, device))

    def _holds(self, expressions: Sequence[str], device: Device) -> bool:
        try:
            return all(self._compile(expression).evaluate(self._driver, device) for expression in expressions)
        except CompileError, EvaluationError:
            return False


def published(slices: Iterable[JsonObject], classes: Sequence[Classes], driver: str) -> dict[str, Shapes]:
    """Return the shapes of each node's devices, from the newest generation of its slices."""
    # An attribute matters if the forecast reads it, or if its name occurs anywhere in the text of a class's selector.
    selectors = json.dumps([group.expressions for group in classes])
    matters = functools.cache(lambda name: name in READ_ATTRIBUTES or name.rpartition("/")[2] in selectors)

    generations: dict[str, dict[int, dict[str, str]]] = defaultdict(dict)
    for body in slices:
        pool = body["spec"]["pool"]
        shapes = generations[pool["name"]].setdefault(pool.get("generation", 0), {})
        for device in objects_at(body, "spec", "devices"):
            bare = {name.removeprefix(f"{driver}/"): value for name, value in object_at(device, "attributes").items()}
            shape: JsonObject = {key: device[key] for key in ("capacity", "allowMultipleAllocations") if key in device}
            shape["attributes"] = {name: value for name, value in bare.items() if matters(name)}
            shapes[sys.intern(device["name"])] = sys.intern(json.dumps(shape, sort_keys=True))
    return {node: by_generation[max(by_generation)] for node, by_generation in generations.items()}


@dataclass(slots=True, eq=False)
class Impact:
    """What becomes of one node's devices, and of the classes that select them. Both are listed by name."""

    withdrawn: list[str] = field(default_factory=list)
    """The devices that are no longer offered."""
    moved: dict[str, str] = field(default_factory=dict)
    """The new pool of each device that changes its pool."""
    undecided: list[str] = field(default_factory=list)
    """The devices of which only the node can know whether they stay, and in which pool."""
    served: set[str] = field(default_factory=set)
    """The classes that select a device now."""
    lost: dict[str, frozenset[str]] = field(default_factory=dict)
    """By device, the classes that no longer select it."""
    emptied: dict[str, bool] = field(default_factory=dict)
    """The classes that keep no device, and whether each may get new ones."""
    at_risk: set[str] = field(default_factory=set)
    """The classes that may keep no device."""


def impacts(
    transition: Transition, labels: Mapping[str, Labels], devices: Mapping[str, Shapes], before: Classes, after: Classes
) -> dict[str, Impact]:
    """Return the impact on each node in ``labels``. Nodes with equal devices share one."""
    label_keys = transition.label_keys()
    shared: dict[object, Impact] = {}
    by_node = {}
    for node, own_labels in labels.items():
        shapes = devices.get(node, {})
        key = frozenset(shapes.items()), tuple(map(own_labels.get, label_keys))
        if key not in shared:
            shared[key] = _impact(transition, shapes, own_labels, before, after)
        by_node[node] = shared[key]
    return by_node


def _impact(transition: Transition, shapes: Shapes, labels: Labels, before: Classes, after: Classes) -> Impact:
    result = Impact()
    # The classes that may keep a device, and those that are sure to.
    possible: set[str] = set()
    certain: set[str] = set()
    for name, shape in sorted(shapes.items()):
        device = json.loads(shape)
        forms, may_go = transition.fate(name, device, labels)

        # A class loses the device if it selects none of its forms, and surely keeps it if it selects all of them.
        classes_by_form = [after.selecting(json.dumps(form, sort_keys=True)) for form in forms]
        result.served |= before.selecting(shape)
        if lost := before.selecting(shape).difference(*classes_by_form):
            result.lost[name] = lost
        possible.update(*classes_by_form)
        if not may_go:
            certain |= frozenset.intersection(*classes_by_form)

        if not forms:
            result.withdrawn.append(name)
        elif may_go or len(forms) > 1:
            result.undecided.append(name)
        elif attribute(forms[0], "pool") != attribute(device, "pool"):
            result.moved[name] = attribute(forms[0], "pool")

    prospects = list(transition.prospects())  # the known attributes of devices that may be published for the first time
    for name in result.served - possible:
        result.emptied[name] = any(after.may_select(name, known) for known in prospects)
    result.at_risk = (result.served & possible) - certain
    return result


def barred_namespaces(
    before: Mapping[str, JsonObject], after: Mapping[str, JsonObject], namespaces: NamespaceChange, driver: str
) -> Iterator[Consequence]:
    """Yield a consequence for each class that serves fewer namespaces afterwards. Networks report their own."""
    for name in sorted(before.keys() & after.keys()):
        if before[name] != after[name] or not annotation(after[name], NETWORK_ANNOTATION):
            yield from namespaces.losses("class", name, _access(before[name], driver), _access(after[name], driver))


def _access(device_class: JsonObject, driver: str) -> NamespaceAccess | None:
    """Return the namespaces that a class serves, or None for all."""
    served = None
    for entry in objects_at(device_class, "spec", "config"):
        access = NamespaceAccess.of(object_at(entry, "opaque", "parameters"))
        if access and text_at(entry, "opaque", "driver") == driver:
            served = access.within(served)
    return served


def pods(
    claims: Iterable[Claim],
    impacts: Mapping[str, Impact],
    consequences: Sequence[Consequence],
    changed: Mapping[str, str],
    driver: str,
) -> tuple[list[str], dict[str, list[str]]]:
    """Return the pods that could not get their device again, and those that use each of the ``changed`` objects.

    ``impacts`` are by node. ``changed`` maps an object's title to the one under which its pods are listed.
    """
    # For each class that serves fewer namespaces afterwards, those that it still serves.
    still_allowed = {barred.device_class: barred.except_namespaces for barred in consequences if barred.device_class}
    stranded: set[str] = set()
    users: dict[str, set[str]] = defaultdict(set)
    for claim in claims:
        namespace = claim.ref.namespace
        holders = [f"{namespace}/{pod.name}" for pod in claim.reserved_for]
        for result in claim.results_of(driver):
            impact = impacts.get(result.pool) or Impact()  # a DRA pool is named after its node
            is_lost = result.device in impact.withdrawn or result.device_class in impact.lost.get(result.device, ())
            is_barred = result.device_class in still_allowed and namespace not in still_allowed[result.device_class]
            if is_lost or is_barred:
                stranded.update(holders)
            for title in _used_objects(claim, result):
                if holders and title in changed:
                    users[changed[title]].update(holders)
    return sorted(stranded), {title: sorted(names) for title, names in users.items()}


def _used_objects(claim: Claim, result: AllocationResult) -> Iterator[str]:
    """Yield the titles of the class, address pool and definition that an allocated device uses."""
    yield f"{kinds.DEVICE_CLASSES.kind} {result.device_class}"
    try:
        parameters = merge(claim.config, result.driver, result.request)
    except InvalidConfig:
        return  # its node has refused it
    yield f"{kinds.ADDRESS_POOLS.kind} {text_at(parameters, 'addressFrom', 'pool')}"
    yield f"{kinds.NETWORK_DEFINITIONS.kind} {text_at(parameters, 'reportAs', 'name')}"
