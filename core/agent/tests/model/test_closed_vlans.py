"""Which closed VLANs the tags of a device's link would enter."""

import pytest

from dragoman.model.claims import closed_vlans
from dragoman_hookspecs import Device
from dragoman_kit.annotations import ClosedWire


def device(*depends_on, **attributes):
    return Device(name="link", identity="tag:link", attributes=attributes, depends_on=depends_on)


ON_ETH1 = device("eth1", parentIfName="eth1")


@pytest.mark.parametrize(
    ("wire", "its_devices", "untagged", "expected"),
    [
        (ClosedWire(parent="eth1", vlans=(7,)), [], ON_ETH1, {7}),
        (ClosedWire(parent="eth2", vlans=(7,)), [], ON_ETH1, set()),
        (ClosedWire(parent="eth1"), [], ON_ETH1, set()),
        (ClosedWire(vlans=(7,)), [ON_ETH1], device("eth1", pfName="eth1"), {7}),
        (ClosedWire(parent="eth1.7"), [], ON_ETH1, {7}),
        (ClosedWire(parent="eth1.7"), [], device("eth1.7", parentIfName="eth1.7"), set()),
        (ClosedWire(parent="br7"), [device("br7", "eth1.7", parentIfName="br7")], ON_ETH1, {7}),
        (ClosedWire(parent="eth1", vlans=(7,)), [], device("br1", "eth1", parentIfName="br1"), {7}),
    ],
    ids=[
        "same parent",
        "other parent",
        "no VLAN",
        "selectors",
        "VLAN link as the parent",
        "inside that VLAN link",
        "bridge over a VLAN link",
        "bridge over the parent",
    ],
)
def test_a_vlan_is_closed_on_the_links_that_carry_it(wire, its_devices, untagged, expected):
    assert closed_vlans.of_device(closed_vlans.by_link([(wire, its_devices)]), untagged) == expected
