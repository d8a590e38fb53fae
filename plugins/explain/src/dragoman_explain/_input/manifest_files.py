"""Reads Kubernetes objects into the store from the files on the command line."""

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from dragoman_explain._model.store import KINDS, Key, Store
from dragoman_kit.commands import manifests, workloads
from dragoman_kit.commands.manifests import Manifest


def read(paths: Sequence[Path], namespace: str) -> Iterator[Manifest]:
    """Yield each object once, with distinct names for those that share a ``generateName``. Raises ``Unreadable``."""
    generated: Counter[tuple[str, str]] = Counter()
    for manifest in manifests.unique(manifests.read(paths, {*KINDS, *workloads.KINDS, "Event"}), namespace):
        match manifest.body:
            case {"kind": str(kind), "metadata": {"generateName": str(prefix)} as metadata} if not metadata.get("name"):
                generated[kind, prefix] += 1
                name = prefix if generated[kind, prefix] == 1 else f"{prefix}{generated[kind, prefix]}"
                yield Manifest(manifest.source, {**manifest.body, "metadata": {**metadata, "name": name}})
            case _:
                yield manifest


def fill(store: Store, paths: Sequence[Path], namespace: str) -> set[Key]:
    """Add the objects in files and return their keys. Raises ``DragomanError`` if there are none."""
    added, kinds_seen = set(), set()
    for manifest in read(paths, namespace):
        key = store.add(manifest, namespace)
        kinds_seen.add(str(manifest.body["kind"]))
        if key is not None:
            added.add(key)
    if paths and not added:
        raise manifests.none_of(paths, sorted(KINDS), kinds_seen)
    return added
