"""A link in a pod follows its DHCP lease. The lab runs the client against dnsmasq."""

import contextlib
import itertools
import json
import logging
import socket
import threading
import time
from dataclasses import replace

import pytest

from dragoman_hookspecs import AttachPending, Device, DeviceError, Link, Parameters, Record, Route
from dragoman_kit.netlink import Netlink, add_route, address_entry, route_entry
from dragoman_kit.pod import Leases, _links, move_back, snapshot
from dragoman_testkit import netns
from dragoman_testkit._dhcp_server import Offer, Received, serving
from dragoman_testkit.bench import allocate
from dragoman_testkit.waiting import until

pytestmark = pytest.mark.kernel

NIC = Link(name="eth1", identity="mac:02:00:00:00:00:01")
OLD = [("10.1.0.0/16", "192.0.2.7"), ("10.2.0.0/16", "192.0.2.7"), ("10.3.0.0/16", "0.0.0.0")]
NEW = [("10.2.0.0/16", "192.0.2.8"), ("10.4.0.0/16", "192.0.2.7")]


@pytest.fixture
def server(host, nic):
    with netns.pod() as switch, contextlib.ExitStack() as stack:
        with open(switch.netns.path) as handle:  # noqa: PTH123
            host.set_link(host.link("switch").index, net_ns_fd=handle.fileno())
        with switch.entered(), Netlink() as netlink:
            index = socket.if_nametoindex("switch")
            netlink.set_link(index, up=True)
            netlink.add_address(address_entry("192.0.2.1/24") | {"index": index})
            server = stack.enter_context(serving("switch", Offer(routes=OLD)))
        yield server


class Client:
    """The part of a manager that attaches ``eth1``, and what the pod then sees."""

    def __init__(self, folder, pod):
        self.folder, self.pod = folder, pod
        self.pod_name = "app"
        self.leases = Leases(folder, logging.getLogger("leases"), wait=0)

    def begin(self, **parameters):
        self.parameters = Parameters(pod_if_name="net1", dhcp=True, **parameters)
        self.saved = snapshot(NIC)

    def move_in(self):
        attached = _links.move_in(
            self.saved, self.parameters, self.pod.netns, leases=self.leases, pod_name=self.pod_name
        )
        allocation = allocate(Device(name="eth1", identity=NIC.identity), self.parameters)
        self.record = Record(allocation=allocation, snapshot=self.saved, attached=attached, netns=self.pod.netns)
        return attached

    def is_attached(self):
        with contextlib.suppress(AttachPending):
            return self.move_in()

    def attach(self, **parameters):
        self.begin(**parameters)
        until(self.is_attached)

    def detach(self):
        move_back(self.saved, self.pod.netns, parameters=self.parameters, leases=self.leases)

    def restart(self):
        self.leases.stop()
        self.leases = Leases(self.folder, logging.getLogger("leases"))

    def reported(self):
        return (_links.current(self.record, self.leases) or self.record.attached).ips

    def edit_file(self, edit):
        (path,) = self.folder.glob("*.json")
        path.write_text(json.dumps(edit(json.loads(path.read_text()))))

    @contextlib.contextmanager
    def inside(self):
        with self.pod.entered(), Netlink() as netlink:
            yield netlink, socket.if_nametoindex("net1")

    def addresses(self):
        with self.inside() as (netlink, index):
            return {entry["address"] for entry in netlink.addresses(index) if entry["family"] == socket.AF_INET}

    def routes(self):
        with self.inside() as (netlink, index):
            found = [entry for entry in netlink.routes(index) if entry["proto"] != 2]
        return sorted((f"{entry['dst']}/{entry['dst_len']}", entry.get("gateway", "0.0.0.0")) for entry in found)


@pytest.fixture
def client(server, pod, tmp_path):
    made = Client(tmp_path, pod)
    yield made
    made.leases.stop()


def renewed(server):
    """Wait until one more renewal is complete, which the one after it shows."""
    count = len(server.transactions)
    until(lambda: len(server.transactions) >= count + 2)


def expire(client):
    """Let the next agent find a lease that has ended."""
    client.restart()
    client.edit_file(lambda stored: stored | {"lease": stored["lease"] | {"expires_at": time.monotonic()}})


def test_a_renewal_replaces_the_servers_routes_and_keeps_the_claims(server, client):
    client.attach(routes=(Route(destination="10.9.0.0/16", gateway="192.0.2.9"),))
    assert client.routes() == [*OLD, ("10.9.0.0/16", "192.0.2.9")]
    server.change(routes=NEW)
    until(lambda: client.routes() == [*NEW, ("10.9.0.0/16", "192.0.2.9")])
    assert _links.current(client.record, client.leases) is None


