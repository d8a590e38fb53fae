"""``dragoman connectivity`` on three nodes. Each fault is caused on the switch, which the command cannot see."""

import contextlib
import re
from pathlib import Path

import pytest
import yaml

from tests.addresses.objects import address_pool
from tests.cluster import flows, multus, objects
from tests.cluster.connectivity import run, start
from tests.cluster.switch import port

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

GATEWAY, GATEWAY_6 = "198.18.0.1", "2001:db8::1"
CLASS, DEFINITION = "lan", "blue"
VALUES = {
    "multus.namespaces": ["*"],
    "multus.rules": {"*": {"parents": ["uplink0"], "bridges": ["br-*"]}},
    "settings.deviceManagerConfigs.macvlan.ifaces": [{"parentIfName": "uplink0", "count": 8}],
    "settings.pools": [{"name": "lan", "filter": {"parentIfNames": ["uplink0"]}}],
    "deviceClasses.lan": {"pool": "lan", "parameters": {"addressFrom": {"pool": "lan"}}},
    "deviceClasses.bare.pool": "lan",
}
RANGES = (
    {"cidr": "198.18.0.0/24", "gateway": GATEWAY, "end": "198.18.0.99"},
    {"cidr": "2001:db8::/64", "gateway": GATEWAY_6},
)
IPAM = {
    "type": "whereabouts",
    "range": "198.18.0.100-198.18.0.199/24",
    "routes": [{"dst": "198.19.0.0/24", "gw": GATEWAY}],
}
NETWORKS = {flows.FOR_CLASS: CLASS, flows.FOR_DEFINITION: DEFINITION}
README = Path(__file__).parents[3] / "plugins" / "connectivity" / "README.md"
NODES = ["node-1", "node-2", "node-3"]


def set_mtus(cluster, mtu):
    cluster.switch.ip(*(f"link set {port('uplink0', number)} mtu {mtu}" for number in (1, 2, 3)))
    cluster.switch.ip(f"link set uplink0 mtu {mtu}")
    cluster.on_each_node(lambda node: node.ip(f"link set uplink0 mtu {mtu}"))


@contextlib.contextmanager
def changed(switch, change, undo):
    switch.run("sh", "-ec", change)
    try:
        yield
    finally:
        switch.run("sh", "-ec", undo)


@pytest.fixture(scope="module")
def _release(session_cluster):
    """A network with jumbo frames, whose gateway is the switch."""
    cluster = session_cluster
    cluster.repair()
    set_mtus(cluster, 9000)
    # Without arp_ignore, a port that has left the bridge would still answer for the gateway.
    gateway = f"ip address add {GATEWAY}/24 dev uplink0; ip address add {GATEWAY_6}/64 dev uplink0 nodad"
    gateway += "; echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore"
    with (
        changed(cluster.switch, gateway, "ip address flush dev uplink0 scope global"),
        multus.installed(cluster, VALUES),
    ):
        cluster.kubectl("wait", "--for=condition=Established", "crd/addresspools.dragoman.dev")
        cluster.api.apply(address_pool("lan", *RANGES))
        yield
        cluster.api.delete("AddressPool", "lan")
    set_mtus(cluster, 1500)


@pytest.fixture
def tenant(_release, cluster, case):
    """A namespace that has the definition, and enforces the Pod Security level ``restricted``."""
    case.create(multus.definition(DEFINITION, {"type": "macvlan", "master": "uplink0", "ipam": IPAM}))
    multus.wait_for_policies(case.api)
    cluster.kubectl("label", "namespace", case.namespace, "pod-security.kubernetes.io/enforce=restricted")
    return case


def only_finding(case, network):
    code, report, _ = run(case, network)
    assert (code, report["notTested"], len(report["findings"])) == (3, [], 1)
    return report["findings"][0]


def leftovers(case):
    return [each for kind in ("Job", "Pod", "ResourceClaim") for each in case.api.list(kind)] + [
        each for each in case.api.list("ResourceClaimTemplate") if not each["metadata"]["name"].startswith("multus-")
    ]


@pytest.mark.parametrize(
    ("network", "taken", "families", "gateways"),
    [
        (CLASS, "6 addresses", {"IPv4", "IPv6"}, {GATEWAY, GATEWAY_6}),
        (DEFINITION, "3 addresses", {"IPv4"}, {GATEWAY}),
        ("bare", "no addresses", {"IPv6"}, set()),
    ],
    ids=["class", "definition", "link-local"],
)
def test_a_healthy_network_gets_no_finding_and_nothing_is_left(tenant, network, taken, families, gateways):
    code, report, errors = run(tenant, network)
    assert (code, report["findings"], report["notTested"]) == (0, [], [])
    assert f"on 3 nodes takes 3 devices and {taken}" in errors.splitlines()[0]
    peers = [each for each in report["paths"] if each["to"]]
    assert len(peers) == 6 * len(families)
    assert {(each["family"], *each["passed"], each["largestPacket"]) for each in peers} == {
        (family, "ICMP", "UDP", "TCP", 9000) for family in families
    }
    assert {each["address"] for each in report["paths"] if not each["to"]} == gateways
    tenant.until(lambda: not leftovers(tenant), "the test's objects are gone")


def test_a_switch_port_with_a_small_mtu(cluster, tenant):
    change = f"ip link set {port('uplink0', 3)} mtu"
    with changed(cluster.switch, f"{change} 1500; ip link set uplink0 mtu 9000", f"{change} 9000"):
        finding = only_finding(tenant, CLASS)
    assert (finding["cause"], finding["families"]) == ("MtuTooSmall", ["IPv4", "IPv6"])
    assert finding["groups"] == [["node-3"], ["node-1", "node-2"]]
    assert 1500 <= finding["largestPacket"] <= 1504  # some kernels leave room for a VLAN tag


