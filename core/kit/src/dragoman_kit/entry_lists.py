"""What a Network needs of a manager's descriptor, for the controller, ``config check`` and the contract suite.

The messages are for the manager's author, and so use the names in the code.
"""

import dataclasses

from dragoman_hookspecs import DeviceManager, InvalidConfig
from dragoman_kit import schema

__all__ = ["entry_class", "error"]


def entry_class(manager: DeviceManager, key: str) -> type | None:
    """Return the dataclass of the items of a list in a manager's settings, or None if there is no such list."""
    classes = [cls for cls in schema.types_at(manager.settings, [key, 0]) if isinstance(cls, type)]
    return next(filter(dataclasses.is_dataclass, reversed(classes)), None)


def error(manager: DeviceManager, key: str) -> str | None:
    """Return why a Network cannot add its entry to the list with this key. An empty key means that none is named."""
    settings = manager.settings.__name__
    if not key:
        lists = [each for each in schema.keys(manager.settings) if entry_class(manager, each)]
        if len(lists) == 1:
            return f'its descriptor lacks entry_list="{lists[0]}"'
        return f"its descriptor lacks entry_list, the key of a list of named entries in {settings}"

    cls = entry_class(manager, key)
    if cls is None:
        return f"its class {settings} has no tuple of dataclasses with the key {key}"
    if "name" not in schema.keys(cls):
        return f"its class {cls.__name__} lacks the field name, which devices must publish as the attribute entry"

    try:
        schema.decode(manager.settings, {key: []})
    except InvalidConfig as invalid:
        if required := [fault.path for fault in invalid.faults if fault.message == schema.MISSING_KEY]:
            return f"its class {settings} needs a default for {', '.join(required)}, because a Network sets only {key}"
    return None
