"""Standbys for a fixed address on several nodes. The tests play core, which mutes a link before it reports that."""

import threading
from dataclasses import replace

import pytest

from dragoman_addresses.model import _failover
from dragoman_addresses.model._reservations import RESERVATIONS, Reservation
from dragoman_addresses.model.spec import addresses_of
from dragoman_addresses.pool.reservations._reservation_rules import NO_ROLE_KEY
from dragoman_hookspecs import AddressHolder, AddressRole, ChooseRole, DeviceError
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_testkit.contract import AddressProviderContract, Competitors

from .fixed import LAN, MAC, RANGE, create, end, host, item, schedule, start
from .world import PODS, Filtered, until

ACTIVE, STANDBY, UNCONFIRMED = AddressRole.ACTIVE, AddressRole.STANDBY, AddressRole.UNCONFIRMED
PERMANENT = AddressRole.PERMANENT


def request_of(world, name, node, revision, deployment="hub", app="hub"):
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"{deployment}-{revision}", "uid": revision}
    (request,) = schedule(world, name, node, {"app": app, "pod-template-hash": revision}, owner=owner)
    return request


class Pod:
    def __init__(self, world, agent, name, node, revision, app="hub"):
        self.agent = agent
        self.request = request_of(world, name, node, revision, app=app)
        self.lease = agent.assign(self.request)

    def wanted(self, role=STANDBY):
        """Report a working link with this role, and return the provider's answer."""
        lease = replace(self.lease, assigned=replace(self.lease.assigned, role=role))
        request = ChooseRole(lease=lease, pod_name=self.request.pod_name, pod_uid=self.request.pod_uid, link_works=True)
        return self.agent.call("choose_role", request)


def reservation(world):
    (body,) = world.api.list(RESERVATIONS)
    return Reservation(body)


def test_one_of_several_standbys_takes_over_and_none_is_a_holder_before(world):
    create(world, item(50))
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    standbys = [Pod(world, world.agent(node), f"new-{node}", node, "bbb") for node in "bc"]
    until(lambda: [pod.wanted() for pod in standbys] == [STANDBY, STANDBY], "both stand by")
    assert [host(pod.lease) for pod in standbys] == [50, 50]
    assert len({pod.lease.assigned.mac for pod in (old, *standbys)}) == 3
    assert [holder.pod for holder in reservation(world).holders] == ["old"]

    end(world, old.agent, old.lease)
    until(lambda: PERMANENT in [pod.wanted() for pod in standbys], "one takes over")
    (winner,) = (pod for pod in standbys if pod.wanted() is PERMANENT)
    assert (reservation(world).mac, reservation(world).holders[0].lease) == (winner.lease.assigned.mac, winner.lease.id)


def test_a_holder_releases_only_after_its_link_is_muted_and_leaves_no_pod_its_mac(world):
    create(world, item(50))
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    _failover.with_successor(reservation(world), "another-pod").write(world.api)
    until(lambda: old.wanted(ACTIVE) is AddressRole.HANDOVER, "the holder is to be muted")
    assert reservation(world).holders

    until(lambda: old.wanted(STANDBY) and not reservation(world).holders, "it is released")
    assert reservation(world).mac != old.lease.assigned.mac


@pytest.mark.parametrize("hands_over", [False, True])
def test_the_provider_keeps_the_contract_for_roles(world, hands_over):
    def restart(leases):
        for provider in world.providers:
            provider.call("stop")
        woken = set()
        provider = world.agent("a", *leases, role_changed=woken.add)
        provider.woken = woken
        return provider

    def hand_over():
        _failover.with_successor(reservation(world), new.pod_uid).write(world.api)

    create(world, item(50))
    old, new = request_of(world, "old", "a", "aaa"), request_of(world, "new", "a", "bbb")
    competitors = Competitors(old, new, hand_over if hands_over else None)
    AddressProviderContract().test_a_standby_becomes_active_only_once_the_holder_is_muted_or_gone(restart, competitors)


def marked_holder(world, cluster):
    """Return a pod whose link has got the role active, because the controller has marked its reservation."""
    create(world, item(50))
    pod = Pod(world, world.agent("a", cluster=cluster), "old", "a", "aaa")
    _failover.recorded(reservation(world), _failover.Failover(seconds=3)).write(world.api)
    until(lambda: pod.wanted(ACTIVE) is ACTIVE, "it has a role")
    return pod


