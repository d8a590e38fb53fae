"""The AddressReservation object."""

import pytest

from dragoman_addresses.model._reservations import (
    RESERVATIONS,
    Holder,
    Owner,
    Reservation,
    new_reservation,
    read_reservation,
)
from dragoman_hookspecs import ApiRefused
from dragoman_kit.pools import ipset

MEMBER, CLAIM = Owner(kind="StatefulSet", name="db", ordinal=0), Owner(kind="ResourceClaim", name="uplink")
HOLDER = Holder(node="a", lease="lease", pod="db-0", pod_uid="uid", label="label")


def blank(owner=MEMBER):
    return new_reservation("name", "lan", "shop", owner, "net/0")


@pytest.mark.parametrize(("owner", "shown"), [(MEMBER, "pod db-0"), (CLAIM, "claim uplink")])
def test_the_owner_is_read_as_it_was_written(owner, shown):
    assert (blank(owner).owner, str(owner)) == (owner, shown)
    assert None not in blank(owner).body["spec"]["owner"].values()


def test_macs_are_random_unicast_and_locally_administered():
    macs = [bytes.fromhex(blank().mac.replace(":", "")) for _ in range(2000)]
    assert {len(mac) for mac in macs} == {6}
    assert {mac[0] for mac in macs} == set(range(2, 256, 4))


def test_holding_and_releasing_leave_the_labels_and_finalizers_of_others():
    body = blank().body
    theirs = Reservation(body | {"metadata": body["metadata"] | {"labels": {"team": "db"}, "finalizers": ["backup"]}})
    held = theirs.with_holders([HOLDER]).with_holders([HOLDER])
    assert (*held.holders, held.body["metadata"]["finalizers"]) == (HOLDER, ["backup", "dragoman.dev/address-in-use"])
    assert held.body["metadata"]["labels"] == {"team": "db", "dragoman.dev/holder": "label"}
    assert held.without(HOLDER) == theirs
    assert blank().without(HOLDER).holders == ()


def test_holding_again_is_a_change_so_that_an_earlier_release_conflicts():
    held = blank().with_holders([HOLDER])
    assert held.with_holders([HOLDER]) != held


def test_an_address_that_was_edited_into_nonsense_is_ignored():
    body = blank().body
    edited = Reservation(body | {"spec": body["spec"] | {"addresses": ["nonsense", "192.0.2.5"]}})
    assert (blank().addresses, edited.addresses) == ((), (ipset.number("192.0.2.5"),))


@pytest.mark.parametrize(
    ("verb", "status", "lost"),
    [
        ("create", 409, True),
        ("create", 404, False),
        ("update", 409, True),
        ("update", 404, True),
        ("update", 500, False),
    ],
)
def test_only_another_writer_makes_a_write_lose(api, verb, status, lost):
    reservation = blank() if verb == "create" else Reservation(api.put(RESERVATIONS, blank().body))
    api.errors[verb] = ApiRefused("refused", status=status)
    if lost:
        assert reservation.write(api) is None
    else:
        with pytest.raises(ApiRefused):
            reservation.write(api)


def test_a_reservation_that_cannot_be_read_is_not_taken_for_absent(api):
    api.errors["get"] = ApiRefused("not found", status=404)
    assert read_reservation(api, "name") is None
    api.errors["get"] = ApiRefused("unavailable", status=503)
    with pytest.raises(ApiRefused):
        read_reservation(api, "name")
