"""A provider's routes and the written ones are compared by meaning."""

from dataclasses import replace

import pytest

from dragoman.model.claims.addresses import with_addresses, without_own_hops
from dragoman_hookspecs import AssignedAddresses, Parameters, ReportAs, Route

ADDRESSES = ("192.0.2.9/24", "2001:db8::9/64")


def route(destination, gateway="192.0.2.1", **fields):
    return Route(destination=destination, gateway=gateway, **fields)


def merged(assigned, *written):
    return with_addresses(Parameters(routes=written), AssignedAddresses(addresses=ADDRESSES, routes=assigned)).routes


@pytest.mark.parametrize(
    ("assigned", "written"),
    [
        (route("0.0.0.0/0"), route("default", "192.0.2.2")),
        (route("::/0", "2001:db8::1"), route("default", "2001:db8::2")),
        (route("FD00:0:0::/64", "2001:db8::1"), route("fd00::/64", None)),
        (route("10.0.0.0/8", table=254), route("10.0.0.0/8", metric=5)),
        (route("10.0.0.0/8"), route("10.0.0.0/8", table=0)),
    ],
)
def test_a_written_route_replaces_the_same_one_in_another_spelling(assigned, written):
    assert merged((assigned,), written) == (written,)


@pytest.mark.parametrize(
    ("assigned", "written"),
    [(route("default", "2001:db8::1"), route("default")), (route("default", table=7), route("default"))],
)
def test_a_route_of_another_family_or_table_stays(assigned, written):
    assert merged((assigned,), written) == (assigned, written)


def test_a_route_to_the_own_subnet_and_a_repeated_one_are_dropped():
    first, fallback = route("default"), route("default", "192.0.2.3", metric=9)
    own = route("192.0.2.0/24"), route("2001:db8::/64", "2001:db8::1")
    assert merged((*own, first, route("0.0.0.0/0", "192.0.2.2", metric=0), fallback)) == (first, fallback)


def test_shared_addresses_are_neither_probed_nor_announced_whatever_the_claim_says():
    written = Parameters(detect_conflicts=True, interface_sysctl_ipv4={"arp_notify": "1", "arp_filter": "1"})
    found = with_addresses(written, AssignedAddresses(addresses=ADDRESSES[:1], shared=True))
    assert (found.detect_conflicts, found.interface_sysctl_ipv6) == (False, {})
    assert found.interface_sysctl_ipv4 == {"arp_notify": "0", "arp_filter": "1"}


def test_no_route_leads_through_the_links_own_address_except_under_multus():
    own = (Route(destination="10.1.0.0/16", gateway="192.0.2.1"), Route(destination="default", gateway="2001:db8::1"))
    others = (Route(destination="10.2.0.0/16", gateway="192.0.2.2"), Route(destination="10.3.0.0/16"))
    written = Parameters(addresses=("192.0.2.1/24",), routes=(own[0], *others))
    merged = with_addresses(written, AssignedAddresses(addresses=("2001:db8::1/64",), routes=own[1:]))

    assert without_own_hops(merged).routes == others
    of_multus = replace(merged, report_as=ReportAs(name="default/lan"))
    assert without_own_hops(of_multus).routes == merged.routes
