"""Which VLANs a port is in. The lab tests them with traffic."""

import pytest

from dragoman_bridge._kernel import PVID, UNTAGGED
from dragoman_bridge._ports import PortSpec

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
    ],
)
def test_a_port_is_only_in_the_vlans_that_its_claim_names(options, default, expected):
    spec = PortSpec(tag="claim", **options)
    assert (spec.has_vlans, dict(spec.vlans(default))) == (True, expected)
