"""Adds the Networks to the support bundle of ``dragoman gather``."""

from typing import Final

from dragoman_hookspecs import Cluster, JsonObject
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.json_access import object_at
from dragoman_kit.redaction import REDACTED
from dragoman_network.spec import ENTRY_LISTS

_METADATA: Final = ("name", "uid", "generation", "creationTimestamp", "deletionTimestamp")
"""Without the annotations, in one of which kubectl keeps a copy of the whole object."""


def networks(cluster: Cluster, _driver: str) -> list[JsonObject]:
    """Return the Networks with their status."""
    return [_trimmed(body) for body in ClusterReader(cluster).require(NETWORKS)]


def _trimmed(body: JsonObject) -> JsonObject:
    spec = object_at(body, "spec")
    if "entry" in spec and spec.get("type") not in ENTRY_LISTS:
        # Any key of another manager may hold a secret. The bundle's fragments show what that manager declares safe.
        spec = spec | {"entry": REDACTED}
    return body | {"metadata": {key: body["metadata"].get(key) for key in _METADATA}, "spec": spec}
