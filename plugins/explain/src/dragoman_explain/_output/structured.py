"""Renders reports as JSON or YAML, for programs. Optional members are left out when they are empty."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace
from functools import cache
from typing import Any

import msgspec

from dragoman_allocator import reasons
from dragoman_allocator.decode import encode, to_json
from dragoman_allocator.errors import Reason
from dragoman_allocator.eviction import Cause, Eviction
from dragoman_allocator.phrases import Mention, Phrase, Titles, claim_name_mention, with_titles
from dragoman_explain._answer import Answer
from dragoman_explain._input.object_names import short_name
from dragoman_explain._model.report import AllocatedClaim, NodeOutcome, Rejection, Report
from dragoman_explain._model.store import Unusable
from dragoman_explain._output import link_table
from dragoman_hookspecs import JsonObject, Origin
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
    """Yield the JSON of each report. The nodes, which are most of it, are converted once for all replicas."""
    nodes: dict[int, list[JsonObject]] = {}  # by the ``id`` of the list, which replicas share
    for report in reports:
        if id(report.nodes) not in nodes:
            nodes[id(report.nodes)] = [_node(node) for node in report.nodes]
        titles = report.replica.titles if report.replica else {}
        yield msgspec.Raw(_encode(_report(report, nodes[id(report.nodes)]), titles))


def _encode(body: JsonObject, titles: Titles) -> bytes:
    """Encode values that hold phrases. A ``Mention`` stands where a key is one, since the encoder takes any ``str``."""

    @cache  # most nodes have the same sentences
    def shown(text: Phrase | Mention) -> str:
        return str(with_titles(Phrase(text), titles))

    def convert(value: object) -> str | msgspec.Raw:
        return shown(value) if isinstance(value, Phrase | Mention) else msgspec.Raw(encode(value))

    return msgspec.json.encode(body, enc_hook=convert)


def _too_deep(answer: Answer, output: str) -> str:
    """Name the parameters that cannot be serialized; nothing else nests without bound."""
    for report in answer.reports:
        try:
            _serialize(replace(answer, reports=[report]), output)
        except RecursionError:
            return f"the parameters of {short_name(report.key)}"
    return "parameters"


def _report(report: Report, nodes: list[JsonObject]) -> JsonObject:
    key = report.key
    members: JsonObject = {"kind": key.kind, "namespace": key.namespace, "name": key.name}
    members |= {"state": report.state.value, "text": report.text}
    optional: JsonObject = {
        "before": report.before.value if report.before is not None else None,
        "partial": report.partial,
        "blockedBy": [_reason(reason) for reason in report.blocked],
        "causes": [_filled(asdict(cause)) for cause in report.causes],
        "origins": [_origin(origin) for origin in report.origins],
        "facts": [_filled(asdict(fact)) for fact in report.facts],
        "notes": list(report.notes),
        "allocated": [_allocated_claim(allocated) for allocated in report.allocated_claims],
        "evictions": [_eviction(eviction) for eviction in report.evictions],
        "nodes": nodes,
        **(link_table.to_json(report.running) if report.running else {}),
    }
    return members | _filled(optional)


def _reason(reason: Reason) -> JsonObject:
    return _filled({"text": reason.text, "claim": reason.claim and _claim(reason.claim), "part": reason.part})


def _origin(origin: Origin) -> JsonObject:
    name = _claim(origin.name) if origin.kind == "ResourceClaim" else origin.name
    return {"kind": origin.kind, "name": name, "text": origin.text}


def _claim(name: str) -> Phrase:
    return Phrase(claim_name_mention(name))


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
        "notes": list(node.notes),
        "selectors": [_rejection(rejection) for rejection in node.rejections],
        "allocations": {claim_name_mention(name): to_json(result) for name, result in node.allocations.items()},
        "nodeAllocatableResourceClaimStatuses": [
            to_json(charge) | {"resourceClaimName": _claim(charge.resource_claim_name)} for charge in node.charges
        ],
        "reasons": reasons.to_json(node.reasons, text=Phrase) if node.reasons is not None and stuck else None,
    }
    return {"node": node.node, "state": node.state.value, "text": node.text} | _filled(optional)


def _rejection(rejection: Rejection) -> JsonObject:
    shown = ("request", "selector", "part", "error", "devices", "values")
    return _filled({"claim": _claim(rejection.claim)} | {name: getattr(rejection, name) for name in shown})


def _filled(members: dict[str, Any]) -> JsonObject:
    return {name: value for name, value in members.items() if value}
