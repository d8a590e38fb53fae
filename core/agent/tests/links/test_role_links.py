"""The calls with which the engine changes a link's role and follows its carrier, on real links."""

import asyncio
import socket
from pathlib import Path

import pytest

from dragoman.linux.links import HostLinks
from dragoman_hookspecs import Attached, Device, Link, Parameters, Prepared, Record
from dragoman_kit.pod import _arp_schedule
from dragoman_testkit import netns as namespaces
from dragoman_testkit.bench import allocate
from dragoman_testkit.waiting import until
from tests.support.iproute import ip
from tests.support.standby_links import ADDRESSES, CLIENT, NO_NOTIFICATIONS, V4, V6, Lan, wait_for_announcements

pytestmark = pytest.mark.kernel


@pytest.fixture
def host():
    with namespaces.private_host():
        yield


@pytest.fixture
def pod(host):
    with namespaces.pod() as made:
        yield made


@pytest.fixture
def kind():
    return "macvlan"


@pytest.fixture
def lan(kind, pod):
    made = Lan(kind, pod)
    made.attach(**NO_NOTIFICATIONS)
    yield made
    made.client.end()


@pytest.fixture
def links(host):
    made = HostLinks()
    yield made
    made.close()


@pytest.fixture
def place(lan):
    return lan.pod.netns, "net1"


async def test_a_link_is_found_unmuted_until_it_is_muted_again(links, place):
    assert await links.muting_obstacle() == ""
    await links.unmute(*place)
    assert (await links.is_muted(*place), await links.find_unmuted([place])) == (False, {place})

    await links.mute(*place, stands_by=True)
    assert (await links.is_muted(*place), await links.find_unmuted([place])) == (True, set())


@pytest.mark.parametrize(("stands_by", "used"), [(True, "net2"), (False, "net1")])
async def test_only_a_standby_uses_its_second_link(links, lan, place, stands_by, used):
    ip(f"link add net2 link parent netns {lan.pod.netns.path} type macvlan mode bridge")
    with lan.pod.entered():
        ip("link set net2 up", "address add 192.0.2.20/24 dev net2")
    await links.mute(*place, stands_by=stands_by)
    with lan.pod.entered():
        assert f"dev {used}" in ip(f"route get {CLIENT[V4]}")


async def test_a_handover_resets_the_connections(links, lan, place):
    await links.unmute(*place)
    with lan.pod.entered():
        server = socket.create_server((V4, 0))
    with server, lan.client.entered():
        client = socket.create_connection(server.getsockname(), timeout=30)
        accepted = server.accept()[0]
    with client, accepted:
        await links.reset_connections(*place, ADDRESSES)
        with pytest.raises(ConnectionResetError):
            client.recv(1)


async def test_a_probe_hears_the_holder(links, lan, place):
    lan.give_client(*ADDRESSES)
    assert set(await links.probe_muted(*place, ADDRESSES, lan.identity, urgent=False)) == {V4, V6}


@pytest.mark.parametrize("router", [False, True])
async def test_a_takeover_needs_no_room_in_the_arp_budget_and_follows_the_parameters(links, lan, monkeypatch, router):
    place, parameters = (lan.pod.netns, "net1"), Parameters(addresses=ADDRESSES, forwarding=router)
    monkeypatch.setattr(_arp_schedule, "PARENT_LIMIT", 0)
    async with asyncio.timeout(30):
        assert await links.probe_muted(*place, ADDRESSES, lan.identity, urgent=True) == {}
    await links.unmute(*place)

    with lan.capture() as capture:
        await links.announce(*place, ADDRESSES, lan.identity, parameters, urgent=True)
        wait_for_announcements(lan, capture, router=router)
    with lan.pod.entered():
        assert Path("/proc/sys/net/ipv4/conf/net1/arp_notify").read_text() == "1\n"  # noqa: ASYNC240


async def test_a_takeover_does_not_announce_a_family_whose_notifications_are_off(links, lan, place):
    parameters = Parameters(addresses=ADDRESSES, interface_sysctl_ipv4={"arp_notify": "0"})
    await links.unmute(*place)
    with lan.capture() as capture:
        await links.announce(*place, ADDRESSES, lan.identity, parameters, urgent=True)
        assert not any(frame[28:32] == socket.inet_aton(V4) for frame in lan.sent(capture))


def records_of(lan):
    device = Device(name="eth1", identity=lan.identity, depends_on=("parent",))
    record = Record(
        allocation=allocate(device, Parameters()),
        plan={},
        prepared=Prepared(target=Link(name="eth1", identity=lan.identity)),
        attached=Attached(interface="net1"),
        netns=lan.pod.netns,
    )
    return {"link": record}


def set_cable(lan, state):
    with lan.client.entered():
        ip(f"link set switch {state}")
    until(lambda: ("state UP" in ip("link show parent")) == (state == "up"), f"the parent is {state}")


async def wait_for_state(links, records, *, works):
    async with asyncio.timeout(30):
        while (await links.carriers(records, ())).get("link", [None])[-1] is not works:
            await links.wait_for_carriers()


@pytest.mark.parametrize("kind", ["macvlan", "bridge port"])
async def test_a_link_is_dead_while_the_nodes_cable_is_pulled(links, lan):
    records = records_of(lan)
    await wait_for_state(links, records, works=True)
    assert (await links.carriers(records, ["link"]))["link"][-1] is True

    for state in ("down", "up"):
        set_cable(lan, state)
        await wait_for_state(links, records, works=state == "up")
    assert await links.carriers({}, ()) == {}


@pytest.mark.parametrize("kind", ["macvlan", "bridge port"])
@pytest.mark.parametrize("command", ["link set net1 down", "link delete net1"])
async def test_a_link_that_its_pod_has_set_down_or_deleted_is_dead(links, lan, place, command):
    records = records_of(lan)
    await wait_for_state(links, records, works=True)
    assert await links.has_carrier(*place)

    with lan.pod.entered():
        ip(command)
    await wait_for_state(links, records, works=False)
    assert (await links.has_carrier(*place), await links.has_carrier(None, "parent")) == (False, True)
