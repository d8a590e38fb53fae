"""Has a link plugin validate its parameters where they stand in the settings of another plugin.

A plugin's settings may contain the parameters of a link plugin, for example for the classes that it creates.
Plugins cannot import each other. So such a field only names its *owner*, as ``metadata={"link_plugin": TYPE}``.
"""

import dataclasses
from collections.abc import Iterator, Mapping, Sequence

from dragoman_hookspecs import ConfigWarning, Descriptor, Fault, InvalidConfig, LinkPlugin, json_key
from dragoman_kit import schema


def check_embedded(settings: object, path: str, installed: Sequence[Descriptor]) -> list[ConfigWarning]:
    """Check decoded settings, and return a warning for each field whose owner is missing. Raises ``InvalidConfig``."""
    owners = {plugin.type: plugin for plugin in installed if isinstance(plugin, LinkPlugin)}
    faults: list[Fault] = []
    unchecked = []
    for steps, type_, value in _marked_fields(settings, ()):
        place = schema.below(path, schema.dotted(steps))
        if type_ not in owners:
            unchecked.append(ConfigWarning(place, f"is not checked: the link plugin {type_} is not installed here"))
            continue

        written = schema.encode(value) if dataclasses.is_dataclass(value) else value
        try:
            schema.decode(owners[type_].parameters, written, place)
        except InvalidConfig as error:
            faults += error.faults

    if faults:
        raise InvalidConfig(faults)
    return unchecked


def _marked_fields(
    value: object, steps: Sequence[schema.Segment]
) -> Iterator[tuple[Sequence[schema.Segment], str, object]]:
    """Yield the path, the owner's type and the value of each field that names a link plugin and is set."""
    if dataclasses.is_dataclass(value):
        for field in dataclasses.fields(value):
            inner = getattr(value, field.name, None)
            below = [*steps, json_key(field.name)]
            if "link_plugin" in field.metadata and inner is not None:
                yield below, field.metadata["link_plugin"], inner
            else:
                yield from _marked_fields(inner, below)
    elif isinstance(value, Mapping | tuple | list):
        items = value.items() if isinstance(value, Mapping) else enumerate(value)
        for key, inner in items:
            yield from _marked_fields(inner, [*steps, key])
