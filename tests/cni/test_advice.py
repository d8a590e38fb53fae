"""The manual's advice works for the traffic that fails as it does under the CNI plugins, and has the stated price."""

import socket
import struct

import pytest

from tests.cni.daemons import POD_ADDRESS, wait_until
from tests.cni.flows import workload
from tests.cni.flows.scenarios import Scenario, link
from tests.cni.flows.topology import LANS, ip

pytestmark = [pytest.mark.kernel, pytest.mark.extended]

SBR, DHCP = {"type": "sbr"}, {"type": "dhcp"}
HINTS = SBR | {"addSourceHints": True}
STATIC = {
    "type": "static",
    "addresses": [{"address": f"{POD_ADDRESS}/24", "gateway": "192.0.2.1"}, {"address": "2001:db8::50/64"}],
    "routes": [{"dst": "10.21.0.0/16", "gw": "192.0.2.254"}],
}
NEIGHBOUR, BEHIND_ROUTE, SERVICE = "192.0.2.200", "10.21.0.1", "10.96.0.10"
WORKLOADS = {
    "wg-quick": list(workload.commands("tunnel by rules", "net1", LANS[0], 4)),
    "OpenVPN": list(workload.commands("tunnel by halves", "net1", LANS[0], 4)),
    "a wider route": ["route add 192.0.0.0/16 via 10.244.1.1"],
}


def one_link(ipam, *chained, **options):
    return Scenario([link(1, LANS[0], ipam, *chained)], **options)


def link_to(pod, destination):
    words = ip(pod, f"route get {destination}").split()
    return words[words.index("dev") + 1]


def start(compared, pod, name):
    workload.create_tunnel(pod, compared.machines["host"])
    ip(pod, *WORKLOADS[name])


def advertise_router(router, pod):
    """Send advertisements of a router with high preference until the pod has its default route."""
    advertisement = struct.pack("!BBHBBHII", 134, 0, 0, 64, 0x08, 1800, 0, 0)
    with router.entered():
        sender = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
        all_nodes = ("ff02::1", 0, 0, socket.if_nametoindex("wire"))

    def is_accepted():
        sender.sendto(advertisement, all_nodes)
        return "proto ra" in ip(pod, "route show table all")

    with sender:
        sender.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        wait_until(is_accepted, "the advertised route")


@pytest.mark.parametrize("name", WORKLOADS)
@pytest.mark.parametrize("ipam", [STATIC, DHCP], ids=["static", "dhcp"])
@pytest.mark.parametrize("sbr", [SBR, HINTS], ids=["plain", "hints"])
def test_only_with_source_hints_does_a_pod_keep_its_lan_beside_its_own_routes(compared, sbr, ipam, name):
    with compared.own_pod(one_link(ipam, sbr)) as (pod, _):
        start(compared, pod, name)
        assert (link_to(pod, NEIGHBOUR) == "net1") == (sbr is HINTS)


@pytest.mark.parametrize("versions", [(4,), (4, 6)], ids=["IPv4 cluster", "dual stack"])
@pytest.mark.parametrize("sbr", [SBR, HINTS], ids=["plain", "hints"])
def test_only_with_source_hints_does_udp_for_a_neighbour_avoid_an_advertised_router(compared, sbr, versions):
    with compared.own_pod(one_link(STATIC, sbr, versions=versions)) as (pod, _):
        advertise_router(compared.machines["lan0-1"], pod)
        assert ("via" not in ip(pod, "route get 2001:db8::200 ipproto udp sport 5000")) == (sbr is HINTS)


@pytest.mark.parametrize(("ipam", "of_route"), [(STATIC, workload.TUNNEL), (DHCP, "net1")], ids=["static", "dhcp"])
def test_source_hints_keep_the_cluster_out_of_a_vpn_and_with_dhcp_also_the_routes_of_the_lease(
    compared, ipam, of_route
):
    with compared.own_pod(one_link(ipam, HINTS)) as (pod, _):
        start(compared, pod, "wg-quick")
        assert [link_to(pod, to) for to in (SERVICE, BEHIND_ROUTE, "203.0.113.9")] == ["eth0", of_route, "tunnel"]


@pytest.mark.parametrize(("sbr", "of_reply"), [(SBR, "eth0"), (HINTS, "net1")], ids=["plain", "hints"])
def test_with_source_hints_a_udp_server_answers_the_lan_clients_of_its_service_over_the_link(compared, sbr, of_reply):
    with compared.own_pod(one_link(STATIC, sbr)) as (pod, _):
        assert link_to(pod, "192.0.2.60 ipproto udp sport 53") == of_reply


@pytest.mark.parametrize("name", WORKLOADS)
def test_a_pod_that_adds_its_subnet_keeps_its_lan_and_leaves_the_rest_to_its_own_routes(compared, name):
    with compared.own_pod(one_link(DHCP, SBR)) as (pod, _):
        start(compared, pod, name)
        others = [link_to(pod, to) for to in (SERVICE, BEHIND_ROUTE)]
        ip(pod, "route add 192.0.2.0/24 dev net1")
        assert [link_to(pod, to) for to in (NEIGHBOUR, SERVICE, BEHIND_ROUTE)] == ["net1", *others]


def test_sbr_serves_the_routed_clients_of_a_dhcp_pod_that_wants_its_default_route_on_eth0(compared):
    reply = f"10.20.0.1 from {POD_ADDRESS}"
    with compared.own_pod(one_link(DHCP)) as (pod, _):
        ip(pod, "route delete default dev net1")
        assert link_to(pod, reply) == "eth0"

    of_routed_client = "tcp from remote 10.20.0.1 at lan0-1, unbound net1"
    assert compared.failing(one_link(DHCP, SBR), [of_routed_client]) == []
    with compared.own_pod(one_link(DHCP, SBR)) as (pod, _):
        assert link_to(pod, "203.0.113.9") == "eth0"
        assert link_to(pod, f"{NEIGHBOUR} ipproto udp sport 53") == "eth0"
