from typing import Any, cast

import pytest

from dragoman.devices import inventory
from dragoman.devices.inventory import MergedInventory, listing_error
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.allocations.states import AllocationState
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.devices.host_links import Topology
from dragoman_hookspecs import CounterConsumption, CounterSet, Device, Inventory, LinkSource, Taint


def device(name: str, **fields: Any) -> Device:
    return Device(name=name, identity=f"id-{name}", **fields)


def row(held: Device, *, manager: str = "sr-iov", share: str = "", admin: bool = False) -> AllocationRow:
    return AllocationRow(
        key=AllocationKey(claim_uid="c", request="r", driver="d", pool="n", device=held.name, share_id=share),
        claim=ClaimRef(uid="c", namespace="n", name="c"),
        position=0,
        state=AllocationState.PREPARED,
        manager=manager,
        distribution=f"dragoman-{manager}",
        plugin_version="1",
        device=held,
        admin_access=admin,
    )


def lists(**devices: Device | list[Device]) -> dict[str, Inventory]:
    return {
        manager.replace("_", "-"): Inventory(devices=tuple(given) if isinstance(given, list) else (given,))
        for manager, given in devices.items()
    }


def merge(listed, rows, uplinks=frozenset()):
    return inventory.merge(listed, rows, None if uplinks is None else Topology(uplinks=uplinks))


def owners(merged):
    return {item.device.name: item.manager for item in merged.devices if not item.withheld}


def withheld(merged: MergedInventory) -> dict[tuple[str, str], str]:
    return {(item.device.name, item.manager): item.withheld for item in merged.devices if item.withheld}


def test_devices_of_all_managers_are_sorted_by_name() -> None:
    merged = merge(lists(dummy=[device("b"), device("a")], macvlan=device("aa")), [])
    assert [(item.device.name, item.manager) for item in merged.devices] == [
        ("a", "dummy"),
        ("aa", "macvlan"),
        ("b", "dummy"),
    ]


def test_of_colliding_names_the_first_manager_keeps_its_device_and_both_are_named() -> None:
    merged = merge(lists(dummy=device("eth0"), macvlan=device("eth0")), [])
    assert owners(merged) == {"eth0": "dummy"}
    assert withheld(merged) == {
        ("eth0", "macvlan"): "managers dummy and macvlan both have a device of this name; that of dummy is used"
    }


def test_a_name_that_the_ledger_holds_belongs_to_its_manager_even_if_another_lists_it_first() -> None:
    merged = merge(lists(dummy=device("eth0"), macvlan=device("eth0")), [row(device("eth0"), manager="macvlan")])
    assert owners(merged) == {"eth0": "macvlan"}
    assert ("eth0", "dummy") in withheld(merged)


def test_a_manager_that_lists_a_name_twice_keeps_the_first() -> None:
    merged = merge(lists(dummy=[device("eth0", link="a"), device("eth0", link="b")]), [])
    assert [item.device.link for item in merged.devices if not item.withheld] == ["a"]
    assert withheld(merged) == {("eth0", "dummy"): "manager dummy lists it twice; the first is used"}


def test_a_device_inside_a_pod_that_no_scan_sees_stays_as_it_was_recorded() -> None:
    vf = device("vf1", attributes={"kernelIfName": "ens1v1"})
    merged = merge(lists(sr_iov=[]), [row(vf)])
    assert [(item.device, item.manager, item.seen) for item in merged.devices] == [(vf, "sr-iov", False)]


def test_a_device_in_a_pod_keeps_its_recorded_form_if_the_scan_sees_less() -> None:
    recorded = device("vf1", attributes={"kernelIfName": "ens1v1", "mtu": 1500})
    bare = device("vf1", attributes={"kernelIfName": ""}, taints=(Taint(key="x"),))
    merged = merge(lists(sr_iov=bare), [row(recorded)])
    assert merged.devices[0].device.attributes == recorded.attributes
    assert merged.devices[0].device.taints == (Taint(key="x"),)
    assert merged.devices[0].seen


def test_a_shared_device_follows_the_scan_whatever_its_shares_recorded() -> None:
    now = device("nic", attributes={"mtu": 9000}, allow_multiple_allocations=True)
    merged = merge(lists(sr_iov=now), [row(device("nic"), share="s1"), row(device("nic"), share="s2")])
    assert [item.device for item in merged.devices] == [now]


def test_admin_access_keeps_no_device_alive() -> None:
    assert merge(lists(sr_iov=[]), [row(device("vf1"), admin=True)]).devices == ()


