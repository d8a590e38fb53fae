"""The plan and the conclusion together, for networks with known faults."""

import collections
import random
from dataclasses import replace

import pytest
from msgspec import structs

from dragoman_connectivity._messages import Count, Route
from dragoman_connectivity._probes import AgentReport
from dragoman_hookspecs import DragomanError
from plugins.connectivity.tests import wire
from plugins.connectivity.tests.wire import GATEWAY, across, fault, node, nodes, report, silent, small, touching


def only(found):
    (finding,) = found.findings
    assert found.exit_code == 3
    return finding


def between_nodes(path):
    return path.destination is not None


@pytest.mark.parametrize("count", [2, 3, 7, 8, 9, 200])
def test_a_healthy_network_has_no_finding_and_each_node_tests_at_most_six_others(count):
    found = report(nodes(count))
    assert (found.findings, found.exit_code) == ([], 0)
    peers = collections.Counter(each.source for each in found.paths if each.destination and each.family == "IPv6")
    assert len(peers) == count
    assert min(count - 1, 4) <= min(peers.values()) <= max(peers.values()) <= 6


def test_no_node_has_many_paths_even_if_nothing_works():
    found = report(nodes(50), silent)
    assert max(collections.Counter(each.source for each in found.paths).values()) <= 1 + 2 * 15
    assert len(only(found).groups[0]) == 50


def test_a_node_that_is_cut_off_gets_both_usual_causes_and_its_gateway_no_blame():
    finding = only(report(nodes(3), fault(silent, touching("node-3"))))
    assert finding.message == "node-3 reaches nobody on VLAN 100, although eth1 has carrier"
    assert "switch port without VLAN 100" in finding.advice
    assert "unknown MAC" in finding.advice


def test_of_two_nodes_the_one_that_reaches_the_gateway_is_sound():
    assert only(report(nodes(2), fault(silent, touching("node-2")))).groups == (("node-2",),)


@pytest.mark.parametrize(
    ("options", "named", "ruled_out"),
    [({"kind": "ipvlan"}, "switch port without VLAN 100", "unknown MAC"), ({"carrier": False}, "cable", "VLAN")],
)
def test_the_link_can_rule_a_cause_out(options, named, ruled_out):
    advice = only(report([*nodes(2), node(3, **options)], fault(silent, touching("node-3")))).advice
    assert named in advice
    assert ruled_out not in advice


def test_a_bridge_port_proves_no_carrier_and_its_bridge_may_lack_an_uplink():
    finding = only(report([replace(each, is_bridge=True) for each in nodes(3, kind="veth")], silent))
    assert "carrier" not in finding.message
    assert finding.advice.startswith("Check that eth1 has a port to the other nodes. The usual causes")


def test_no_switch_is_blamed_for_a_bridge_that_is_known_to_lack_an_uplink():
    finding = only(report([replace(each, is_bridge=True, lacks_uplink=True) for each in nodes(3, kind="veth")], silent))
    assert finding.message.endswith("because the bridge eth1 has no port out of the node")
    assert "switch" not in finding.advice


def test_a_node_that_answers_broadcasts_has_the_right_vlan():
    network = fault(lambda path: silent(path, neighbour=path.destination == "node-3"), touching("node-3"))
    finding = only(report(nodes(3), network))
    assert (finding.cause, "unknown MAC" in finding.advice, "port without" in finding.advice) == (
        "NodeCutOff",
        True,
        False,
    )


def test_a_sound_node_whose_peers_are_all_cut_off_is_not_blamed():
    peers = {each.destination for each in report(nodes(40)).paths if each.source == "node-1" and each.destination}
    assert set(only(report(nodes(40), fault(silent, touching(*peers)))).groups[0]) == peers


@pytest.mark.variation
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize(("result", "cause"), [(silent, "NetworkSplit"), (small, "MtuTooSmall")])
def test_any_rack_behind_a_bad_trunk_is_found_as_one_group(seed, result, cause):
    chance = random.Random(seed)
    rack = {f"node-{each}" for each in chance.sample(range(1, 61), chance.randint(2, 25))}
    finding = only(report(nodes(60), fault(result, across(rack))))
    assert (finding.cause, len(finding.groups), set(finding.groups[1])) == (cause, 2, rack)


