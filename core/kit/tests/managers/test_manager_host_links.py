"""``NetdevManager`` moves companions with a link, and keeps an undeclared passthru link off the uplink."""

import socket

import pytest

from dragoman_hookspecs import Device, DeviceError, Parameters
from dragoman_kit.managers import NetdevManager
from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate, context, host_links

pytestmark = pytest.mark.kernel
MAC = "02:00:00:00:00:01"


class Passthru(NetdevManager):
    type = "passthru"

    def make_link(self, netlink, name, allocation):
        netlink.add_link(name, "macvlan", link=socket.if_nametoindex("eth1"), macvlan_mode="passthru")


class RecordingMover(list):
    kind = "rdma"

    def find(self, link):
        return [f"rdma-{link.name}"]

    def move_in(self, name, netns):
        self.append(("in", name, "eth1" in host_links()))

    def move_back(self, name, netns):
        self.append(("back", name, "eth1" in host_links()))


@pytest.fixture
def host():
    with netns.private_host(), Netlink() as netlink:
        netlink.add_link("eth1", "veth", peer="switch", address=MAC)
        yield netlink


def test_a_companion_enters_after_its_link_and_returns_before_it(host, tmp_path):
    mover = RecordingMover()
    bench = Bench(Passthru(context(tmp_path), None, movers=[mover]), 60)
    record = bench.prepare(allocate(Device(name="nic", identity=f"mac:{MAC}", link="eth1"), Parameters()))
    with netns.pod() as pod:
        bench.detach(bench.attach(record, pod.netns), pod.netns)
    assert mover == [("in", "rdma-eth1", False), ("back", "rdma-eth1", False)]


def test_an_undeclared_passthru_link_on_the_uplink_is_refused_and_deleted(host, tmp_path):
    index = socket.if_nametoindex("eth1")
    host.set_link(index, up=True)
    host.add_route({"family": socket.AF_INET, "type": 1, "proto": 3, "scope": 253, "table": 254, "oif": index})
    before = host_links()
    with pytest.raises(DeviceError, match="take over eth1"):
        Bench(Passthru(context(tmp_path), None), 60).prepare(allocate(Device(name="mv", identity="x"), Parameters()))
    assert host_links() == before
