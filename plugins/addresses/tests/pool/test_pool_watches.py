"""Which links ask a holder on the wire, and which repeat their announcements."""

from dataclasses import replace

import pytest

from dragoman_addresses.model._reservations import STATE_KEY, Holder
from dragoman_addresses.pool.reservations._pool_watches import Watched, holders_on_wire
from dragoman_addresses.pool.reservations._reservation_rules import Lease
from dragoman_hookspecs import AssignedAddresses

LEASE = Lease(id="own", assigned=AssignedAddresses(state={STATE_KEY: "r"}), pod_uid="own-pod")
OTHER = Holder(node="a", lease="other", pod="other", pod_uid="other-pod")
ASKED = Watched("1", OTHER, "02:00:00:00:00:50", "nonce", failover_seconds=3, askers=("own-pod",), taken_over_by="")
HELD = ASKED._replace(holder=replace(OTHER, lease="own"))


@pytest.mark.parametrize(
    ("watched", "took_over"),
    [
        (ASKED, False),
        (ASKED._replace(taken_over_by="own"), False),
        (ASKED._replace(askers=("third-pod",)), None),
        (ASKED._replace(failover_seconds=0), None),
        (ASKED._replace(holder=None), None),
        (HELD, None),
        (HELD._replace(taken_over_by="other"), None),
        (HELD._replace(taken_over_by="own", askers=()), True),
        (HELD._replace(taken_over_by="own", failover_seconds=0), None),
    ],
)
def test_only_an_asker_and_a_holder_that_took_over_get_a_record(watched, took_over):
    holder = holders_on_wire([LEASE], {"r": watched}).get("own")
    assert (holder and holder.took_over) is took_over


def test_the_addresses_that_are_asked_for_on_one_node_share_its_port():
    others = {
        "same": ASKED._replace(askers=("one", "two", "three")),
        "unasked": ASKED._replace(askers=()),
        "far": ASKED._replace(holder=replace(OTHER, node="c")),
    }
    assert holders_on_wire([LEASE], {"r": ASKED} | others)["own"].share == 0.25