@pytest.mark.parametrize(
    ("where", "place"),
    [
        (touching("node-3"), "between node-3 and the other nodes"),
        (across({"node-1", "node-2"}), "between 2 groups of nodes: (node-1 and node-2) and (node-3 and node-4)"),
        (lambda _: True, "between all nodes"),
        (
            lambda path: set(path.ends) == {"node-1", "node-4"},
            "between node-1 and node-4",
        ),
        (touching(GATEWAY), f"between the gateway {GATEWAY} and node-1, node-2, node-3 and node-4"),
    ],
)
def test_a_small_mtu_is_located(where, place):
    finding = only(report(nodes(4), fault(small, where)))
    assert finding.message == f"packets above 1500 bytes are lost {place}, although the pods' MTU is 9000"


def test_a_parent_with_another_mtu_is_named_although_no_packet_is_lost():
    finding = only(report([*nodes(2), node(3, mtu=1500)]))
    assert finding.message == "the pods' MTU is 1500 on node-3, but 9000 on node-1 and node-2"


def test_a_dead_gateway_is_told_apart_from_one_that_ignores_pings():
    dead = only(report(nodes(3), fault(silent, touching(GATEWAY))))
    assert dead.message == f"the gateway {GATEWAY} does not answer ARP, although the nodes reach each other"
    assert report(nodes(3), fault(lambda path: silent(path, neighbour=True), touching(GATEWAY))).exit_code == 0


def test_nodes_that_reach_only_the_gateway_are_isolated_and_not_cut_off():
    finding = only(report(nodes(3), fault(silent, between_nodes)))
    assert (finding.cause, "port isolation" in finding.advice) == ("Filtered", True)


@pytest.mark.parametrize(
    ("where", "words"),
    [
        (between_nodes, "UDP port 7471 between all nodes"),
        (lambda path: path.destination == "node-2", "UDP port 7471 to node-2"),
        (across({"node-2"}), "UDP port 7471 to and from node-2"),
        (lambda path: path.source == "node-2" and path.family == "IPv6", "UDP port 7471 over IPv6 from node-2"),
    ],
)
def test_a_filter_is_located(where, words):
    finding = only(report(nodes(4), fault(wire.without("UDP"), where)))
    assert finding.message == f"a filter drops {words}, although ICMP and TCP can pass"


def test_a_node_without_ipv6_neighbours_is_not_cut_off():
    finding = only(report(nodes(3), fault(silent, lambda path: path.family == "IPv6" and "node-3" in path.ends)))
    assert finding.message == "IPv6 does not pass to and from node-3, although IPv4 does"


@pytest.mark.parametrize(("lost", "code"), [(9, 0), (10, 3)])
def test_loss_is_a_fault_from_one_percent(lost, code):
    found = report(nodes(3), fault(lambda path: wire.works(path, lost), across({"node-3"})))
    assert found.exit_code == code


@pytest.mark.parametrize(("fast", "slow", "causes"), [(50, 20, ["PacketLoss"]), (50, 40, []), (15, 30, []), (3, 2, [])])
def test_a_gateway_that_limits_pings_is_told_apart_from_one_that_loses_them(fast, slow, causes):
    counts = {"count": Count(sent=100, answered=fast), "slow_count": Count(sent=40, answered=slow)}
    found = report(nodes(3), fault(lambda path: wire.works(path, **counts), touching(GATEWAY)))
    assert [each.cause for each in found.findings] == causes
    assert all(each.loss == pytest.approx(0.5) for each in found.findings)


def test_scattered_failures_are_unexplained():
    pairs = [{"node-1", "node-2"}, {"node-3", "node-4"}, {"node-5", "node-6"}]
    assert only(report(nodes(7), fault(small, lambda path: set(path.ends) in pairs))).cause == "Unexplained"


def test_loss_that_was_not_measured_is_not_ruled_out():
    assert report(nodes(3), lambda path: wire.works(path, count=Count(sent=25, answered=25))).exit_code == 4


