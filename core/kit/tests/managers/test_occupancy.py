"""Which macvlan, ipvlan and vlan devices exclude each other on a parent."""

import pytest

from dragoman_hookspecs import Device
from dragoman_kit.managers._occupancy import Occupancy


def device(manager, *vlans, parent="eth1", **attributes):
    private = {"vlans": list(vlans)} if vlans else {}
    return manager, Device(name="d", identity="d", attributes=attributes, depends_on=(parent,), private=private)


@pytest.mark.parametrize(
    ("first", "second", "place"),
    [
        (device("macvlan", mode="bridge"), device("macvlan", mode="private"), None),
        (device("macvlan"), device("ipvlan", mode="l2"), "parent eth1"),
        (device("macvlan"), device("ipvlan", mode="l2", parent="eth2"), None),
        (device("macvlan", 100), device("ipvlan", "101-200", mode="l2"), None),
        (device("macvlan", 150), device("ipvlan", "101-200", mode="l2"), "VLAN 150 on eth1"),
        (device("ipvlan", mode="l2"), device("ipvlan", mode="l2"), None),
        (device("ipvlan", mode="l2"), device("ipvlan", mode="l3"), "parent eth1"),
        (device("macvlan"), device("vlan", 7, vlan=7), None),
        (device("macvlan", 7), device("vlan", 7, 8, vlan=7), "VLAN 7 on eth1"),
        (device("macvlan", 7), device("vlan", 7, 8, vlan=8), None),
        (device("vlan", 7, 8, entry="a"), device("vlan", 8, vlan=8, entry="b"), "VLAN 8 on eth1"),
        (device("sr-iov"), device("macvlan"), None),
    ],
)
def test_a_parent_or_its_vlan_carries_one_kind_of_links(first, second, place):
    occupancy = Occupancy()
    occupancy.add(*first)
    assert occupancy.conflict(*second).partition(" is used by device d")[0] == (place or "")


def test_a_device_with_vlans_can_keep_the_untagged_network_too():
    occupancy = Occupancy()
    occupancy.add(*device("macvlan", 100), also_untagged=True)
    assert occupancy.conflict(*device("ipvlan", mode="l2")) == "parent eth1 is used by device d for macvlan links"
