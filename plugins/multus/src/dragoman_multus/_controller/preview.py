"""Evaluates each Multus definition under the present and the proposed settings, for ``dragoman config diff``.

An evaluated definition has a ``network`` if Dragoman serves it. A ``Consequence`` is one line of the diff; with its
``device_class``, the command can find the pods that would be affected.
"""

from collections.abc import Iterator

from dragoman_hookspecs import Consequence, PreviewChange
from dragoman_kit.commands.kinds import NETWORK_DEFINITIONS
from dragoman_kit.commands.manifests import title
from dragoman_kit.wording import some
from dragoman_multus._controller.definitions import Definition, evaluate
from dragoman_multus._controller.settings import ALL, MultusSettings
from dragoman_multus._definition.names import class_name


def preview(request: PreviewChange) -> Iterator[Consequence]:
    """Yield a line for each definition whose outcome changes."""
    old, new = request.settings_before or MultusSettings(), request.settings_after or MultusSettings()
    if old.namespaces is None and new.namespaces is None:
        return

    stored = {title(body): body for body in request.objects_before.list(NETWORK_DEFINITIONS) or ()}
    for body in request.objects_after.list(NETWORK_DEFINITIONS) or ():
        present = stored.get(title(body))
        if old == new and present == body:
            continue
        after = evaluate(body, new, request.driver)
        before = evaluate(present, old, request.driver) if present else Definition(name=after.name, body=body)
        if before.network and after.network:
            yield from _still_served(before, after, old, new)
        elif _outcome(before) != _outcome(after):
            cause = f": {after.refusal}" if after.refusal else ""
            lost_class = class_name(after.name) if before.network else ""
            yield Consequence(text=f"network {after.name} {_outcome(after)}{cause}", device_class=lost_class)


def _outcome(definition: Definition) -> str:
    if definition.network:
        return "would be served"
    if definition.foreign:
        return "would be left to Multus"
    return "would be refused" if definition.refusal else "would no longer be served, by multus.namespaces"


def _still_served(
    before: Definition, after: Definition, old: MultusSettings, new: MultusSettings
) -> Iterator[Consequence]:
    """Yield which namespaces would lose a network that stays served, or else which of its objects would change."""
    name = after.name
    old_users, new_users = old.users(name.namespace), new.users(name.namespace)
    lost = [] if ALL in new_users else sorted(set(old_users) - set(new_users))
    if lost:
        where = f"outside namespace {some(new_users)}" if ALL in lost else f"in namespace {some(lost)}"
        text = f"network {name} would no longer be served {where}"
        yield Consequence(text=text, device_class=class_name(name), except_namespaces=new_users)
    elif kinds := [body["kind"] for body in after.objects if body not in before.objects]:
        yield Consequence(text=f"network {name} changes for new pods, in its generated {some(kinds)}")
