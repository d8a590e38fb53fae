"""Adds notes on fixed addresses to ``dragoman config check``: items without a workload, and replicas beyond a list.

Both may be intended, and the input may lack a workload, so neither is a warning.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from dragoman_addresses._pod_links import Sources
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._workloads import JOB_NAME_LABELS
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.workloads import BUILT_IN, PodTemplate, pod_templates
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.pools.fixed import FixedItem, first_match
from dragoman_kit.pools.replicas import replica_of
from dragoman_kit.wording import some

_JOB_LABELS: Final = (*JOB_NAME_LABELS, "batch.kubernetes.io/job-completion-index")
_ADDED_LABELS: Final = {
    "Deployment": ("pod-template-hash",),
    "Rollout": ("rollouts-pod-template-hash",),
    "StatefulSet": ("statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index", "controller-revision-hash"),
    "DaemonSet": ("controller-revision-hash", "pod-template-generation"),
    "Job": _JOB_LABELS,
    "CronJob": _JOB_LABELS,
}
"""The labels that Kubernetes adds to the pods of each kind."""
_ALL_ADDED_LABELS: Final = frozenset(key for keys in _ADDED_LABELS.values() for key in keys)


class _Pods(NamedTuple):
    """A pod, or the pods of one template."""

    workload: JsonObject
    template: PodTemplate
    kind: str
    name: str
    set_name: str | None
    """The StatefulSet or operator's set to which they belong."""

    @property
    def title(self) -> str:
        return f"{self.kind} {self.name}"

    @property
    def labels(self) -> JsonObject:
        return object_at(self.template.body, "metadata", "labels")

    def may_match(self, item: FixedItem) -> bool:
        """Return whether the item can match them, once their controller has named them and added its labels."""
        spec, wanted = item.spec, item.spec.pod_labels or {}
        if self.kind not in ("Pod", *BUILT_IN):
            return first_match([item], spec.namespace, {**wanted, **self.labels}, spec.stateful_set) is item
        added = {key: wanted[key] for key in _ADDED_LABELS.get(self.kind, ()) if key in wanted}
        return first_match([item], spec.namespace, added | self.labels, self.set_name) is item


class _Namespace:
    """The pods of a namespace, indexed so that an item is not compared with them all."""

    def __init__(self) -> None:
        self.all_pods: list[_Pods] = []
        self.top_level_names: set[str] = set()
        """The kind and name of each workload that has no owner."""
        self._of_operators: list[_Pods] = []
        """These may get any label and name."""
        self._by_label: defaultdict[tuple[str, str], list[_Pods]] = defaultdict(list)
        self._by_set: defaultdict[str | None, list[_Pods]] = defaultdict(list)

    def add(self, pods: _Pods) -> None:
        self.all_pods.append(pods)
        if not object_at(pods.workload, "metadata").get("ownerReferences"):
            self.top_level_names.add(pods.title)
        if pods.kind not in ("Pod", *BUILT_IN):
            self._of_operators.append(pods)
            return
        self._by_set[pods.set_name].append(pods)
        for key, value in pods.labels.items():
            if isinstance(value, str):
                self._by_label[key, value].append(pods)

    def matching(self, item: FixedItem) -> list[_Pods]:
        """Return the pods that an item can match."""
        labels = (label for label in (item.spec.pod_labels or {}).items() if label[0] not in _ALL_ADDED_LABELS)
        choices = [self._by_label[label] for label in labels]
        if item.spec.stateful_set:
            choices.append(self._by_set[item.spec.stateful_set])
        candidates = [*min(choices, key=len), *self._of_operators] if choices else self.all_pods
        return [pods for pods in candidates if pods.may_match(item)]


def find(workloads: Sequence[JsonObject], sources: Sources, pools: Mapping[str, Pool]) -> Iterator[str]:
    """Yield the notes on these pools, which all have items."""
    if not pools:
        return
    namespaces = {"", *(item.spec.namespace for pool in pools.values() for item in pool.fixed)}
    by_namespace: defaultdict[str, _Namespace] = defaultdict(_Namespace)
    for workload in workloads:
        if (namespace := text_at(workload, "metadata", "namespace")) in namespaces:
            for pods in _pods_of(workload):
                by_namespace[namespace].add(pods)

    for pool in pools.values():
        for item in pool.fixed:
            # A chart often leaves the namespace to the installation, so such a workload may be meant by any item.
            own, unplaced = by_namespace[item.spec.namespace], by_namespace[""]
            seen = [own, unplaced] if item.spec.namespace == "default" else [own]
            if matching := [*own.matching(item), *unplaced.matching(item)]:
                yield from _beyond_list(pool, item, matching, sources)
            elif any(each.all_pods for each in seen):
                yield _unmatched(pool, item, seen)


def _pods_of(workload: JsonObject) -> Iterator[_Pods]:
    kind, name = str(workload.get("kind")), text_at(workload, "metadata", "name")
    replica = replica_of(workload) if kind == "Pod" else None
    set_name = replica.set_name if replica else None
    if kind == "StatefulSet":
        set_name = name
    for template in pod_templates(workload):
        pods = _Pods(workload, template, kind, name, set_name)
        # These kinds require labels, so a manifest without any is a patch.
        if pods.labels or kind not in ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"):
            yield pods


def _unmatched(pool: Pool, item: FixedItem, seen: Sequence[_Namespace]) -> str:
    addresses = some([str(slot) for slot in item.slots])
    top_level = {name for namespace in seen for name in namespace.top_level_names}
    names = some(sorted(top_level or {pods.title for namespace in seen for pods in namespace.all_pods}))
    return (
        f"{pool.object_title} fixes {addresses} for {item.users}, which matches none of that namespace's "
        f"workloads here ({names}); if one of them is meant, correct the item or the pods' labels"
    )


def _beyond_list(pool: Pool, item: FixedItem, matching: Sequence[_Pods], sources: Sources) -> Iterator[str]:
    """Yield a note if replicas on the pool have ordinals for which the item lists no address."""
    namespace, name = item.spec.namespace, item.spec.stateful_set
    if not name:
        return
    stateful_sets = [pods for pods in matching if pods.kind == "StatefulSet"]
    count = 0
    for pods in stateful_sets or matching:
        links = sources.links(Pod.of(pods.template.body), text_at(pods.workload, "metadata", "namespace"))
        if pool.name in links and first_match(pool.fixed, namespace, pods.labels, pods.set_name) is item:
            count = max(count, _replicas(pods))

    if count > (listed := len(item.slots)):
        last = f"{name}-{count - 1}"
        beyond = f"pod {last} gets" if count == listed + 1 else f"pods {name}-{listed} to {last} get"
        yield (
            f"{pool.object_title} fixes addresses for {listed} of the {count} replicas of {namespace}/{name}, "
            f"so {beyond} an ordinary one; unless that is intended, list an address for each replica"
        )


def _replicas(pods: _Pods) -> int:
    """Return how many replicas a set has at least, or 0 if its ordinals start later, which has a warning."""
    if pods.kind == "StatefulSet":
        return 0 if object_at(pods.workload, "spec", "ordinals").get("start") else pods.template.count
    replica = replica_of(pods.workload)
    return replica.ordinal + 1 if replica else 0
