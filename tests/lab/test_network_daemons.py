"""A link that NetworkManager or systemd-networkd configured goes to a pod, and ends as the daemon wants it."""

import contextlib
import re
import time

import pytest

from dragoman_hookspecs import DeviceError, Link, Parameters
from dragoman_kit.pod import move_back, move_in, snapshot
from dragoman_testkit import netns
from tests.lab import daemons
from tests.lab.daemons import dnsmasq
from tests.lab.hardware import ip, sh
from tests.lab.network import pings, run, wait_until

pytestmark = pytest.mark.extended

STATIC, DYNAMIC = "pf0", "virt0"


@pytest.fixture
def leases(nics, tmp_path):
    """A router with a DHCP server behind ``virt1``. Yields a function that counts its acknowledgements."""
    with netns.pod() as router, contextlib.ExitStack() as stack:
        sh(f"ip link set virt1 netns {router.netns.path}")
        run(router, "ip link set lo up; ip link set virt1 up; ip address add 2001:db8::1/64 dev virt1 nodad")
        for address in ("192.0.2.1/24 dev virt1", "198.51.100.1/24 dev virt1", "203.0.113.1/32 dev lo"):
            run(router, f"ip address add {address}")
        with router.entered():
            log = stack.enter_context(dnsmasq(tmp_path, "virt1", "198.51.100.50,198.51.100.50"))
        yield lambda: log().count("DHCPACK")
    sh("while ip rule delete priority 100; do :; done")
    for name in (STATIC, DYNAMIC):  # Replace NetworkManager's link-local address with the kernel's.
        sh(f"ip link set {nics[name].link_name()} down; ip link set {nics[name].link_name()} addrgenmode eui64")


def configuration(name):
    (link,) = ip(f"address show {name}")
    addresses = {(each["local"], each.get("dynamic"), each.get("noprefixroute")) for each in link["addr_info"]}
    routes = sh(f"ip route show table all dev {name}; ip rule")
    routes = re.sub(r"metric 1\d\d\b", "", routes)  # NetworkManager counts from 100, in the order of activation.
    return addresses, {line for line in routes.splitlines() if "table local" not in line}


def lend(nics, name, *, pod_dies):
    saved = snapshot(Link(name=name, identity=f"mac:{nics[name].mac}"))
    parameters = Parameters(pod_if_name="net1", inherit=("addresses", "routes") if name == STATIC else ())
    with netns.pod() as pod:
        move_in(saved, parameters, pod.netns)
        if name == STATIC:
            assert pings(pod, "-I 192.0.2.5 203.0.113.1")
        if pod_dies:
            pod.end()
            wait_until(nics[name].link_name)
            sh("udevadm settle")  # The lab's names are not udev's, which it would assign if our rename overtook it.
        for _ in range(10):  # As the agent retries.
            try:
                return move_back(saved, pod.netns, parameters=parameters)
            except DeviceError as error:
                last = error
                time.sleep(1)
        raise last


def check(nics, leases, is_managed):
    for name in (STATIC, DYNAMIC):
        wait_until(lambda name=name: is_managed(name) and "inet6 fe80" in sh(f"ip address show {name} -tentative"))
        before = configuration(name)
        for pod_dies in (False, True):
            lend(nics, name, pod_dies=pod_dies)
            deadline = time.monotonic() + 40
            while not (is_managed(name) and configuration(name) == before) and time.monotonic() < deadline:
                time.sleep(0.5)
            assert (is_managed(name), configuration(name)) == (True, before)
    renewed = leases() + 2
    wait_until(lambda: leases() >= renewed)


def test_networkmanager(nics, leases):
    with daemons.network_manager(STATIC, DYNAMIC):
        sh(f"""
            nmcli connection add type ethernet con-name static ifname {STATIC} ip4 192.0.2.5/24 gw4 192.0.2.1 \
                ipv4.route-table 100 ipv4.routing-rules 'priority 100 from 192.0.2.5 table 100' \
                ipv6.method manual ip6 2001:db8::5/64 ipv6.routes '2001:db8:1::/48 2001:db8::1'
            nmcli connection add type ethernet con-name dynamic ifname {DYNAMIC} ipv6.method link-local
        """)

        def is_managed(name):
            state = sh(f"nmcli --get-values GENERAL.STATE,GENERAL.CONNECTION device show {name} || true")
            return state.splitlines() == ["100 (connected)", "static" if name == STATIC else "dynamic"]

        wait_until(lambda: is_managed(STATIC))
        sh(f"ip address add 192.0.2.77/32 dev {STATIC}; ip route add 10.0.0.0/8 via 192.0.2.1 dev {STATIC} table 100")
        check(nics, leases, is_managed)


def test_networkd(nics, leases):
    static = """[Network]\nAddress=192.0.2.5/24\nAddress=2001:db8::5/64\nIPv6AcceptRA=no
        [Route]\nGateway=192.0.2.1\nTable=100\n[RoutingPolicyRule]\nFrom=192.0.2.5\nTable=100\nPriority=100"""
    # The default identifier can change when the link returns, and the server has only one address.
    dynamic = "[Network]\nDHCP=ipv4\nIPv6AcceptRA=no\n[DHCPv4]\nClientIdentifier=mac"
    with daemons.networkd(**{STATIC: static, DYNAMIC: dynamic}):
        state = "cat /run/systemd/netif/links/$(cat /sys/class/net/{}/ifindex) || true"
        check(nics, leases, lambda name: "ADMIN_STATE=configured" in sh(state.format(name)))
