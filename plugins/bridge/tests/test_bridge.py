"""The bridge manager against the kernel, inspected with iproute2. The lab tests VLANs, which many kernels lack."""

import json
import shlex
import socket
import subprocess
from dataclasses import replace

import pytest

from dragoman_bridge import BridgeEntry, BridgeParameters, BridgeSettings, plugin
from dragoman_hookspecs import CheckConfig, DeviceError, InvalidConfig, Parameters, Recovery
from dragoman_kit.netlink import Netlink
from dragoman_kit.parameter_rules import MAX_ENTRIES
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate, host_links
from dragoman_testkit.contract import ManagerContract, reconfigure_link

from .host import GATEWAYS, addresses, change, claim, ip, manager, port_name, port_of, sysctl

pytestmark = pytest.mark.kernel

ETHER_TYPE = 0x88B5


class TestCreatedBridge(ManagerContract):
    descriptor = plugin

    def settings(self):
        return BridgeSettings(bridges=(BridgeEntry(name="br0", create=True),))

    def parameters(self):
        own = BridgeParameters(spoof_check=True, hairpin=True, port_isolation=True, gateway_addresses=GATEWAYS[:1])
        return Parameters(pod_if_name="net1", own=own)

    def simulate_reboot(self, record):
        self.lose_link(record)
        ip("link delete br0")

    def simulate_loss(self, record, pod):
        ip(f"link delete {port_name(record)}")

    def simulate_drift(self, record):
        ip(f"link set {port_name(record)} nomaster")

    def simulate_workload(self, record, pod):
        reconfigure_link(record, pod)


def packet_socket(pod, name="net1"):
    with pod.entered():
        opened = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
        opened.bind((name, ETHER_TYPE))
    opened.settimeout(30)
    return opened


def broadcast(source, text):
    return b"\xff" * 6 + bytes.fromhex(source.replace(":", "")) + ETHER_TYPE.to_bytes(2) + text.ljust(46)


def first_to_arrive(receiver, *frames):
    """Send each frame over its socket until one arrives. A new port does not forward at once."""
    receiver.settimeout(0.05)
    for _ in range(600):
        for sender, frame in frames:
            sender.send(frame)
        try:
            return receiver.recv(100)[14:].strip()
        except TimeoutError:
            pass
    return None


def test_a_port_leaves_the_nodes_bridge_as_it_is(node_bridge, tmp_path):
    before, bench = host_links(), manager(tmp_path, create=True)
    small = bench.prepare(claim(bench, common={"mtu": 1400}))
    usual = bench.prepare(claim(bench, 1))
    assert host_links()["br0"] == before["br0"]
    assert [ip(f"link show {each.prepared.target.name}")[0]["mtu"] for each in (small, usual)] == [1400, 9000]
    assert [port_of(each)["master"] for each in (small, usual)] == ["br0"] * 2
    for record in (small, usual):
        bench.free(record)
    assert host_links() == before


@pytest.mark.parametrize(
    ("commands", "expected"),
    [
        ("link set eth1 mtu 9200", 9200),
        ("link set eth1 mtu 1500; link set eth1 mtu 9000", 9000),
        ("link set br0 mtu 4000; link set eth1 mtu 9200", 4000),
        ("link add eth2 mtu 9100 master br0 type veth; link set eth1 mtu 9200", 9100),
    ],
)
def test_ports_do_not_hold_the_nodes_bridge_below_its_uplinks(node_bridge, tmp_path, commands, expected):
    bench = manager(tmp_path)
    records = [bench.prepare(claim(bench, number)) for number in (0, 1)]
    change(commands)
    for record, verified in zip(records, bench.verify(*records), strict=True):
        if verified.drift:
            bench.recover(record)
    assert [verified.drift for verified in bench.verify(*records)] == [(), ()]
    assert ip("link show br0")[0]["mtu"] == expected
    assert [ip(f"link show {record.prepared.target.name}")[0]["mtu"] for record in records] == [9000, 9000]