def test_a_device_that_was_destroyed_leaves_with_its_last_allocation() -> None:
    gone, other = device("a"), device("b")
    assert {item.device.name for item in merge(lists(dummy=other), [row(gone)]).devices} == {"a", "b"}
    assert {item.device.name for item in merge(lists(dummy=other), []).devices} == {"b"}


def test_exclusive_devices_on_a_protected_link_are_withheld_and_others_on_it_are_not() -> None:
    merged = merge(
        lists(
            nic=[device("eth0", link="eth0"), device("eth1", link="eth1")],
            queues=device("eth0q", link="eth0", allow_multiple_allocations=True),
            macvlan=device("eth0-0"),
        ),
        [],
        frozenset({"eth0", "bond0"}),
    )
    assert withheld(merged) == {
        ("eth0", "nic"): "link eth0 carries a default route of the host, or is part of a link that does"
    }


def test_an_allocated_device_stays_even_if_an_uplink_now_has_its_old_name() -> None:
    nic = device("nic", link="eth1")
    assert withheld(merge(lists(sr_iov=nic), [row(nic)], frozenset({"eth1"}))) == {}


@pytest.mark.parametrize(("link", "shareable", "count"), [("eth0", False, 1), ("eth0", True, 0), (None, False, 0)])
def test_while_the_uplinks_are_not_known_exclusive_links_are_withheld(
    link: str | None, shareable: bool, count: int
) -> None:
    merged = merge(lists(nic=device("eth0", link=link, allow_multiple_allocations=shareable)), [], None)
    assert len(withheld(merged)) == count


def test_counter_sets_and_partition_types_are_kept_by_manager() -> None:
    sets = (CounterSet(name="s", counters={"c": "1"}),)
    merged = merge({"a": Inventory(devices=(), counter_sets=sets, partition_type_attribute="kind")}, [])
    assert (merged.counter_sets, merged.partition_types) == ({"a": sets}, {"a": "kind"})


@pytest.mark.parametrize(
    "listing",
    [
        Inventory(devices=cast("Any", ("eth0",))),
        Inventory(devices=(Device(name=cast("Any", 7), identity="x"),)),
        Inventory(devices=(device("a", link=["eth0"]),)),
        Inventory(devices=(), counter_sets=cast("Any", ({"name": "s"},))),
        Inventory(devices=(), counter_sets=(CounterSet(name="s", counters=cast("Any", 4)),)),
        Inventory(devices=(), partition_type_attribute=cast("Any", 4)),
    ],
)
def test_a_list_whose_devices_cannot_be_distinguished_is_refused_as_a_whole(listing: Inventory) -> None:
    assert "is not a" in listing_error(listing)


def test_a_list_of_the_right_types_has_no_error() -> None:
    sets = (CounterSet(name="s", counters={}),)
    assert listing_error(Inventory(devices=(device("a", link="b"),), counter_sets=sets)) == ""


@pytest.mark.parametrize(
    "vf",
    [
        Device(name="vf", identity="pci:1", link_source=LinkSource.NONE),
        Device(name="vf", identity="mac:1", link="eth1"),
    ],
)
def test_hardware_belongs_to_the_manager_that_holds_it_or_else_to_the_first(vf):
    both = lists(netdev=Device(name="nic", identity="pci:1", link="eth1"), sr_iov=vf)
    for rows, winner, loser in (([], "nic", "vf"), ([row(vf)], "vf", "nic")):
        assert list(owners(merge(both, rows))) == [winner]
        assert list(owners(inventory.merge_one(winner, both, rows))) == [winner]
        assert f"same hardware as {winner}" in inventory.merge_one(loser, both, rows).devices[0].withheld


def test_a_new_link_may_have_the_previous_name_of_a_link_in_a_pod():
    assert withheld(merge(lists(netdev=device("new", link="eth1")), [row(device("old", link="eth1"))])) == {}


def test_a_renamed_pf_is_withheld_while_a_vf_is_in_use():
    both = lists(netdev=device("pf", link="new"), sr_iov=device("vf", depends_on=("new",)))
    assert withheld(merge(both, [])) == {}
    assert list(withheld(merge(both, [row(device("vf", depends_on=("old",)))]))) == [("pf", "netdev")]


def test_a_held_device_stops_consuming_from_a_counter_set_that_is_gone():
    vf = device("vf", counters=(CounterConsumption(counter_set="pf", counters={"bandwidth": "1G"}),))
    assert merge(lists(sr_iov=[]), [row(vf)]).devices[0].device.counters == ()
