"""Slices, claims and rules from files and folders of YAML and JSON."""

from __future__ import annotations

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
from dragoman_pool_status.objects import Objects
from dragoman_pool_status.reading import read as read_one

KINDS: Final = ("DeviceTaintRule", "ResourceClaim", "ResourceSlice")


def read(files: Sequence[Path], *, holders: bool = False) -> Objects:
    """Read the files; Nodes show the release. Raises ``Unreadable``, also if they hold no relevant object."""
    objects, seen = Objects(), set()
    found = manifests.unique(manifests.read(files, KINDS))
    for each in found:
        seen.add(str(each.body.get("kind", "documents without a kind")))
        try:
            _add(each.body, objects)
            if holders and (each.body.get("apiVersion"), each.body.get("kind")) == ("v1", "Pod"):
                objects.add_pod(decode(Pod, each.body))
        except InvalidInput as error:
            raise Unreadable(f"{each.source}: {manifests.title(each.body)}: {error}") from error
    if not (objects.slices or objects.claims or objects.rules):
        raise manifests.none_of(files, KINDS, seen)
    used = (*KINDS, "Node", "Pod") if holders else (*KINDS, "Node")
    manifests.note_unused(each for each in found if each.body.get("kind") not in used)
    objects.pod_namespaces = {namespace for namespace, _ in objects.pods}
    objects.features = Features.of_release(newest_release(kubelet_version(each.body) for each in found))
    return objects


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
