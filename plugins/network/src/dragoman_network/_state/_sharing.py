"""Finds out from the nodes' reports whether a VLAN Network must leave the device that it shares with others.

A node that refuses one Network keeps the shared device for the rest, so the scheduler would still bind that Network's
pods there. A device of the Network's own is missing on such a node, and the pods go elsewhere.
"""

from collections.abc import Callable, Collection

from dragoman_hookspecs import JsonObject
from dragoman_network._translation._entries import has_shared_vlans
from dragoman_network.translate import Translation, translate_as_selected


def has_conflict(
    body: JsonObject, shared: Translation, selected: Collection[str], driver: str, is_reported: Callable[[str], bool]
) -> bool:
    """Return whether a node reports that a Network has lost its VLAN, or its addresses there.

    ``shared`` is the translation of ``body``, and ``selected`` are the entries of its stored class.
    ``is_reported(name)`` returns whether some node has that name among its ``NodeCauses.conflicts``.
    """
    if not any(map(has_shared_vlans, shared.entries)):
        return False
    if any(is_reported(link.fragment_name) for link in shared.links):
        return True
    if not selected or any(map(has_shared_vlans, selected)):
        return False

    # If an edit leaves the conflict as it is, pods would be bound to that node until it has reported again.
    own_links = (link for link in translate_as_selected(body, driver, selected).links if link.entry in selected)
    return any(is_reported(link.entry) or is_reported(link.fragment_name) for link in own_links)
