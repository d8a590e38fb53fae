"""Renders reports as JSON or YAML, for programs. Optional members are left out when they are empty."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace
from typing import Any

import msgspec

from dragoman_allocator import reasons
from dragoman_allocator.decode import encode, to_json
from dragoman_allocator.errors import Reason
from dragoman_allocator.eviction import Cause, Eviction
from dragoman_explain._answer import Answer
from dragoman_explain._input.object_names import short_name
from dragoman_explain._model.report import AllocatedClaim, NodeOutcome, Rejection, Report
from dragoman_explain._model.store import Unusable
from dragoman_explain._output import link_table
from dragoman_hookspecs import JsonObject
from dragoman_kit.documents import to_yaml


def render(answer: Answer, output: str = "json") -> str:
    """Return ``{"release": …, "subjects": […]}``; the README describes the fields. Raises ``Unusable``."""
    try:
        return _serialize(answer, output)
    except RecursionError:
        raise Unusable(f"{_too_deep(answer, output)} are nested too deeply for {output}: use -o text") from None


def _serialize(answer: Answer, output: str) -> str:
    body = {"release": answer.release, "subjects": list(_subjects(answer.reports))}
    body |= _filled({"unreadable": list(answer.unreadable)})
    if output == "yaml":
        return to_yaml(msgspec.json.decode(encode(body)))
    return msgspec.json.format(encode(body)).decode()


def _subjects(reports: Sequence[Report]) -> Iterator[msgspec.Raw]:
    """Yield the JSON of each report. The nodes, which are most of it, are encoded once for all replicas."""
    encoded_nodes: dict[int, msgspec.Raw] = {}  # by the ``id`` of the list, which replicas share
    for report in reports:
        if id(report.nodes) not in encoded_nodes:
            encoded_nodes[id(report.nodes)] = msgspec.Raw(encode([_node(node) for node in report.nodes]))
        body = encode(_report(report, encoded_nodes[id(report.nodes)]))
        yield msgspec.Raw(report.replica.own_text(body.decode()).encode() if report.replica else body)


def _too_deep(answer: Answer, output: str) -> str:
    """Name the parameters that cannot be serialized; nothing else nests without bound."""
    for report in answer.reports:
        try:
            _serialize(replace(answer, reports=[report]), output)
        except RecursionError:
            return f"the parameters of {short_name(report.key)}"
    return "parameters"


def _report(report: Report, nodes: msgspec.Raw) -> JsonObject:
    key = report.key
    members: JsonObject = {"kind": key.kind, "namespace": key.namespace, "name": key.name}
    members |= {"state": report.state.value, "text": str(report.text)}
    optional: JsonObject = {
        "before": report.before.value if report.before is not None else None,
        "partial": report.partial,
        "blockedBy": [_reason(reason) for reason in report.blocked],
        "causes": [_filled(asdict(cause)) for cause in report.causes],
        "origins": [{"kind": origin.kind, "name": origin.name, "text": origin.text} for origin in report.origins],
        "facts": [_filled(asdict(fact)) for fact in report.facts],
        "notes": list(map(str, report.notes)),
        "allocated": [_allocated_claim(allocated) for allocated in report.allocated_claims],
        "evictions": [_eviction(eviction) for eviction in report.evictions],
        "nodes": nodes if report.nodes else None,
        **(link_table.to_json(report.running) if report.running else {}),
    }
    return members | _filled(optional)


def _reason(reason: Reason) -> JsonObject:
    return _filled({"text": str(reason.text), "claim": reason.claim, "part": reason.part})


def _allocated_claim(allocated: AllocatedClaim) -> JsonObject:
    optional: JsonObject = {
        "reservedFor": list(allocated.reserved_for),
        "waitsFor": list(allocated.waits),
        "taints": [_cause(cause) for cause in allocated.causes],
    }
    return {"claim": allocated.claim, "allocation": to_json(allocated.allocation)} | _filled(optional)


def _eviction(eviction: Eviction) -> JsonObject:
    at = None if eviction.at is None else eviction.at.isoformat()
    causes = [_cause(cause) for cause in eviction.causes]
    return {"namespace": eviction.namespace, "name": eviction.name, "at": at, "causes": causes}


def _cause(cause: Cause) -> JsonObject:
    return {
        "claim": cause.claim,
        "driver": cause.driver,
        "pool": cause.pool,
        "device": cause.device,
        "taint": to_json(cause.taint),
        "rule": cause.rule,
        "at": None if cause.at is None else cause.at.isoformat(),
    }


def _node(node: NodeOutcome) -> JsonObject:
    stuck = node.reasons is not None and node.reasons.results is None
    optional: JsonObject = {
        "permanent": node.permanent,
        "notes": list(map(str, node.notes)),
        "selectors": [_rejection(rejection) for rejection in node.rejections],
        "allocations": {name: to_json(allocation) for name, allocation in node.allocations.items()},
        "nodeAllocatableResourceClaimStatuses": [to_json(charge) for charge in node.charges],
        "reasons": reasons.to_json(node.reasons) if node.reasons is not None and stuck else None,
    }
    return {"node": node.node, "state": node.state.value, "text": str(node.text)} | _filled(optional)


def _rejection(rejection: Rejection) -> JsonObject:
    shown = ("claim", "request", "selector", "part", "error", "devices", "values")
    return _filled({name: getattr(rejection, name) for name in shown})


def _filled(members: dict[str, Any]) -> JsonObject:
    return {name: value for name, value in members.items() if value}
