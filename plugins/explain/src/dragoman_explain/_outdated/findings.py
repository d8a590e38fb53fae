"""Words the messages of ``status`` and ``explain`` about outdated pods, whose network changed after they started.

A ``Survey`` finds those pods. It returns each outdated link with its changes, such as another VLAN or gateway.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_explain._model.pod_network import Link
from dragoman_explain._outdated.records import Change, PodLink
from dragoman_explain._outdated.survey import Outdated, Survey
from dragoman_hookspecs import Cause, ExplainStatus, Problem
from dragoman_kit.commands.kinds import RESOURCE_SLICES
from dragoman_kit.wording import some

_PODS_SHOWN: Final = 20


def problems(request: ExplainStatus) -> Iterator[Problem | Cause]:
    """Yield a problem for each group of pods that keep a network's old settings."""
    survey = Survey(request.objects, request.driver, lambda *_: request.nearby.list(RESOURCE_SLICES))
    for cause in _causes(survey.of_node(request.node)):
        yield Problem(reason="PodsOutdated", message=cause.text, advice=cause.advice)
    yield from (Cause(text=note) for note in malformed(survey))


def of_pod(survey: Survey, pod: str, links: Sequence[Link]) -> list[Cause]:
    """Return a cause for each changed network of the pod ``namespace/name``, even if the pod itself is new."""
    outdated: dict[PodLink, Sequence[Change]] = {}
    for link in links:
        if link.manager:
            outdated |= survey.of_class(link.device_class)
    return list(_causes(outdated, pod))


def malformed(survey: Survey) -> list[str]:
    """Return a note if claims had to be skipped."""
    if not survey.malformed:
        return []
    return [f"claim {some(sorted(survey.malformed))}: its status is unreadable, so changes of its network are unknown"]


def unchecked(survey: Survey) -> list[str]:
    """Return a note if the user lacks a right that the comparison needs."""
    denied = ", ".join(kind.plural for kind in survey.unread)
    return [f"changes of its network are unknown: you may not list {denied}"] if denied else []


def _causes(outdated: Outdated, subject: str = "") -> Iterator[Cause]:
    """Yield one cause for all pods of a network with the same changes. The pod ``subject`` is named first."""
    # The inner dictionaries are ordered sets of pod names.
    groups: defaultdict[tuple[str, Sequence[Change]], dict[str, None]] = defaultdict(dict)
    for link in sorted(outdated, key=lambda link: (link.pod != subject, link.pod)):
        groups[_what_changed(link, outdated[link]), outdated[link]][link.pod] = None

    for (network, changes), pods in groups.items():
        steps = [change.fix_first for change in changes if change.fix_first]
        steps.append(f"recreate {'pod' if len(pods) == 1 else 'the pods'} {some(list(pods), _PODS_SHOWN)}")
        yield Cause(
            text=f"{network} has changed, and {_who_keeps(list(pods), subject)} {' and '.join(map(str, changes))}",
            advice=f"{', then '.join(steps)}; until then, old and new pods may not reach the same hosts or each other",
        )


def _what_changed(link: PodLink, changes: Sequence[Change]) -> str:
    """Name the pool if nothing else has changed. A Multus definition's pool is generated, and unknown to its user."""
    if link.network.startswith("class ") and all(change.pool for change in changes):
        return f"AddressPool {changes[0].pool}"
    return link.network


def _who_keeps(pods: Sequence[str], subject: str) -> str:
    if subject in pods:
        return "this pod keeps"
    kind = "other" if subject else "running"
    return f"1 {kind} pod keeps" if len(pods) == 1 else f"{len(pods)} {kind} pods keep"
