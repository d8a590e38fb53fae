"""Bridges on a node with br_netfilter, whose cluster network masquerades whatever is not for the node or its pods."""

import contextlib
import logging
import shutil
import subprocess
from pathlib import Path

import pytest

from dragoman_kit.host.nat_exemptions import NatExemptions, through_gateway_port
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from dragoman_testkit.waiting import eventually
from tests.e2e.netfilter import SYSCTLS, filter_bridges, nft, source_seen
from tests.e2e.setups.bridged import (
    CLIENT,
    GATEWAY,
    NODE,
    NODE_RULES,
    OUTSIDE,
    SERVER,
    SERVICE,
    Site,
    check_gateway,
    sources_seen,
    with_prefix,
)
from tests.support.iproute import ip

pytestmark = [pytest.mark.nftables, pytest.mark.skipif(not SYSCTLS.exists(), reason="br_netfilter is not loaded")]


@pytest.fixture
def site(tmp_path):
    with contextlib.ExitStack() as stack:
        yield Site(stack, tmp_path)


@pytest.mark.parametrize("gateway", [False, True])
def test_pods_keep_their_source_and_the_rules_leave_with_the_last_pod(site, gateway):
    before = nft("list ruleset")
    site.start_pods(gateway=gateway)
    assert sources_seen(site.client, site.server, SERVER) == CLIENT
    assert site.problems() == ()
    site.stop_pod()
    assert site.drift() == ()
    site.stop_pod()
    assert nft("list ruleset") == before


def test_the_node_still_masquerades_what_it_routes_or_sends(site):
    site.start_pods()
    assert sources_seen(site.client, site.outside, OUTSIDE) == NODE
    assert sources_seen(site.outside, site.server, SERVER) == GATEWAY
    assert source_seen(site.node.netns, site.server.netns, SERVER[0], source=NODE[0]) == GATEWAY[0]


def test_a_service_with_a_backend_on_the_bridge_works_with_and_without_a_masquerade(site):
    site.start_pods(hairpin=True)
    for client in (site.outside, site.client, site.server):
        assert sources_seen(client, site.server, SERVICE) == GATEWAY
    nft("flush chain inet cluster out")
    assert sources_seen(site.client, site.server, SERVICE) == CLIENT


def test_a_gateway_on_a_port_of_the_bridge_works_with_its_exemption(site):
    """That of a VLAN is such a one. The lab tests it, because not every kernel filters VLANs."""
    mac = "02:00:00:00:00:07"
    site.start_pods(gateway=False)
    ip(f"link add gw up address {mac} type veth peer name gw-port", "link set gw-port up master br0")
    ip(*(f"address add {each} dev gw" for each in with_prefix(GATEWAY)))
    for pod in (site.client, site.server):
        with pod.entered():
            ip(*(f"route add default via {each}" for each in GATEWAY))
    assert sources_seen(site.client, site.outside, OUTSIDE) == CLIENT, "only the bridged pass gets NAT"

    NatExemptions("test", Path("/proc"), logging.getLogger()).ensure(through_gateway_port("br0", mac))
    nft("flush ruleset\n" + nft("list ruleset"))
    check_gateway(site)


def test_a_bridge_that_was_created_without_the_rules_gets_them_at_the_next_start(site):
    filter_bridges(on=False)
    site.start_pods()
    assert (site.drift(), "dragoman" in nft("list tables")) == ((), False)
    filter_bridges(on=True)
    assert sources_seen(site.client, site.server, SERVER) == GATEWAY
    site.start_manager()
    site.bench.recover(*site.records, complete=True)
    assert sources_seen(site.client, site.server, SERVER) == CLIENT


def test_a_saved_ruleset_loads_without_the_bridge_and_the_next_start_cleans_it_up(site):
    site.start_pods()
    saved = nft("list ruleset")
    site.stop_pod()
    site.stop_pod()
    nft("flush ruleset\n" + saved)
    assert "dragoman" in nft("list tables")
    site.bench.recover(complete=True)
    assert "dragoman" not in nft("list tables")


