"""Finds the workloads that their fixed addresses would stall, for ``dragoman config check`` and ``config diff``.

Say that a Deployment has one replica and one fixed address. By default its update starts the new pod first, and ends
the old one once that is ready. The new pod can do that as a standby. If it cannot stand by, as with ``NET_ADMIN``, it
waits for the old one's address, and the rollout never finishes.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from dragoman_addresses._fixed_commands import default_routes, notes
from dragoman_addresses._fixed_commands.default_routes import StandbyLink
from dragoman_addresses._pod_links import KINDS, PodLink, Sources, standby_obstacle
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import ConfigWarning, Fault, JsonObject, RegisterChecks
from dragoman_kit.commands.workloads import PodTemplate, pod_templates
from dragoman_kit.json_access import list_at, object_at, text_at
from dragoman_kit.pools.fixed import FixedItem, first_match, ignored_items

_SOURCES: Final = rf"""kind["']?\s*:\s*["']?({"|".join(kind.kind for kind in KINDS)})\b"""
_LONG_RUNNING: Final = ("Deployment", "Rollout", "StatefulSet", "DaemonSet", "ReplicaSet")
"""The kinds whose pods do not end by themselves, so that a pod which waits for an address waits for ever."""
_FIT_THE_REPLICAS: Final = "list more addresses, or use fewer replicas"


class _Use(NamedTuple):
    """A workload whose pods match an item of ``fixed``."""

    workload: JsonObject
    template: PodTemplate
    pool: Pool
    item: FixedItem
    links: Mapping[str, PodLink]
    """All links of its pods, by pool."""
    obstacle: str
    """Why its pods cannot stand by, or ""."""

    @property
    def link(self) -> PodLink:
        return self.links[self.pool.name]

    @property
    def addresses(self) -> str:
        """The item's addresses as messages name them: ``the 3 fixed addresses of AddressPool lan``."""
        if len(self.item.slots) == 1:
            return f"the fixed address {self.item.slots[0]} of {self.pool.object_title}"
        return f"the {len(self.item.slots)} fixed addresses of {self.pool.object_title}"

    @property
    def can_stand_by(self) -> bool:
        return self.item.allows_standby and not self.obstacle

    @property
    def recreates(self) -> bool:
        return text_at(self.workload, "spec", "strategy", "type") == "Recreate"

    @property
    def rolls(self) -> bool:
        """Whether it is a Deployment or an Argo Rollout whose new pods start beside the old ones."""
        return self.template.is_of_rollout or (self.workload["kind"] == "Deployment" and not self.recreates)

    @property
    def will_stand_by(self) -> bool:
        return self.can_stand_by and (self.item.fails_over or self.rolls)


class _WorkloadChecks:
    """One run of ``config check``. It keeps the input, and derives warnings and notes from that."""

    def __init__(self, pools: Callable[[], Mapping[str, Pool]]) -> None:
        self._pools = pools
        self._sources = Sources()
        self._workloads: list[JsonObject] = []

    def add_sources(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        self._sources.add(bodies)
        return [[] for _ in bodies]

    def check_workloads(self, workloads: Sequence[JsonObject]) -> list[list[Fault]]:
        self._workloads += workloads
        pools = self._pools_with_fixed()
        return [list(stalls(workload, self._sources, pools)) for workload in workloads]

    def notes_on_items(self) -> list[str]:
        return list(notes.find(self._workloads, self._sources, self._pools_with_fixed()))

    def notes_on_default_routes(self) -> list[str]:
        pools = self._pools_with_fixed()
        uses = (use for workload in self._workloads for use in _uses(workload, self._sources, pools))
        standbys = [StandbyLink(use.item, use.link, use.links) for use in uses if use.will_stand_by]
        return list(default_routes.notes(standbys, self._sources, self._pools()))

    def _pools_with_fixed(self) -> dict[str, Pool]:
        return {name: pool for name, pool in self._pools().items() if pool.fixed}


def register(request: RegisterChecks, pools: Callable[[], Mapping[str, Pool]]) -> None:
    """Register the check of workloads. ``pools`` returns the valid pools, once their own check has run."""
    checks = _WorkloadChecks(pools)
    # The command runs checks in this order, and a workload's links follow from the sources.
    request.add_matching(_SOURCES, checks.add_sources)
    request.add("*", "*", checks.check_workloads)
    request.add_notes(checks.notes_on_items)
    request.add_notes(checks.notes_on_default_routes)


def stalls(workload: JsonObject, sources: Sources, pools: Mapping[str, Pool]) -> Iterator[ConfigWarning]:
    """Yield why some pods of a workload could never start, would miss their fixed addresses, or would run twice."""
    for use in _uses(workload, sources, pools):
        if use.item.spec.stateful_set:
            yield from _skipped_slots(use)
        elif use.can_stand_by and (use.item.fails_over or not use.template.has_replicas):
            yield from _shared_parent(use)
            yield from _second_pod(use)
        elif use.can_stand_by and use.rolls:
            yield _spare_replicas(use)
        elif use.template.per_node:
            yield from _waiting_daemons(use)
        else:
            yield from _waiting_replicas(use)


def _uses(workload: JsonObject, sources: Sources, pools: Mapping[str, Pool]) -> Iterator[_Use]:
    if not pools or workload.get("kind") not in _LONG_RUNNING or object_at(workload, "metadata").get("ownerReferences"):
        return
    for template in pod_templates(workload):
        pod = Pod.of(template.body)
        links = sources.links(pod, text_at(workload, "metadata", "namespace"))
        matches = {name: _item_of(workload, template, pools[name]) for name in sorted(links.keys() & pools.keys())}
        items = {name: item for name, item in matches.items() if item}
        for name, item in items.items():
            obstacle = standby_obstacle(pod, links[name], items) if len(item.slots) == 1 else ""
            yield _Use(workload, template, pools[name], item, links, obstacle)


def _item_of(workload: JsonObject, template: PodTemplate, pool: Pool) -> FixedItem | None:
    namespace = text_at(workload, "metadata", "namespace")
    stateful_set = text_at(workload, "metadata", "name") if workload["kind"] == "StatefulSet" else None
    labels = object_at(template.body, "metadata", "labels")

    # A chart often leaves the namespace to the installation, so any item that names pods may be meant.
    candidates = [namespace or "default"]
    if not namespace:
        candidates += (item.spec.namespace for item in pool.fixed if item.spec.pod_labels or item.spec.stateful_set)
    matches = (first_match(pool.fixed, each, labels, stateful_set) for each in dict.fromkeys(candidates))
    return next(filter(None, matches), None)


def _warning(path: str, problem: str, *advice: str) -> ConfigWarning:
    """Return a warning. The problem and each piece of advice are complete statements."""
    return ConfigWarning(path, "; ".join((problem, *advice)))


def _second_pod(use: _Use) -> Iterator[ConfigWarning]:
    """Yield a warning if failover undoes what one replica and ``Recreate`` are usually meant to ensure."""
    if use.recreates and use.template.count == 1 and use.item.fails_over:
        yield _warning(
            "spec.strategy",
            f"despite Recreate, two pods run at once in a drain or while a node is lost, because {use.item.slots[0]} "
            f"of {use.pool.object_title} fails over, so that a replacement starts as a standby",
            "set failoverSeconds only in the items of fixed that need it",
            "a program that must never run twice needs a StatefulSet",
        )


def _spare_replicas(use: _Use) -> ConfigWarning:
    """Return the warning for a Deployment with rolling updates, several replicas, one address and no failover."""
    problem = (
        f"only 1 of the {use.template.count} replicas can have {use.addresses}; the others wait to start, but after an "
        "update they run on as standbys, whose link is muted, and get the traffic of Services"
    )
    advice = [_FIT_THE_REPLICAS]
    if use.pool.of_network:
        advice.append("for standbys from the start, set failoverSeconds in its item")
    return _warning("spec.replicas", problem, *advice)


def _shared_parent(use: _Use) -> Iterator[ConfigWarning]:
    """Yield a warning if a standby's ipvlan link may get the parent on which the holder has the address."""
    template = use.template
    anti_affinity = object_at(template.body, "spec", "affinity", "podAntiAffinity")
    may_share_node = template.count > 1 or (template.keeps_old and template.count == 1)
    is_kept_apart = bool(list_at(anti_affinity, "requiredDuringSchedulingIgnoredDuringExecution"))
    if not use.link.is_ipvlan or not may_share_node or is_kept_apart:
        return

    problem = (
        "a rollout may never finish, because only one ipvlan link on a node can have or stand by for "
        f"{use.item.slots[0]}"
    )
    keep_apart = "keep the pods on different nodes with a required podAntiAffinity"
    if template.per_node:
        yield _warning("spec.template", problem, template.end_old_pod_first)
    elif template.has_replicas:
        yield _warning("spec.template", problem, keep_apart)
    else:
        yield _warning("spec.template", problem, keep_apart, f"or {template.end_old_pod_first}")


def _skipped_slots(use: _Use) -> Iterator[ConfigWarning]:
    """Yield a warning if ``ordinals.start`` puts a pod beyond the list, whose first addresses then stay unused."""
    start, replicas = object_at(use.workload, "spec", "ordinals").get("start"), use.template.count
    if not (isinstance(start, int) and start > 0 and replicas):
        return

    name, slots = use.item.spec.stateful_set, use.item.slots
    first_beyond, last = max(start, len(slots)), start + replicas - 1
    if first_beyond <= last:
        yield _warning(
            "spec.ordinals.start",
            f"pod {name}-{first_beyond} gets no fixed address of {use.pool.object_title}, because the list begins "
            f"with {slots[0]} for {name}-0",
            f"list one for each ordinal from 0 to {last}",
        )


def _waiting_daemons(use: _Use) -> Iterator[ConfigWarning]:
    """Yield why pods of a DaemonSet would wait for ever, if they do not stand by."""
    pod_spec = object_at(use.template.body, "spec")
    is_confined = any(pod_spec.get(key) for key in ("nodeSelector", "affinity", "nodeName"))
    if use.template.surges and len(use.item.slots) == 1:
        yield _stalled_rollout("spec.updateStrategy", use)
    elif not is_confined:
        yield _warning(
            "spec.template",
            f"each node's pod needs one of {use.addresses}, so the others wait",
            "choose the nodes with a nodeSelector, or use stable: true instead of fixed",
            *_about_standbys(use),
        )


def _waiting_replicas(use: _Use) -> Iterator[ConfigWarning]:
    """Yield why replicas would wait for ever, if they do not stand by."""
    replicas, slots = use.template.count, len(use.item.slots)
    if replicas > slots:
        problem = (
            f"only {slots} of the {replicas} replicas can start, because they all need {use.addresses}, "
            "so a rollout could never finish"
        )
        yield _warning("spec.replicas", problem, _FIT_THE_REPLICAS, *_about_standbys(use))
    elif replicas == slots and use.template.keeps_old:
        yield _stalled_rollout("spec.strategy", use)


def _stalled_rollout(path: str, use: _Use) -> ConfigWarning:
    if use.obstacle:
        cause = f"it cannot stand by, because {use.obstacle}"
        return ConfigWarning(path, use.template.stalled_rollout(use.addresses, cause))
    return ConfigWarning(path, use.template.stalled_rollout(use.addresses))


def _about_standbys(use: _Use) -> Iterator[str]:
    """Yield why ``failoverSeconds`` does not let the waiting pods start, or that it would."""
    if use.obstacle and use.item.failover_seconds:
        yield f"despite failoverSeconds, a further pod cannot stand by, because {use.obstacle}"
    elif use.can_stand_by and use.pool.of_network:
        yield "with failoverSeconds in its item, the others would stand by"


def unreachable_items(pool: Pool) -> Iterator[ConfigWarning]:
    """Yield a warning for each item of ``fixed`` that no pod can match."""
    ignored = dict(ignored_items(pool.written_fixed))
    for index, spec in enumerate(pool.written_fixed):
        if pool.access and not pool.access.selector and spec.namespace not in pool.access.names:
            text = f"no pod gets these addresses, because namespaces lacks {spec.namespace}"
            yield ConfigWarning(f"spec.fixed[{index}].namespace", text)
        elif index in ignored:
            yield ConfigWarning(f"spec.fixed[{index}]", f"no pod gets these addresses, because {ignored[index]}")
