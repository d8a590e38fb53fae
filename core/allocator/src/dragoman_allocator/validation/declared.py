"""Run the validation rules that Kubernetes' API types declare in their Go tags (KEP-5073), from a table of them.

Kubernetes generates one Go function per struct. Here a ``Struct`` lists its fields, a ``Field`` says what is checked,
and ``Walk`` applies them to an object. On update, a field that did not change is not checked again, nor is an item of a
list or map that the old object already had.

Kubernetes also has *handwritten* rules, as plain Go code, and many rules exist in both forms. ``FieldError.declared``
marks the errors from here that replace their handwritten counterparts.

Objects are plain JSON values, in which a ``Map`` is a map of the API, and any other dict a struct. ``same`` compares
two values as the API server does.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation.errors import (
    IMMUTABLE,
    Errors,
    duplicate,
    forbidden,
    invalid,
    not_supported,
    required,
    too_many,
)
from dragoman_allocator.validation.reading import Map, same

type Check = Callable[[Any, str], Errors]
"""A rule: it takes a value and its path, and returns the errors."""


@dataclass(frozen=True, slots=True)
class Field:
    """The rules that are declared for one field."""

    name: str
    required: bool = False
    most: int | None = None
    """The maximum number of items."""
    unique: tuple[str, ...] | None = None
    """The keys that must tell the items of a list apart. If empty, the items themselves must differ."""
    matched: bool = False
    """Whether on update an item is compared with the old item that has the same keys."""
    struct: str = ""
    """The name of the ``Struct`` for the value, or for each of its items."""
    keys: Check | None = None
    """A rule for each key of a map."""
    items: Check | None = None
    """A rule for each item of a list of strings."""
    values: Check | None = None
    """A rule for each value of a map."""
    checks: tuple[Check, ...] = ()
    """Rules for the value as a whole."""
    enum: tuple[str, ...] = ()
    fixed: bool = False
    """Whether the field is immutable."""
    set_once: bool = False
    """Whether the field may be set and cleared, but not modified."""
    gate: str = ""
    """The feature gate without which the field is forbidden."""
    beta: bool = True
    """Whether its errors replace the matching handwritten ones. Otherwise both are reported."""
    inline: bool = False
    """Whether error paths leave out the field's name, as v1beta1 does with ``exactly``."""
    suffix: str = ""
    """Text that error paths have after each item's index, such as ``.basic`` for the devices of v1beta1."""


@dataclass(frozen=True, slots=True)
class Struct:
    """The rules that are declared for one struct."""

    fields: tuple[Field, ...]
    union: tuple[str, ...] = ()
    """Fields of which exactly one must be set."""
    beta: bool = True
    """Whether the union's errors replace the matching handwritten ones."""
    alone: tuple[str, ...] = ()
    """A field, followed by the fields that must not be set together with it."""


