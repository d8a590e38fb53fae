"""Predicts for ``dragoman config diff`` which namespaces lose a class, by its edit or by an edit of their labels."""

from collections.abc import Iterator
from functools import cached_property

from dragoman_hookspecs import Consequence, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import NAMESPACES
from dragoman_kit.json_access import object_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.wording import some

__all__ = ["NamespaceChange"]


class NamespaceChange:
    """The cluster's namespaces before and after a change. They are listed only if a selector needs their labels."""

    def __init__(self, before: ObjectReader, after: ObjectReader) -> None:
        self._readers = before, after

    def losses(
        self, kind: str, name: str, old: NamespaceAccess | None, new: NamespaceAccess | None
    ) -> Iterator[Consequence]:
        """Yield a consequence if the class ``name`` serves fewer namespaces. ``kind`` is what the text calls it."""
        if new is None:
            return
        text = f"{kind} {name} serves only these namespaces: {new}"
        if not (new.selector or (old and old.selector)):
            if not new.covers(old):
                yield Consequence(text=text, device_class=name, except_namespaces=new.names)
            return

        before, after = self._labels
        if before is None or after is None:
            if not new.covers(old):
                yield Consequence(text=f"{text}; which ones lose it was not checked: you may not list namespaces")
            return
        served = {each for each, labels in after.items() if new.admits(each, labels)}.union(new.names)
        had = (each for each, labels in before.items() if old is None or old.admits(each, labels))
        if lost := sorted(set(had) - served):
            text += f"; namespace {some(lost, 6)} would lose it"
            yield Consequence(text=text, device_class=name, except_namespaces=sorted(served))

    @cached_property
    def _labels(self) -> list[dict[str, JsonObject] | None]:
        return [_labels_by_name(reader) for reader in self._readers]


def _labels_by_name(objects: ObjectReader) -> dict[str, JsonObject] | None:
    if (bodies := objects.list(NAMESPACES)) is None:
        return None
    return {body["metadata"]["name"]: object_at(body, "metadata", "labels") for body in bodies}
