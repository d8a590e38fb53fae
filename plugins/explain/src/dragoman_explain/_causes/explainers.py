"""Adds causes to the report on a *subject*: a pod, claim or template that the user asks ``dragoman explain`` about.

The report arrives with the allocator's verdict, such as "no device matches". A *cause* says why that is so, and what to
do. Causes come first from the plugins' *explainer* functions, and then from the other modules of this package.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from dragoman_allocator.decode import to_json
from dragoman_allocator.objects import ResourceClaim
from dragoman_explain._causes.agents import with_agents
from dragoman_explain._causes.brief import with_cause_first
from dragoman_explain._causes.chain import follow_chain
from dragoman_explain._causes.changed_classes import with_changed_classes
from dragoman_explain._causes.device_health import with_health
from dragoman_explain._causes.misspellings import Misspellings
from dragoman_explain._causes.node_facts import ClusterFacts
from dragoman_explain._causes.shared_devices import with_shared_devices
from dragoman_explain._input.kueue import with_queue
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Replica, Report, State
from dragoman_explain._model.store import GROUP, Key
from dragoman_hookspecs import Cause, CheckParameters, Explainer, ExplainSubject, Fact, JsonObject, ObjectReader, Origin
from dragoman_kit.redaction import described


@dataclass(frozen=True, slots=True, kw_only=True)
class _Additions:
    """What the plugins say about one subject."""

    records: list[Cause | Origin | Fact]
    """An ``Origin`` says from what a plugin generated an object, and a ``Fact`` is a line to show."""
    notes: list[str]
    """One for each explainer that has failed."""

    def for_original(self, replica: Replica) -> _Additions:
        """Return a copy in which the origins of a replica's claims have the names that its shared report uses."""
        names = {own: original for original, own in replica.names.items()}
        records = [
            replace(record, name=names.get(record.name, record.name))
            if isinstance(record, Origin) and record.kind == "ResourceClaim"
            else record
            for record in self.records
        ]
        return replace(self, records=records)


