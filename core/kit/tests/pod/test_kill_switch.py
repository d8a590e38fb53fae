"""A link's default route returns after an outage, unless it would take a pod past its kill switch."""

import contextlib
import logging

import pytest

from core.kit.tests.pod.routed_site import (
    DEFAULTS,
    GATEWAYS,
    REMOTE,
    SERVICES,
    TUNNEL_PEERS,
    Site,
    change_lease,
    create_tunnel,
    ip,
    repair,
    udp,
)
from dragoman_kit.pod import Leases
from dragoman_testkit import netns
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.waiting import until

pytestmark = pytest.mark.kernel

OFFER = Offer(routes=[("0.0.0.0/0", GATEWAYS[0])])
KEPT = {"keep_cluster_routes": True, "cluster_networks": SERVICES}
LEASED = KEPT | {"addresses": (), "dhcp": True, "dhcp_default_route": "preferred"}
WRITTEN_WITH_LEASE = {"addresses": (), "dhcp": True, "routes": DEFAULTS[:1]}
STATIC = {
    "plain": {"routes": DEFAULTS},
    "keepClusterRoutes": KEPT | {"routes": DEFAULTS},
    "removeDefaultRoute": {"routes": DEFAULTS, "remove_default_route": True},
}

KILL_SWITCH = "route add unreachable default metric 4096"
BACKUPS = ("route add default via 169.254.1.1 metric 4096", "route add default via fe80::1 dev eth0 metric 4096")
TUNNEL_AS_DEFAULT = f"route replace default via {TUNNEL_PEERS[0]}"
TUNNEL_BY_HALVES = [f"route add {half} via {TUNNEL_PEERS[0]}" for half in ("0.0.0.0/1", "128.0.0.0/1")]
TUNNEL_BY_RULES = [
    "route add default dev tunnel table 51820",
    "rule add not fwmark 51820 table 51820",
    "rule add table main suppress_prefixlength 0",
]
TUNNEL_DOWN = "link delete tunnel"

with_each_link = pytest.mark.parametrize("parameters", STATIC.values(), ids=STATIC)
with_each_lease = pytest.mark.parametrize(
    "parameters",
    [pytest.param(LEASED, id="leased"), pytest.param(WRITTEN_WITH_LEASE, id="written", marks=pytest.mark.variation)],
)


@pytest.fixture
def site(host, pod):
    with netns.pod() as node, netns.pod() as lan:
        yield Site(host, pod, node, lan, "calico")


@pytest.fixture
def server(site):
    with contextlib.ExitStack() as stack:
        with site.lan.entered():
            started = stack.enter_context(serving("switch", OFFER))
        yield started


@pytest.fixture
def leases(tmp_path, server):
    started = Leases(tmp_path, logging.getLogger("leases"), wait=60)
    yield started
    started.stop()


def let_lease_lapse(site, server, seconds):
    """Return once the client has ended the lease, and looks for a server."""
    change_lease(server, seconds=seconds)
    server.offer = None
    seen = len(server.received)
    until(lambda: any(message.type == "DISCOVER" for message in server.received[seen:]))
    assert "192.0.2.50" not in ip(site.pod, "address show net1")


def restore_lease(site, server):
    server.offer = OFFER
    until(lambda: "192.0.2.50" in ip(site.pod, "address show net1"))
    change_lease(server)


def assert_nothing_leaves(site, remotes=REMOTE[:1]):
    """Try unbound sockets, and those that are bound to each of the pod's addresses."""
    lines = ip(site.pod, "address show scope global").splitlines()
    addresses = [line.split()[1].partition("/")[0] for line in lines if "inet" in line]
    for remote in remotes:
        sources = [address for address in addresses if (":" in address) == (":" in remote)]
        for source, bind in [(remote, False), *((source, True) for source in sources)]:
            with udp(site.pod, source, bind=bind) as client, pytest.raises(OSError, match=r"No route|Invalid|denied"):
                client.connect((remote, 53))


@with_each_link
@pytest.mark.parametrize("kind", ["unreachable", "blackhole", "prohibit"])
def test_a_pod_whose_tunnel_is_down_leaks_nothing_after_a_repair(site, parameters, kind):
    site.attach(1, **parameters)
    create_tunnel(site)
    ip(site.pod, f"route add {kind} default metric 4096", f"route add {kind} ::/0 metric 4096")
    ip(site.pod, *(f"route replace default via {peer}" for peer in TUNNEL_PEERS), TUNNEL_DOWN)

    repair(site, **parameters)
    assert_nothing_leaves(site, REMOTE)


def test_a_kill_switch_with_the_highest_metric_holds_if_the_pod_has_no_other_default_route(site):
    site.attach(1, **STATIC["removeDefaultRoute"])
    ip(site.pod, "route delete default", "route add unreachable default metric 4294967295")

    repair(site, **STATIC["removeDefaultRoute"])
    assert_nothing_leaves(site)


def test_a_backup_route_behind_the_kill_switch_does_not_open_it(site):
    site.attach(1, **STATIC["plain"])
    ip(site.pod, KILL_SWITCH, "route add default via 169.254.1.1 metric 5000", "route delete default dev net1")

    repair(site, **STATIC["plain"])
    assert_nothing_leaves(site)


