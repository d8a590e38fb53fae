"""Finds the workloads that their fixed addresses would stall, for ``dragoman config check`` and ``config diff``.

Say that a Deployment has one replica and one fixed address. By default its update starts the new pod first, and ends
the old one once that is ready. But the new pod waits for the old one's address, so the rollout never finishes.
"""

import math
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Final

from dragoman_addresses.spec import Pool
from dragoman_hookspecs import ConfigWarning, Fault, JsonObject, RegisterChecks
from dragoman_kit.commands import kinds
from dragoman_kit.commands.workloads import PodTemplate, pod_templates
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.pools.fixed import FixedItem, first_match, ignored_items

_LIMIT_PREFIX: Final = "deviceclass.resource.kubernetes.io/"
_CLASSES_AND_TEMPLATES: Final = r"""kind["']?\s*:\s*["']?(DeviceClass|ResourceClaimTemplate)\b"""
_LASTING: Final = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")
"""The kinds whose pods do not end by themselves, so that a pod which waits for an address waits for ever."""


def register(request: RegisterChecks, pools: Callable[[], Mapping[str, Pool]]) -> None:
    """Register the check of workloads. ``pools`` returns the valid pools, once their own check has run."""
    sources = Sources()

    def remember(bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        sources.add(bodies)
        return [[] for _ in bodies]

    def check(workloads: Sequence[JsonObject]) -> list[list[Fault]]:
        with_fixed = {name: pool for name, pool in pools().items() if pool.fixed}
        return [list(stalls(workload, sources, with_fixed)) for workload in workloads]

    request.add_matching(_CLASSES_AND_TEMPLATES, remember)
    request.add("*", "*", check)


class Sources:
    """The classes and claim templates, which show from which pools a pod gets addresses. They need not be valid."""

    def __init__(self) -> None:
        self._of_class: dict[str, set[str]] = {}
        self._templates: dict[tuple[str, str], JsonObject] = {}

    def add(self, bodies: Iterable[JsonObject]) -> None:
        """Remember the classes and templates among these objects."""
        for body in bodies:
            name = text_at(body, "metadata", "name")
            if body.get("kind") == kinds.DEVICE_CLASSES.kind:
                self._of_class[name] = _named_pools(object_at(body, "spec"))
            elif body.get("kind") == kinds.CLAIM_TEMPLATES.kind:
                self._templates[text_at(body, "metadata", "namespace"), name] = body

    def pools(self, pod: JsonObject, namespace: str) -> set[str]:
        """Return the names of the pools that a pod uses through its limits and templates."""
        containers = (each for key in ("initContainers", "containers") for each in objects_at(pod, "spec", key))
        resources = (object_at(each, "resources", key) for each in containers for key in ("requests", "limits"))
        asked = (str(name) for amounts in resources for name, amount in amounts.items() if str(amount) != "0")
        classes = {name.removeprefix(_LIMIT_PREFIX) for name in asked if name.startswith(_LIMIT_PREFIX)}

        pools: set[str] = set()
        for claim in objects_at(pod, "spec", "resourceClaims"):
            template = self._templates.get((namespace, text_at(claim, "resourceClaimTemplateName")))
            devices = object_at(template, "spec", "spec", "devices")
            pools |= _named_pools(devices)
            requests = (object_at(each, "exactly") or each for each in objects_at(devices, "requests"))
            classes.update(text_at(each, "deviceClassName") for each in requests)
        return pools.union(*(self._of_class.get(name, ()) for name in classes))


def _named_pools(spec: JsonObject) -> set[str]:
    return {text_at(entry, "opaque", "parameters", "addressFrom", "pool") for entry in objects_at(spec, "config")}


def stalls(workload: JsonObject, sources: Sources, pools: Mapping[str, Pool]) -> Iterator[ConfigWarning]:
    """Yield why some pods of a workload could never start, or would miss their fixed addresses."""
    if not pools or workload.get("kind") not in _LASTING or object_at(workload, "metadata").get("ownerReferences"):
        return
    namespace = text_at(workload, "metadata", "namespace")
    stateful_set = text_at(workload, "metadata", "name") if workload["kind"] == "StatefulSet" else None
    for template in pod_templates(workload):
        labels = object_at(template.body, "metadata", "labels")
        for pool in (pools[name] for name in sorted(sources.pools(template.body, namespace) & pools.keys())):
            # A chart often leaves the namespace to the installation, so any item that names pods may be meant.
            candidates = [namespace or "default"]
            naming_pods = (item.spec for item in pool.fixed if item.spec.pod_labels or item.spec.stateful_set)
            candidates += (spec.namespace for spec in naming_pods if not namespace)
            matches = (first_match(pool.fixed, each, labels, stateful_set) for each in dict.fromkeys(candidates))
            item = next(filter(None, matches), None)
            if item and item.spec.stateful_set:
                yield from _skipped_slots(workload, template, item, pool)
            elif item:
                yield from _stall(workload, template, item, pool)


def _skipped_slots(
    stateful_set: JsonObject, template: PodTemplate, item: FixedItem, pool: Pool
) -> Iterator[ConfigWarning]:
    """Yield a warning if ``ordinals.start`` puts a pod beyond the list, whose first addresses then stay unused."""
    start = object_at(stateful_set, "spec", "ordinals").get("start")
    if not (isinstance(start, int) and start > 0 and template.count):
        return
    if (first_beyond := max(start, len(item.slots))) < start + template.count:
        name = item.spec.stateful_set
        text = (
            f"pod {name}-{first_beyond} gets no fixed address of {pool.origin or pool.title}, because the list begins "
            f"with {item.slots[0]} for {name}-0; list one for each ordinal from 0 to {start + template.count - 1}"
        )
        yield ConfigWarning("spec.ordinals.start", text)


def _stall(workload: JsonObject, template: PodTemplate, item: FixedItem, pool: Pool) -> Iterator[ConfigWarning]:
    slots = len(item.slots)
    what = f"the fixed address {item.slots[0]}" if slots == 1 else f"the {slots} fixed addresses"
    what = f"{what} of {pool.origin or pool.title}"
    never = f"a rollout could never finish, because the new pod waits for {what}, which the old pod keeps until then"

    if template.per_node:
        is_confined = any(object_at(template.body, "spec").get(key) for key in ("nodeSelector", "affinity", "nodeName"))
        if template.surges and slots == 1:
            yield ConfigWarning("spec.updateStrategy", f"{never}; set maxSurge to 0 and maxUnavailable to 1")
        elif not is_confined:
            advice = "choose the nodes with a nodeSelector, or use stable: true instead of fixed"
            yield ConfigWarning("spec.template", f"each node's pod needs one of {what}, so the others wait; {advice}")
    elif template.count > slots:
        advice = "list more addresses, or use fewer replicas"
        text = f"only {slots} of the {template.count} replicas can start, because they all need {what}"
        yield ConfigWarning("spec.replicas", f"{text}, so a rollout could never finish; {advice}")
    elif template.count == slots and template.surges and not _may_be_unavailable(workload, template.count):
        advice = "set the strategy's type to Recreate, or maxSurge to 0 and maxUnavailable to 1"
        yield ConfigWarning("spec.strategy", f"{never}; {advice}")


def _may_be_unavailable(deployment: JsonObject, replicas: int) -> bool:
    """Return whether a rolling update ends an old pod before a new one is ready. A percentage is rounded down."""
    written = object_at(deployment, "spec", "strategy", "rollingUpdate").get("maxUnavailable")
    if written is None:
        written = "25%"
    if percent := re.fullmatch("([0-9]{1,3})%", str(written)):
        return math.floor(replicas * int(percent[1]) / 100) > 0
    return written != 0


def unreachable_items(pool: Pool) -> Iterator[ConfigWarning]:
    """Yield a warning for each item of ``fixed`` that no pod can match."""
    ignored = dict(ignored_items(pool.written_fixed))
    for index, spec in enumerate(pool.written_fixed):
        if pool.access and not pool.access.selector and spec.namespace not in pool.access.names:
            text = f"no pod gets these addresses, because namespaces lacks {spec.namespace}"
            yield ConfigWarning(f"spec.fixed[{index}].namespace", text)
        elif index in ignored:
            yield ConfigWarning(f"spec.fixed[{index}]", f"no pod gets these addresses, because {ignored[index]}")