def test_a_holder_that_had_no_role_is_confirmed_if_its_agent_finds_it_muted(world):
    create(world, item(50))
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    assert old.lease.assigned.role is None
    until(lambda: old.wanted(UNCONFIRMED) is PERMANENT, "it is confirmed")


def test_a_role_that_has_ended_stays_ended_so_that_the_agent_stops_asking(world):
    pod = marked_holder(world, world.api)
    _failover.recorded(reservation(world), None).write(world.api)
    until(lambda: pod.wanted(None) is PERMANENT, "the role ends")
    assert pod.wanted(None) is PERMANENT


def test_only_a_new_read_confirms_a_link_that_has_lost_its_carrier(world):
    cluster = Filtered(world.api)
    pod = marked_holder(world, cluster)
    cluster.refuse(503, ["get"], RESERVATIONS)
    assert pod.wanted(UNCONFIRMED) is None

    cluster.refuse(503, [], "")
    until(lambda: pod.wanted(UNCONFIRMED) is ACTIVE, "it is confirmed")


def test_a_successor_that_was_displaced_while_it_stored_its_role_is_not_answered_from_memory(world):
    create(world, item(50))
    cluster = Filtered(world.api)
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    new = Pod(world, world.agent("b", cluster=cluster), "new", "b", "bbb")
    end(world, old.agent, old.lease)
    until(lambda: new.wanted() is PERMANENT, "it takes the reservation")

    is_reachable = threading.Event()
    cluster.before = lambda *_: is_reachable.wait(60)
    _failover.released(reservation(world), "another-pod").write(world.api)
    assert new.wanted(ACTIVE) in (None, STANDBY)

    is_reachable.set()
    until(lambda: new.wanted(ACTIVE) is STANDBY, "it stays muted")


def test_an_asker_learns_the_holder_and_after_its_takeover_and_a_restart_that_it_is_to_announce(world):
    create(world, item(50))
    holders = {}
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    new = Pod(world, world.agent("b", holder_changed=holders.__setitem__), "new", "b", "bbb")
    _failover.recorded(reservation(world), _failover.Failover(seconds=3, askers=(new.request.pod_uid,))).write(
        world.api
    )
    nonce = reservation(world).body["spec"]["nonce"]
    expected = AddressHolder(node="a", mac=old.lease.assigned.mac, nonce=nonce, failover_seconds=3)
    until(lambda: holders.get(new.lease.id) == expected, "it is to ask")

    end(world, old.agent, old.lease)
    until(lambda: new.wanted() is ACTIVE, "it takes over")
    new.agent.call("stop")
    assert holders[new.lease.id] is None

    world.agent("b", new.lease, holder_changed=holders.__setitem__)
    assert until(lambda: holders[new.lease.id], "it is to announce").took_over


def test_one_watch_serves_all_standbys_of_a_pool(world):
    create(world, *(item(number, podLabels={"app": f"app-{number}"}) for number in (50, 51, 52)))
    cluster = Filtered(world.api)
    a, b = world.agent("a"), world.agent("b", cluster=cluster)
    pairs = [
        (Pod(world, a, f"old-{app}", "a", "aaa", app), Pod(world, b, f"new-{app}", "b", "bbb", app))
        for app in ("app-50", "app-51", "app-52")
    ]
    for old, new in pairs:
        until(lambda new=new: new.wanted() is STANDBY, "it stands by")
        end(world, a, old.lease)
        until(lambda new=new: new.wanted() is PERMANENT, "it takes over")
    assert cluster.count("watch", f"{RESERVATIONS}?fieldSelector") == 1


def terminate(world, name):
    body = world.api.get(f"{PODS}/{name}")
    world.api.update(f"{PODS}/{name}", body | {"metadata": body["metadata"] | {"finalizers": ["example.com/keep"]}})
    world.api.delete(f"{PODS}/{name}")


def test_a_pod_stands_by_behind_a_terminating_pod_of_another_version(world):
    create(world, item(50))
    Pod(world, world.agent("a"), "old", "a", "aaa")
    terminate(world, "old")
    assert Pod(world, world.agent("b"), "new", "b", "bbb").lease.assigned.role is STANDBY


