"""A private host whose ``eth1`` is cabled to a "switch" namespace, for tests that call a manager's hooks directly."""

import contextlib
import socket
import time
import uuid
from dataclasses import replace

import dragoman_ipvlan
import dragoman_macvlan
import dragoman_vlan
from dragoman_hookspecs import Parameters
from dragoman_macvlan.settings import Iface
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate
from tests.lab.hardware import sh

_MANAGERS = {
    "macvlan": (dragoman_macvlan.plugin, Iface),
    "ipvlan": (dragoman_ipvlan.plugin, dragoman_ipvlan.Iface),
    "vlan": (dragoman_vlan.plugin, dragoman_vlan.Iface),
}


class Network:
    """The switch has 192.0.2.1/24 on its link ``port``."""

    def __init__(self, stack, folder):
        self._stack = stack
        self._folder = folder
        self.switch = stack.enter_context(netns.pod())
        sh(f"ip link add eth1 up type veth peer name port address 02:00:00:00:00:fe netns {self.switch.netns.path}")
        run(self.switch, "ip link set port up; ip address add 192.0.2.1/24 dev port")
        run(self.switch, "echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore")

    def add_switch_vlan(self):
        """Return the switch 198.51.100.1/24 and 2001:db8:7::1/64 in VLAN 7."""
        run(self.switch, "ip link add v7 up link port type vlan id 7; ip address add 198.51.100.1/24 dev v7")
        run(self.switch, "ip address add 2001:db8:7::1/64 dev v7 nodad")

    def manager(self, kind, **iface):
        """Start a manager with one parent, by default ``eth1`` as a shared device."""
        plugin, class_ = _MANAGERS[kind]
        settings = plugin.settings(ifaces=(class_(**{"parent_if_name": "eth1", "shared": True} | iface),))
        bench = Bench.of(plugin, settings, self._folder / kind, 120)
        self._stack.callback(bench.call, "stop")
        return bench

    def start(self, manager, pod=None, **parameters):
        """Attach a new claim, by default as ``net1`` of a new pod. Return the pod and the record."""
        pod = pod or self._stack.enter_context(netns.pod())
        allocation = allocate(manager.scan().devices[0], Parameters(**{"pod_if_name": "net1"} | parameters))
        return pod, manager.attach(manager.prepare(replace(allocation, share_id=str(uuid.uuid4()))), pod.netns)


@contextlib.contextmanager
def network(folder):
    with netns.private_host(), contextlib.ExitStack() as stack:
        yield Network(stack, folder)


def run(pod, script):
    with pod.entered():
        return sh(script)


def pings(pod, arguments):
    return "bytes from" in run(pod, f"ping -n -c 1 -i 0.3 -w 60 {arguments} || true")


def link_names():
    return {name for _, name in socket.if_nameindex()}


def wait_until(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.3)
