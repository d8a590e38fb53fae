"""The kinds of objects that ``dragoman sandbox`` supports, and their lookup by name or short name."""

from typing import Final

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_testkit.sandbox import deployments
from dragoman_testkit.sandbox.apiserver._config_maps import CONFIG_MAPS
from dragoman_testkit.sandbox.apiserver._pool_status import POOL_STATUS_REQUESTS
from dragoman_testkit.sandbox.apiserver.resources import RESOURCES, Resource
from dragoman_testkit.sandbox.command import _extensions

_BUILT_IN: Final = (deployments.RESOURCE, CONFIG_MAPS, *POOL_STATUS_REQUESTS)
_OF_PLUGINS: Final = _extensions.kinds()
# A plugin may add a kind that the sandbox has gained since.
_TAKEN: Final = {kind.full_name for kind in (*RESOURCES, *_BUILT_IN)}
EXTRA_KINDS: Final = (*_BUILT_IN, *(kind for kind in _OF_PLUGINS if kind.full_name not in _TAKEN))
"""The kinds that the fake API server does not serve by default."""
KINDS: Final = (*RESOURCES, *EXTRA_KINDS)
_SHORT_NAMES: Final = {
    "pods": ("po",),
    "resourceclaims": ("claims", "claim"),
    "resourceclaimtemplates": ("templates", "template"),
    "deviceclasses": ("classes", "class"),
    "resourceslices": ("slices", "slice"),
    "namespaces": ("ns",),
    "configmaps": ("cm",),
    "deployments": ("deploy",),
    "resourcepoolstatusrequests": ("poolstatus",),
    **{kind.plural: names for kind, names in _OF_PLUGINS.items() if names},
}


class RequestFailed(DragomanError):
    """The sandbox has no such thing, or its API server refuses the request."""


def by_name(word: str) -> Resource:
    """Return the kind that a word on the command line means. Raises ``RequestFailed``.

    If several API groups have a kind of that name, the first is returned.
    """
    for resource in KINDS:
        if word.lower() in (resource.plural, resource.kind.lower(), *_SHORT_NAMES.get(resource.plural, ())):
            return resource
    known = ", ".join(sorted({resource.plural for resource in KINDS}))
    raise RequestFailed(f"the sandbox knows no kind {word}; it knows {known}")


def full_names(plural: str) -> list[str]:
    """Return ``plural.group`` for each group that has the kind."""
    return [resource.full_name for resource in KINDS if resource.plural == plural]


def of_object(obj: JsonObject) -> Resource | None:
    """Return the kind of an object, if the sandbox has it."""
    group = str(obj.get("apiVersion") or "").rpartition("/")[0]
    return next((resource for resource in KINDS if (resource.group, resource.kind) == (group, obj.get("kind"))), None)
