"""Reads slices, claims and taint rules for ``dragoman pools -f``, from files and folders of YAML and JSON."""

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any, Final

from dragoman_allocator import conversion
from dragoman_allocator.decode import decode, reading
from dragoman_allocator.errors import InvalidInput, InvalidMember
from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, Pod, ResourceClaim, ResourceSlice
from dragoman_allocator.objects.versions import kubelet_version, newest_release
from dragoman_allocator.pool_status import LeanSlice
from dragoman_allocator.validation.manifests import header_problem
from dragoman_hookspecs import JsonObject
from dragoman_kit.commands import manifests
from dragoman_kit.commands.manifests import Unreadable
from dragoman_kit.json_access import object_at
from dragoman_pool_status.objects import Objects
from dragoman_pool_status.reading import read as read_one

KINDS: Final = ("DeviceTaintRule", "ResourceClaim", "ResourceSlice")


def read(files: Sequence[Path], *, holders: bool = False) -> Objects:
    """Read the files; Nodes show the release. Raises ``Unreadable``, also if they hold no relevant object."""
    objects, seen_kinds = Objects(), set()
    documents = manifests.unique(manifests.read(files, KINDS, trim=None if holders else _trim))
    for document in documents:
        seen_kinds.add(str(document.body.get("kind", "documents without a kind")))
        try:
            _add(document.body, objects)
            if holders and (document.body.get("apiVersion"), document.body.get("kind")) == ("v1", "Pod"):
                objects.add_pod(decode(Pod, document.body))
        except InvalidInput as error:
            raise Unreadable(f"{document.source}: {manifests.title(document.body)}: {error}") from error

    if not (objects.slices or objects.claims or objects.rules):
        raise manifests.none_of(files, KINDS, seen_kinds)
    used_kinds = (*KINDS, "Node", "Pod") if holders else (*KINDS, "Node")
    manifests.note_unused(document for document in documents if document.body.get("kind") not in used_kinds)

    objects.pod_namespaces = {namespace for namespace, _ in objects.pods}
    objects.features = Features.of_release(newest_release(kubelet_version(document.body) for document in documents))
    return objects


def _trim(body: JsonObject) -> None:
    """Remove the largest parts that counting does not need. They are most of a dump."""
    object_at(body, "metadata").pop("managedFields", None)
    if body.get("kind") == "ResourceClaim":
        object_at(body, "status").pop("devices", None)
        object_at(body, "status", "allocation", "devices").pop("config", None)
    elif body.get("kind") == "Pod":
        body.pop("spec", None)
        body.pop("status", None)


def _add(body: JsonObject, objects: Objects) -> None:
    if "kind" in body and (problem := header_problem(body)):
        raise InvalidMember(problem.text, problem.path)
    if not str(body.get("apiVersion")).startswith(f"{conversion.GROUP}/"):
        return
    match body.get("kind"):
        case "ResourceSlice":
            objects.slices.append(_slice(body))
        case "ResourceClaim":
            objects.whole_claims.append(decode(ResourceClaim, body, defaults=False))
        case "DeviceTaintRule":
            objects.rules.append(decode(DeviceTaintRule, body, defaults=False))


def _slice(body: Any) -> LeanSlice:
    """Read as much of a slice as pools need, in the shape of v1. Raises ``InvalidMember``."""
    conversion.check_device_shape(body)
    return reading(partial(read_one, kind=LeanSlice), conversion.from_version(body["apiVersion"], ResourceSlice, body))
