"""The probe of a Network's link on real packets: whom it believes, and how much it sends."""

import itertools
import re
import select
import time

import pytest

from dragoman_hookspecs import AddressConflict, Link, Parameters, ProbeAttempt, ProbeUnfinished, Route, Safeguards
from dragoman_kit.host import created_links, identity
from dragoman_kit.pod import move_in, snapshot
from tests.support.iproute import ip, wait_until_local
from tests.support.switches import Reply, arp_peak, neighbour

pytestmark = pytest.mark.kernel

OTHER, STABLE = "02:00:00:00:00:99", "02:00:00:00:00:77"
FAMILIES = pytest.mark.parametrize("address", ["192.0.2.10/24", "2001:db8::10/64"])
_numbers = itertools.count(1)


@pytest.fixture
def attach(host, pod):
    """Return a function that attaches a macvlan link whose parent leads to the link ``switch``."""
    tag = f"test/{next(_numbers)}"  # The kit remembers a link's packets by its identity.
    ip("link add parent up type veth peer name switch", "link set switch up")
    created_links.ensure("eth1", tag, lambda _, name: ip(f"link add {name} link parent type macvlan"))

    def attach(*addresses, attempt=None, gateways=(), **fields):
        parameters = Parameters(pod_if_name="net1", addresses=addresses, **fields)
        saved, safeguards = (
            snapshot(Link(name="eth1", identity=identity.of_tag(tag))),
            Safeguards(probe=True, attempt=attempt),
        )
        return move_in(saved, parameters, pod.netns, gateways=gateways, safeguards=safeguards)

    return attach


def bare(address):
    return address.partition("/")[0]


def take(*addresses):
    ip(*(f"address add {address} dev switch" + " nodad" * (":" in address) for address in addresses))
    wait_until_local(*(bare(address) for address in addresses if ":" in address))


LONG = ProbeAttempt(is_long=True)
"""Scripted neighbours need the longer rounds on a busy machine."""


@FAMILIES
def test_a_machine_is_asked_again_with_the_same_packet_by_unicast(attach, host, address):
    take(address)
    with neighbour("switch") as requests, pytest.raises(AddressConflict) as conflict:
        attach(address)

    machine = host.link("switch").mac
    assert conflict.value.holders == {bare(address): machine}
    broadcast, unicast = (request for request in requests if request.address == bare(address))
    assert (broadcast.unicast_to, unicast.unicast_to) == (None, machine)
    assert broadcast.frame[6:] == unicast.frame[6:]


@FAMILIES
@pytest.mark.parametrize("delay", [0, pytest.param(0.105, marks=pytest.mark.variation)])
def test_a_switch_that_answers_only_broadcasts_is_no_conflict(attach, address, delay):
    def from_cache(request):
        return None if request.unicast_to or request.address != bare(address) else Reply(OTHER, delay)

    with neighbour("switch", from_cache):
        assert attach(address, attempt=LONG).ips == (address,)


def test_a_switch_that_remembers_the_links_own_mac_is_no_conflict(attach):
    address = "192.0.2.10/24"

    def from_memory(request):
        return Reply(STABLE) if request.address == bare(address) else None

    with neighbour("switch", from_memory):
        assert attach(address, mac=STABLE, attempt=LONG).ips == (address,)


@FAMILIES
@pytest.mark.variation
def test_a_machine_is_found_behind_a_stale_cache_and_although_packets_are_lost(attach, address):
    to_machine = itertools.count(1)

    def machine(request):
        is_asked = request.address == bare(address) and request.unicast_to in (None, OTHER)
        return Reply(OTHER, 0.02) if is_asked and next(to_machine) != 2 else None

    def from_cache(request):
        return None if request.unicast_to or request.address != bare(address) else Reply(STABLE)

    with neighbour("switch", machine), neighbour("switch", from_cache), pytest.raises(AddressConflict) as conflict:
        attach(address, attempt=LONG)
    assert conflict.value.holders == {bare(address): OTHER}


def test_a_link_that_tries_one_address_after_another_stays_below_the_limit_of_arp_inspection(attach):
    taken = [f"192.0.2.{host}/24" for host in range(10, 14)]
    take(*taken)
    with neighbour("switch") as requests:
        for address in taken:
            with pytest.raises(AddressConflict):
                attach(address)
        attached = attach("192.0.2.14/24")

    assert attached.ips == ("192.0.2.14/24",)
    assert arp_peak(requests) < 15


@pytest.mark.variation
def test_a_link_with_four_addresses_behind_a_proxy_announces_them_later(attach):
    ip("route add local 192.0.2.0/24 dev lo")
    with neighbour("switch") as requests:
        attach(*(f"192.0.2.{host}/24" for host in range(10, 14)))
        deadline = time.monotonic() + 60
        while sum(not request.is_probe for request in requests) < 4:
            assert time.monotonic() < deadline
            time.sleep(0.05)
    assert arp_peak(requests) < 15


