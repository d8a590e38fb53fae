"""Keeps a pod from getting the link of one version of its Network, and the addresses of another.

An allocation has a device and a copy of its class's parameters, but the node reads the pool later. So a Network's pool
lists the *superseded* classes: those whose pods may not have its present addresses. For example:

    edit of the Network                a pod that was placed before
    another parent                     gets the old version, since the addresses are the same
    a wider subnet                     gets the new version, since the link is the same
    another parent and another subnet  is refused, since its class is superseded

Agents of 0.1.8 refuse unknown parameters, so a class is known by a digest of what an allocation shows of it.
"""

import hashlib
import json
from typing import Final

from dragoman_hookspecs import InvalidConfig, JsonObject
from dragoman_kit import namespace_access, schema
from dragoman_kit.json_access import object_at
from dragoman_kit.labels import LabelRequirement

__all__ = ["ENTRY_NODES_ANNOTATION", "SUPERSEDED_ANNOTATION", "class_digest", "digest", "entry_nodes"]

SUPERSEDED_ANNOTATION: Final = "dragoman.dev/superseded-classes"
"""On a pool: the ``class_digest`` of each superseded class, separated by spaces."""
ENTRY_NODES_ANNOTATION: Final = "dragoman.dev/entry-nodes"
"""On a pool with groups: a JSON object with the condition on the nodes of each entry of its Network, or null for all.

A node that has been relabelled must not give the addresses of its new group to a link of the former one."""


def entry_nodes(annotation: str, entry: str) -> LabelRequirement | None:
    """Return the condition for an entry in the text of ``ENTRY_NODES_ANNOTATION``, or None if it has no valid one."""
    try:
        return schema.decode(LabelRequirement, object_at(json.loads(annotation), entry))
    except ValueError, InvalidConfig:
        return None


def class_digest(entry: str, parameters: JsonObject) -> str:
    """Return the digest of a class that selects the devices of an entry, and has these parameters, such as ``vlan``."""
    # A removed namespace takes effect before the rest of an edit, and so is no part of a version.
    return digest([entry, {key: value for key, value in parameters.items() if key not in namespace_access.KEYS}])


def digest(value: object) -> str:
    """Return 12 hexadecimal digits that stand for a JSON value."""
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:12]