def test_a_holder_without_failover_gets_a_role_for_one_move_and_the_successor_keeps_no_mark(world):
    create(world, item(50))
    woken = []
    old = Pod(world, world.agent("a", role_changed=woken.append), "old", "a", "aaa")
    new = Pod(world, world.agent("b"), "new", "b", "bbb")
    assert (old.wanted(None), woken) == (PERMANENT, [])

    _failover.with_successor(reservation(world), new.request.pod_uid).write(world.api)
    until(lambda: old.lease.id in woken and old.wanted(None) is AddressRole.HANDOVER, "the holder is to be muted")
    until(lambda: old.wanted() and new.wanted() is PERMANENT, "the address moves")
    until(lambda: new.wanted(ACTIVE) is PERMANENT, "the new holder needs no role")
    assert _failover.read(reservation(world)) is None


@pytest.mark.parametrize(
    ("revision", "deployment", "is_terminating"), [("aaa", "hub", False), ("bbb", "other", False), ("aaa", "hub", True)]
)
def test_any_pod_but_that_of_a_rolling_update_waits(world, revision, deployment, is_terminating):
    create(world, item(50))
    Pod(world, world.agent("a"), "old", "a", "aaa")
    if is_terminating:
        terminate(world, "old")
    with pytest.raises(DeviceError, match=r"in use by pod shop/old on node a") as error:
        world.agent("b").assign(request_of(world, "new", "b", revision, deployment))
    assert "stand by" not in str(error.value)


def test_a_link_that_cannot_be_muted_waits_and_is_told_why(world):
    create(world, item(50))
    Pod(world, world.agent("a"), "old", "a", "aaa")
    request = replace(request_of(world, "new", "b", "bbb"), muting_obstacle="its link uses DHCP")
    with pytest.raises(DeviceError, match="it cannot stand by, because its link uses DHCP"):
        world.agent("b").assign(request)


def with_parents_mac(request, parent, **attributes):
    device = replace(request.allocation.device, depends_on=(parent,), attributes=attributes)
    return replace(request, takes_mac=False, allocation=replace(request.allocation, device=device))


@pytest.mark.parametrize("attributes", [{"vlan": 7}, {"mode": "passthru"}])
def test_another_link_with_its_parents_mac_stands_by_on_the_holders_node(world, attributes):
    create(world, item(50))
    agent = world.agent("a")
    agent.assign(with_parents_mac(request_of(world, "old", "a", "aaa"), "eth1", **attributes))
    lease = agent.assign(with_parents_mac(request_of(world, "new", "a", "bbb"), "eth2", **attributes))
    assert (lease.assigned.role, lease.assigned.mac) == (STANDBY, None)


def test_an_ipvlan_parent_has_the_address_only_once(world):
    def assign(agent, name, node, revision):
        return agent.assign(with_parents_mac(request_of(world, name, node, revision), "eth1", mode="l2"))

    create(world, item(50))
    a, b = world.agent("a"), world.agent("b")
    assign(a, "old", "a", "aaa")
    assert assign(b, "new", "b", "bbb").assigned.role is STANDBY
    for agent, node in ((a, "a"), (b, "b")):
        with pytest.raises(DeviceError, match="cannot stand by, because it has an ipvlan link, and another pod"):
            assign(agent, f"further-{node}", node, "bbb")


def edit(world, **spec):
    body = world.api.get(LAN)
    world.api.update(LAN, body | {"spec": body["spec"] | spec})


DUAL_STACK = [RANGE, {"cidr": "2001:db8:2::/64"}]


def test_the_update_after_an_item_has_got_a_second_family_finishes_with_both(world):
    create(world, item(50))
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    edit(world, ranges=DUAL_STACK, fixed=[item(50) | {"addresses": ["203.0.113.50", "2001:db8:2::50"]}])
    new = Pod(world, world.agent("b"), "new", "b", "bbb")
    assert new.lease.assigned.addresses == ("203.0.113.50/24", "2001:db8:2::50/64")

    end(world, old.agent, old.lease)
    until(lambda: new.wanted() is PERMANENT, "it takes over")
    until(lambda: reservation(world).addresses == addresses_of(new.lease.assigned), "both are reserved")


def test_the_update_after_a_family_was_removed_finishes_without_it(world):
    create(world, item(50), ranges=DUAL_STACK)
    Pod(world, world.agent("a"), "old", "a", "aaa")
    edit(world, ranges=[RANGE])
    assert Pod(world, world.agent("b"), "new", "b", "bbb").lease.assigned.addresses == ("203.0.113.50/24",)


