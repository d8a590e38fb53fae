"""Models what controllers would generate from the given objects, their *sources*, for ``dragoman config diff``.

Only the controllers' previews see these objects, so that the output names the sources alone.
"""

from collections.abc import Sequence
from typing import Final

from dragoman_check._diff.proposal import OF_NEW_OBJECTS, Proposed
from dragoman_hookspecs import JsonObject, ObjectGenerator, ObjectKind, ObjectReader
from dragoman_kit.commands import kinds
from dragoman_kit.json_access import object_at, text_at

_KINDS: Final = (kinds.CONFIG_FRAGMENTS, kinds.ADDRESS_POOLS, kinds.DEVICE_CLASSES)


class Regenerated:
    """An ``ObjectReader`` for the proposed cluster, once the controllers have followed the changes of sources."""

    def __init__(
        self, cluster: ObjectReader, proposed: Proposed, generators: Sequence[ObjectGenerator], driver: str
    ) -> None:
        self.sources: dict[str, str] = {}
        """The title of each changed source, by the titles of the objects that it has now."""
        self.changes_settings = False
        """Whether a fragment comes or goes."""
        self._proposed = proposed
        self._objects: dict[ObjectKind, dict[str, JsonObject]] = {}
        """All objects of the generated kinds by name, if a source changes."""
        for generator in generators:
            if proposed.has(generator.kind):
                self._follow(generator, _by_name(cluster, generator.kind), driver)

    def list(self, kind: ObjectKind, namespace: str = "") -> Sequence[JsonObject] | None:
        """Return the objects, or None if the user may not list them."""
        listed = self._proposed.list(kind, namespace)
        return listed if listed is None or kind not in self._objects else list(self._objects[kind].values())

    def _follow(self, generator: ObjectGenerator, before: dict[str, JsonObject], driver: str) -> None:
        self._objects = self._objects or {kind: _by_name(self._proposed, kind) for kind in _KINDS}
        after = _by_name(self._proposed, generator.kind)
        for name in sorted(before.keys() | after.keys()):
            if name in before and name in after and before[name].get("spec") == after[name].get("spec"):
                continue
            # ``config check`` has accepted each changed source.
            outputs = generator.generate(after[name], driver) if name in after else ()
            self._replace(generator, name, [generated.body for generated in outputs])

    def _replace(self, generator: ObjectGenerator, source: str, bodies: Sequence[JsonObject]) -> None:
        """Replace the objects of a source, unless another object has the name of a new one."""
        by_kind = {kind.kind: objects for kind, objects in self._objects.items()}
        own = {
            (kind, name): stored
            for kind, objects in by_kind.items()
            for name, stored in objects.items()
            if text_at(stored, "metadata", "annotations", generator.annotation) == source
        }
        wanted = {(body["kind"], body["metadata"]["name"]): body for body in bodies}
        if any(name in by_kind[kind] for kind, name in wanted.keys() - own.keys()):
            return

        self.changes_settings |= any(kind == kinds.CONFIG_FRAGMENTS.kind for kind, _ in own.keys() ^ wanted.keys())
        for kind, name in own:
            self.sources[f"{kind} {name}"] = f"{generator.kind.kind} {source}"
            del by_kind[kind][name]
        for (kind, name), body in wanted.items():
            stored = own.get((kind, name), {})
            metadata = OF_NEW_OBJECTS | object_at(stored, "metadata") | body["metadata"]
            by_kind[kind][name] = stored | body | {"metadata": metadata}


def _by_name(objects: ObjectReader, kind: ObjectKind) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(kind) or ()}