def test_a_bridge_of_the_node_does_not_inherit_the_rules_of_the_one_that_it_replaces(site):
    site.start_pods()
    ip("link delete br0", "link add br0 up type bridge")
    site.bench.recover(*site.records)
    assert (site.drift(), "dragoman" in nft("list tables")) == ((), False)


def test_a_masquerade_on_the_nodes_bridge_is_reported_and_left_alone(site):
    ip("link add br0 up type bridge")
    before = nft("list ruleset")
    site.start_pods()
    sources_seen(site.client, site.outside, OUTSIDE)
    sources_seen(site.client, site.server, SERVICE)
    assert site.problems() == ()

    assert sources_seen(site.client, site.server, SERVER) == GATEWAY
    ipv4, ipv6 = site.problems()
    assert {ipv4.reason, ipv6.reason} == {"BridgeMasqueraded"}
    assert "198.51.100.0/24 on bridge br0" in ipv4.message
    assert nft("list ruleset") == before


def test_a_forward_chain_that_drops_is_reported_until_it_accepts_the_bridge(site):
    site.start_pods()
    nft("add table ip filter; add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }")
    nft("add rule ip filter FORWARD iifname virbr0 accept")
    with pytest.raises(TimeoutError):
        source_seen(site.client.netns, site.server.netns, SERVER[0], timeout=0.2)
    (problem,) = site.problems()
    assert (problem.reason, "ip filter FORWARD" in problem.message) == ("BridgeFiltered", True)

    nft("add rule ip filter FORWARD iifname br0 oifname br0 accept")
    assert (site.problems(), sources_seen(site.client, site.server, SERVER)) == ((), CLIENT)


def chain(name, hook, policy, rule=""):
    return f"chain {name} {{ type filter hook {hook} priority 0; policy {policy}; {rule}\n}}\n"


ALLOWED = "chain allowed { iifname br0 accept\n}\n"
CHAINS = {
    "the policy accepts": ("ip", chain("main", "forward", "accept"), True),
    "only to the node": ("ip", chain("main", "input", "drop"), True),
    "after an open chain": ("ip", chain("open", "forward", "accept") + chain("main", "forward", "drop"), False),
    "only IPv6": ("ip6", chain("main", "forward", "drop"), False),
    "behind a verdict map": (
        "ip",
        ALLOWED + chain("main", "forward", "drop", "meta l4proto vmap { tcp : jump allowed }"),
        True,
    ),
    "in a chain that nothing jumps to": ("ip", ALLOWED + chain("main", "forward", "drop", "counter"), False),
}


@pytest.mark.parametrize(("family", "chains", "passes"), CHAINS.values(), ids=CHAINS)
def test_a_bridge_is_reported_exactly_if_a_chain_drops_its_packets(site, family, chains, passes):
    site.start_pods()
    nft(f"table {family} filter {{\n{chains}}}")
    server = SERVER[1] if family == "ip6" else SERVER[0]
    with contextlib.nullcontext() if passes else pytest.raises(TimeoutError):
        source_seen(site.client.netns, site.server.netns, server, timeout=30 if passes else 0.1)

    reported = [f"{family} filter main" in problem.message for problem in site.problems()]
    assert reported == ([] if passes else [True])


BRIDGED = "-m physdev --physdev-is-bridged"
FORWARD_RULES = {
    "all bridged packets": (True, [f"FORWARD {BRIDGED} -m comment --comment bridges -j ACCEPT"]),
    "all, in another chain": (True, ["FORWARD -j OTHER", "OTHER -m physdev --physdev-is-in -j ACCEPT"]),
    "by name, in another chain": (True, ["FORWARD -j OTHER", "OTHER -i br0 -o br0 -j ACCEPT"]),
    "one pod, as under k3s": (False, [f"FORWARD -d 10.42.0.5 {BRIDGED} -j OTHER", "OTHER -j ACCEPT"]),
    "another bridge": (False, ["FORWARD -i cni0 -j OTHER", f"OTHER {BRIDGED} -j ACCEPT"]),
    "another port": (False, ["FORWARD -m physdev --physdev-in tap0 -j ACCEPT"]),
    "only routed packets": (False, ["FORWARD -m physdev ! --physdev-is-bridged -j ACCEPT"]),
    "drops": (False, [f"FORWARD {BRIDGED} -j DROP", "FORWARD -i br0 -j DROP"]),
    "only to the node": (False, ["INPUT -i br0 -j ACCEPT"]),
}


