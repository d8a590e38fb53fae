"""Finds the namespace that Flux gives each folder of a GitOps repository, and the folders that the input lacks.

Both follow from the paths in Kustomizations and Argo CD's Applications. Nothing here renders anything. Such a path
starts at the repository's root, which the input does not name. The root is taken to be the nearest folder above the
file in which the path exists.
"""

import os.path
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.manifests import STDIN, Manifest
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_multus._migration.repository import Repository
from dragoman_multus._pod.mentions import namespace_of


class Layout:
    """The folders that a repository's Kustomizations and Applications point to."""

    def __init__(self, repository: Repository) -> None:
        self._files = {source: _absolute(file) for source, file in repository.files.items() if file != STDIN}
        self._targets: dict[Path, set[str]] = defaultdict(set)
        """The namespaces into which Flux applies each folder."""
        self.unread: list[str] = []
        """The paths that the input points to, and does not contain."""

        read = {path for file in self._files.values() for path in (file, *file.parents)}
        for manifest in (*repository.objects, *repository.others):
            file = self._files.get(manifest.source)
            for path in _paths(manifest.body, file):
                target = _resolved(path, file) if file else None
                if target is None or target not in read:
                    self.unread.append(path)
                # The path "./" exists in every repository, so it does not show that Flux means this repository.
                elif _is_of_flux(manifest.body) and path.strip("./"):
                    self._targets[target].add(namespace_of([manifest.body]))

    def folder(self, manifest: Manifest) -> Path:
        """Return the innermost folder that Flux applies with this document, or else that of its file."""
        file = self._files.get(manifest.source)
        if file is None:
            return Path.cwd()
        return next((folder for folder in file.parents if folder in self._targets), file.parent)

    def namespace(self, manifest: Manifest) -> str:
        """Return the namespace that Flux gives the document, or "" unless there is exactly one."""
        namespaces = self._targets.get(self.folder(manifest), set())
        return min(namespaces) if len(namespaces) == 1 else ""


def _is_of_flux(body: JsonObject) -> bool:
    return text_at(body, "apiVersion").startswith("kustomize.toolkit.fluxcd.io/")


def _paths(body: JsonObject, file: Path | None) -> Iterator[str]:
    """Yield the paths that a document of Flux, Argo CD or Kustomize points to."""
    if _is_of_flux(body):
        yield text_at(body, "spec", "path") or "./"
    elif text_at(body, "apiVersion").startswith("argoproj.io/"):
        spec = object_at(body, "spec", "template", "spec") or object_at(body, "spec")
        for source in (object_at(spec, "source"), *objects_at(spec, "sources")):
            if path := text_at(source, "path"):
                yield path
    elif body.get("kind") == "Kustomization" or (file and file.stem == "kustomization"):
        for key in ("resources", "bases", "components"):
            if isinstance(body.get(key), list):
                yield from map(str, body[key])


def _resolved(path: str, file: Path) -> Path | None:
    for root in file.parents:
        target = _absolute(root / path.lstrip("/"))
        if os.path.lexists(target):
            return target
    return None


def _absolute(path: Path) -> Path:
    return Path(os.path.normpath(path.absolute()))