@dataclass(frozen=True, slots=True)
class Walk:
    """Applies a table of declared rules to an object, on create or, with ``update``, in comparison with the old one."""

    table: Mapping[str, Struct]
    features: Features
    update: bool

    def struct(self, name: str, path: str, new: JsonObject, old: JsonObject | None) -> Errors:
        """Check a struct; ``old`` is None if there is nothing to compare with."""
        rules = self.table[name]
        errors = [replace(error, declared=rules.beta) for error in self._union(rules, path, new, old)]
        errors += self._alone(rules.alone, path, new, old)

        for field in rules.fields:
            before = None if old is None else old.get(field.name)
            value = new.get(field.name)
            is_unchanged = self.update and old is not None and same(value, before)
            if not is_unchanged:
                errors += self._field(field, _path_of(field, path), value, before)
        return errors

    def _union(self, rules: Struct, path: str, new: JsonObject, old: JsonObject | None) -> Errors:
        """Check that exactly one field of the union is set, unless an update keeps the same fields set as before."""
        present = _members(rules, new)
        if not rules.union or len(present) == 1:
            return []
        if self.update and old is not None and present == _members(rules, old):
            return []

        names = ", ".join(f"`{name}`" for name in rules.union)
        if not present:
            return [invalid(path, "", f"must specify one of: {names}", origin="union")]
        return [invalid(path, f"{{{', '.join(present)}}}", f"must specify exactly one of: {names}", origin="union")]

    def _alone(self, names: tuple[str, ...], path: str, new: JsonObject, old: JsonObject | None) -> Errors:
        """Reject each field that is set together with the first of ``names``, unless the old object had both."""
        if not names or names[0] not in new:
            return []

        first, *others = names
        stored = old if self.update and old else {}
        errors: Errors = []
        for name in others:
            had_both = first in stored and name in stored
            if name in new and not had_both:
                errors.append(forbidden(f"{path}.{name}", f"may not be set when {first} is set"))
        return errors

    def _field(self, field: Field, path: str, value: Any, old: Any) -> Errors:
        """Check a field's own rules, and then the structs inside it."""
        errors = [replace(error, declared=field.beta) for error in self._own(field, path, value, old)]
        if not errors or not self._stops(field, value, old):
            errors += self._inner(field, path, value, old)
        return errors

    def _stops(self, field: Field, value: Any, old: Any) -> bool:
        """Return whether the field's own error is of a kind after which its nested structs are not checked."""
        return bool(
            _is_missing(value)
            or (field.fixed and self.update)
            or (field.most is not None and len(value) > field.most)
            or (field.set_once and old is not None)
            or (field.gate and not self.features.on(field.gate))
        )

    def _own(self, field: Field, path: str, value: Any, old: Any) -> Errors:
        """Check a field without descending into structs. Each of the first five checks ends the field's validation."""
        if field.fixed and self.update:
            return [invalid(path, None, IMMUTABLE, origin="immutable")]
        if field.gate and not self.features.on(field.gate):
            return [] if value is None else [forbidden(path)]
        if _is_missing(value):
            return [required(path)] if field.required else []
        if field.set_once and self.update and old is not None:
            return [invalid(path, None, "field cannot be modified once set", origin="update")]
        if field.most is not None and len(value) > field.most:
            return [too_many(path, len(value), field.most)]

        errors = [] if field.unique is None else _repeated(value, path, field.unique)
        if field.enum and value not in field.enum:
            errors.append(not_supported(path, value, field.enum))
        errors += [error for check in field.checks for error in check(value, path)]

        # On update, keys, values and items that the old object already had (``kept``) are not checked again.
        if field.keys is not None:
            kept = old if self.update and old else {}
            errors += [error for key in value if key not in kept for error in field.keys(key, path)]
        if field.values is not None:
            kept = old if self.update and old else {}
            changed = {key: item for key, item in value.items() if not same(item, kept.get(key))}
            errors += [error for key, item in changed.items() for error in field.values(item, f"{path}[{key}]")]
        if field.items is not None:
            errors += self._texts(field.items, path, value, old or [])
        return errors

    def _texts(self, check: Check, path: str, values: list[str], old: list[str]) -> Errors:
        kept = old if self.update else []
        return [
            error for index, text in enumerate(values) if text not in kept for error in check(text, f"{path}[{index}]")
        ]

    def _inner(self, field: Field, path: str, value: Any, old: Any) -> Errors:
        """Check the struct that a field holds, or each struct in its list or map."""
        if not field.struct or _is_missing(value):
            return []
        if isinstance(value, Map):
            return self._map(field, path, value, old or {})
        if isinstance(value, list):
            return self._list(field, path, value, old or [])
        return self.struct(field.struct, path, value, old)

    def _map(self, field: Field, path: str, value: Map, old: Mapping[str, Any]) -> Errors:
        errors: Errors = []
        for key, item in value.items():
            is_unchanged = self.update and key in old and same(item, old[key])
            if not is_unchanged:
                errors += self.struct(field.struct, f"{path}[{key}]", item, old.get(key))
        return errors

    def _list(self, field: Field, path: str, value: list[Any], old: list[Any]) -> Errors:
        errors: Errors = []
        for index, item in enumerate(value):
            match = self._match(field, item, old)
            is_unchanged = self.update and match is not None and same(item, match)
            if not is_unchanged:
                errors += self.struct(field.struct, f"{path}[{index}]{field.suffix}", item, match)
        return errors

    def _match(self, field: Field, item: JsonObject, old: list[JsonObject]) -> JsonObject | None:
        """Return the old item with the same keys as ``item``, if the field's items are matched."""
        if not field.matched or field.unique is None:
            return None
        key = _key(item, field.unique)
        return next((old_item for old_item in old if _key(old_item, field.unique or ()) == key), None)


def _path_of(field: Field, parent: str) -> str:
    if field.inline:
        return parent
    return f"{parent}.{field.name}" if parent else field.name


def _members(rules: Struct, value: JsonObject) -> list[str]:
    """Return the members of the union that are set; an empty list is not."""
    return [name for name in rules.union if name in value and value[name] != []]


def _is_missing(value: Any) -> bool:
    return value is None or (isinstance(value, list | Map) and not value)


def _key(item: Any, names: tuple[str, ...]) -> Any:
    """Return what identifies a list's item: its values for the keys ``names``, or the item itself if there are none."""
    return tuple(item.get(name) for name in names) if names else item


def _repeated(items: list[Any], path: str, names: tuple[str, ...]) -> Errors:
    seen: list[Any] = []
    errors: Errors = []
    for index, item in enumerate(items):
        key = _key(item, names)
        if key in seen:
            errors.append(duplicate(f"{path}[{index}]", item))
        seen.append(key)
    return errors
