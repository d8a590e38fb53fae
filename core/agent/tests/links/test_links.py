"""The engine's link interface over real links, without blocking the event loop."""

import asyncio
import socket
from collections.abc import Iterator

import pytest

from dragoman.linux.links import HostLinks
from dragoman.reconcile.shared.ports import Links
from dragoman_hookspecs import DeviceError, ForeignLink, Link, LinkMissing, Netns, Parameters
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import move_in
from dragoman_testkit import netns as namespaces
from dragoman_testkit.netns import Pod

pytestmark = pytest.mark.kernel

NIC = Link(name="eth1", identity="mac:02:00:00:00:00:01")


@pytest.fixture
def host() -> Iterator[Netlink]:
    with namespaces.private_host(), Netlink() as netlink:
        netlink.add_link("eth1", "veth", peer="switch", address="02:00:00:00:00:01")
        netlink.set_link(socket.if_nametoindex("eth1"), up=True)
        yield netlink


@pytest.fixture
def pod(host: Netlink) -> Iterator[Pod]:
    del host
    with namespaces.pod() as made:
        yield made


@pytest.fixture
def links(host: Netlink) -> Iterator[HostLinks]:
    del host
    made = HostLinks()
    yield made
    made.close()


async def test_it_is_what_the_engine_asks_for(links: HostLinks, pod: Pod) -> None:
    wanted: Links = links
    assert wanted.find_netns(pod.netns.path) == pod.netns


async def test_a_namespace_is_named_compared_and_missed(links: HostLinks, pod: Pod) -> None:
    assert await links.same_netns(pod.netns)
    assert not await links.same_netns(Netns(path=pod.netns.path, cookie="1:1"))
    assert links.find_netns("/run/netns/none") is None
    pod.end()
    with pytest.raises(DeviceError, match="list the interfaces"):
        await links.interfaces(pod.netns)


async def test_callers_during_a_reading_of_the_topology_share_a_newer_one(links: HostLinks, host: Netlink) -> None:
    running = asyncio.create_task(links.topology(other_namespaces=False))
    await asyncio.sleep(0)
    host.add_link("late", "ifb")
    one, other = await asyncio.gather(*(links.topology(other_namespaces=False) for _ in range(2)))
    assert one is other
    assert one is not await running
    assert "late" in one.links


async def test_a_link_is_read_and_brought_back_as_it_was(links: HostLinks, pod: Pod) -> None:
    former = await links.snapshot(NIC)
    move_in(former, Parameters(pod_if_name="net1"), pod.netns)
    assert await links.interfaces(pod.netns) == ["lo", "net1"]
    with pytest.raises(LinkMissing):
        await links.snapshot(NIC)
    await links.restore(former, pod.netns)
    assert await links.interfaces(pod.netns) == ["lo"]
    assert (await links.snapshot(NIC))["up"] is True
    await links.restore(former, None)


async def test_a_link_that_no_ledger_remembers_is_found_in_its_pod_and_comes_back(links: HostLinks, pod: Pod) -> None:
    assert await links.find_inside(NIC, pod.netns) is None
    moved = move_in(await links.snapshot(NIC), Parameters(pod_if_name="net1", addresses=("192.0.2.1/24",)), pod.netns)
    found = await links.find_inside(NIC, pod.netns)
    assert found is not None
    assert found[1] == moved
    await links.restore(found[0], pod.netns)
    assert (await links.snapshot(NIC))["name"] == "eth1"
    pod.end()
    assert await links.find_inside(NIC, pod.netns) is None


async def test_a_foreign_link_of_the_name_is_refused(links: HostLinks) -> None:
    with pytest.raises(ForeignLink):
        await links.snapshot(Link(name="eth1", identity="mac:02:00:00:00:00:09"))


async def test_alternative_names_inside_a_namespace_are_taken_names_too(links: HostLinks, pod: Pod) -> None:
    with pod.entered(), Netlink() as inside:
        inside.add_link("eth0", "ifb")
        inside.add_altname(socket.if_nametoindex("eth0"), "uplink")
    assert await links.interfaces(pod.netns) == ["lo", "eth0", "uplink"]


async def test_uplinks_are_protected(links: HostLinks, host: Netlink) -> None:
    assert (await links.topology()).uplinks == frozenset()
    default = {"family": 2, "type": 1, "scope": 253, "oif": socket.if_nametoindex("eth1")}
    host.add_route(default | {"table": 7})
    topology = await links.topology()
    assert (topology.uplinks, set(topology.host_use)) == (frozenset(), {"eth1", "switch"})
    host.add_route(default | {"table": 254})
    assert (await links.topology()).uplinks == {"eth1", "switch"}


async def test_no_call_runs_on_the_thread_of_the_loop(host: Netlink, pod: Pod) -> None:
    """The loop's thread is in another namespace meanwhile, which tells where the call ran."""
    links = HostLinks(threads=1)
    home = await links.own_netns()
    with pod.entered():
        assert await links.own_netns() == home
    assert home.cookie != pod.netns.cookie
    links.close()