def test_a_link_with_seven_addresses_stays_below_that_limit(attach):
    addresses = [f"192.0.2.{host}/24" for host in range(10, 17)]
    with neighbour("switch") as requests:
        attach(*addresses)
    assert {request.address for request in requests if request.is_probe} >= set(map(bare, addresses))
    assert arp_peak(requests) < 15


def test_a_link_whose_addresses_are_taken_in_two_subnets_stays_below_that_limit(attach):
    addresses = ("192.0.2.10/24", "198.51.100.10/24")
    take(*addresses)
    with neighbour("switch") as requests, pytest.raises(AddressConflict):
        attach(*addresses)
    assert arp_peak(requests) < 15


@FAMILIES
def test_an_answer_counts_although_a_busy_agent_reads_it_only_after_the_round(attach, monkeypatch, address):
    take(address)
    poll = select.poll

    def after_a_stall():
        time.sleep(0.03)
        return poll()

    monkeypatch.setattr(select, "poll", after_a_stall)
    with pytest.raises(AddressConflict):
        attach(address)


@pytest.mark.parametrize(
    ("address", "is_drawn", "gateways", "is_refused"),
    [
        ("192.0.2.1/24", True, (), True),
        ("192.0.2.254/24", True, ("2001:db8::1",), True),
        ("192.0.2.254/24", True, ("192.0.2.1",), False),
        ("192.0.2.1/24", False, (), False),
        ("192.0.2.2/24", True, (), False),
    ],
)
def test_behind_a_proxy_no_drawn_address_is_the_likely_one_of_the_router(
    attach, address, is_drawn, gateways, is_refused
):
    ip("route add local 192.0.2.0/24 dev lo")
    attempt = ProbeAttempt(drawn=(address,) if is_drawn else ())
    if is_refused:
        with pytest.raises(AddressConflict, match="answers for every address"):
            attach(address, attempt=attempt, gateways=gateways)
    else:
        assert attach(address, attempt=attempt, gateways=gateways).ips == (address,)


@pytest.mark.parametrize(("destination", "is_refused"), [("default", False), ("198.51.100.0/24", True)])
def test_behind_a_proxy_the_default_route_names_the_router(attach, destination, is_refused):
    ip("route add local 192.0.2.0/24 dev lo")
    attempt = ProbeAttempt(drawn=("192.0.2.254/24",))
    routes = (Route(destination=destination, gateway="192.0.2.1"),)
    if is_refused:
        with pytest.raises(AddressConflict, match="answers for every address"):
            attach("192.0.2.254/24", attempt=attempt, routes=routes)
    else:
        assert attach("192.0.2.254/24", attempt=attempt, routes=routes).ips == ("192.0.2.254/24",)


def test_a_required_probe_does_not_wait_for_spanning_tree_on_a_bridge_without_an_uplink(host, pod):
    tag = f"test/{next(_numbers)}"
    created_links.ensure("eth1", tag, lambda _, name: ip(f"link add {name} type veth peer name port"))
    ip("link add br0 up type bridge stp_state 1", "link set port up master br0")
    parameters = Parameters(pod_if_name="net1", addresses=("192.0.2.10/24",), detect_conflicts=True)
    saved = snapshot(Link(name="eth1", identity=identity.of_tag(tag)))

    attached = move_in(saved, parameters, pod.netns, safeguards=Safeguards(probe=True))

    assert attached.ips == ("192.0.2.10/24",)


@FAMILIES
def test_a_hidden_mac_finds_its_twin_and_never_appears_on_the_wire(attach, address):
    ip(f"link set switch address {STABLE}")
    take(address)
    with neighbour("switch") as requests, pytest.raises(AddressConflict) as conflict:
        attach(address, mac=STABLE, attempt=ProbeAttempt(hides_mac=True))
    assert conflict.value.holders == {bare(address): STABLE}
    assert STABLE not in {request.sender for request in requests}


def test_after_the_probe_the_link_announces_its_hidden_mac_and_derives_its_link_local_address_from_it(attach, pod):
    with neighbour("switch") as requests:
        attached = attach("192.0.2.10/24", "2001:db8::10/64", mac=STABLE, attempt=ProbeAttempt(hides_mac=True))

    assert attached.mac == STABLE
    assert [request.sender for request in requests if not request.is_probe] == [STABLE]
    with pod.entered():
        addresses = re.findall(r"inet6? ([^/]+)", ip("address show net1"))
    assert sorted(addresses) == ["192.0.2.10", "2001:db8::10", "fe80::ff:fe00:77"]


def test_a_silent_probe_that_is_not_the_last_announces_nothing(attach, host):
    with neighbour("switch") as requests, pytest.raises(ProbeUnfinished):
        attach("192.0.2.10/24", attempt=ProbeAttempt(is_last=False))
    assert all(request.is_probe for request in requests)
    assert host.link("eth1")
