"""``Row``, one finding in the report that ``dragoman multus convert`` prints for a cluster."""

from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject


@dataclass(frozen=True, slots=True)
class Row:
    """The verdict on one object, or on a program that a move from Multus affects."""

    kind: str
    namespace: str | None
    name: str
    program: str = ""
    """If set, the row is about this program, and the object is the one by which it was found."""
    errors: Sequence[str] = ()
    """What keeps the object from moving."""
    notes: Sequence[str] = ()
    replacements: Sequence[JsonObject] = ()
    """The ResourceQuotas to add."""
    mappings: Sequence[JsonObject] = ()
    """The ``deviceClassMappings`` that Kueue needs."""

    @classmethod
    def of(cls, body: JsonObject, program: str = "", *, errors: Sequence[str] = (), notes: Sequence[str] = ()) -> Row:
        """Return the row of a stored object."""
        return cls(body["kind"], body["metadata"].get("namespace"), body["metadata"]["name"], program, errors, notes)

    def to_json(self) -> JsonObject:
        """Return the form of ``-o json``."""
        names = {"kind": self.kind, "namespace": self.namespace, "name": self.name}
        verdict = {"canMove": not self.errors, "errors": list(self.errors), "notes": list(self.notes)}
        optional = {
            "program": self.program,
            "replacements": list(self.replacements),
            "deviceClassMappings": list(self.mappings),
        }
        return names | verdict | {key: value for key, value in optional.items() if value}
