"""Adds causes to a subject's report: first from the plugins' explainer functions, then from this package's modules."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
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
from dragoman_explain._input.kueue import with_queue
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Report, State
from dragoman_explain._model.store import GROUP, Key
from dragoman_hookspecs import Cause, CheckParameters, Explainer, ExplainSubject, Fact, JsonObject, ObjectReader, Origin
from dragoman_kit.redaction import described


@dataclass(frozen=True, slots=True)
class Explainers:
    """The plugins' explainers, and what they read."""

    functions: Sequence[Explainer]
    objects: ObjectReader
    nearby: ObjectReader
    driver: str
    misspellings: Misspellings
    facts: ClusterFacts
    check: CheckParameters

    def extend(self, cluster: ClusterState, report: Report) -> Report:
        """Return the report with the plugins' records. An explainer that fails leaves a note."""
        try:
            claims = [_claim(cluster, claim) for claim in report.claims]
        except RecursionError:
            return report  # parameters nested so deeply that no driver takes them

        body = cluster.store.objects[report.key].body
        request = ExplainSubject(
            subject=body,
            objects=self.objects,
            nearby_objects=self.nearby,
            driver=self.driver,
            claims=claims,
            workload=_workload(body) if report.key.kind == "Pod" else "",
            stuck=report.state is State.STUCK,
            unmatched=_unmatched(report),
            is_sandbox=cluster.is_sandbox,
        )

        records: list[Cause | Origin | Fact] = []
        notes = list(report.notes)
        for function in self.functions:
            try:
                records += list(function(request))
            except Exception as error:  # noqa: BLE001 - the answer is useful without a plugin's part
                package = str(getattr(function, "__module__", "a plugin")).partition(".")[0]
                notes.append(f"{package} could not add what it knows: {described(error)}")
        report = replace(
            report,
            notes=notes,
            causes=[*(record for record in records if isinstance(record, Cause)), *report.causes],
            origins=[record for record in records if isinstance(record, Origin)],
            facts=[record for record in records if isinstance(record, Fact)],
        )

        report = with_health(report, self.objects, self.driver)
        chain = follow_chain(cluster, report, self.facts)
        guesses = self.misspellings.find(report, explained=chain.nodes, correct=chain.correct)
        report = replace(report, causes=[*report.causes, *guesses, *chain.causes], notes=[*report.notes, *chain.notes])
        report = with_agents(report, request)
        report = with_cause_first(with_queue(cluster, report, self.objects))
        return with_changed_classes(cluster, report, self.check, self.driver)


def _claim(cluster: ClusterState, claim: ResourceClaim) -> JsonObject:
    """Return a claim as v1 JSON, with ``status.devices`` from the store.

    The allocator's objects lack what drivers report about devices, which has the same form in every version.
    """
    body = to_json(claim) | {"apiVersion": f"{GROUP}/v1", "kind": "ResourceClaim"}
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
    nodes_by_class: defaultdict[str, dict[str, None]] = defaultdict(dict)
    for node in report.nodes if report.state is State.STUCK else ():
        for request in node.reasons.requests if node.reasons and node.state is State.STUCK else ():
            # Devices of the class are listed before the others.
            if request.missing and all(device.foreign for device in request.devices):
                nodes_by_class[request.device_class][node.node] = None
    return {name: list(nodes) for name, nodes in nodes_by_class.items()}
