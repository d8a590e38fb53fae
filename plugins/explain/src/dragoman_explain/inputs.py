"""Objects from the files on the command line."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from dragoman_allocator.validation.manifests import POD_TEMPLATES, pod_of, problems
from dragoman_explain.store import KINDS, Key, Store, Unusable
from dragoman_kit.commands import manifests
from dragoman_kit.commands.manifests import Manifest

MAX_REPLICAS: Final = 1000


def read(paths: Sequence[Path], namespace: str) -> Iterator[Manifest]:
    """Yield each object once, with distinct names for those that share a ``generateName``. Raises ``Unreadable``."""
    generated: Counter[tuple[str, str]] = Counter()
    for manifest in manifests.unique(manifests.read(paths, {*KINDS, *POD_TEMPLATES, "Event"}), namespace):
        match manifest.body:
            case {"kind": str(kind), "metadata": {"generateName": str(prefix)} as metadata} if not metadata.get("name"):
                generated[kind, prefix] += 1
                name = prefix if generated[kind, prefix] == 1 else f"{prefix}{generated[kind, prefix]}"
                yield Manifest(manifest.source, {**manifest.body, "metadata": {**metadata, "name": name}})
            case _:
                yield manifest


def fill(store: Store, paths: Sequence[Path], namespace: str) -> set[Key]:
    """Add the objects in files and return their keys. Raises ``DragomanError`` if there are none."""
    added, seen = set(), set()
    for manifest in read(paths, namespace):
        key = store.add(manifest, namespace)
        seen.add(str(manifest.body["kind"]))
        if key is not None:
            added.add(key)
    if paths and not added:
        raise manifests.none_of(paths, sorted(KINDS), seen)
    return added


def expand(manifest: Manifest) -> list[Manifest]:
    """Return the pods that a workload would create, or any other object as it is. Raises ``Unusable``."""
    body = manifest.body
    prefix, template = pod_of(body) or ("", {})
    metadata = body.get("metadata")
    if not prefix or not isinstance(metadata, dict):
        return [manifest]
    for problem in problems(body):
        # Problems inside the template are reported with each pod.
        if not problem.path.startswith(prefix):
            raise Unusable(f"{manifest.source}: {problem}")
    spec = body["spec"]["jobTemplate"]["spec"] if body["kind"] == "CronJob" else body["spec"]
    count = next((spec[name] for name in ("replicas", "parallelism") if spec.get(name) is not None), 1)
    if not isinstance(count, int) or not 0 <= count <= MAX_REPLICAS:
        raise Unusable(f"{manifest.source}: the number of pods must be between 0 and {MAX_REPLICAS}, not {count!r}")
    pod = {**template, "apiVersion": "v1", "kind": "Pod"}
    names = [{"name": f"{metadata.get('name')}-{n}", "namespace": metadata.get("namespace")} for n in range(count)]
    return [Manifest(manifest.source, {**pod, "metadata": each}) for each in names]
