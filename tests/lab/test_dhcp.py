"""The parameter ``dhcp`` against dnsmasq."""

import contextlib
import subprocess

import pytest

from dragoman_hookspecs import DeviceError, Route
from tests.lab.network import network, pings, run, wait_until
from tests.lab.node import eventually


@contextlib.contextmanager
def dnsmasq(folder, link, addresses, *options):
    """Serve leases of two minutes, to be renewed every three seconds. Yield a function that reads the log."""
    log = folder / "dnsmasq.log"
    command = ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--port=0", "--leasefile-ro", "--dhcp-authoritative"]
    command += [f"--interface={link}", f"--dhcp-range={addresses},2m", "--dhcp-option=option:T1,3", "--no-ping"]
    with log.open("w") as output, subprocess.Popen([*command, *options], stderr=output) as server:
        try:
            wait_until(lambda: "IP range" in log.read_text())
            yield log.read_text
        finally:
            server.kill()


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


def test_ipvlan_links_with_one_mac_get_their_own_leases_and_routes(net, tmp_path):
    manager = net.manager("ipvlan")
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.51", "--dhcp-option=121,10.128.0.0/9,192.0.2.7"):
        (pod, first), (_, second) = (net.start(manager, dhcp=True) for _ in range(2))
        run(pod, f"ip address change {first.attached.ips[0]} dev net1 valid_lft forever preferred_lft forever")
        wait_until(lambda: "dynamic" in run(pod, "ip -4 address show net1"))
    assert {*first.attached.ips, *second.attached.ips} == {"192.0.2.50/24", "192.0.2.51/24"}
    assert "10.128.0.0/9 via 192.0.2.7" in run(pod, "ip route")
    assert pings(pod, "192.0.2.1")


def test_a_refused_renewal_leads_to_a_new_address_with_the_claims_routes(net, tmp_path):
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.50"):
        routes = (Route(destination="10.0.0.0/8", gateway="192.0.2.9"),)
        pod, _ = net.start(net.manager("macvlan"), dhcp=True, routes=routes)
    with on_switch(net, tmp_path, "192.0.2.60,192.0.2.60"):
        wait_until(lambda: "via 192.0.2.9 dev net1 src 192.0.2.60" in run(pod, "ip route get 10.0.0.1 || true"))
    assert "192.0.2.50" not in run(pod, "ip address")


def test_an_offered_address_that_is_in_use_is_declined(net, tmp_path):
    manager = net.manager("macvlan")
    net.start(manager, addresses=("192.0.2.50/24",), mac="02:00:00:00:00:50")
    with on_switch(net, tmp_path, "192.0.2.50,192.0.2.50") as log:
        with pytest.raises(DeviceError, match="is already used by 02:00:00:00:00:50"):
            net.start(manager, dhcp=True, detect_conflicts=True)
        wait_until(lambda: "DHCPDECLINE" in log())
