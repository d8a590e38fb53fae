"""A running pod's MTU and MAC, when its parent changes or is recreated."""

import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError, Neighbour, Parameters, Route
from dragoman_kit.netlink import Netlink
from dragoman_macvlan import plugin
from dragoman_macvlan.settings import Iface, MacvlanSettings
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate

pytestmark = pytest.mark.kernel


def ip(*commands):
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


def set_parent(*mtus):
    ip(*(f"link set eth1 mtu {mtu}" for mtu in mtus))


class Node:
    """Calls the hooks for one claim in the order in which the agent does."""

    def __init__(self, folder, pod):
        self.folder, self.pod, self.bench = folder, pod, None

    def start_agent(self, mode="bridge"):
        self.bench = Bench.of(
            plugin, MacvlanSettings(ifaces=(Iface(parent_if_name="eth1", mode=mode),)), self.folder, 30
        )

    def start_pod(self, mtu=None, mode="bridge", **parameters):
        self.start_agent(mode)
        allocation = allocate(self.bench.scan().devices[0], Parameters(pod_if_name="net1", mtu=mtu, **parameters))
        self.record = self.bench.attach(self.bench.prepare(allocation), self.pod.netns)

    def restart_agent(self):
        self.start_agent()
        self.bench.recover(self.record, complete=True)

    def reload_settings(self):
        self.bench.call("stop")
        self.restart_agent()

    def settle(self):
        """Verify and repair. Return the problems, after checking that the record has the kernel's MTU."""
        self.bench.verify(self.record)  # The result of the periodic verification is not stored.
        if self._check().drift:
            self.bench.recover(self.record)
        verified = self._check()
        assert (verified.lost, verified.drift) == ("", ())
        assert self.record.attached.mtu == self.link.mtu
        return verified.problems

    def _check(self):
        (verified,) = self.bench.verify(self.record)
        self.record = replace(self.record, attached=verified.attached or self.record.attached)
        return verified

    def restore(self, old_namespace, pod):
        record = self.bench.detach(self.record, old_namespace)
        record = replace(record, prepared=self.bench.recover(record)[0].prepared)
        self.pod, self.record = pod, self.bench.attach(record, pod.netns)

    def recreate_parent(self):
        ip("link delete eth1", "link add eth1 up type veth peer name wire")
        self.restore(self.pod.netns, self.pod)

    def in_pod(self, command):
        with self.pod.entered():
            ip(command)

    def ipv6(self):
        """Return the pod's IPv6 addresses, routes, rules, permanent neighbours and the link's sysctls."""
        commands = ("-o address show scope global", "route show table all", "rule", "neighbour show nud permanent")
        with self.pod.entered():
            listed = [subprocess.check_output(["ip", "-6", *each.split()], text=True) for each in commands]
            files = [*Path("/proc/sys/net/ipv6").glob("*/net1/*")]
            sysctls = {str(file): file.read_text() for file in files if file.name != "stable_secret"}
        # The route to the link-local address appears with a delay.
        return {line for text in listed for line in text.splitlines() if "local fe80" not in line}, sysctls

    @property
    def link(self):
        with self.pod.entered(), Netlink() as netlink:
            return next(link for link in netlink.links() if link.kind == "macvlan")


@pytest.fixture
def node(tmp_path):
    with netns.private_host(), netns.pod() as pod:
        ip("link add eth1 up mtu 9000 type veth peer name wire")
        yield Node(tmp_path, pod)


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        pytest.param(9000, 9000, marks=pytest.mark.variation),
        (4000, 4000),
        pytest.param(None, 9000, marks=pytest.mark.variation),
    ],
)
@pytest.mark.parametrize(
    "history",
    [
        "1500 9000",
        "1500 settle 9000",
        "1500 settle 3000 settle 9000",
        "3000 settle 1500 settle 9000",
        "1500 restart settle 9000",
        "1500 settle 9000 restart",
        "1500 9000 reload",
        "settle 1500 3000 reload settle 9000",
        "rename 1500 settle 9000",
        "recreate settle 9000",
        "recreate 9000 restart",
    ],
)
def test_a_link_gets_its_mtu_back_when_its_parent_does(node, written, expected, history):
    node.start_pod(written)
    steps = {"settle": node.settle, "restart": node.restart_agent, "recreate": node.recreate_parent}
    steps["reload"] = node.reload_settings
    steps["rename"] = lambda: (node.in_pod("link set net1 down"), node.in_pod("link set net1 name data up"))
    for step in history.split():
        steps[step]() if step in steps else set_parent(step)
    assert (node.settle(), node.link.mtu) == ((), expected)


def test_a_link_below_its_written_mtu_is_reported_with_its_parent(node):
    node.start_pod(9000)
    set_parent(1500)
    (problem,) = node.settle()
    assert problem.message == "net1 has the MTU 1500, below its mtu 9000, and its parent eth1 has 1500"
    assert problem.advice.startswith("raise the MTU of eth1 to 9000")
    assert "recreate" not in problem.advice


@pytest.mark.parametrize("own", [1400, 1500, 8000])
def test_the_mtu_that_a_workload_has_set_is_reported_and_stays(node, own):
    node.start_pod(9000)
    set_parent(1500, 9000)
    node.settle()
    node.in_pod(f"link set net1 mtu {own}")
    for change in (lambda: None, node.restart_agent, lambda: set_parent(1500, 9000), lambda: set_parent(9100)):
        change()
        assert ([problem.reason for problem in node.settle()], node.link.mtu) == (["MtuLowered"], own)