@pytest.mark.skipif(not shutil.which("iptables-nft-restore"), reason="iptables is not installed")
def test_a_bridge_is_reported_exactly_if_the_rules_of_iptables_drop_its_packets(site):
    site.start_pods()
    for name, (passes, rules) in FORWARD_RULES.items():
        lines = ["*filter", ":FORWARD DROP", ":OTHER -", *(f"-A {rule}" for rule in rules), "COMMIT", ""]
        subprocess.run(["iptables-nft-restore"], input="\n".join(lines), text=True, check=True)
        with contextlib.nullcontext() if passes else pytest.raises(TimeoutError):
            source_seen(site.client.netns, site.server.netns, SERVER[0], timeout=30 if passes else 0.1)
        assert [problem.reason for problem in site.problems()] == ([] if passes else ["BridgeFiltered"]), name


@pytest.mark.variation
async def test_a_policy_sees_the_client_also_after_the_firewall_is_reloaded(make_harness):
    def connect(port, timeout=30):
        client, server = (str(harness.node.pods.netns(name)) for name in ("client", "server"))
        return source_seen(client, server, SERVER[0], port=port, timeout=timeout)

    def check_policy():
        assert connect(7000) == CLIENT[0]
        with pytest.raises(TimeoutError):
            connect(7001, timeout=0.3)

    bridges = {"bridge": {"bridges": [{"name": "br0", "create": True}]}}
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), deviceManagerConfigs=bridges)
    filter_bridges(on=True)
    nft(NODE_RULES)
    blocks = {7000: {"cidr": f"{CLIENT[0]}/32"}, 7001: {"cidr": "198.51.100.0/24", "except": [f"{CLIENT[0]}/32"]}}
    rules = [{"from": [{"ipBlock": block}], "ports": [{"port": port}]} for port, block in blocks.items()]
    metadata = {"name": "ports", "annotations": {"dragoman.dev/policy-for-class": "ports"}}
    head = {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata}
    harness.api.create(head | {"spec": {"podSelector": {}, "ingress": rules}}, "default")
    harness.apply(
        objects.device_class("ports", objects.manager_is("bridge"), {"gatewayAddresses": [f"{GATEWAY[0]}/24"]})
    )
    await harness.start()
    for name, addresses in (("client", CLIENT), ("server", SERVER)):
        harness.start_pod(name, {"addresses": [f"{addresses[0]}/24"]}, objects.request("net", "ports"))
    await harness.running("client", "server")
    check_policy()

    nft("flush ruleset" + NODE_RULES)
    await eventually(lambda: "dragoman" in nft("list tables"), "the rules are back")
    check_policy()


@pytest.mark.variation
async def test_explain_names_the_chain_that_drops_a_pods_traffic_also_without_the_nodes_report(make_harness):
    def warnings():
        return harness.claim_of("web")["status"]["devices"][0]["data"].get("warnings")

    harness = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0", "create": True}]}})
    filter_bridges(on=True)
    harness.apply(objects.device_class("ports", objects.manager_is("bridge")))
    await harness.start()
    harness.start_pod("web", {"addresses": [f"{CLIENT[0]}/24"]}, objects.request("net", "ports"))
    await harness.running("web")
    await harness.attached("web")
    nft("add table ip filter; add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }")
    await harness.until(warnings, "the claim has the warning")

    harness.api.faults.forbid("nodereports", verb="list")
    explained = await harness.run("explain", "pod", "web")
    assert (explained.code, "ip filter FORWARD" in explained.out.splitlines()[0]) == (0, True), explained
    assert "you may not list nodereports" in explained.out

    nft("delete table ip filter")
    await harness.until(lambda: not warnings(), "the warning is gone")
