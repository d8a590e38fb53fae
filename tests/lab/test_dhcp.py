"""The parameter ``dhcp`` against dnsmasq."""

import contextlib
import json
import subprocess
from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, Route
from dragoman_testkit import netns, objects
from tests.lab import daemons
from tests.lab.daemons import dnsmasq
from tests.lab.hardware import sh
from tests.lab.network import network, pings, run, wait_until
from tests.lab.node import eventually


@contextlib.contextmanager
def on_switch(net, folder, addresses, *options):
    with contextlib.ExitStack() as stack:
        with net.switch.entered():
            log = stack.enter_context(dnsmasq(folder, "port", addresses, *options))
        yield log


@pytest.fixture
def net(tmp_path):
    with network(tmp_path) as created:
        yield created


@pytest.mark.extended
async def test_a_pod_waits_for_its_lease_which_the_next_agent_renews_and_releases(lab, tmp_path):
    await lab.sh("ip address add 192.0.2.1/24 dev virt1")
    await lab.offer("virt0-mv0", deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": "virt0"}]}})
    lab.start_pod("app", {"podIfName": "net1", "dhcp": True})
    await lab.until(lambda: "no DHCP server answered" in str(lab.events("app")), "the pod says why it waits")
    assert lab.phase("app") == "Pending"

    async def lifetime():
        return (await lab.ip("-4 address show net1", "app"))[0]["addr_info"][0]["valid_life_time"]

    with dnsmasq(tmp_path, "virt1", "192.0.2.50,192.0.2.50") as log:
        await lab.running("app")
        await lab.attached("app")
        assert lab.claim_of("app")["status"]["devices"][0]["networkData"]["ips"] == ["192.0.2.50/24"]
        assert [route["dev"] for route in await lab.ip("route show default", "app")] == ["eth0", "net1"]

        await lab.agent.kill()
        await lab.sh("ip address change 192.0.2.50/24 dev net1 valid_lft 999 preferred_lft 999", "app")
        offers = log().count("DHCPOFFER")
        await lab.agent.start()

        async def renewed():
            return await lifetime() < 125

        await eventually(renewed, "the address has the lease's lifetime again")
        assert log().count("DHCPOFFER") == offers
        lab.delete_pod("app")
        await eventually(lambda: "DHCPRELEASE" in log(), "the lease is released")


@pytest.mark.extended
async def test_the_server_resolves_the_pods_name_and_learns_it_again_from_the_next_agent(lab, tmp_path):
    await lab.sh("ip address add 192.0.2.1/24 dev virt1")
    await lab.offer("virt0-mv0", deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": "virt0"}]}})
    lab.apply(objects.device_class("named", objects.manager_is("macvlan"), {"dhcp": True, "dhcpSendHostname": True}))

    async def resolves():
        return "192.0.2.50" in await lab.sh("busybox nslookup -type=A printer.lan.test 192.0.2.1 || true", "printer")

    with dnsmasq(tmp_path, "virt1", "192.0.2.50,192.0.2.50", domain="lan.test"):
        lab.start_pod("printer", {"podIfName": "net1"}, objects.request("net", "named"))
        await lab.running("printer")
        await eventually(resolves, "the name leads to the pod")
        await lab.agent.kill()

    # This server starts without leases, so only a renewal can give it the name.
    with dnsmasq(tmp_path, "virt1", "192.0.2.50,192.0.2.50", domain="lan.test") as log:
        await lab.agent.start()
        await eventually(resolves, "the name leads to the pod again")
        assert "DHCPOFFER" not in log()


def test_ipvlan_links_with_one_mac_get_their_own_leases_and_routes(net, tmp_path):
    manager = net.manager("ipvlan")
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.51", "--dhcp-option=121,10.128.0.0/9,192.0.2.7"):
        (pod, first), (_, second) = (net.start(manager, dhcp=True) for _ in range(2))
        run(pod, f"ip address change {first.attached.ips[0]} dev net1 valid_lft forever preferred_lft forever")
        wait_until(lambda: "dynamic" in run(pod, "ip -4 address show net1"))
    assert {*first.attached.ips, *second.attached.ips} == {"192.0.2.50/24", "192.0.2.51/24"}
    assert "10.128.0.0/9 via 192.0.2.7" in run(pod, "ip route")
    assert pings(pod, "192.0.2.1")


@pytest.mark.extended
def test_a_refused_renewal_leads_to_a_new_address_with_the_claims_routes(net, tmp_path):
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.50"):
        routes = (Route(destination="10.0.0.0/8", gateway="192.0.2.9"),)
        pod, _ = net.start(net.manager("macvlan"), dhcp=True, routes=routes)
    with on_switch(net, tmp_path, "192.0.2.60,192.0.2.60"):
        wait_until(lambda: "via 192.0.2.9 dev net1 src 192.0.2.60" in run(pod, "ip route get 10.0.0.1 || true"))
    assert "192.0.2.50" not in run(pod, "ip address")


@pytest.mark.extended
def test_an_offered_address_that_is_in_use_is_declined(net, tmp_path):
    manager = net.manager("macvlan")
    net.start(manager, addresses=("192.0.2.50/24",), mac="02:00:00:00:00:50")
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.50") as log:
        with pytest.raises(DeviceError, match="is already used by 02:00:00:00:00:50"):
            net.start(replace(manager, limit=15), dhcp=True, detect_conflicts=True)
        wait_until(lambda: "DHCPDECLINE" in log())


@pytest.mark.extended
def test_a_renewal_brings_other_routes_in_overloaded_fields(net, tmp_path):
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.50", "--dhcp-option=121,10.128.0.0/9,192.0.2.7"):
        pod, _ = net.start(net.manager("macvlan"), dhcp=True, mtu=576)
    # With the filler, the routes do not fit into the options field of a reply for this MTU.
    wanted = [f"10.0.{number}.0/24" for number in range(12)]
    routes = ",".join(f"{each},192.0.2.8" for each in wanted)
    options = (f"--dhcp-option=121,{routes}", f"--dhcp-option-force=224,{'x' * 240}", "--log-dhcp")
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.50", *options) as log:
        wait_until(lambda: [each["dst"] for each in json.loads(run(pod, "ip -json route show proto dhcp"))] == wanted)
        assert "option: 52" in log()


@contextlib.contextmanager
def cabled_to_bridge(folder, bridge, *options):
    """Cable ``data0`` to a bridge on which dnsmasq serves 192.0.2.50. Yield the switch and the server's log."""
    with netns.pod() as switch, contextlib.ExitStack() as stack:
        sh(f"ip link add data0 up type veth peer name port netns {switch.netns.path}")
        stack.callback(sh, "ip link delete data0 || true")
        run(switch, f"ip link add bridge up type bridge {bridge}; ip link set port up master bridge")
        run(switch, "ip address add 192.0.2.1/24 dev bridge")
        with switch.entered():
            log = stack.enter_context(dnsmasq(folder, "bridge", "192.0.2.50,192.0.2.50", *options))
        yield switch, log


@pytest.fixture
def cni_network(tmp_path):
    """The settings for CNI's plugin ``dhcp``, whose daemon runs."""
    binary, socket = "/usr/lib/cni/dhcp", tmp_path / "dhcp.sock"
    with subprocess.Popen([binary, "daemon", "-socketpath", socket]) as daemon:
        try:
            wait_until(socket.exists)
            yield {"name": "office", "binary": binary, "ipam": {"daemonSocketPath": str(socket)}}
        finally:
            daemon.kill()


async def offer_data0(lab, **settings):
    await lab.offer("nic-data0", deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["data0"]}]}}, **settings)


