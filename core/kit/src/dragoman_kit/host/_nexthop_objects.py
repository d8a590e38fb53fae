"""Record and restore the nexthop objects of a host link (ip-nexthop(8)).

A *nexthop object* is a gateway on a link that exists on its own, and that routes name by its ID. A *group* is an object
that lists several of them. The kernel deletes a link's objects when the link goes down, takes them out of their groups,
and deletes empty groups with their routes. A group's other members keep working, so nothing has to be done before the
link moves into a pod.
"""

import contextlib
import errno
import logging
import struct
import threading
import time
from collections.abc import Iterable, Sequence

from dragoman_kit.netlink import Entry, Netlink, _prefilters, _rtnl, wire

_RTM_NEWNEXTHOP, _RTM_GETNEXTHOP = 104, 106
_ONLINK = 0x4
_MEMBER = struct.Struct("=I4s")
"""``struct nexthop_grp``: an id, then the weight and reserved bytes."""
_ROUTE_KEY = ("family", "dst", "dst_len", "tos", "priority")
"""The attributes that say whether two routes of one table are the same."""
_SPELLED_OUT = ("nexthop", "oif", "gateway", "via", "multipath", "encap", "encap_type", "flow")
"""The attributes that describe a route's hops. A route that names a nexthop object must be added without them."""
_CARRIER_SECONDS, _POLL_SECONDS = 6.0, 0.05

_log = logging.getLogger(__name__)
_lock = threading.Lock()
"""Two members of one group can return at the same time."""


def record(netlink: Netlink, index: int) -> list[Entry]:
    """Return the link's nexthops, followed by the groups that contain one."""
    try:
        if not netlink.dump(wire.NEXTHOP, _RTM_GETNEXTHOP, {"oif": index}):
            return []
    except OSError as error:
        if error.errno == errno.EOPNOTSUPP:  # Before Linux 5.3.
            return []
        raise

    objects = _objects(netlink).values()
    own = {entry["id"]: entry for entry in objects if entry.get("oif") == index}
    return [*own.values(), *(entry for entry in objects if own.keys() & _members(entry).keys())]


def restore(netlink: Netlink, index: int, recorded: Sequence[Entry]) -> set[int]:
    """Recreate nexthops under their ids and add them to their groups. Return the ids that routes can use again.

    Left out are ids that were reused meanwhile, and all of them if the link gets no carrier: the kernel refuses a
    nexthop then, and would have deleted it on the host too. Raises ``OSError``.
    """
    if not recorded:
        return set()
    if not _wait_for_carrier(netlink, index):
        _log.warning("link %d has no carrier, so its nexthop objects are not restored; add them again", index)
        return set()

    restored: set[int] = set()
    with _lock:
        present = _objects(netlink)
        for entry in recorded:
            existing = present.get(entry["id"])
            if "group" in entry:
                usable = _join(netlink, entry, existing, restored)
            elif existing:
                # The ID is in use. That is fine only if it is the same nexthop, as after an earlier attempt.
                usable = (existing.get("oif"), existing.get("gateway")) == (index, entry.get("gateway"))
            else:
                usable = True
                _write(netlink, entry | {"oif": index}, _rtnl.NLM_F_EXCL)
            if usable:
                restored.add(entry["id"])
            else:
                _log.warning("nexthop id %d of link %d was reused meanwhile and is not restored", entry["id"], index)
    return restored


def _join(netlink: Netlink, recorded: Entry, present: Entry | None, own: set[int]) -> bool:
    """Add the link's ``own`` nexthops to a recorded group. Return False if it had none, or its id was reused."""
    known = _members(recorded)
    returning = own & known.keys()
    if not returning:
        return False
    if present:
        is_same_group = "group" in present and present["protocol"] == recorded["protocol"]
        if not is_same_group:
            return False

    members = _members(present or {})
    if missing := returning - members.keys():
        members |= {id_: known[id_] for id_ in missing}
        # Keep the recorded order. If the group has members that were away when it was recorded, sort by ID instead.
        are_all_known = members.keys() <= known.keys()
        order = [id_ for id_ in known if id_ in members] if are_all_known else sorted(members)
        group = b"".join(_MEMBER.pack(id_, members[id_]) for id_ in order)
        _write(netlink, (present or recorded) | {"group": group.hex()}, _rtnl.NLM_F_REPLACE)
    return True


def add_route(netlink: Netlink, entry: Entry) -> None:
    """Add a recorded route over its nexthop object, unless it exists. Raises ``OSError``."""
    route = {key: value for key, value in entry.items() if key not in _SPELLED_OUT}
    with contextlib.suppress(FileExistsError):
        netlink.add_route(route | {"flags": 0, "nh_id": entry["nexthop"]}, append=True)


def is_routed(netlink: Netlink, entry: Entry) -> bool:
    """Return whether a route that was recorded with a nexthop object is on the host again, with any such object."""
    if "nexthop" not in entry:
        return False
    likely = netlink.table(entry["table"], family=entry["family"], where=_prefilters.may_share_destination(entry))
    return any("nh_id" in other and all(other.get(key) == entry.get(key) for key in _ROUTE_KEY) for other in likely)


def _objects(netlink: Netlink) -> dict[int, Entry]:
    entries: Iterable[Entry] = (
        wire.entry_of(wire.NEXTHOP, message) for message in netlink.dump(wire.NEXTHOP, _RTM_GETNEXTHOP, {})
    )
    return {entry["id"]: {key: entry[key] for key in entry if key != "unknown"} for entry in entries}


def _members(entry: Entry) -> dict[int, bytes]:
    """Return the packed weight of each member of a group, by the member's ID. Any other object has no members."""
    return dict(_MEMBER.iter_unpack(bytes.fromhex(entry.get("group", ""))))


def _write(netlink: Netlink, entry: Entry, flags: int) -> None:
    """Create or replace an object. A recorded one has its binary attributes as hex digits, because it is JSON."""
    request = entry | {key: bytes.fromhex(entry[key]) for key in ("group", "gateway", "encap") if key in entry}
    request |= {"scope": 0, "flags": entry["flags"] & _ONLINK}
    if "res_group" in entry:
        request["res_group"] = {"attrs": [pair for pair in entry["res_group"]["attrs"] if pair[0] != "UNKNOWN"]}
    netlink.request(wire.NEXTHOP, _RTM_NEWNEXTHOP, request, _rtnl.NLM_F_CREATE | flags)


def _wait_for_carrier(netlink: Netlink, index: int) -> bool:
    deadline = time.monotonic() + _CARRIER_SECONDS
    while (link := netlink.link_at(index)) and not link.carrier and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
    return bool(link and link.carrier)