def test_a_hundred_routes_arrive_in_a_split_option(server, client):
    server.change(routes=sorted((f"10.0.{number}.0/24", "192.0.2.7") for number in range(100)))
    client.attach()
    assert client.routes() == server.offer.routes


def test_a_route_that_the_workload_removed_stays_removed(server, client):
    client.attach()
    with client.inside() as (netlink, index):
        netlink.delete_route(next(entry for entry in netlink.routes(index) if entry.get("dst") == "10.1.0.0"))
    renewed(server)
    assert client.routes() == OLD[1:]


@pytest.mark.parametrize(
    ("address", "refuses"), [("192.0.2.60/24", True), ("192.0.2.60/24", False), ("192.0.2.50/25", True)]
)
def test_a_new_address_replaces_the_old_one_and_its_routes(server, client, host, nic, address, refuses):
    # With a second address on the link, the kernel keeps the routes when the first goes.
    host.add_address(address_entry("198.51.100.5/24") | {"index": nic.index})
    unreachable = Route(destination="10.8.0.0/16", gateway="192.0.2.9", source="192.0.2.50")
    routes = (unreachable, Route(destination="10.9.0.0/16", gateway="192.0.2.9"))
    client.attach(inherit=("addresses",), addresses=("2001:db8::5/64",), routes=routes)
    server.change(address=address, routes=NEW, refuses_others=refuses)

    until(lambda: set(client.reported()) == {address, "198.51.100.5/24", "2001:db8::5/64"})
    until(
        lambda: [each for each in client.routes() if each[0] != "10.8.0.0/16"] == [*NEW, ("10.9.0.0/16", "192.0.2.9")]
    )
    assert client.addresses() == {address.partition("/")[0], "198.51.100.5"}


@pytest.mark.variation
def test_the_client_outlives_a_lack_of_threads_at_a_new_address(server, client, monkeypatch):
    def refuse(_thread):
        raise RuntimeError("can't start new thread")

    client.attach()
    monkeypatch.setattr(threading.Thread, "start", refuse)
    server.change(address="192.0.2.60/24")
    until(lambda: client.addresses() == {"192.0.2.60"})
    renewed(server)


def test_an_expired_lease_is_withdrawn_until_a_server_answers(server, client):
    client.attach(routes=(Route(destination="10.9.0.0/16", gateway="192.0.2.9"),))
    expire(client)
    server.offer = None
    client.leases.resume()
    until(lambda: not client.addresses())
    assert (client.reported(), client.routes()) == ((), [])

    client.record = replace(client.record, attached=_links.current(client.record, client.leases))
    server.change(address="192.0.2.60/24", routes=NEW)
    until(lambda: client.routes() == [*NEW, ("10.9.0.0/16", "192.0.2.9")])
    assert client.reported() == ("192.0.2.60/24",)


def test_the_next_agent_reports_and_finishes_a_change_that_was_interrupted(server, client):
    client.attach()
    client.restart()
    server.offer = None
    with client.inside() as (netlink, index):
        netlink.delete_address(address_entry("192.0.2.50/24") | {"index": index})
    change = {"address": "192.0.2.60/24", "routes": NEW}
    client.edit_file(lambda stored: stored | {"lease": stored["lease"] | change, "applied": False})

    assert client.reported() == ("192.0.2.60/24",)
    client.leases.resume()
    until(lambda: (client.addresses(), client.routes()) == ({"192.0.2.60"}, NEW))


def test_routes_that_an_earlier_version_stored_without_applying_them_reach_the_pod(server, client):
    client.attach()
    client.restart()
    server.change(routes=NEW)
    client.edit_file(lambda stored: {"link": stored["link"], "lease": stored["lease"] | {"routes": NEW}})
    client.leases.resume()
    until(lambda: client.routes() == NEW)


def test_a_link_stays_up_in_the_pod_until_a_server_answers(server, client, host):
    server.offer = None
    client.begin(routes=(Route(destination="10.9.0.0/16", gateway="192.0.2.9"),))
    for count in (1, 2):
        with pytest.raises(AttachPending, match="no DHCP server answered"):
            client.move_in()
        until(lambda count=count: len(server.received) >= count)
        assert host.link("eth1") is None
    server.change()
    until(client.is_attached)
    assert (client.reported(), client.routes()) == (("192.0.2.50/24",), [("10.9.0.0/16", "192.0.2.9")])
    client.detach()
    until(lambda: Received("RELEASE", "192.0.2.50") in server.received)


