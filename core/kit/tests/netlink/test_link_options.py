"""Options of a new link that pyroute2 would drop without a word."""

import pytest

from dragoman_kit.netlink import wire


@pytest.mark.parametrize(
    ("kind", "options", "words"),
    [
        ("vxlan", {"vxlan_id": 7, "vxlan_remote": "192.0.2.1"}, ["get vxlan_remote:", "vxlan_group"]),
        ("vlan", {"link": 1, "vxlan_id": 7, "mut": 9000}, ["vxlan_id, mut", "vlan_id"]),
        ("vxlan", {"mode": "l2"}, ["get mode:"]),
        ("veth", {"peer": {"ifname": "b", "netns": 3}}, ["get peer.netns:"]),
        ("acme", {"acme_id": 1}, ["get acme_id:", "none"]),
    ],
)
def test_an_unknown_option_is_named_in_a_warning(caplog, kind, options, words):
    wire.new_link({"ifname": "tunnel", "kind": kind, **options})
    (record,) = caplog.records
    assert record.levelname == "WARNING"
    assert [word for word in ("tunnel", *words) if word not in record.getMessage()] == []


@pytest.mark.parametrize(
    ("kind", "options"),
    [
        ("vxlan", {"vxlan_id": 7, "vxlan_group": "192.0.2.1", "vxlan_link": 1, "mtu": 1450, "txqlen": 5}),
        ("macvlan", {"link": 1, "macvlan_mode": "bridge", "address": "02:00:00:00:00:01"}),
        ("ipvlan", {"link": 1, "mode": 0}),
        ("veth", {"peer": "b", "state": "up", "arp": False}),
        ("veth", {"peer": {"ifname": "b", "net_ns_fd": 3}, "IFLA_MTU": 1400, "gso_ipv4_max_size": 9}),
        ("bridge", {"br_vlan_filtering": 1, "mtu": None}),
    ],
)
def test_known_options_cause_no_warning(caplog, kind, options):
    wire.new_link({"ifname": "link0", "kind": kind, **options})
    assert caplog.records == []