@with_each_lease
def test_a_pod_whose_tunnel_is_down_leaks_nothing_after_a_new_lease(site, server, leases, parameters):
    site.attach(1, leases=leases, **parameters)
    create_tunnel(site)
    ip(site.pod, KILL_SWITCH, TUNNEL_AS_DEFAULT, TUNNEL_DOWN)

    change_lease(server, address="192.0.2.60/24")
    assert_nothing_leaves(site)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("before", "meanwhile"),
    [
        pytest.param([KILL_SWITCH, TUNNEL_AS_DEFAULT], [TUNNEL_DOWN], id="tunnel as default"),
        pytest.param([KILL_SWITCH, *TUNNEL_BY_HALVES], [TUNNEL_DOWN], id="tunnel by halves"),
        pytest.param([KILL_SWITCH, *TUNNEL_BY_RULES], [TUNNEL_DOWN], id="tunnel by rules", marks=pytest.mark.extended),
        pytest.param([], [KILL_SWITCH], id="new kill switch"),
    ],
)
def test_a_pod_whose_tunnel_fails_with_its_lease_leaks_nothing(site, server, leases, before, meanwhile):
    site.attach(1, leases=leases, **LEASED)
    create_tunnel(site)
    ip(site.pod, *before)

    let_lease_lapse(site, server, seconds=4)
    ip(site.pod, *meanwhile)
    restore_lease(site, server)
    assert_nothing_leaves(site)


@pytest.mark.variation
def test_a_lease_that_ends_without_an_agent_does_not_pass_the_kill_switch(site, server, leases):
    """Nobody saw whether the route was still in force."""
    site.attach(1, leases=leases, **LEASED)
    ip(site.pod, KILL_SWITCH)
    change_lease(server, seconds=4)
    leases.stop()
    create_tunnel(site)
    ip(site.pod, TUNNEL_AS_DEFAULT, TUNNEL_DOWN)
    until(lambda: "192.0.2.50" not in ip(site.pod, "address show net1"))

    leases.resume()
    restore_lease(site, server)
    assert_nothing_leaves(site)


@pytest.mark.variation
def test_a_route_that_once_passed_the_kill_switch_does_not_pass_it_for_ever(site, server, leases):
    site.attach(1, leases=leases, **LEASED)
    ip(site.pod, KILL_SWITCH)
    change_lease(server, address="192.0.2.60/24")
    ip(site.pod, "route delete default dev net1")

    change_lease(server, address="192.0.2.61/24")
    assert_nothing_leaves(site)


def test_a_tunnel_with_a_higher_metric_keeps_the_default_route(site):
    site.attach(1, **STATIC["plain"])
    create_tunnel(site)
    ip(site.pod, f"route add default via {TUNNEL_PEERS[0]} metric 50", "route delete default dev net1")

    repair(site, **STATIC["plain"])
    assert site.way(REMOTE[0])[0] == "tunnel"


def test_a_repair_leaves_the_default_route_to_the_workloads_router_on_another_link(site):
    """That router may be a VPN."""
    site.attach(1, **STATIC["plain"])
    site.attach(2, addresses=("198.51.100.2/24",))
    ip(site.pod, "route add default via 198.51.100.1 metric 50", "route delete default dev net1")

    repair(site, **STATIC["plain"])
    assert site.way(REMOTE[0])[0] == "net2"


@with_each_link
def test_a_repaired_link_comes_before_a_backup_over_eth0(site, parameters):
    site.attach(1, **parameters)
    ip(site.pod, *BACKUPS)
    before = ip(site.pod, "route show default")

    repair(site, **parameters)
    assert [site.way(remote) for remote in REMOTE] == [("net1", gateway) for gateway in GATEWAYS]
    assert ip(site.pod, "route show default") == before


def test_a_repaired_link_does_not_pass_an_ipv6_route_that_had_a_lower_metric(site):
    site.attach(1, **STATIC["plain"])
    ip(site.pod, "route add default via fe80::1 dev eth0 metric 500")

    repair(site, **STATIC["plain"])
    assert [site.way(remote)[0] for remote in REMOTE] == ["net1", "eth0"]


@with_each_lease
@pytest.mark.parametrize("route", [KILL_SWITCH, pytest.param(BACKUPS[0], marks=pytest.mark.variation)])
def test_a_route_that_was_in_force_returns_with_a_new_address(site, server, leases, parameters, route):
    site.attach(1, leases=leases, **parameters)
    ip(site.pod, route)

    change_lease(server, address="192.0.2.60/24")
    assert {site.way(REMOTE[0], source) for source in ("", "192.0.2.60")} == {("net1", GATEWAYS[0])}


@pytest.mark.variation
def test_a_route_that_was_in_force_returns_after_the_lease_has_lapsed_also_with_a_new_agent(site, server, leases):
    site.attach(1, leases=leases, **LEASED)
    ip(site.pod, KILL_SWITCH)

    let_lease_lapse(site, server, seconds=8)
    leases.stop()
    leases.resume()
    restore_lease(site, server)
    assert site.way(REMOTE[0]) == ("net1", GATEWAYS[0])


@pytest.mark.variation
def test_a_tunnel_that_runs_over_the_route_gets_it_back(site, server, leases):
    site.attach(1, leases=leases, **LEASED)
    create_tunnel(site)
    ip(site.pod, KILL_SWITCH, *TUNNEL_BY_RULES)

    change_lease(server, address="192.0.2.60/24")
    assert site.way(REMOTE[0])[0] == "tunnel"
    assert "dev net1" in ip(site.pod, f"route get {REMOTE[0]} mark 51820")


def test_with_remove_default_route_a_pod_needs_no_kill_switch(site):
    site.attach(1, **STATIC["removeDefaultRoute"])
    ip(site.pod, "link delete net1")
    site.detach(1)
    for remote in REMOTE:
        with udp(site.pod, remote, bind=False) as client, pytest.raises(OSError, match="unreachable"):
            client.connect((remote, 53))

    site.attach(1, **STATIC["removeDefaultRoute"])
    assert [site.way(remote)[0] for remote in REMOTE] == ["net1", "net1"]