def test_one_claims_mtu_does_not_cripple_a_created_bridge_for_the_next(host, tmp_path):
    bench = manager(tmp_path, create=True)
    bench.prepare(claim(bench, common={"mtu": 68}))
    record = bench.prepare(claim(bench, 1, gateway_addresses=GATEWAYS))
    assert (ip(f"link show {record.prepared.target.name}")[0]["mtu"], addresses("br0")) == (1500, list(GATEWAYS))


def test_pods_cannot_configure_the_node_or_find_its_other_addresses(host, tmp_path):
    bench = manager(tmp_path, create=True)
    port = port_name(bench.prepare(claim(bench)))
    wanted = {"ipv4/conf/br0/arp_ignore": "1", "ipv6/conf/br0/accept_ra": "0", f"ipv6/conf/{port}/disable_ipv6": "1"}
    assert {name: sysctl(name) for name in wanted} == wanted


def test_a_port_has_no_option_that_its_claim_did_not_ask_for(host, tmp_path):
    bench = manager(tmp_path, create=True)
    record = bench.prepare(claim(bench, common={"mac": "02:00:00:00:00:07"}))
    options = port_of(record)["linkinfo"]["info_slave_data"]
    assert (options["hairpin"], options["isolated"], ip("link show br0")[0]["promiscuity"]) == (False, False, 0)
    with netns.pod() as pod:
        assert bench.attach(record, pod.netns).attached.mac == "02:00:00:00:00:07"
        assert bench.verify(record)[0].drift == ()


def test_a_port_is_repaired_before_its_link_enters_the_pod(node_bridge, tmp_path):
    bench = manager(tmp_path)
    record = bench.prepare(claim(bench, hairpin=True))
    ip("link add br1 up type bridge")
    ip(f"link set {port_name(record)} master br1")
    with netns.pod() as pod:
        port = port_of(bench.attach(record, pod.netns))
    assert (port["master"], port["linkinfo"]["info_slave_data"]["hairpin"]) == ("br0", True)


def test_the_nodes_bridge_stays_down(node_bridge, tmp_path):
    bench = manager(tmp_path)
    ip("link set br0 down")
    record = bench.prepare(claim(bench))
    assert (bench.verify(record)[0].drift, "UP" in ip("link show br0")[0]["flags"]) == ((), False)


def test_a_link_that_took_the_name_of_the_bridge_is_left_alone(host, tmp_path):
    bench = manager(tmp_path, create=True)
    record = bench.prepare(claim(bench))
    change("link delete br0; link add br0 type veth")
    assert bench.verify(record)[0].drift == ("bridge br0 does not exist",)
    assert "br0 is not a bridge" in bench.recover(record)[0].message
    assert bench.recover(bench.remember(record))[0].outcome is Recovery.INTACT  # Its link may be in a pod already.
    bench.free(record)
    assert "br0" in host_links()


def test_a_created_bridge_is_deleted_with_its_last_port_also_after_its_entry_was_removed(node_bridge, tmp_path):
    before, bench = host_links(), manager(tmp_path, if_name="br1", create=True)
    first, _ = (bench.prepare(claim(bench, number, gateway_addresses=GATEWAYS)) for number in (0, 1))
    bench.free(first)
    assert addresses("br1") == list(GATEWAYS)
    Bench.of(plugin, BridgeSettings(), tmp_path, 30).recover(complete=True)
    assert host_links() == before


@pytest.mark.parametrize(
    "use",
    ["link add eth1 master br0 type veth", "address add 203.0.113.1/24 dev br0", "link add link br0 type macvlan"],
)
def test_a_created_bridge_stays_once_the_node_uses_it(host, tmp_path, use):
    bench = manager(tmp_path, create=True)
    record = bench.prepare(claim(bench, gateway_addresses=GATEWAYS))
    ip(use)
    bench.free(record)
    assert not set(addresses("br0")) & set(GATEWAYS)