@dataclass(frozen=True, slots=True)
class Explainers:
    """The plugins' explainers, and all that they and this package's own searches for causes read."""

    functions: Sequence[Explainer]
    objects: ObjectReader
    """Reads any objects of the cluster, or of the files that stand for it."""
    nearby: ObjectReader
    """Like ``objects``, but in a large cluster it may leave out other nodes and their claims."""
    driver: str
    """Dragoman's DRA driver name."""
    misspellings: Misspellings
    facts: ClusterFacts
    """What is known of each node's managers and pools. It is unrelated to the plugins' ``Fact`` records."""
    check: CheckParameters
    """Checks a claim's parameters by the agent's rules."""

    def extend(self, cluster: ClusterState, reports: Iterable[Report]) -> Iterator[Report]:
        """Yield the reports with all causes that are found, and with the main cause as their headline.

        The plugins are asked about every subject. A replica about which they say the same as about its original gets
        the original's result, which takes a pass over all nodes to compute.
        """
        done: dict[Key, tuple[ExplainSubject, _Additions, Report]] = {}
        for report in reports:
            replica = report.replica
            try:
                claims = [_claim(cluster, claim) for claim in (replica or report).claims]
            except RecursionError:
                yield report  # parameters nested so deeply that no driver takes them
                continue

            original = done.get(replica.original) if replica else None
            unmatched = original[0].unmatched if original else _unmatched(report)
            request = self._request(cluster, report, claims, unmatched)
            additions = self._ask_plugins(request)
            if replica:
                additions = additions.for_original(replica)

            if original and original[1] == additions:
                yield replace(original[2], key=report.key, replica=replica)
            else:
                extended = self._with_causes(cluster, report, request, additions)
                done[report.key] = request, additions, extended
                yield extended

    def _request(
        self, cluster: ClusterState, report: Report, claims: list[JsonObject], unmatched: Mapping[str, Sequence[str]]
    ) -> ExplainSubject:
        body = cluster.store.objects[report.key].body
        return ExplainSubject(
            subject=body,
            objects=self.objects,
            nearby_objects=self.nearby,
            driver=self.driver,
            claims=claims,
            workload=_workload(body) if report.key.kind == "Pod" else "",
            stuck=report.state is State.STUCK,
            unmatched=unmatched,
            is_sandbox=cluster.is_sandbox,
        )

    def _ask_plugins(self, request: ExplainSubject) -> _Additions:
        additions = _Additions(records=[], notes=[])
        for function in self.functions:
            try:
                additions.records.extend(list(function(request)))
            except Exception as error:  # noqa: BLE001 - the answer is useful without a plugin's part
                package = str(getattr(function, "__module__", "a plugin")).partition(".")[0]
                additions.notes.append(f"{package} could not add what it knows: {described(error)}")
        return additions

    def _with_causes(
        self, cluster: ClusterState, report: Report, request: ExplainSubject, additions: _Additions
    ) -> Report:
        records = additions.records
        report = replace(
            report,
            notes=[*report.notes, *additions.notes],
            causes=[*(record for record in records if isinstance(record, Cause)), *report.causes],
            origins=[record for record in records if isinstance(record, Origin)],
            facts=[record for record in records if isinstance(record, Fact)],
        )

        report = with_shared_devices(cluster, report, self.driver)
        # Say why devices are tainted as unhealthy.
        report = with_health(report, self.objects, self.driver)

        # Each agent reports a "chain": how far it got from an installed plugin, through its settings, to published
        # devices. A failure there explains a missing device better than a guess at a typo does. So look for typos only
        # on the nodes that the chain does not explain, and not in names that the chain shows to exist.
        chain = follow_chain(cluster, report, self.facts)
        guesses = self.misspellings.find(report, explained=chain.nodes, correct=chain.correct)
        report = replace(report, causes=[*report.causes, *guesses, *chain.causes], notes=[*report.notes, *chain.notes])

        # The agents may have been stopped for an uninstall, or may still be attaching the pod's devices.
        report = with_agents(report, request)
        # Add why Kueue holds the pod back. Then the first cause that applies becomes the headline.
        report = with_cause_first(with_queue(cluster, report, self.objects))
        # Last, look for classes that were edited after the claim was allocated.
        return with_changed_classes(cluster, report, self.check, self.driver)


def _claim(cluster: ClusterState, claim: ResourceClaim) -> JsonObject:
    """Return a claim as v1 JSON, with ``status.devices`` from the store.

    The allocator's objects lack what drivers report about devices, which has the same form in every version.
    """
    body: JsonObject = to_json(claim) | {"apiVersion": f"{GROUP}/v1", "kind": "ResourceClaim"}
    if claim.status.devices:
        stored = cluster.store.objects[Key("ResourceClaim", claim.metadata.namespace, claim.metadata.name)]
        body["status"]["devices"] = stored.body["status"]["devices"]
    return body


def _workload(pod: JsonObject) -> str:
    """Return the kind and name of the pod's workload, such as ``Deployment web``, or ""."""
    match pod["metadata"]:
        case {
            "ownerReferences": [{"kind": "ReplicaSet", "name": str(name)}, *_],
            "labels": {"pod-template-hash": str(revision)},
        } if name.endswith(f"-{revision}"):
            return f"Deployment {name.removesuffix(f'-{revision}')}"
        case {"ownerReferences": [{"kind": str(kind), "name": str(name)}, *_]}:
            return f"{kind} {name}"
    return ""


def _unmatched(report: Report) -> dict[str, list[str]]:
    """Return the nodes on which a class has no device at all, by the name of the class."""
    if report.state is not State.STUCK:
        return {}

    nodes_by_class: defaultdict[str, dict[str, None]] = defaultdict(dict)  # each value is an ordered set
    for node in report.nodes:
        if not node.reasons or node.state is not State.STUCK:
            continue
        for request in node.reasons.requests:
            # A device is "foreign" if the class's selectors reject it. The list may be cut short, but it starts with
            # the devices of the class. So if all listed devices are foreign, the class has none on this node.
            if request.missing and all(device.foreign for device in request.devices):
                nodes_by_class[request.device_class][node.node] = None
    return {name: list(nodes) for name, nodes in nodes_by_class.items()}
