"""The kinds of objects that ``dragoman sandbox`` knows."""

from __future__ import annotations

from typing import Final

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_testkit.sandbox import deployments
from dragoman_testkit.sandbox.apiserver.resources import RESOURCES, Resource

KINDS: Final = (*RESOURCES, deployments.RESOURCE)
_SHORT_NAMES: Final = {
    "pods": ("po",),
    "resourceclaims": ("claims", "claim"),
    "resourceclaimtemplates": ("templates", "template"),
    "deviceclasses": ("classes", "class"),
    "resourceslices": ("slices", "slice"),
    "namespaces": ("ns",),
    "deployments": ("deploy",),
}


class RequestFailed(DragomanError):
    """The sandbox has no such thing, or its API server refuses the request."""


def by_name(word: str) -> Resource:
    """Return the kind that a word on the command line means. Raises ``RequestFailed``."""
    for each in KINDS:
        if word.lower() in (each.plural, each.kind.lower(), *_SHORT_NAMES.get(each.plural, ())):
            return each
    raise RequestFailed(
        f"the sandbox knows no kind {word}; it knows {', '.join(sorted(each.plural for each in KINDS))}"
    )


def of_object(obj: JsonObject) -> Resource | None:
    """Return the kind of an object, if the sandbox has it."""
    group = str(obj.get("apiVersion") or "").rpartition("/")[0]
    return next((each for each in KINDS if (each.group, each.kind) == (group, obj.get("kind"))), None)
