"""Which VLANs a port is in. The lab tests them with traffic."""

import struct

import pytest

from dragoman_bridge._kernel import PVID, UNTAGGED, Port, Vlan, _decode_vlans, _ranges
from dragoman_bridge._ports import PortSpec, differences
from dragoman_kit.netlink import LinkInfo, Netlink

NATIVE = PVID | UNTAGGED


@pytest.mark.parametrize(
    ("options", "default", "expected"),
    [
        ({"vlan": 7}, 1, {7: NATIVE}),
        ({"vlan": 7, "keep_default_vlan": True}, 1, {1: UNTAGGED, 7: NATIVE}),
        ({"vlan": 7, "keep_default_vlan": True}, 0, {7: NATIVE}),
        ({"vlan": 7, "trunk": ("6-8",)}, 1, {6: 0, 7: NATIVE, 8: 0}),
        ({"trunk": (8,)}, 5, {5: NATIVE, 8: 0}),
        ({"trunk": (8,)}, 0, {8: 0}),
        ({"trunk": (8,), "only_tagged": True}, 5, {8: 0}),
        ({"trunk": (5, 8), "only_tagged": True}, 5, {5: 0, 8: 0}),
    ],
)
def test_a_port_is_only_in_the_vlans_that_its_claim_names(options, default, expected):
    spec = PortSpec(tag="claim", **options)
    assert (spec.has_vlans, dict(spec.vlans(default))) == (True, expected)


def test_runs_of_vlans_are_written_and_read_as_the_kernels_ranges():
    """In if_bridge.h, the flags 8 and 16 begin and end a range, and attribute 2 has the flags and the id."""
    vlans = {Vlan(1, UNTAGGED), Vlan(2), Vlan(3), Vlan(4), Vlan(5), Vlan(7), Vlan(8, NATIVE)}
    entries = [(1, 4), (2, 8), (5, 16), (7, 0), (8, 6)]
    assert list(_ranges(vlans)) == entries
    assert _decode_vlans(b"".join(struct.pack("=4H", 8, 2, flags, id_) for id_, flags in entries)) == vlans


@pytest.mark.parametrize(
    ("vlan", "bridge", "present", "found"),
    [(7, 3, 7, ""), (7, 3, 8, "has other VLANs"), (0, 3, 8, ""), (7, 4, 7, "is not in bridge br0")],
)
def test_a_port_differs_in_another_bridge_or_in_other_vlans_than_its_claim_names(vlan, bridge, present, found):
    port = Port(
        mtu=1500,
        index=9,
        bridge=bridge,
        up=True,
        hairpin=False,
        isolated=False,
        vlans=frozenset({Vlan(present, NATIVE)}),
    )
    with Netlink() as netlink:
        listed = list(differences(netlink, PortSpec(tag="claim", vlan=vlan), port, LinkInfo(index=3, name="br0"), 1))
    assert [found in each for each in listed] == ([True] if found else [])