@pytest.mark.extended
@pytest.mark.parametrize("parameters", [{"dhcp": True}, {"addressFrom": {"cni": "office"}}], ids=["own", "cni"])
async def test_a_nic_gets_its_lease_on_a_spanning_tree_port(lab, tmp_path, cni_network, parameters):
    """With the standard's timers, the port forwards 30 s after each time that it comes up."""
    with cabled_to_bridge(tmp_path, "stp_state 1"):
        await offer_data0(lab, pluginConfigs={"cniIpam": {"networks": [cni_network]}})
        lab.start_pod("app", {"podIfName": "net1", **parameters})
        await lab.until(lambda: "spanning-tree" in str(lab.events("app")), "the pod says why it waits")
        assert lab.phase("app") == "Pending"
        await lab.running("app")
        await lab.attached("app")
        assert lab.claim_of("app")["status"]["devices"][0]["networkData"]["ips"] == ["192.0.2.50/24"]
        lab.delete_pod("app")
        await lab.ended("app")


@pytest.mark.extended
async def test_a_cloud_nic_takes_its_lease_and_its_table_into_a_pod(lab, tmp_path):
    """systemd-networkd configures the NIC as on AWS: by DHCP, with a table of its own."""
    unit = """[Network]\nDHCP=ipv4\nIPv6AcceptRA=no\n[DHCPv4]\nRouteTable=10001\nClientIdentifier=mac
        [RoutingPolicyRule]\nFrom=192.0.2.50/32\nTable=10001\nPriority=10001"""
    inherit = {"podIfName": "net1", "inherit": ["addresses", "routes"]}
    with cabled_to_bridge(tmp_path, "stp_state 0") as (_, log), daemons.networkd(data0=unit):
        await offer_data0(lab)
        lab.start_pod("refused", inherit)
        await lab.until(lambda: "set dhcp: true" in str(lab.events("refused")), "the pod names the alternative")
        lab.delete_pod("refused")
        await lab.ended("refused")

        lab.start_pod("app", inherit | {"dhcp": True})
        await lab.running("app")
        assert "via 192.0.2.1 dev net1 table 10001" in await lab.sh("ip route get 203.0.113.1 from 192.0.2.50", "app")
        renewals = log().count("DHCPACK")
        await eventually(lambda: log().count("DHCPACK") > renewals, "the lease is renewed")
        lab.delete_pod("app")
        await lab.ended("app")
        await eventually(lambda: "dynamic" in sh("ip -4 address show data0"), "the node has its lease again")
    sh("ip rule delete priority 10001 || true")