def test_a_link_that_still_waits_can_be_taken_back(server, client, host):
    server.offer = None
    client.begin()
    assert not client.is_attached()
    client.detach()
    assert host.link("eth1").up
    assert client.leases.pending(NIC.identity, client.pod.netns) is None
    assert not list(client.folder.iterdir())


def test_the_hosts_lease_is_taken_over_renewed_and_not_released(server, client, host, nic):
    life = {"ifa_preferred": 300, "ifa_valid": 300}
    host.add_address(address_entry("192.0.2.50/24") | {"index": nic.index, "cacheinfo": life})
    route = Route(destination="10.9.0.0/16", gateway="192.0.2.9", source="192.0.2.50", table=10001)
    add_route(host, nic.index, route_entry(route) | {"proto": 16})

    server.change(seconds=600)
    client.attach(inherit=("addresses", "routes"))
    assert server.received[0] == Received("DISCOVER", "192.0.2.50")
    assert ("10.9.0.0/16", "192.0.2.9") in client.routes()
    with client.inside() as (netlink, index):
        assert 300 < netlink.addresses(index)[0]["cacheinfo"]["ifa_valid"] < 610

    client.restart()
    client.detach()
    assert host.addresses(host.link("eth1").index)[0]["cacheinfo"]["ifa_valid"] < 300
    client.attach()  # The server has read everything before this exchange.
    assert "RELEASE" not in {message.type for message in server.received}


def check_backoff(discovers):
    """Load only delays a message, so the nth is no earlier than the shortest delays before it allow."""
    earliest = itertools.accumulate([0.75, 1.5, 3, 7], initial=0)
    assert all(message.secs >= int(seconds) for message, seconds in zip(discovers, earliest, strict=True))
    assert discovers[-1].secs < 60


@pytest.mark.variation
@pytest.mark.parametrize("had_lease", [False, True])
def test_without_a_lease_the_delays_and_secs_grow_across_attempts(server, client, had_lease):
    if had_lease:
        client.attach()
        expire(client)
        server.offer = None
        client.leases.resume()
    else:
        server.offer = None
        client.begin()
        assert not client.is_attached()

    def discovers():
        return [message for message in server.received if message == Received("DISCOVER", asked_for)]

    # An attempt lasts 10 s, so the fifth message is from a later one.
    asked_for = "192.0.2.50" if had_lease else None
    until(lambda: len(discovers()) >= 5)
    check_backoff(discovers()[:5])

    silent_until = len(server.received)
    server.change()
    until(client.addresses)
    request = next(message for message in server.received[silent_until:] if message.type == "REQUEST")
    assert request.secs in {message.secs for message in discovers()[4:]}


def test_a_renewal_counts_its_seconds_from_the_renewal_time_also_in_the_next_agent(server, client):
    server.change(seconds=600)
    client.attach()
    client.restart()
    server.offer = None
    client.edit_file(lambda stored: stored | {"lease": stored["lease"] | {"renew_at": time.monotonic() - 100}})
    client.leases.resume()
    until(lambda: server.received[-1].secs >= 100)
    assert server.received[-1] == Received("REQUEST", "192.0.2.50")
    assert server.received[-1].secs < 200


def test_the_pods_name_is_in_every_request_also_of_the_next_agent_but_not_in_the_release(server, client):
    client.attach(dhcp_send_hostname=True)
    client.restart()
    client.leases.resume()
    renewed(server)
    client.detach()
    until(lambda: server.received[-1].type == "RELEASE")
    sent = {(message.type, message.host_name) for message in server.received}
    assert sent == {("DISCOVER", "app"), ("REQUEST", "app"), ("RELEASE", None)}


def test_the_pods_name_is_not_sent_unasked(server, client):
    client.attach()
    assert {message.host_name for message in server.received} == {None}


@pytest.mark.parametrize(
    ("pod_name", "sent"),
    [("a" * 63, "a" * 63), ("a" * 253, "a" * 63), ("a" * 62 + "-b", "a" * 62), ("a" * 62 + ".b", "a" * 62)],
    ids=["fits", "longest", "cut at a dash", "cut at a dot"],
)
def test_a_long_name_is_cut_to_a_valid_host_name(server, client, pod_name, sent):
    client.pod_name = pod_name
    client.attach(dhcp_send_hostname=True)
    assert {message.host_name for message in server.received} == {sent}


def test_a_manager_that_passes_no_name_does_not_ignore_the_parameter(client, host):
    client.pod_name = ""
    client.begin(dhcp_send_hostname=True)
    with pytest.raises(DeviceError, match="does not support dhcpSendHostname"):
        client.move_in()
    assert host.link("eth1")