def test_frames_from_another_mac_are_dropped_before_the_bridge_learns_it(host, tmp_path):
    bench = manager(tmp_path, create=True)
    with netns.pod() as one, netns.pod() as other:
        mac = bench.attach(bench.prepare(claim(bench, spoof_check=True)), one.netns).attached.mac
        bench.attach(bench.prepare(claim(bench, 1)), other.netns)
        with packet_socket(one) as checked, packet_socket(other) as receiver:
            forged = [f"06{mac[2:]}", f"{mac[:-2]}{int(mac[-2:], 16) ^ 1:02x}"]
            frames = [*(broadcast(each, b"forged") for each in forged), broadcast(mac, b"honest")]
            assert first_to_arrive(receiver, *((checked, frame) for frame in frames)) == b"honest"
        assert not set(forged) & {each["mac"] for each in json.loads(subprocess.check_output(["bridge", "-j", "fdb"]))}


@pytest.mark.variation
@pytest.mark.parametrize(
    ("damage", "drift"),
    [
        ("ip link delete br0", "bridge br0 does not exist"),
        ("ip link set br0 down", "bridge br0 is down"),
        ("ip link set br0 promisc off", "not promiscuous"),
        (f"ip address delete {GATEWAYS[0]} dev br0", "lacks the gateway address"),
        ("ip link set PORT down", "is down"),
        ("bridge link set dev PORT isolated off", "isolation is off"),
        ("bridge link set dev PORT hairpin on", "hairpin is on"),
        ("tc qdisc delete dev PORT ingress", "no spoof check"),
        ("tc filter replace dev PORT ingress pref 1 handle 1 bpf da bytecode '1,6 0 0 0'", "no spoof check"),
    ],
)
def test_drift_is_reported_and_repaired_under_the_pod(host, tmp_path, damage, drift):
    bench = manager(tmp_path, create=True)
    options = {"spoof_check": True, "port_isolation": True, "promiscuous_bridge": True, "gateway_addresses": GATEWAYS}
    with netns.pod() as pod:
        record = bench.attach(bench.prepare(claim(bench, **options)), pod.netns)
        subprocess.run(shlex.split(damage.replace("PORT", port_name(record))), check=True)
        assert drift in bench.verify(record)[0].drift[0]
        assert bench.recover(record)[0].outcome is Recovery.INTACT
        assert bench.verify(record)[0].drift == ()
        port = port_of(record)
        assert (port["master"], port["linkinfo"]["info_slave_data"]["isolated"]) == ("br0", True)
        assert ("PROMISC" in ip("link show br0")[0]["flags"], addresses("br0")) == (True, list(GATEWAYS))


def test_a_link_that_is_left_down_has_never_had_carrier(host, tmp_path):
    bench = manager(tmp_path, create=True)
    with netns.pod() as pod:
        record = bench.attach(bench.prepare(claim(bench, leave_down=True)), pod.netns)
        with pod.entered():
            (link,) = ip("-statistics -statistics link show net1")
        assert ("UP" in link["flags"], link["stats64"]["tx"]["carrier_changes"]) == (False, 1)
        assert bench.verify(record)[0].drift == ()
        with pod.entered():
            ip("link set net1 up")
            assert "LOWER_UP" in ip("link show net1")[0]["flags"]


def test_the_device_of_a_network_shows_the_mtu_of_the_uplink_and_not_of_the_bridge(node_bridge, tmp_path):
    with Netlink() as netlink:
        netlink.set_link(netlink.link("br0").index, mtu=8000)
        netlink.set_link(netlink.link("eth1").index, mtu=1500)
    entries = (BridgeEntry(name="network-lan-0123456789", if_name="br0"), BridgeEntry(name="own", if_name="br0"))
    devices = Bench.of(plugin, BridgeSettings(bridges=entries), tmp_path, 30).scan().devices
    assert [device.attributes.get("parentMtu") for device in devices] == [1500, None]


