"""Recognizes Kustomize patches, and decides which errors in one hold whatever it is applied to.

A patch looks like an object, but may lack required fields. Kustomize merges mappings key by key, but replaces scalars,
and the lists of custom resources, as a whole. So an error in a scalar or list of a patch is certain, while a mapping
may be completed by the object that is patched.
"""

import contextlib
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_kit.commands import manifests
from dragoman_kit.json_access import list_at, text_at

KUSTOMIZATIONS: Final = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_TRANSFORMERS: Final = ("PatchTransformer", "PatchStrategicMergeTransformer", "PatchJson6902Transformer")
_DIRECTIVES: Final = ("$patch", "$retainKeys", "$setElementOrder/", "$deleteFromPrimitiveList/")
_LISTS: Final = ("patches", "patchesStrategicMerge", "patchesJson6902")


class Patches:
    """The set of files that are Kustomize patches.

    A patch is listed as such in one of the input files, or in the kustomization of a folder above it.
    """

    def __init__(self, given: Iterable[manifests.File]) -> None:
        self._paths: set[Path] = set()
        self._searched_folders: set[Path] = set()
        for file in given:
            if file.path.name in KUSTOMIZATIONS or (b"Transformer" in file.content and b"builtin" in file.content):
                self._read(file.path)

    def __contains__(self, file: Path) -> bool:
        path = file.resolve()
        for folder in set(path.parents) - self._searched_folders:
            self._searched_folders.add(folder)
            for name in KUSTOMIZATIONS:
                self._read(folder / name)
        return path in self._paths

    def _read(self, path: Path) -> None:
        with contextlib.suppress(manifests.Unreadable, OSError, ValueError):
            for manifest in manifests.read([path]) if path.is_file() else ():
                self._paths.update((path.parent / name).resolve() for name in _listed(manifest.body) if name)


def _listed(body: JsonObject) -> Iterator[str]:
    """Yield the file names that a kustomization or a transformer lists as patches."""
    if body.get("kind") in _TRANSFORMERS:
        entries = [body, *list_at(body, "paths")]
    else:
        entries = [entry for key in _LISTS for entry in list_at(body, key)]
    for entry in entries:
        yield entry if isinstance(entry, str) else text_at(entry, "path")


def has_inline_patch(kustomization: JsonObject) -> bool:
    """Return whether a kustomization has the text of a patch, instead of only the names of files."""
    entries = [entry for key in _LISTS for entry in list_at(kustomization, key)]
    # An entry that is a string is either a file name, or the YAML of a patch.
    return any(": " in entry if isinstance(entry, str) else text_at(entry, "patch") for entry in entries)


def written_values(patch: manifests.Manifest) -> manifests.Manifest:
    """Return a patch without its directives, and without the nulls that delete keys."""
    return replace(patch, body=_without_directives(patch.body))


def _without_directives(value: Any) -> Any:
    if isinstance(value, list):
        return [_without_directives(item) for item in value if not (isinstance(item, dict) and "$patch" in item)]
    if isinstance(value, dict):
        kept = {key: inner for key, inner in value.items() if not str(key).startswith(_DIRECTIVES)}
        return {key: _without_directives(inner) for key, inner in kept.items() if inner is not None}
    return value


def is_certain(patch: JsonObject, fault: Fault) -> bool:
    """Return whether a finding is an error in a scalar or a list that the patch sets."""
    if isinstance(fault, ConfigWarning):
        return False
    # The metadata is left out, because a patch for which the kustomization names a target may have any name.
    value: Any = {key: inner for key, inner in patch.items() if key != "metadata"}
    # Follow the fault's path into the patch, as far as the first list.
    path_before_list = (fault.location or fault.path).partition("[")[0]
    for key in path_before_list.split("."):
        if not isinstance(value, dict):
            break
        value = value.get(key)
    return not isinstance(value, dict | None)
