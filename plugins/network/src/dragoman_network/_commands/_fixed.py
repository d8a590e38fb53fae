"""Supplies the section ``fixed`` to ``dragoman explain network``: who has each fixed address, and who stands by."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from dragoman_hookspecs import AddressRole, JsonObject, ObjectReader, Section
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.claims import ReportedDevice
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at
from dragoman_kit.pools import holders, ipset
from dragoman_kit.pools.fixed import FixedItem, Slot
from dragoman_kit.pools.ipset import IpSet
from dragoman_network._commands import _failover

_MAX_FREE_ROWS: Final = 4
"""An item with more free slots has one row for them all, so that it does not hide the other items."""
_DISPLACED: Final = "displaced"


class PodDevice(NamedTuple):
    """A device of the Network, with its pod."""

    namespace: str
    pod: str
    node: str
    device: ReportedDevice


class _User(NamedTuple):
    """A pod that has a slot's addresses. In this order of fields, a holder sorts before its standbys."""

    role: str
    pod: str
    node: str


def sections(objects: ObjectReader, pool: JsonObject, devices: Iterable[PodDevice] | None) -> Iterator[Section]:
    """Yield the section if the pool in force has items. ``devices`` is None if the claims are unknown."""
    if not (items := _failover.items(object_at(pool, "spec"))):
        return
    items = PoolAnnotations(pool).record.with_failover(items)
    by_address = _users_by_address(objects, devices or ())
    nobody = _User(role="", pod="unknown" if devices is None else "none", node="")

    rows: list[JsonObject] = []
    held = 0
    for item in items:
        users = {slot: _users(slot, by_address) for slot in item.slots}
        held += sum(map(_has_holder, users.values()))
        failover = {"failover": f"after {item.failover_seconds} s" if item.fails_over else ""}
        rows += (row | failover for row in _rows(item, users, nobody))

    total = sum(len(item.slots) for item in items)
    summary = f"{total}, whose holders are unknown" if devices is None else f"{held} of {total} in use"
    if any(item.failover_seconds for item in items) and not any(item.allows_standby for item in items):
        summary += f"; {_failover.NO_ITEM}"
    yield Section(key="fixed", summary=summary, rows=rows)


def _users_by_address(objects: ObjectReader, devices: Iterable[PodDevice]) -> dict[str, set[_User]]:
    users: defaultdict[str, set[_User]] = defaultdict(set)
    for namespace, pod, node, device in devices:
        status = device.status
        role = _DISPLACED if _is_displaced(objects, node, device) else status.role or AddressRole.ACTIVE
        # A device has its addresses from the prepare on, before its link is in the pod.
        for address in status.addresses.addresses if status.addresses else device.ips:
            users[address.partition("/")[0]].add(_User(role, f"{namespace}/{pod}", node))
    return users


def _is_displaced(objects: ObjectReader, node: str, device: ReportedDevice) -> bool:
    answer = device.status.addresses
    name = holders.fixed_reservation(answer.state) if answer else ""
    if not name or (reservation := _reservations(objects).get(name)) is None:
        return False
    return holders.standing(reservation, node, device.pod_uid, device.status.role) is holders.Standing.DISPLACED


@once_per_reader
def _reservations(objects: ObjectReader) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(holders.ADDRESS_RESERVATIONS) or ()}


def _users(slot: Slot, by_address: Mapping[str, set[_User]]) -> list[_User]:
    return sorted({user for address in slot.addresses for user in by_address.get(str(ipset.ip(address)), ())})


def _has_holder(users: Iterable[_User]) -> bool:
    return any(user.role not in (AddressRole.STANDBY, _DISPLACED) for user in users)


def _rows(item: FixedItem, users: Mapping[Slot, Sequence[_User]], nobody: _User) -> Iterator[JsonObject]:
    free = [slot for slot in item.slots if not users[slot]]
    is_collapsed = len(free) > _MAX_FREE_ROWS
    for slot in item.slots:
        addresses = [str(ipset.ip(address)) for address in slot.addresses]
        for user in users[slot] or ([] if is_collapsed else [nobody]):
            yield _row(addresses, item.user(slot), user)
    if is_collapsed:
        spans = IpSet.of(address for slot in free for address in slot.addresses).intervals
        yield _row([ipset.span_text(span) for span in spans], item.users, nobody)


def _row(addresses: list[str], meant_for: str, user: _User) -> JsonObject:
    return {"addresses": addresses, "for": meant_for, "pod": user.pod, "node": user.node, "role": str(user.role)}
