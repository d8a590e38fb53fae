"""Decides when the DeviceClass of a new or edited Multus definition is written, so that it selects its devices.

A class selects devices by their attribute ``entry``, the name of the item in the agents' settings that offers them.
"""

from collections.abc import Iterable

from dragoman_hookspecs import JsonObject
from dragoman_kit.controllers import ClassDelay
from dragoman_multus._controller.definitions import Definition
from dragoman_multus._controller.watches import Watches
from dragoman_multus._definition.generated import selected_values
from dragoman_multus._definition.names import tag_name
from dragoman_multus._definition.network import NetworkName


def delay(
    class_delay: ClassDelay[NetworkName], watches: Watches, name: NetworkName, definition: Definition | None
) -> float:
    """Return the seconds after which to ask again, or 0 if the definition's class may be written."""
    stored = _selectors(watches.generated["DeviceClass"].get(name))
    if definition is None or definition.network is None or _is_in_force(definition, stored):
        class_delay.forget(name)
        return 0

    # A network with a node selector also needs its node tag, a placeholder device of the selected nodes.
    node_label = definition.network.node_label
    entries = filter(None, (definition.entry, tag_name(node_label) if node_label else None))
    return class_delay.delay(name, _selectors(_classes(definition)), entries, is_edit=bool(stored))


def _is_in_force(definition: Definition, stored: dict[str, object]) -> bool:
    """Return whether the stored classes already have the selectors of one of the definition's forms.

    A definition on a VLAN has two forms: with a device of its own, or with the one that a trunk's VLANs share. A move
    between them has waited for the nodes already, and does not change the claims.
    """
    return any(_selectors(_classes(form)).items() <= stored.items() for form in definition.forms)


def _selectors(classes: Iterable[JsonObject]) -> dict[str, object]:
    """Return, for each DeviceClass, the attribute values that it selects."""
    return {body["metadata"]["name"]: selected_values(body) for body in classes}


def _classes(definition: Definition) -> list[JsonObject]:
    return [body for body in definition.objects if body["kind"] == "DeviceClass"]
