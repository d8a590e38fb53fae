"""The ClusterConfigs that the controller keeps from their nodes. No node can report those."""

from __future__ import annotations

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
"""By the reason of the condition ``Applied``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RejectedConfig:
    """``words`` are all keys and values of its settings, which are invalid and so cannot be decoded."""

    problem: Problem
    selector: LabelSelector
    words: Collection[str]


def rejected(configs: Iterable[JsonObject]) -> Iterator[RejectedConfig]:
    """Yield those that are invalid, or conflict with an older one."""
    for body in configs:
        for condition in objects_at(body, "status", "conditions"):
            if advice := _ADVICE.get(text_at(condition, "reason")):
                message = f"ClusterConfig {body['metadata']['name']} is not applied: {text_at(condition, 'message')}"
                yield RejectedConfig(
                    problem=Problem(reason="SettingsRejected", message=message, advice=advice),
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
