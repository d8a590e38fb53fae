"""Finds the ClusterConfigs that have not reached their nodes, from the status of each ClusterConfig.

An agent never sees such a config, so its NodeReport cannot mention it.
"""

import contextlib
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import InvalidConfig, JsonObject, ObjectKind, Problem
from dragoman_kit import schema
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.labels import LabelSelector

CLUSTER_CONFIGS: Final = ObjectKind("dragoman.dev/v1alpha1", "ClusterConfig", "clusterconfigs")
_ADVICE: Final = {
    "Invalid": "correct it; dragoman config check FILE tests it",
    "Conflicting": "let only one ClusterConfig select each node, or add the devices with a ConfigFragment",
}
"""Advice, by the reason of the condition ``Applied``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RejectedConfig:
    """A ClusterConfig that is invalid, or conflicts with an older one."""

    problem: Problem
    selector: LabelSelector
    words: Collection[str]
    """All keys and values of its settings, which may be invalid and so cannot be decoded."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UnappliedConfig:
    """A ClusterConfig that, for any reason, is not in force on all nodes that it is meant for."""

    problem: Problem
    selector: LabelSelector
    pools: Collection[str]
    sections: Collection[str]
    """The settings keys of the device managers that it configures."""


def unapplied(configs: Iterable[JsonObject]) -> Iterator[UnappliedConfig]:
    """Yield the configs that some selected node has not applied, and those that select no node."""
    for body in configs:
        if problem := _why_unapplied(body):
            settings = object_at(body, "spec", "spec")
            yield UnappliedConfig(
                problem=problem,
                selector=_selector(body),
                pools={text_at(pool, "name") for pool in objects_at(settings, "pools")},
                sections=set(object_at(settings, "deviceManagerConfigs")),
            )


def _why_unapplied(body: JsonObject) -> Problem | None:
    conditions = {text_at(condition, "type"): condition for condition in objects_at(body, "status", "conditions")}
    applied = conditions.get("Applied", {})
    generation = object_at(body, "metadata").get("generation")
    is_stale = generation and applied.get("observedGeneration", generation) != generation
    if not applied or is_stale:
        cause = "no controller has processed this version of it"
        return _problem(body, cause, "check with dragoman status --cluster that the controller runs")

    # A config that is applied has a message only if it selects no node.
    if not (cause := text_at(applied, "message")):
        return None
    if applied.get("status") == "True":
        return _problem(body, cause, "correct its nodeSelector, or label the nodes")
    return _problem(body, cause, _ADVICE.get(text_at(applied, "reason"), "see dragoman status --cluster"))


def _problem(body: JsonObject, cause: str, advice: str) -> Problem:
    message = f"ClusterConfig {text_at(body, 'metadata', 'name')} is not applied: {cause}"
    return Problem(reason="SettingsRejected", message=message, advice=advice)


def rejected(configs: Iterable[JsonObject]) -> Iterator[RejectedConfig]:
    """Yield the configs that are invalid, or conflict with an older one."""
    for body in configs:
        for condition in objects_at(body, "status", "conditions"):
            if condition.get("type") == "Applied" and (advice := _ADVICE.get(text_at(condition, "reason"))):
                yield RejectedConfig(
                    problem=_problem(body, text_at(condition, "message"), advice),
                    selector=_selector(body),
                    words=set(_words(object_at(body, "spec", "spec"))),
                )


def _selector(body: JsonObject) -> LabelSelector:
    with contextlib.suppress(InvalidConfig):
        return schema.decode(LabelSelector, object_at(body, "spec", "nodeSelector"))
    return LabelSelector()  # it may be meant for any node


def _words(value: object) -> Iterator[str]:
    if isinstance(value, dict):
        yield from _words([*value, *value.values()])
    elif isinstance(value, list):
        for item in value:
            yield from _words(item)
    else:
        yield str(value)