@pytest.mark.parametrize(
    ("prefix", "is_gateway", "causes"),
    [("02:aa:00:00:01", False, ["AddressConflict"]), ("00:07:b4:00:01", False, []), ("02:aa:00:00:01", True, [])],
    ids=["two hosts", "GLBP", "each node's bridge"],
)
def test_a_gateway_with_several_macs(prefix, is_gateway, causes):
    network = fault(lambda path: wire.works(path, macs=(f"{prefix}:0{path.source[-1]}",)), touching(GATEWAY))
    found = report([replace(each, is_gateway=is_gateway) for each in nodes(3)], network)
    assert [each.cause for each in found.findings] == causes


@pytest.mark.parametrize(("address", "groups"), [("fd00::3", (("node-3",),)), (GATEWAY, ())])
def test_a_second_holder_that_only_the_agent_saw_is_a_conflict(address, groups):
    members = [*nodes(2), replace(node(3), holders={address: ("02:aa:00:00:00:01", "02:aa:00:00:00:02")})]
    finding = only(report(members))
    assert (finding.cause, finding.groups, list(finding.macs)) == ("AddressConflict", groups, [address])


def test_proxy_arp_that_forwards_is_no_conflict():
    assert report(nodes(3), lambda path: wire.works(path, macs=("02:aa:00:00:00:01",))).exit_code == 0


def test_a_sidecar_is_the_first_suspect_for_tcp():
    members = [replace(each, sidecars=("envoy",)) for each in nodes(3)]
    assert "Look for a redirect by envoy" in only(report(members, fault(wire.without("TCP"), between_nodes))).advice


@pytest.mark.parametrize("is_bridge", [True, False])
def test_br_netfilter_is_a_suspect_if_only_arp_passes_a_bridge(is_bridge):
    members = [replace(each, parent="br1", is_bridge=is_bridge) for each in nodes(3)]
    finding = only(report(members, fault(wire.without("ICMP", "UDP", "TCP"), between_nodes)))
    assert "although ARP and neighbour discovery can pass" in finding.message
    assert ("br_netfilter applies to br1, and then" in finding.advice) == is_bridge


def unreadable(*_):
    raise DragomanError("you may not list pods")


@pytest.mark.parametrize(
    ("denied_by", "causes", "advice"),
    [
        (lambda *_: ["deny-all"], ["DeniedByPolicy"], "allow traffic between the pods"),
        (lambda *_: [], ["Filtered"], "No network policy denies it"),
        (lambda _, protocol: ["web"] * (protocol != "TCP"), ["Filtered", "DeniedByPolicy"], "No network policy"),
        (lambda path, _: ["web"] * (path.source == "node-1"), ["Filtered"], "web denies only some"),
        (unreadable, ["Filtered"], "could not be checked (you may not list pods)"),
    ],
)
def test_a_policy_is_blamed_only_for_what_the_check_confirms(denied_by, causes, advice):
    found = report(nodes(3), fault(lambda path: silent(path, neighbour=True), between_nodes), denied_by)
    assert [each.cause for each in found.findings] == causes
    assert advice in found.findings[0].advice


def test_a_policy_does_not_hide_a_node_that_is_cut_off():
    found = report(nodes(4), lambda path: silent(path, "node-4" not in path.ends), lambda *_: ["deny-all"])
    assert [(each.cause, len(each.groups[0])) for each in found.findings] == [("NodeCutOff", 1), ("DeniedByPolicy", 3)]


def subnet(number, third, *routes):
    return node(
        number, addresses=(f"10.1.{third}.{number}/24",), routes=(Route(destination=f"10.1.{third}.0/24"), *routes)
    )


def test_subnets_without_a_route_between_them_are_no_fault():
    found = report([subnet(1, 1), subnet(2, 1), subnet(3, 2), subnet(4, 2), subnet(5, 3)])
    assert (found.findings, found.exit_code) == ([], 4)
    assert found.gaps[0].startswith("paths from node-5 to other nodes")


def test_routed_subnets_are_tested_through_their_routers_within_the_mtu_of_the_route():
    members = [subnet(n, n, Route(destination="10.1.0.0/16", gateway=f"10.1.{n}.254", mtu=1400)) for n in (1, 2)]
    targets = {(each.target.address, each.target.via, each.target.mtu) for each in report(members).paths}
    assert {("10.1.2.2", "10.1.1.254", 1400), ("10.1.1.254", "", 1400)} < targets


