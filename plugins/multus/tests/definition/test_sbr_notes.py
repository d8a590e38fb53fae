"""The notes about what the CNI plugin sbr does differently."""

import pytest

from dragoman_hookspecs import InvalidConfig
from plugins.multus.tests.definitions import ipam, network

SBR = {"type": "sbr"}
BARE = {"address": "192.0.2.5/24"}
FIRST = BARE | {"gateway": "192.0.2.1"}
SECOND = {"address": "198.51.100.5/24", "gateway": "198.51.100.1"}
WITHOUT_ROUTER = [{"skipDefault": True, "option": "subnet-mask"}]


def static(*addresses, **keys):
    return ipam("static", addresses=list(addresses), **keys)


@pytest.mark.parametrize(
    ("main", "sbr", "is_noted"),
    [
        (static(BARE), SBR, True),
        (static(), SBR, True),
        (static(BARE, routes=[{"dst": "10.0.0.0/8", "gw": "192.0.2.1"}]), SBR, True),
        (ipam("whereabouts", range="192.0.2.0/24"), SBR, True),
        (ipam("dhcp", request=WITHOUT_ROUTER), SBR, True),
        (static(FIRST), SBR, False),
        (static(BARE, routes=[{"dst": "0.0.0.0/0", "gw": "192.0.2.1"}]), SBR, False),
        (static(BARE), SBR | {"gateways": ["192.0.2.1"]}, False),
        (static(BARE), SBR | {"table": 7}, False),
        (ipam("whereabouts", range="192.0.2.0/24", gateway="192.0.2.1"), SBR, False),
        (ipam("host-local", subnet="192.0.2.0/24"), SBR, False),
        (ipam("host-local", ranges=[[{"subnet": "192.0.2.0/24"}, {"subnet": "198.51.100.0/24"}]]), SBR, False),
        (ipam("dhcp"), SBR, False),
    ],
)
def test_only_a_definition_without_a_gateway_is_told_about_table_100(main, sbr, is_noted):
    assert any("table 100 has no effect" in note.message for note in network(main, sbr).notes) == is_noted


@pytest.mark.parametrize(
    ("main", "address"),
    [
        (static(FIRST, SECOND), "198.51.100.5"),
        (static(FIRST, {"address": "198.51.100.5/24"}), "198.51.100.5"),
        (static(FIRST, {"address": "192.0.2.6/24", "gateway": "192.0.2.254"}), "192.0.2.6"),
        (ipam("whereabouts", range="192.0.2.0/24", gateway="192.0.2.1", addresses=[SECOND]), "198.51.100.5"),
    ],
)
def test_an_address_that_would_get_the_gateway_of_another_is_refused(main, address):
    with pytest.raises(InvalidConfig, match=f"packets from {address} would use that of the first address"):
        network(main, SBR)


@pytest.mark.parametrize(
    "plugins",
    [
        (static(FIRST, {"address": "192.0.2.6/24", "gateway": "192.0.2.1"}, {"address": "192.0.2.7/24"}), SBR),
        (static(FIRST, {"address": "2001:db8::5/64", "gateway": "2001:db8::1"}), SBR),
        (static(FIRST, SECOND), SBR | {"gateways": ["192.0.2.254"]}),
        (static(FIRST, SECOND), SBR | {"table": 7}),
        (static(FIRST, SECOND),),
    ],
)
def test_addresses_that_keep_their_gateway_have_no_warning(plugins):
    assert network(*plugins).warnings == []
