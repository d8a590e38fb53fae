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


def register(request: RegisterChecks, pools: Callable[[], Mapping[str, Pool]]) -> None:
    """Register the check of workloads. ``pools`` returns the valid pools, once their own check has run."""
    sources = Sources()
    found_notes: list[str] = []
    standbys: list[StandbyLink] = []

    def remember(bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        sources.add(bodies)
        return [[] for _ in bodies]

    def check(workloads: Sequence[JsonObject]) -> list[list[Fault]]:
        with_fixed = {name: pool for name, pool in pools().items() if pool.fixed}
        found_notes.extend(notes.find(workloads, sources, with_fixed))
        uses = (use for workload in workloads for use in _uses(workload, sources, with_fixed))
        standbys.extend(StandbyLink(use.item, use.link, use.links) for use in uses if use.will_stand_by)
        return [list(stalls(workload, sources, with_fixed)) for workload in workloads]

    request.add_matching(_SOURCES, remember)
    request.add("*", "*", check)
    request.add_notes(lambda: found_notes)
    request.add_notes(lambda: list(default_routes.notes(standbys, sources, pools())))


def stalls(workload: JsonObject, sources: Sources, pools: Mapping[str, Pool]) -> Iterator[ConfigWarning]:
    """Yield why some pods of a workload could never start, would miss their fixed addresses, or would run twice."""
    for use in _uses(workload, sources, pools):
        if use.item.spec.stateful_set:
            yield from _skipped_slots(workload, use.template, use.item, use.pool)
        elif use.can_stand_by and (use.item.fails_over or not use.template.has_replicas):
            yield from _shared_parent(use.template, use.item, use.link)
            yield from _second_pod(use)
        elif use.can_stand_by and use.rolls:
            yield _spare_replicas(use)
        else:
            yield from _stall(use.template, use.item, use.pool, use.obstacle)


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


def _second_pod(use: _Use) -> Iterator[ConfigWarning]:
    """Yield a warning if failover undoes what one replica and ``Recreate`` are usually meant to ensure."""
    if use.recreates and use.template.count == 1 and use.item.fails_over:
        text = (
            f"despite Recreate, two pods run at once in a drain or while a node is lost, because {use.item.slots[0]} "
            f"of {use.pool.object_title} fails over, so that a replacement starts as a standby"
        )
        advice = (
            "set failoverSeconds only in the items of fixed that need it; "
            "a program that must never run twice needs a StatefulSet"
        )
        yield ConfigWarning("spec.strategy", f"{text}; {advice}")


def _spare_replicas(use: _Use) -> ConfigWarning:
    """Return the warning for a Deployment with rolling updates, several replicas, one address and no failover."""
    text = (
        f"only 1 of the {use.template.count} replicas can have the fixed address {use.item.slots[0]} of "
        f"{use.pool.object_title}; the others wait to start, but after an update they run on as standbys, whose link "
        "is muted, and get the traffic of Services"
    )
    failover = "; for standbys from the start, set failoverSeconds in its item" if use.pool.of_network else ""
    return ConfigWarning("spec.replicas", f"{text}; list more addresses, or use fewer replicas{failover}")


def _shared_parent(template: PodTemplate, item: FixedItem, link: PodLink) -> Iterator[ConfigWarning]:
    """Yield a warning if a standby's ipvlan link may get the parent on which the holder has the address."""
    anti_affinity = object_at(template.body, "spec", "affinity", "podAntiAffinity")
    may_share_node = template.count > 1 or (template.keeps_old and template.count == 1)
    is_kept_apart = bool(list_at(anti_affinity, "requiredDuringSchedulingIgnoredDuringExecution"))
    if link.is_ipvlan and may_share_node and not is_kept_apart:
        why = f"only one ipvlan link on a node can have or stand by for {item.slots[0]}"
        text = f"a rollout may never finish, because {why}"
        apart = "keep the pods on different nodes with a required podAntiAffinity"
        advice = template.end_old_pod_first if template.per_node else apart
        if not template.has_replicas:
            advice += f"; or {template.end_old_pod_first}"
        yield ConfigWarning("spec.template", f"{text}; {advice}")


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
            f"pod {name}-{first_beyond} gets no fixed address of {pool.object_title}, because the list begins "
            f"with {item.slots[0]} for {name}-0; list one for each ordinal from 0 to {start + template.count - 1}"
        )
        yield ConfigWarning("spec.ordinals.start", text)


def _stall(template: PodTemplate, item: FixedItem, pool: Pool, obstacle: str) -> Iterator[ConfigWarning]:
    """Yield why pods that do not stand by would wait for ever. ``obstacle`` is why they could not, or ""."""
    slots = len(item.slots)
    what = f"the fixed address {item.slots[0]}" if slots == 1 else f"the {slots} fixed addresses"
    what = f"{what} of {pool.object_title}"
    why = obstacle and f"it cannot stand by, because {obstacle}"
    failover = ""
    if obstacle and item.failover_seconds:
        failover = f"; despite failoverSeconds, a further pod cannot stand by, because {obstacle}"
    elif item.allows_standby and pool.of_network and not obstacle:
        failover = "; with failoverSeconds in its item, the others would stand by"

    if template.per_node:
        is_confined = any(object_at(template.body, "spec").get(key) for key in ("nodeSelector", "affinity", "nodeName"))
        if template.surges and slots == 1:
            yield ConfigWarning("spec.updateStrategy", template.stalled_rollout(what, why))
        elif not is_confined:
            text = f"each node's pod needs one of {what}, so the others wait"
            advice = "choose the nodes with a nodeSelector, or use stable: true instead of fixed"
            yield ConfigWarning("spec.template", f"{text}; {advice}{failover}")
    elif template.count > slots:
        advice = "list more addresses, or use fewer replicas"
        text = f"only {slots} of the {template.count} replicas can start, because they all need {what}"
        yield ConfigWarning("spec.replicas", f"{text}, so a rollout could never finish; {advice}{failover}")
    elif template.count == slots and template.keeps_old:
        yield ConfigWarning("spec.strategy", template.stalled_rollout(what, why))


def unreachable_items(pool: Pool) -> Iterator[ConfigWarning]:
    """Yield a warning for each item of ``fixed`` that no pod can match."""
    ignored = dict(ignored_items(pool.written_fixed))
    for index, spec in enumerate(pool.written_fixed):
        if pool.access and not pool.access.selector and spec.namespace not in pool.access.names:
            text = f"no pod gets these addresses, because namespaces lacks {spec.namespace}"
            yield ConfigWarning(f"spec.fixed[{index}].namespace", text)
        elif index in ignored:
            yield ConfigWarning(f"spec.fixed[{index}]", f"no pod gets these addresses, because {ignored[index]}")