def test_only_usable_bridges_are_offered_and_the_others_say_why(node_bridge, tmp_path):
    entries = (
        BridgeEntry(name="plain", if_name="br0"),
        BridgeEntry(name="tagged", if_name="br0", vlans=(100,)),
        BridgeEntry(name="eth1", create=True),
        BridgeEntry(name="br1"),
        BridgeEntry(name="br2", optional=True),
        BridgeEntry(name="none", if_name="br0", count=0),
    )
    bench = Bench.of(plugin, BridgeSettings(bridges=entries), tmp_path, 30)
    plain, tagged = (inventory := bench.scan()).devices
    assert (plain.attributes["entry"], plain.depends_on, plain.unhealthy) == ("plain", ("br0", "eth1"), "")
    assert plain.attributes["hasUplink"] is True
    assert plain.attributes["defaultMtu"] == 9000
    assert plain.allow_multiple_allocations
    assert "br0 does not filter VLANs" in tagged.unhealthy
    not_a_bridge, missing = inventory.warnings
    assert "eth1 is not a bridge" in not_a_bridge
    assert "br1 does not exist" in missing
    with pytest.raises(DeviceError, match="does not filter VLANs"):
        bench.prepare(allocate(tagged, Parameters(vlan=100)))


@pytest.mark.parametrize(
    ("common", "own", "message"),
    [
        ({"vlan": 100}, {"vlan_trunk": ("200-201", 100)}, None),
        ({"vlan": 0}, {}, None),
        ({"vlan": 101}, {}, "vlan: device br0-port offers VLANs 100, 200-299; to use 101"),
        ({}, {"vlan_trunk": ("250-300",)}, "vlanTrunk: device br0-port offers VLANs 100, 200-299; to use 300"),
        ({"addresses": ("198.51.100.2/24",)}, {"gateway_addresses": GATEWAYS}, None),
        ({}, {"leave_down": True}, None),
        ({"dhcp": True}, {"leave_down": True}, "cannot be combined with dhcp"),
        ({"addresses": GATEWAYS[:1]}, {"gateway_addresses": GATEWAYS}, "is also in gatewayAddresses"),
    ],
)
def test_parameters_must_fit_the_device(host, tmp_path, common, own, message):
    bench = manager(tmp_path, create=True, vlans=(100, "200-299"))
    allocation = claim(bench, common=common, **own)
    error = bench.call("check_config", CheckConfig(device=allocation.device, allocation=allocation))
    assert message in str(error) if message else error is None


@pytest.mark.parametrize(
    ("valid", "fields", "path"),
    [
        (BridgeEntry(name="br0"), {"name": "a" * 16}, "name"),
        (BridgeEntry(name="br0"), {"if_name": "../all"}, "ifName"),
        (BridgeEntry(name="br0", if_name="br0"), {"name": ""}, "name"),
        (BridgeEntry(name="br0", count=1023), {"count": 1024}, "count"),
        (BridgeEntry(name="br0", count=0), {"count": -1}, "count"),
        (BridgeEntry(name="br0"), {"vlans": (4095,)}, "vlans[0]"),
        (BridgeSettings(), {"bridges": (BridgeEntry(name="br0"),) * 2}, "bridges[1].name"),
        (BridgeParameters(), {"vlan_trunk": (1, "9-3")}, "vlanTrunk[1]"),
        (BridgeParameters(vlan_trunk=(1,) * MAX_ENTRIES), {"vlan_trunk": (0,) * (MAX_ENTRIES + 1)}, "vlanTrunk"),
        (BridgeParameters(), {"gateway_addresses": ("224.0.0.1/24",)}, "gatewayAddresses[0]"),
        (BridgeParameters(), {"gateway_addresses": ("0.0.0.0/24",)}, "gatewayAddresses[0]"),
        (BridgeParameters(), {"gateway_addresses": ("127.0.0.2/24",)}, "gatewayAddresses[0]"),
    ],
)
def test_invalid_values_are_refused(valid, fields, path):
    assert replace(valid) == valid
    with pytest.raises(InvalidConfig) as refused:
        replace(valid, **fields)
    assert [fault.path for fault in refused.value.faults] == [path]