def test_the_advised_command_works_in_a_shell_whatever_the_links_name(node):
    node.start_pod(9000)
    node.in_pod("link set net1 down")
    node.in_pod("link set net1 name a;b$c up mtu 1400")
    (problem,) = node.settle()
    with node.pod.entered():
        subprocess.run(["sh", "-c", problem.advice.split("`")[1]], check=True)
    assert node.link.mtu == 9000


def test_a_link_without_a_written_mtu_does_not_grow_beyond_its_first(node):
    node.start_pod()
    set_parent(1500, 9100)
    assert (node.settle(), node.link.mtu) == ((), 9000)


def test_a_link_that_was_attached_without_a_recorded_mtu_is_restored(node):
    node.start_pod()
    node.record = replace(node.record, attached=replace(node.record.attached, mtu=None))
    set_parent(1500)
    node.restart_agent()
    node.settle()
    set_parent(9000)
    assert (node.settle(), node.link.mtu) == ((), 9000)


def test_a_pod_ends_while_its_parent_is_low_and_the_next_one_gets_the_full_mtu(node):
    node.start_pod()
    set_parent(1500)
    record = node.bench.detach(node.record, node.pod.netns)
    set_parent(9000)
    node.bench.attach(record, node.pod.netns)
    assert node.link.mtu == 9000


IPV4, IPV6 = "192.0.2.5/24", "2001:db8::5/64"
DUAL_STACK = {
    "addresses": (IPV4, IPV6),
    "routes": (
        Route(destination="default", gateway="2001:db8::1"),
        Route(destination="2001:db8:7::/48", gateway="2001:db8::2"),
    ),
    "neighbours": (Neighbour(address="2001:db8::2", mac="02:00:00:00:00:02"),),
    "interface_sysctl_ipv6": {"hop_limit": "33"},
    "pod_sysctls": {"net.ipv6.neigh.IFNAME.ucast_solicit": "7"},
}


@pytest.mark.parametrize(
    "routing",
    [
        {},
        pytest.param({"mtu": 4000, "source_routing": True}, marks=pytest.mark.variation),
        pytest.param({"confine_routes": True}, marks=pytest.mark.variation),
    ],
    ids=str,
)
@pytest.mark.parametrize(
    "history",
    [
        "900 9000",
        "900 settle 9000",
        "900 settle 1000 settle 1300 settle 9000",
        "900 settle 9000 restart",
        "900 restart settle 9000",
        "900 9000 restart",
        "900 9000 reload",
        "900 9000 settle 900 9000",
        "900 9000 follow",
        "900 9000 follow restart",
    ],
)
def test_a_link_gets_its_ipv6_back_after_an_mtu_below_1280(node, routing, history):
    ip("link set wire up")
    node.start_pod(**DUAL_STACK, **routing)
    node.settle()
    before = node.ipv6()
    steps = {"settle": node.settle, "restart": node.restart_agent, "reload": node.reload_settings}
    # The kernel does this for an ipvlan link.
    steps["follow"] = lambda: node.in_pod(f"link set net1 mtu {routing.get('mtu', 9000)}")
    for step in history.split():
        steps[step]() if step in steps else set_parent(step)
    assert (node.settle(), node.record.attached.ips) == ((), (IPV4, IPV6))
    assert node.ipv6() == before


def test_a_link_without_its_ipv6_is_reported_so(node):
    node.start_pod(**DUAL_STACK)
    set_parent(900)
    (problem,) = node.settle()
    assert ("no IPv6" in problem.message, "eth1" in problem.advice) == (True, True)
    assert node.record.attached.ips == (IPV4,)


def test_an_ipv6_address_that_the_workload_has_removed_stays_away(node):
    node.start_pod(**DUAL_STACK)
    node.in_pod(f"address delete {IPV6} dev net1")
    node.restart_agent()
    node.settle()
    assert IPV6 not in str(node.ipv6())


def test_a_link_that_was_prepared_during_a_dip_gets_its_ipv6_after_it(node):
    set_parent(900)
    node.start_agent()
    record = node.bench.prepare(allocate(node.bench.scan().devices[0], Parameters(pod_if_name="net1", **DUAL_STACK)))
    with pytest.raises(DeviceError, match="parent eth1 has 900"):
        node.bench.attach(record, node.pod.netns)
    set_parent(1500)
    assert (node.bench.attach(record, node.pod.netns).attached.ips, node.link.mtu) == ((IPV4, IPV6), 1500)


@pytest.mark.parametrize("has_stored_mac", [True, False])
def test_a_restored_link_keeps_its_mac(node, has_stored_mac):
    node.start_pod()
    mac = node.link.mac
    if not has_stored_mac:  # as 0.1.7 prepares and restores it
        node.record = replace(node.record, prepared=replace(node.record.prepared, state=node.record.plan))
    node.restart_agent()
    node.recreate_parent()
    node.recreate_parent()
    assert node.link.mac == mac


def test_a_link_that_lingers_in_an_old_namespace_does_not_stop_the_next_pod(node):
    node.start_pod()
    lingering = node.link.mac
    with netns.pod() as second:
        node.restore(None, second)
        assert node.link.up
        assert node.link.mac != lingering


def test_a_restored_passthru_link_leaves_its_new_parent_its_mac(node):
    node.start_pod(mode="passthru")
    ip("link delete eth1", "link add eth1 up address 02:00:00:00:00:07 type veth peer name wire")
    node.restore(node.pod.netns, node.pod)
    assert node.link.mac == "02:00:00:00:00:07"
