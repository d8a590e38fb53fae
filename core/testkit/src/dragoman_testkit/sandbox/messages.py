"""Creates protobuf message classes at run time, without protoc, for the few that only fakes and tests need."""

from collections.abc import Mapping
from typing import Any

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

type Fields = Mapping[str, tuple[int, str]]
"""Each field's number and type, by its name.

A type is a scalar's name, a message of the same package, ``[...]`` for a repeated field, or ``{}`` for a string map.
"""

_FIELD = descriptor_pb2.FieldDescriptorProto
_ENTRY: Fields = {"key": (1, "string"), "value": (2, "string")}


def make(package: str, messages: Mapping[str, Fields]) -> dict[str, Any]:
    """Create the classes of these messages, by name."""
    file = descriptor_pb2.FileDescriptorProto(name=f"{package}.proto", package=package, syntax="proto3")
    for name, fields in messages.items():
        message = file.message_type.add(name=name)
        for field, (number, kind) in fields.items():
            _add(message, f".{package}", field, number, kind)
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    return {name: message_factory.GetMessageClass(pool.FindMessageTypeByName(f"{package}.{name}")) for name in messages}


def _add(message: descriptor_pb2.DescriptorProto, package: str, field: str, number: int, kind: str) -> None:
    repeated = kind.startswith(("[", "{"))
    label = _FIELD.LABEL_REPEATED if repeated else _FIELD.LABEL_OPTIONAL
    added = message.field.add(name=field, number=number, label=label)

    # Protobuf represents a map as a repeated message with a key and a value.
    if kind == "{}":
        entry = message.nested_type.add(name=f"{field.title().replace('_', '')}Entry")
        entry.options.map_entry = True
        for name, (entry_number, scalar) in _ENTRY.items():
            _add(entry, package, name, entry_number, scalar)
        added.type, added.type_name = _FIELD.TYPE_MESSAGE, f"{package}.{message.name}.{entry.name}"
        return

    kind = kind.strip("[]")
    if kind[0].islower():  # a scalar, such as "string"
        added.type = _FIELD.Type.Value(f"TYPE_{kind.upper()}")
    else:
        added.type, added.type_name = _FIELD.TYPE_MESSAGE, f"{package}.{kind}"