def test_no_pod_stands_by_without_an_address_of_a_new_range(world):
    create(world, item(50))
    Pod(world, world.agent("a"), "old", "a", "aaa")
    edit(world, ranges=DUAL_STACK)
    with pytest.raises(DeviceError, match="cannot stand by, because it also needs an address from a range"):
        Pod(world, world.agent("b"), "new", "b", "bbb")


def test_a_standby_whose_address_is_neither_fixed_nor_reserved_stays_muted_and_its_pod_is_told(world):
    create(world, item(50))
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    new = Pod(world, world.agent("b"), "new", "b", "bbb")
    edit(world, fixed=[])
    end(world, old.agent, old.lease)
    reservation(world).with_addresses(()).write(world.api)

    def told():
        assert new.wanted() in (None, STANDBY)
        events = world.api.list("/api/v1/namespaces/shop/events")
        return [each for each in events if each["reason"] == "StandbyOutdated"]

    (event,) = until(told, "the pod is told")
    assert event["involvedObject"]["name"] == "new"


def create_with_failover(world):
    create(world, item(50))
    world.api.update(LAN, with_record(world.api.get(LAN), PoolRecord(failover_seconds=3)))


def test_with_failover_the_first_pod_is_active_and_any_other_stands_by(world):
    create_with_failover(world)
    first, second = (start(world, world.agent(node), f"pod-{node}", node).assigned for node in "ab")
    assert (first.role, first.shared, second.role, second.shared) == (ACTIVE, False, STANDBY, True)
    assert (second.addresses, second.gateways) == (first.addresses, first.gateways)


def test_a_holder_that_cannot_be_muted_gets_no_role(world):
    create_with_failover(world)
    lease = world.agent("a").assign(replace(request_of(world, "old", "a", "aaa"), muting_obstacle="its link uses DHCP"))
    assert lease.assigned.role is None
    assert lease.assigned.state[NO_ROLE_KEY]


@pytest.mark.parametrize(
    ("parameters", "container", "obstacle"),
    [
        ({"mac": MAC}, {}, "its link has the parameter mac"),
        ({}, {"securityContext": {"privileged": True}}, "its container app is privileged"),
    ],
)
def test_a_pod_that_cannot_stand_by_waits_and_is_told_why(world, parameters, container, obstacle):
    create_with_failover(world)
    start(world, world.agent("a"), "old", "a")
    (request,) = schedule(world, "new", "b", **parameters)

    world.api.delete(f"{PODS}/new")
    metadata, spec = {"name": "new", "labels": {"app": "hub"}}, {"containers": [{"name": "app"} | container]}
    uid = world.api.create(PODS, {"metadata": metadata, "spec": spec})["metadata"]["uid"]
    with pytest.raises(DeviceError, match=f"cannot stand by, because {obstacle}"):
        world.agent("b").assign(replace(request, pod_uid=uid))


def test_only_one_link_of_a_standby_gets_the_fixed_address(world):
    create_with_failover(world)
    start(world, world.agent("a"), "old", "a")
    agent = world.agent("b")
    first, second = (agent.assign(request) for request in schedule(world, "new", "b", count=2))
    assert (host(first), first.assigned.role, second.assigned.role) == (50, STANDBY, None)
    assert host(second) in range(200, 204)


def test_a_standby_takes_over_after_a_restart_of_its_agent(world):
    create_with_failover(world)
    old = Pod(world, world.agent("a"), "old", "a", "aaa")
    new = Pod(world, world.agent("b"), "new", "b", "aaa")
    new.agent.call("stop")

    woken = []
    new.agent = world.agent("b", new.lease, role_changed=woken.append)
    assert new.lease.id in woken
    until(lambda: new.wanted() is STANDBY, "it stands by")
    end(world, old.agent, old.lease)
    until(lambda: new.wanted() is ACTIVE, "it takes over")


def test_a_node_stops_watching_the_pool_when_its_last_standby_ends(world):
    create_with_failover(world)
    cluster, stops = Filtered(world.api), []

    def watch(path, handle, stopped):
        if "fieldSelector" in path and RESERVATIONS in path:
            stops.append(stopped)
        world.api.watch(path, handle, stopped)

    cluster.watch = watch
    Pod(world, world.agent("a"), "old", "a", "aaa")
    new = Pod(world, world.agent("b", cluster=cluster), "new", "b", "aaa")
    (stopped,) = until(lambda: stops, "the pool is watched")
    new.agent.release(new.lease)
    until(stopped.is_set, "the watch has ended")
