"""The CNI provider with the reference plugins ``host-local`` and ``dhcp``."""

import pytest

from dragoman_addresses import cni_provider
from dragoman_addresses.settings import CniNetwork, CniSettings
from dragoman_testkit.contract import AddressProviderContract
from tests.cluster.harness import objects
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.programs import runtime

WIRE = "uplink1-wire"


class TestHostLocal(AddressProviderContract):
    descriptor = cni_provider
    source = "storage"
    capacity = 5  # a /29 without network, gateway and broadcast address

    @pytest.fixture
    def settings(self, tmp_path):
        ipam = {"ranges": [[{"subnet": "192.0.2.0/29"}], [{"subnet": "2001:db8::/64"}]], "dataDir": str(tmp_path)}
        binary = runtime.installed() / "cni" / "host-local"
        return CniSettings(networks=(CniNetwork(name="storage", binary=binary, ipam=ipam),))


@pytest.fixture
def dhcp_daemon(node):
    """A DHCP server on the wire, and the daemon of the ``dhcp`` plugin on the node."""
    programs, config = runtime.installed(), node.disk / "udhcpd.conf"
    options = ["start 203.0.113.77", "end 203.0.113.77", "option subnet 255.255.255.0", "option router 203.0.113.1"]
    config.write_text("\n".join([f"interface {WIRE}", *options, f"lease_file {node.disk / 'udhcpd.leases'}", ""]))
    node.run("ip", "address", "add", "203.0.113.1/24", "dev", WIRE)
    logs, listening = node.disk / "logs", node.spaces.path("/run/cni/dhcp.sock").exists
    command = [programs / "bin" / "busybox", "udhcpd", "-f", "-a", "100", config]
    server = Part("udhcpd", command, log=logs / "udhcpd.log", ready=lambda: True)
    daemon = Part("dhcp", [programs / "cni" / "dhcp", "daemon"], log=logs / "dhcp.log", ready=listening)
    for part in (server, daemon):
        part.start(node.spaces)
    yield daemon
    for part in (server, daemon):
        part.end()
    node.run("ip", "-4", "address", "flush", "dev", WIRE)


@pytest.mark.extended
def test_pods_get_and_return_addresses_of_cni_plugins(dhcp_daemon, case):
    plugins, data = runtime.installed() / "cni", case.node.disk / "host-local"
    local = {"subnet": "192.0.2.0/30", "routes": [{"dst": "198.51.100.0/24"}], "dataDir": str(data)}
    networks = [
        {"name": "local", "binary": str(plugins / "host-local"), "ipam": local},
        {"name": "leased", "binary": str(plugins / "dhcp")},
    ]
    case.agent.settings["pluginConfigs"] = {"cniIpam": {"networks": networks}}
    case.agent.restart()
    for name in ("local", "leased"):
        config = objects.config({"podIfName": "net1", "addressFrom": {"cni": name}})
        case.create(objects.template(name, objects.request("net", "shared"), config=[config]))
        case.create(objects.pod(name, objects.of_template(name)))
    case.running("local", "leased")

    assert "198.51.100.0/24 via 192.0.2.1 dev net1" in case.exec("local", "ip", "route")
    assert (data / "local" / "192.0.2.2").exists()
    assert "203.0.113.77/24" in case.exec("leased", "ip", "address", "show", "net1")
    assert "dev eth0" in case.exec("leased", "ip", "route", "get", "198.51.100.1")
    case.until(lambda: "203.0.113.77/24" in str(case.claim_of("leased", "leased")["status"]), "the claim reports it")

    case.agent.kill()
    case.agent.start()
    case.delete("local", "leased")
    case.until(lambda: not (data / "local" / "192.0.2.2").exists(), "host-local has its address back")
    assert any("releasing lease" in line for line in dhcp_daemon.tail(20))
