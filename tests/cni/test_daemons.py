"""Debian's VPN and routing daemons work in a pod as they do with the CNI plugins. FRR needs the real root."""

import shutil
from functools import partial

import pytest

from tests.cni import daemons
from tests.cni.daemons import POD_ADDRESS, connects, wait_until
from tests.cni.flows import topology
from tests.cni.flows.scenarios import Scenario, link
from tests.cni.flows.topology import LANS, ip
from tests.cni.flows.workload import TUNNEL

pytestmark = [pytest.mark.kernel, pytest.mark.extended]

STATIC = {"type": "static", "addresses": [{"address": f"{POD_ADDRESS}/24", "gateway": "192.0.2.1"}]}
NETWORKS = {
    "dhcp": Scenario([link(1, LANS[0], {"type": "dhcp"})]),
    "sbr": Scenario([link(1, LANS[0], STATIC, {"type": "sbr"})]),
    "dhcp with sbr": Scenario([link(1, LANS[0], {"type": "dhcp"}, {"type": "sbr"})]),
}
VPNS = {
    "wg-quick": daemons.wireguard,
    "OpenVPN": daemons.openvpn,
    "OpenVPN with def1": partial(daemons.openvpn, flags="def1"),
}


@pytest.fixture(params=NETWORKS)
def scenario(request):
    missing = [program for program in daemons.PROGRAMS if not shutil.which(program)]
    assert not missing, "install the packages wireguard-tools, wireguard-go, openvpn, frr, keepalived and nftables"
    return NETWORKS[request.param]


def lose_lease(compared, pod):
    """The server refuses the pod's address, and offers it again later."""
    for address in ("192.0.2.51/24", f"{POD_ADDRESS}/24"):
        compared.dhcp.change(address=address)
        wait_until(lambda address=address: address in ip(pod, "address show net1"), f"the lease of {address}")
    seen = len(compared.dhcp.received)
    wait_until(lambda: len(compared.dhcp.received) > seen, "a renewal, which comes after the routes")


@pytest.mark.parametrize("vpn", VPNS)
def test_nothing_goes_round_a_vpn(compared, scenario, vpn):
    with compared.cni_pod(scenario) as pod:
        server = daemons.vpn_server(compared.machines, pod)
        with VPNS[vpn](pod, server):
            wait_until(lambda: connects(pod, server, daemons.TUNNEL_SERVER), "the tunnel under CNI")
            cni = compared.reliable_flows(pod, scenario)
    assert {flow.binding for flow in cni.tunnelled if flow.peer.role == "internet"} >= {"unbound", "address"}

    with compared.own_pod(scenario) as (pod, notes), VPNS[vpn](pod, server):
        wait_until(lambda: connects(pod, server, daemons.TUNNEL_SERVER), "the tunnel")
        assert compared.differences(pod, scenario, notes, cni) == []
        if scenario.links[0].ipam["type"] == "dhcp":
            lose_lease(compared, pod)
            assert compared.leaks(pod, scenario, cni) == []
        compared.repair(pod, scenario)
        assert compared.leaks(pod, scenario, cni) == []


def test_a_pod_with_a_kill_switch_leaks_nothing_once_openvpn_has_died(compared, scenario):
    with compared.own_pod(scenario) as (pod, _):
        topology.forget_neighbours(compared.machines)
        wait_until(lambda: reaches_internet(compared, pod), "the internet")
        server = daemons.vpn_server(compared.machines, pod)
        ip(pod, "route add unreachable default metric 4096")
        with daemons.openvpn(pod, server):
            wait_until(lambda: connects(pod, server, daemons.TUNNEL_SERVER), "the tunnel")
        wait_until(lambda: f"{TUNNEL}:" not in ip(pod, "link show"), "the end of the tunnel")

        if scenario.links[0].ipam["type"] == "dhcp":
            lose_lease(compared, pod)
            assert not reaches_internet(compared, pod)
        compared.repair(pod, scenario)
        assert not reaches_internet(compared, pod)


def reaches_internet(compared, pod):
    return any(connects(pod, compared.machines[name], "203.0.113.9") for name in ("node", "lan0-1"))


@pytest.mark.parametrize("vpn", ["wg-quick", "OpenVPN"])
@pytest.mark.parametrize("scenario", ["sbr", "dhcp with sbr"], indirect=True)
def test_with_source_hints_a_pod_reaches_its_lan_beside_a_vpn(compared, scenario, vpn):
    hinted = Scenario([link(1, LANS[0], scenario.links[0].ipam, {"type": "sbr", "addSourceHints": True})])
    neighbour = compared.machines["lan0-200"]
    with compared.own_pod(hinted) as (pod, _):
        topology.forget_neighbours(compared.machines)
        server = daemons.vpn_server(compared.machines, pod)
        with VPNS[vpn](pod, server):
            wait_until(lambda: connects(pod, server, daemons.TUNNEL_SERVER), "the tunnel")
            wait_until(lambda: connects(pod, neighbour, "192.0.2.200"), "a connection to the neighbour")
            wait_until(lambda: connects(neighbour, pod, POD_ADDRESS), "a connection from the neighbour")


def test_a_route_that_frr_has_learnt_carries_traffic(compared, scenario):
    router = compared.machines["lan0-254"]
    with compared.own_pod(scenario) as (pod, _), daemons.frr(pod, router):
        wait_until(lambda: daemons.has_announced_route(pod), "the learnt route")
        if scenario.links[0].has_sbr:  # The link's address uses sbr's table, as under CNI.
            assert "via 192.0.2.254" in ip(pod, "route get 203.0.113.9")
        else:
            wait_until(lambda: connects(pod, router, "203.0.113.9"), "a connection through the second router")


def test_the_address_and_the_route_of_keepalived_work(compared, scenario):
    with compared.cni_pod(scenario) as pod, daemons.keepalived(pod):
        cni = compared.reliable_flows(pod, scenario)
    assert daemons.VIRTUAL_ADDRESS in {flow.address for flow in cni.working}

    with compared.own_pod(scenario) as (pod, notes), daemons.keepalived(pod):
        assert compared.differences(pod, scenario, notes, cni) == []
