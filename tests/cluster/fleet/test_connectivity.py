"""``dragoman connectivity`` on three nodes. Each fault is caused on the switch, which the command cannot see."""

import contextlib
import random
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.cluster.fleet import bridges
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver.connectivity import run, start
from tests.cluster.harness.machines.switch import port
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios import flows
from tests.objects.addresses import address_pool

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

GATEWAY, GATEWAY_6 = "198.18.0.1", "2001:db8::1"
CLASS, DEFINITION = "lan", "blue"
VALUES = {
    "multus.namespaces": ["*"],
    "multus.rules": {"*": {"parents": ["uplink0", "uplink1"], "bridges": ["br-*"]}},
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
OUTSIDE = "02:00:00:00:00:99"
SIDES = {"from": ["iifname"], "to": ["oifname"], "to and from": ["iifname", "oifname"]}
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


def dropping(cluster, *matches, hooks=("forward",)):
    rules = "".join(f"{each} drop; " for each in matches)
    chains = "".join(f"chain {each} {{ type filter hook {each} priority 0; {rules}}}; " for each in hooks)
    return changed(cluster.switch, f"nft 'table bridge acl {{ {chains}}}'", "nft delete table bridge acl")


def small_port(cluster, number):
    change = f"ip link set {port('uplink0', number)} mtu"
    return changed(cluster.switch, f"{change} 1500; ip link set uplink0 mtu 9000", f"{change} 9000")


def outside_host(cluster, *addresses):
    """It answers after the gateway, so a neighbour table alone does not show it."""
    script = f"ip link add outside link uplink0 address {OUTSIDE} up type macvlan mode bridge"
    script += "".join(f"; ip address add {each} dev outside" for each in addresses)
    return changed(cluster.switch, script, "ip link delete outside")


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
    assert report["findings"][0]["message"] in report["conclusion"]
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
    assert all(each["conflictsChecked"] for each in report["nodes"])
    assert len(peers) == 6 * len(families)
    assert {(each["family"], *each["passed"], each["largestPacket"]) for each in peers} == {
        (family, "ICMP", "UDP", "TCP", 9000) for family in families
    }
    assert {each["address"] for each in report["paths"] if not each["to"]} == gateways
    tenant.until(lambda: not leftovers(tenant), "the test's objects are gone")


@pytest.mark.parametrize("percent", [30, 50, 60])
def test_a_lossy_port(cluster, tenant, percent):
    loss = f"{port('uplink0', 3)} numgen random mod 100 < {percent}"
    with dropping(cluster, f"iifname {loss}", f"oifname {loss}"):
        finding = only_finding(tenant, CLASS)
    assert re.fullmatch(r"packet loss of \d+ % to and from node-3", finding["message"])
    assert finding["loss"] == pytest.approx(percent / 100, abs=0.05)


@pytest.mark.parametrize(("network", "address"), [(DEFINITION, GATEWAY), (CLASS, GATEWAY_6)])
def test_an_outside_host_with_the_gateways_address(cluster, tenant, network, address):
    with outside_host(cluster, f"{address}/64 nodad metric 999" if ":" in address else address):
        finding = only_finding(tenant, network)
    assert (finding["cause"], OUTSIDE in finding["macs"][address]) == ("AddressConflict", True)


def test_an_outside_host_with_a_probes_address(cluster, tenant):
    ipam = {"type": "whereabouts", "range": "198.18.0.201-198.18.0.203/24"}
    tenant.create(multus.definition("tight", {"type": "macvlan", "master": "uplink0", "ipam": ipam}, probes=False))
    with outside_host(cluster, "198.18.0.202"):
        finding = only_finding(tenant, "tight")
    assert (finding["cause"], OUTSIDE in finding["macs"]["198.18.0.202"]) == ("AddressConflict", True)


def test_a_scan_finds_outside_hosts_on_free_addresses(cluster, tenant):
    taken = {"198.18.0.117", "198.18.0.158"}
    with outside_host(cluster, *taken):
        code, report, _ = run(tenant, DEFINITION, "--scan=70")
    assert (code, report["scannedAddresses"], report["notTested"]) == (3, 70, [])
    assert {address for each in report["findings"] for address in each["macs"]} == taken


@pytest.mark.parametrize(("number", "where"), [(2, "from node-2"), ("*", "between all nodes")])
def test_dead_ipv6_is_not_blamed_on_the_gateway(cluster, tenant, number, where):
    with dropping(cluster, f'iifname "{port("uplink0", number)}" ether type ip6', hooks=("forward", "input")):
        finding = only_finding(tenant, CLASS)
    assert finding["message"] == f"IPv6 does not pass {where}, although IPv4 does"


def test_a_port_that_gets_no_broadcasts(cluster, tenant):
    link = f"bridge link set dev {port('uplink0', 2)}"
    with changed(cluster.switch, f"{link} bcast_flood off mcast_flood off", f"{link} bcast_flood on mcast_flood on"):
        finding = only_finding(tenant, CLASS)
    assert finding["message"].startswith("broadcasts to node-2 are lost")


def test_a_port_that_sends_no_broadcasts(cluster, tenant):
    to_groups = f"iifname {port('uplink0', 2)} ether daddr & 1:0:0:0:0:0 == 1:0:0:0:0:0"
    with dropping(cluster, to_groups, hooks=("prerouting",)):
        finding = only_finding(tenant, CLASS)
    assert finding["message"].startswith("broadcasts from node-2 are lost")


def published(case, node):
    slices = [each["spec"] for each in case.api.list("ResourceSlice") if each["spec"].get("nodeName") == node]
    return [device for each in slices for device in each.get("devices") or ()]


def test_a_pulled_cable(cluster, tenant):
    def is_tainted():
        return any(each.get("taints") for each in published(tenant, "node-2"))

    link = f"ip link set {port('uplink0', 2)}"
    with changed(cluster.switch, f"{link} down", f"{link} up"):
        tenant.until(is_tainted, "the devices are unhealthy")
        code, report, _ = run(tenant, CLASS)
    tenant.until(lambda: not is_tainted(), "the devices are healthy")
    assert code == 3
    assert re.search("1 fault: node-2 cannot use the network: .*uplink0 has no carrier", report["conclusion"])


def test_a_parent_below_the_definitions_mtu(cluster, tenant):
    with changed(cluster.nodes[1], "ip link set uplink1 mtu 1400", "ip link set uplink1 mtu 1500"):
        tenant.create(multus.definition("pinned", {"type": "macvlan", "master": "uplink1", "mtu": 1500}))
        code, report, _ = run(tenant, "pinned")
    assert code == 3
    assert "1 fault: the MTU of uplink1 on node-2 is 1400" in report["conclusion"]


def test_a_small_port_and_a_filter_are_two_faults(cluster, tenant):
    with small_port(cluster, 3), dropping(cluster, f"oifname {port('uplink0', 2)} udp dport 7471"):
        _, report, _ = run(tenant, CLASS)
    assert re.search("2 faults: packets above .* node-3 .* drops UDP port 7471 to node-2", report["conclusion"])


@pytest.mark.parametrize("seed", range(10))
def test_a_generated_fault_is_named_in_the_first_sentence(cluster, tenant, seed):
    chance = random.Random(seed)
    one, other = chance.sample([1, 2, 3], 2)
    near, far = port("uplink0", one), port("uplink0", other)
    places = {f"{words} node-{one}": [f"{side} {near}" for side in sides] for words, sides in SIDES.items()}
    places[f"from node-{one} to node-{other}"] = [f"iifname {near} oifname {far}"]
    where = chance.choice(list(places))
    over, family = chance.choice([("", ""), (" over IPv4", "ether type ip"), (" over IPv6", "ether type ip6")])
    what, match = [
        (r"packet loss of [\d.]+ %", f"numgen random mod 100 < {chance.randint(3, 10)}"),
        (r"packet loss of \d+ %", f"numgen random mod 100 < {chance.randint(20, 70)}"),
        ("a filter drops TCP port 7471", "tcp dport 7471"),
        ("a filter drops UDP port 7471", "udp dport 7471"),
        (r"packets above \d+ bytes are lost", f"meta length > {chance.randint(1400, 8000)}"),
    ][seed % 5]
    with dropping(cluster, *(f"{each} {family} {match}" for each in places[where])):
        finding = only_finding(tenant, CLASS)
    if "length" in match:  # an echo is as large as its request, so the size shows no direction
        pair = f"node-{min(one, other)} and node-{max(one, other)}"
        where = f"between {pair}" if f"node-{other}" in where else f"between node-{one} and the other nodes"
    assert re.match(f"{what}{over} {where}(,|$)", finding["message"])


@pytest.mark.timeout(1200)
def test_a_sound_network_works_20_times_beside_a_busy_core(tenant):
    with subprocess.Popen([sys.executable, "-c", "while True: pass"]) as busy:
        try:
            conclusions = [run(tenant, CLASS)[1]["conclusion"] for _ in range(20)]
        finally:
            busy.kill()
    assert [each for each in conclusions if not each.startswith(f"{CLASS} works")] == []


def test_a_switch_port_with_a_small_mtu(cluster, tenant):
    with small_port(cluster, 3):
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
    with dropping(cluster, f"oifname {port('uplink0', 2)} tcp flags == syn"):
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
    with bridges.wired(cluster, "br-wired"), bridges.exempted(cluster, "br-wired"):
        tenant.create(bridged("br-wired"))
        code, report, _ = run(tenant, "br-wired")
        tenant.until(lambda: not leftovers(tenant), "the test's objects are gone")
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
    code, report, errors = run(tenant, CLASS)
    assert "Still waiting for the probe on node-3: no device of the network is free" in errors
    assert (code, report["findings"]) == (4, [])
    assert [bool(each["problem"]) for each in report["nodes"]] == [False, False, True]
    assert "no device of the network is free" in report["nodes"][2]["problem"]


def test_the_probes_keep_a_user_id_that_admission_assigns(cluster, tenant):
    """As on OpenShift. Here a pod that names its own user gets root, which Pod Security refuses."""
    user = "object.spec.?securityContext.?runAsUser.hasValue() ? 0 : 1000680000"
    change = f"Object{{spec: Object.spec{{securityContext: Object.spec.securityContext{{runAsUser: {user}}}}}}}"
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    selector = {"matchLabels": {"kubernetes.io/metadata.name": tenant.namespace}}
    specs = {
        "MutatingAdmissionPolicy": {
            "matchConstraints": {"resourceRules": [rule], "namespaceSelector": selector},
            "reinvocationPolicy": "Never",
            "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": change}}],
        },
        "MutatingAdmissionPolicyBinding": {"policyName": "users"},
    }

    def is_loaded():
        pod = objects.pod("trial", securityContext={"runAsUser": 7})
        with pytest.raises(ApiError, match="PodSecurity") as refusal:
            tenant.api.request("POST", tenant.api.path("Pod"), pod, query={"dryRun": "All"})
        return "runAsUser=0" in str(refusal.value)

    with contextlib.ExitStack() as stack:
        for kind, spec in specs.items():
            cluster.api.create({"kind": kind, "metadata": {"name": "users"}, "spec": spec})
            stack.callback(cluster.api.delete, kind, "users")
        tenant.until(is_loaded, "the policy is loaded")
        code, report, _ = run(tenant, CLASS)
    assert (code, all("ICMP" in each["passed"] for each in report["paths"])) == (0, True)


def test_the_objects_expire_after_the_command_is_killed(tenant):
    with start(tenant, CLASS, "--timeout=1m") as process:
        tenant.until(lambda: len(tenant.api.list("Pod")) == 3, "the probe pods exist")
        process.kill()
    assert [len(tenant.api.list(kind)) for kind in ("Job", "Pod", "ResourceClaimTemplate")] == [1, 3, 1]
    tenant.until(lambda: not leftovers(tenant), "the objects have expired", 180)