def test_silence_behind_a_router_may_be_a_missing_route():
    members = [subnet(n, n, Route(destination="10.1.0.0/16", gateway=f"10.1.{n}.254")) for n in (1, 2)]
    finding = only(report(members, fault(lambda path: silent(path, neighbour=True), between_nodes)))
    assert finding.message.startswith("nothing answers ICMP, UDP port 7471 and TCP port 7471")
    assert "a missing route" in finding.advice


def test_a_router_explains_the_silence_behind_it_only_if_it_is_dead():
    members = [subnet(n, n, Route(destination="10.1.0.0/16", gateway=f"10.1.{n}.254")) for n in (1, 2)]
    assert only(report(members, silent)).cause == "GatewayDead"
    assert only(report(members, fault(silent, between_nodes))).cause != "GatewayDead"


def test_an_address_that_two_probes_have_is_reported_and_not_tested():
    found = report([*nodes(2), node(1, name="twin")])
    assert (only(found).cause, only(found).groups) == ("DuplicateAddress", (("node-1", "twin"),))


def without_broadcasts(are_lost):
    """A probe whose request is lost still learns a peer's MAC from the peer's request. A gateway sends none."""

    def network(path):
        if not are_lost(*path.ends):
            return wire.works(path, resolves=True)
        if path.destination and not are_lost(path.destination, path.source):
            return wire.works(path, resolves=False)
        return structs.replace(silent(path), resolves=False)

    return network


@pytest.mark.parametrize("direction", ["from", "to"])
@pytest.mark.parametrize(
    ("count", "ports"), [(2, ("node-1",)), (2, ("node-2",)), (3, ("node-2",)), (20, ("node-2", "node-3"))]
)
def test_lost_broadcasts_are_located_with_their_direction(count, ports, direction):
    network = without_broadcasts(lambda sender, receiver: (sender if direction == "from" else receiver) in ports)
    finding = only(report(nodes(count), network))
    assert (finding.cause, finding.groups, finding.direction) == ("BroadcastsLost", (ports,), direction)


def test_two_nodes_without_a_gateway_do_not_show_which_port_loses_broadcasts():
    found = report([subnet(1, 1), subnet(2, 1)], without_broadcasts(lambda _, receiver: receiver == "node-2"))
    assert only(found).message.startswith("broadcasts from node-1 to node-2 are lost")


def test_lost_broadcasts_do_not_hide_a_dead_gateway():
    found = report(nodes(3), without_broadcasts(lambda sender, receiver: sender == "node-2" or receiver == GATEWAY))
    assert [finding.cause for finding in found.findings] == ["BroadcastsLost", "GatewayDead"]


def test_broadcasts_that_fail_on_a_very_lossy_port_are_no_second_fault():
    count = Count(sent=1000, received=500, answered=250)
    network = fault(lambda path: wire.works(path, count=count, resolves=False), across({"node-3"}))
    assert only(report(nodes(3), network)).cause == "PacketLoss"


def test_broadcasts_that_were_not_measured_are_not_ruled_out():
    found = report([*nodes(2), replace(node(3), can_test_broadcasts=False)])
    assert (found.exit_code, found.gaps[0].startswith("broadcasts from node-3")) == (4, True)


@pytest.mark.parametrize(
    ("vlan", "cilium_links", "broken", "is_named"),
    [
        (100, '{"eth1": 0}', "node-3", True),
        (0, '{"eth1": 100}', "node-3", True),
        (0, '{"eth1": 0}', "node-3", False),
        (100, "{}", "node-3", False),
        (100, '{"eth1": 100}', GATEWAY, False),
    ],
    ids=["the network's VLAN", "the parent's VLAN", "untagged", "no Cilium", "the VLAN passes"],
)
def test_cilium_is_a_possible_cause_only_where_a_vlan_passes_nothing(vlan, cilium_links, broken, is_named):
    annotations = {"dragoman.dev/address-holders": "{}", "dragoman.dev/cilium-links": cilium_links}
    agent = AgentReport.of({"metadata": {"annotations": annotations}})
    advice = only(report(list(map(agent.add_to, nodes(3, vlan=vlan))), fault(silent, touching(broken)))).advice
    assert ("bpf.vlanBypass={0}" in advice, "programs are on eth1 of node-3," in advice) == (is_named, is_named)
