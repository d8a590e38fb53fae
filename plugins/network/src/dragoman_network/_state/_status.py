"""Computes a Network's status from the diagnoses of its links. Nothing here talks to a cluster."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import objects_at
from dragoman_kit.offers import Absence, Diagnosis, Lack
from dragoman_kit.pools.fixed import ignored_items
from dragoman_kit.wording import some
from dragoman_network._state import _needs
from dragoman_network._translation._links import Link
from dragoman_network.spec import ENTRY_LISTS

READY: Final = "Ready"
PROGRESSING: Final = "Progressing"
STALLED: Final = "Stalled"
MANAGER_MISSING: Final = "ManagerMissing"
MAX_NAMED_NODES: Final = 3
_MAX_MESSAGE: Final = 2048
_REASONS: Final = {Lack.UNHEALTHY: "Unhealthy", Lack.SMALL_MTU: "MtuTooLarge"}
_GATE_OFF: Final = "a node serves only one pod, because the feature gate DRAConsumableCapacity is off"
_ADVICE: Final = {
    "NotOffered": "correct the Network, or set up its link on the nodes",
    "Unhealthy": "the Network becomes ready by itself once that cause is gone",
    "MtuTooLarge": "raise that MTU, or lower the Network's mtu",
    "FeatureGateOff": "turn that feature gate on",
    "InvalidSpec": "correct the Network",
    MANAGER_MISSING: (
        "correct its type, or install or enable the plugin; 'dragoman plugins' in the controller's pod shows errors"
    ),
}


class Verdict(NamedTuple):
    """The reason and the message of the condition ``Ready``, which is true if the reason is ``READY``."""

    reason: str
    message: str = ""


def verdict(diagnoses: Sequence[tuple[Link, Diagnosis]], ungrouped: Collection[str] = ()) -> Verdict:
    """Return whether nodes offer a Network. It is ready if one link is, and then says why at most three nodes are out.

    ``ungrouped`` are the selected nodes that have no link, because they are in no group.
    """
    reasons = [_reason(link, diagnosis) for link, diagnosis in diagnoses]
    is_ready = READY in reasons
    message = _Message()
    for (link, diagnosis), reason in zip(diagnoses, reasons, strict=True):
        start = f"{link.where}: " if link.nodes and reason != READY else ""
        if reason == "FeatureGateOff":
            message.parts.append(start + _GATE_OFF)
        elif not (diagnosis.usable or diagnosis.absences):
            message.parts.append("no node offers it, and no agent has reported; check that the agents run")
        for absence in diagnosis.absences:
            message.add(link, absence, start, with_advice=not is_ready)

    link = diagnoses[0][0]
    if ungrouped:
        why = f"the label {link.spec.group_by} is in none of the groups"
        message.add(link, Absence(lack=Lack.WITHHELD, nodes=tuple(sorted(ungrouped)), evidence=why))
    if message.unnamed:
        message.parts.append(f"further nodes that do not offer it: {message.unnamed}")
    message.parts += (text for link, diagnosis in diagnoses for text in remarks(link, diagnosis))
    message.parts += (f"fixed[{index}] is ignored, because {why}" for index, why in ignored_items(link.spec.fixed))
    return Verdict(READY if is_ready else reasons[0], "; ".join(dict.fromkeys(message.parts)))


def not_ready_advice(reason: str) -> str:
    """Return the advice of the problem ``NetworkNotReady``, for the reason of the Network's condition."""
    return _ADVICE.get(reason, "remove that cause, or change the Network")


def remarks(link: Link, diagnosis: Diagnosis) -> Iterator[str]:
    """Yield what is worth knowing about the nodes that do offer a link. Each remark names one of them."""
    if spared := diagnosis.spared:
        cause = spared[min(spared)]
        yield f"on node {min(spared)}, {cause.evidence or cause.message}{_likewise(spared)}"
    if link.spec.selectors and (several := diagnosis.several_links):
        links = some(several[min(several)])
        yield f"on node {min(several)}, selectors match several links: {links}{_likewise(several)}"


class _Message:
    """Collects causes until they have named three nodes, and counts the nodes of the others."""

    def __init__(self) -> None:
        self.parts: list[str] = []
        self.unnamed = 0
        self._names_left = MAX_NAMED_NODES

    def add(self, link: Link, absence: Absence, start: str = "", *, with_advice: bool = False) -> None:
        if absence.nodes and not self._names_left:
            self.unnamed += len(absence.nodes)
            return
        if absence.lack is Lack.NO_NODE and link.nodes:
            consequence = f", so the parent {link.spec.parent} is unused" if link.spec.parent else ""
            self.parts.append(f"it has no node {link.where}{consequence}")
            return

        absence = in_own_words(link, absence)
        self.parts.append(start + absence.summary(_needs.of_link(link).words, self._names_left))
        if with_advice:
            self.parts += [text for text in (absence.hint, absence.advice) if text not in self.parts[-1]]
        self._names_left = max(0, self._names_left - len(absence.nodes))


def in_own_words(link: Link, absence: Absence) -> Absence:
    """Add to a cause what only the Network's fields can tell."""
    spec = link.spec
    if absence.lack is Lack.UNKNOWN and spec.type not in ENTRY_LISTS:
        advice = "each of its devices needs the attribute entry, with the name of the entry in its settings"
        return replace(absence, evidence=f"manager {spec.type} lists no device for it", advice=advice)
    if absence.lack is Lack.UNKNOWN:
        parent = spec.parent or "a link that the selectors match"
        if spec.type != "sriov":
            advice = "'dragoman devices' on a node shows why" if spec.parent else "compare them with the nodes' links"
            return replace(absence, evidence=f"there is no device of {parent}", advice=advice)
        advice = "it may lack SR-IOV, or others have its VFs" if spec.vf_count else "set vfCount to create them"
        return replace(absence, evidence=f"there are no VFs of {parent}", advice=advice)

    # A node reports an invalid setting without facts, and without naming its key.
    passed = [key for key, value in (("entry", spec.entry), ("selectors", spec.selectors)) if value]
    if absence.lack is Lack.WITHHELD and absence.reason == "Unknown" and passed and not absence.advice:
        return replace(absence, advice=f"check {' and '.join(passed)}")
    return absence


def _reason(link: Link, diagnosis: Diagnosis) -> str:
    if diagnosis.usable:
        return "FeatureGateOff" if link.is_shared and not diagnosis.is_shared else READY
    return next((_REASONS.get(absence.lack, "NotOffered") for absence in diagnosis.absences), "NotOffered")


def _likewise(nodes: Collection[str]) -> str:
    return f" (likewise on {len(nodes) - 1} more)" if len(nodes) > 1 else ""


def status(
    body: JsonObject, verdict: Verdict, counts: Mapping[str, object], now: str, *, is_stalled: bool = False
) -> JsonObject:
    """Return the status for the Network ``body``. ``counts`` are its further fields, and ``now`` is in RFC 3339."""
    generation = body["metadata"].get("generation", 0)
    holds = str(verdict.reason == READY)
    before = {
        (old["type"], old["status"]): old["lastTransitionTime"] for old in objects_at(body, "status", "conditions")
    }
    ready = {
        "type": READY,
        "status": holds,
        "reason": verdict.reason,
        "message": verdict.message[:_MAX_MESSAGE],
        "observedGeneration": generation,
        "lastTransitionTime": before.get((READY, holds), now),
    }
    stalled = ready | {"type": STALLED, "status": "True", "lastTransitionTime": before.get((STALLED, "True"), now)}
    return {"observedGeneration": generation, **counts, "conditions": [ready, stalled] if is_stalled else [ready]}
