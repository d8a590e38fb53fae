"""What the routing parameters mean together. ``test_source_routing.py`` shows the effects on packets."""

import pytest

from dragoman_hookspecs import Parameters, Route
from dragoman_kit.netlink._configure import route_entry
from dragoman_kit.pod._routing import choices
from dragoman_kit.pod._routing.choices import ClusterLink, OwnTable

SOURCE, KEEP, CONFINE = {"source_routing": True}, {"keep_cluster_routes": True}, {"confine_routes": True}
DHCP = {"dhcp_default_route": "preferred"}


def via_gateway(destination, **fields):
    return Route(destination=destination, gateway="192.0.2.1", **fields)


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ({}, OwnTable.UNCHANGED),
        (SOURCE, OwnTable.BEFORE_MAIN),
        (SOURCE | KEEP | DHCP, OwnTable.BEFORE_MAIN),
        (KEEP, OwnTable.AFTER_MAIN),
        (KEEP | DHCP, OwnTable.UNCHANGED),
    ],
)
def test_when_packets_use_the_links_own_table(written, expected):
    assert choices.own_table(Parameters(**written)) is expected


@pytest.mark.parametrize(
    ("written", "route", "expected"),
    [
        ({}, via_gateway("0.0.0.0/0"), False),
        (SOURCE, via_gateway("0.0.0.0/0"), True),
        (SOURCE, via_gateway("0.0.0.0/0", table=254), True),
        (SOURCE, via_gateway("0.0.0.0/0", table=100), False),
        (SOURCE | KEEP, via_gateway("0.0.0.0/0"), False),
        (SOURCE, via_gateway("0.0.0.0/0", metric=50), False),
        (SOURCE, via_gateway("128.0.0.0/1"), False),
        (SOURCE | CONFINE, via_gateway("0.0.0.0/0", metric=50), True),
        (SOURCE | CONFINE, via_gateway("128.0.0.0/1"), True),
        (SOURCE | CONFINE, via_gateway("64.0.0.0/2"), False),
    ],
)
def test_which_routes_stay_out_of_the_main_table(written, route, expected):
    assert choices.belongs_in_own_table(route, Parameters(**written)) is expected


@pytest.mark.parametrize(
    ("written", "route", "expected"),
    [
        ({}, via_gateway("10.0.0.0/8"), ClusterLink.UNCHANGED),
        ({}, via_gateway("0.0.0.0/0"), ClusterLink.MARKED),
        (DHCP, via_gateway("10.0.0.0/8"), ClusterLink.MARKED),
        (KEEP, via_gateway("10.0.0.0/8"), ClusterLink.KEEPS_CLUSTER),
        (CONFINE, via_gateway("10.0.0.0/8"), ClusterLink.MARKED),
        (CONFINE, Route(destination="192.0.2.0/24"), ClusterLink.KEEPS_CLUSTER),
    ],
)
def test_what_the_cluster_link_needs(written, route, expected):
    parameters = Parameters(addresses=("192.0.2.5/24",), **written)

    assert choices.cluster_link(parameters, [route_entry(route)]) is expected