@pytest.mark.parametrize(("network", "address"), [(DEFINITION, f"{GATEWAY}/24"), (CLASS, f"{GATEWAY_6}/64")])
def test_a_dead_gateway(cluster, tenant, network, address):
    with changed(cluster.switch, f"ip address delete {address} dev uplink0", f"ip address add {address} dev uplink0"):
        finding = only_finding(tenant, network)
    assert (finding["cause"], finding["groups"]) == ("GatewayDead", [NODES])
    assert finding["message"].startswith(f"the gateway {address.partition('/')[0]} does not answer")


def deny_all():
    made = flows.policy("all-pods", NETWORKS, {}, [])
    return made | {"spec": {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}}


def test_a_filter_on_the_switch_is_not_blamed_on_policies_that_allow_the_probes(cluster, tenant):
    (allowing,) = map(yaml.safe_load, re.findall("```yaml(.*?)```", README.read_text("utf-8"), re.DOTALL))
    allowing["metadata"]["annotations"] = NETWORKS
    tenant.create(deny_all(), allowing)
    rule = f"oifname {port('uplink0', 2)} tcp flags == syn drop"
    table = f"table bridge acl {{ chain forward {{ type filter hook forward priority 0; {rule}; }}; }}"
    with changed(cluster.switch, f"nft '{table}'", "nft delete table bridge acl"):
        finding = only_finding(tenant, CLASS)
    assert (finding["cause"], finding["families"], finding["policies"]) == ("Filtered", ["IPv4", "IPv6"], [])
    assert finding["message"].startswith("a filter drops TCP port 7471 to node-2")
    assert finding["advice"].startswith("No network policy denies it")


@pytest.mark.parametrize("network", [CLASS, DEFINITION])
def test_a_policy_that_denies_the_probes_is_named_and_not_bypassed(tenant, network):
    tenant.create(deny_all())
    code, report, _ = run(tenant, network)
    assert (code, [(each["cause"], each["policies"]) for each in report["findings"]]) == (
        3,
        [("DeniedByPolicy", ["all-pods"])],
    )
    assert [each for each in report["paths"] if each["to"] and each["passed"]] == []


@pytest.mark.parametrize(
    ("network", "change", "undo", "names_the_port"),
    [
        (DEFINITION, "nomaster", "master uplink0", True),
        (CLASS, "type bridge_slave learning off flood off fdb_flush", "type bridge_slave learning on flood on", False),
    ],
    ids=["port outside the VLAN", "unknown MACs dropped"],
)
def test_a_node_that_is_cut_off(cluster, tenant, network, change, undo, names_the_port):
    link = f"ip link set {port('uplink0', 3)}"
    with changed(cluster.switch, f"{link} {change}", f"{link} {undo}"):
        finding = only_finding(tenant, network)
    assert finding["message"] == "node-3 reaches nobody on this network, although uplink0 has carrier"
    assert ("switch port" in finding["advice"], "unknown MAC" in finding["advice"]) == (names_the_port, True)


def bridged(name):
    return multus.definition(name, {"type": "bridge", "bridge": name, "ipam": IPAM | {"routes": []}})


def test_a_bridge_works_through_its_uplink(cluster, tenant):
    cluster.on_each_node(lambda node: node.ip("link add br-wired up type bridge", "link set uplink1 master br-wired"))
    try:
        tenant.create(bridged("br-wired"))
        code, report, _ = run(tenant, "br-wired")
        tenant.until(lambda: not leftovers(tenant), "the test's objects are gone")
    finally:
        cluster.on_each_node(lambda node: node.ip("link delete br-wired"))
    assert (code, [each["state"] for each in report["paths"]]) == (0, ["ok"] * 6)


def test_a_bridge_without_an_uplink_is_named_and_a_short_timeout_leaves_that_unconfirmed(tenant):
    tenant.create(bridged("br-local"))
    code, report, _ = run(tenant, "br-local", "--timeout=60s")
    ((finding,), (gap,)) = report["findings"], report["notTested"]
    assert (code, finding["groups"]) == (3, [NODES])
    assert finding["message"].endswith("because the bridge br-local has no port out of the node")
    assert gap.endswith("raise --timeout")


def test_a_node_without_a_free_device_is_reported_with_the_reason_and_not_as_a_fault(tenant, cluster):
    cluster.kubectl("label", "namespace", tenant.namespace, "pod-security.kubernetes.io/enforce-")
    tenant.create(objects.template("all", objects.request("net", "bare", count=8)))
    tenant.create(objects.pod("hog", objects.of_template("all"), nodeSelector={"kubernetes.io/hostname": "node-3"}))
    tenant.running("hog")
    code, report, _ = run(tenant, CLASS)
    assert (code, report["findings"]) == (4, [])
    assert [bool(each["problem"]) for each in report["nodes"]] == [False, False, True]
    assert "no device of the network is free" in report["nodes"][2]["problem"]


def test_the_objects_expire_after_the_command_is_killed(tenant):
    with start(tenant, CLASS, "--timeout=1m") as process:
        tenant.until(lambda: len(tenant.api.list("Pod")) == 3, "the probe pods exist")
        process.kill()
    assert [len(tenant.api.list(kind)) for kind in ("Job", "Pod", "ResourceClaimTemplate")] == [1, 3, 1]
    tenant.until(lambda: not leftovers(tenant), "the objects have expired", 180)
