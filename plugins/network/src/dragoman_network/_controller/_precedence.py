"""Ranks a Network's fragment, so that of two Networks that exclude each other on a node, the one that asked last loses.

Nodes sort fragments by the text of an annotation. Its *rank* begins with the time at which the Network asked for its
link. An edit keeps that rank, unless it asks for another link, another use of it, further nodes, or the addresses
of a rival. The time is the API server's, as creation times are, because the controller's clock may be off.
"""

import re
import time
from collections.abc import Callable
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.annotations import FragmentAnnotations
from dragoman_kit.generated import PRECEDENCE_ANNOTATION, annotated, fragment_entries
from dragoman_kit.json_access import list_at, object_at, objects_at
from dragoman_kit.timestamps import format_time
from dragoman_network._state._stored import Objects, Stored
from dragoman_network._translation._entries import HARDWARE
from dragoman_network._translation._links import Link

_RANK: Final = re.compile(r"\S+ (~\d+ )?\S+")
"""A timestamp, a number that orders the edits of one second unless it is the creation time, and the Network's name."""
_LAST_GENERATION: Final = 10**12 - 1
_TAKE_NOTHING: Final = frozenset(
    ("name", "count", "shared", "bandwidth", "defaultBandwidth", "mtu", "vfCount", "rdma", "driver", "needVhostNet")
)
"""The keys of an entry that cannot take a link or a VF from another Network."""


def rank(body: JsonObject, link: Link, stored: Stored, now: Callable[[], float], *, has_new_rival: bool = False) -> str:
    """Return the rank of a fragment of the Network ``body``. ``has_new_rival``: its edit brings a rival.

    ``now`` returns the API server's time, and is called only for a new rank.
    """
    # A fragment keeps its rank for as long as all of its nodes have it.
    same = stored.objects.get(("ConfigFragment", link.fragment_name))
    earlier = [same] if same and not FragmentAnnotations(same).is_kept else []
    earlier += [fragment for fragment in stored.in_force().fragments if _covers(fragment, link.fragment)]
    if stored.device_class and link.entry in stored.entries and stored.has_vlan_of(link.fragment):
        earlier.append(stored.device_class)  # It repeats the precedence, in case somebody has deleted the fragment.
    for holder in () if has_new_rival else earlier:
        if found := _RANK.match(FragmentAnnotations(holder).precedence):
            return found[0]

    # Networks that the controller sees for the first time, as after a restore, keep the order of their creation.
    if body["metadata"].get("generation") == 1 and not object_at(body, "status").get("observedGeneration"):
        return f"{body['metadata']['creationTimestamp']} {link.name}"
    return f"{format_time(now())} ~{time.time_ns():019} {link.name}"


def ranked(body: JsonObject, link: Link, own_rank: str) -> JsonObject:
    """Return a link's fragment with its precedence."""
    if link.spec.type in HARDWARE:
        # Among fragments of one rank the newest comes first, or the one kept for running pods would hold all VFs.
        own_rank += f" {_LAST_GENERATION - body['metadata'].get('generation', 0)}"
    return annotated(link.fragment, PRECEDENCE_ANNOTATION, own_rank)


def outranked(wanted: Objects, stored: Stored) -> Objects:
    """Return the Network's old fragments of hardware that come before a wanted one, each moved behind them all."""
    fragment = max(Stored(stored.name, wanted).fragments, key=lambda each: FragmentAnnotations(each).precedence)
    precedence = FragmentAnnotations(fragment).precedence
    return {
        ("ConfigFragment", old["metadata"]["name"]): annotated(old, PRECEDENCE_ANNOTATION, f"{precedence} ~")
        for old in stored.fragments
        if ("ConfigFragment", old["metadata"]["name"]) not in wanted
        and fragment_entries(old).keys() & fragment_entries(fragment).keys() & set(HARDWARE)
        and FragmentAnnotations(old).precedence < precedence
    }


def _covers(old: JsonObject, new: JsonObject) -> bool:
    """Return whether the fragment ``new`` asks for nothing that ``old`` has not asked for."""
    before, after = _request(old), _request(new)
    has_fewer_vfs = _within(after.pop("indexes", ()), before.pop("indexes", ()))
    return (
        before == after
        and has_fewer_vfs
        and all(any(_implies(term, earlier) for term in _node_terms(new)) for earlier in _node_terms(old))
    )


def _request(fragment: JsonObject) -> JsonObject:
    """Return the manager of a fragment, and the settings that choose its links and their use."""
    managers = fragment_entries(fragment)
    first = next((item for items in managers.values() for item in items), {})
    if vlan := FragmentAnnotations(fragment).vlan:
        # So a Network keeps its rank when it moves between its own device and a shared one.
        first = first | {"vlans": [vlan]}
    return {key: value for key, value in first.items() if key not in _TAKE_NOTHING} | {"": list(managers)}


def _node_terms(fragment: JsonObject) -> list[JsonObject]:
    selector = object_at(fragment, "spec", "nodeSelector")
    labels = object_at(selector, "matchLabels")
    equal = ({"key": key, "operator": "In", "values": [value]} for key, value in labels.items())
    return [*equal, *objects_at(selector, "matchExpressions")]


def _implies(term: JsonObject, earlier: JsonObject) -> bool:
    """Return whether a term of a node selector matches no node that the earlier one does not."""
    if (term.get("key"), term.get("operator")) != (earlier.get("key"), earlier.get("operator")):
        return False
    now, before = set(list_at(term, "values")), set(list_at(earlier, "values"))
    return now >= before if term.get("operator") == "NotIn" else now <= before


def _within(indexes: list[int | str], earlier: list[int | str]) -> bool:
    """Return whether each item, such as ``2`` or ``0-3``, lies within an earlier one. No items mean all VFs."""
    if not (indexes and earlier):
        return not earlier

    def spans(items: list[int | str]) -> list[tuple[int, int]]:
        bounds = ([int(number) for number in re.findall(r"\d+", str(item))] or [0] for item in items)
        return [(numbers[0], numbers[-1]) for numbers in bounds]

    return all(any(low <= first and last <= high for low, high in spans(earlier)) for first, last in spans(indexes))
