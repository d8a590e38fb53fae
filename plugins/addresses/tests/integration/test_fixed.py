"""Fixed addresses, requested ones beside the ranges, and the stable addresses of DaemonSets, on several nodes."""

import time
from dataclasses import replace

import pytest

from dragoman_addresses.model._identity import blank_reservation
from dragoman_addresses.model._reservations import RESERVATIONS, Owner
from dragoman_addresses.model.spec import BLOCKS
from dragoman_hookspecs import DeviceError
from dragoman_kit.pools.fixed import EXEMPT_LABEL
from tests.objects.addresses import NODES, node_object

from .fixed import DAEMON, DAEMON_SETS, LAN, MAC, RANGE, create, end, host, item, run, schedule, start
from .world import DRIVER, OWNER, PODS, Filtered, identity, until


def test_a_replacement_waits_for_the_old_pod_also_after_its_agent_was_killed(world):
    create(world, item(50) | {"mac": MAC})
    old = start(world, first := world.agent("a"), "hub-1", "a")
    assert identity(old) == (("203.0.113.50/24",), MAC)

    first.call("stop")
    world.api.delete(f"{PODS}/hub-1")
    restarted, other = world.agent("a", old), world.agent("b")
    (request,) = schedule(world, "hub-2", "b")
    with pytest.raises(
        DeviceError, match=r"fixed address 203\.0\.113\.50 may still be in use by pod shop/hub-1 on node a"
    ):
        other.assign(request)

    end(world, restarted, old)
    assert identity(other.assign(request)) == identity(old)


def test_the_first_matching_item_wins_and_all_other_pods_use_the_range(world):
    narrow = item(60, podLabels={"app": "hub", "role": "main"})
    create(world, item(70) | {"namespace": "other"}, narrow, item("10-11", statefulSet="db"), item(201))
    agent = world.agent("a")

    assert host(start(world, agent, "main", "a", {"app": "hub", "role": "main"})) == 60
    assert host(start(world, agent, "db-1", "a", owner=OWNER)) == 11
    beyond = start(world, agent, "db-2", "a", owner=OWNER)
    probe = start(world, agent, "probe", "a", {"app": "hub", EXEMPT_LABEL: "true"})
    assert {host(beyond), host(probe), host(start(world, agent, "db-0", "a", {}))} == {200, 202, 203}
    with pytest.raises(DeviceError, match="exhausted"):
        start(world, agent, "late", "a", {})
    assert host(start(world, agent, "hub", "a")) == 201


def test_pods_with_the_same_labels_share_out_a_list_and_a_further_link_uses_the_range(world):
    create(world, item("50-51"))
    first, second = world.agent("a"), world.agent("b")
    one, further = map(first.assign, schedule(world, "hub-1", "a", count=2))
    two = start(world, second, "hub-2", "b")
    assert ({host(one), host(two)}, host(further) >= 200) == ({50, 51}, True)

    (request,) = schedule(world, "hub-3", "a")
    with pytest.raises(DeviceError, match="all 2 of its fixed addresses are in use"):
        first.assign(request)
    end(world, second, two)
    assert host(first.assign(request)) == host(two)


def test_a_running_pod_keeps_an_address_that_becomes_fixed(world):
    create(world)
    first, second = world.agent("a", idle=2), world.agent("b")
    running = start(world, first, "web", "a", {})
    world.edit(LAN, fixed=[item(host(running))])

    (request,) = schedule(world, "hub", "b")
    with pytest.raises(DeviceError, match="is in use on node a"):
        second.assign(request)
    first.release(running)
    until(lambda: not any(block["spec"]["nodeName"] for block in world.api.list(BLOCKS)), "node a has returned it")
    assert host(second.assign(request)) == host(running)


def test_a_replica_whose_stable_address_becomes_fixed_gets_it_at_once(world):
    create(world, stable=True)
    agent = world.agent("a")
    old = start(world, agent, "db-0", "a", owner=OWNER)
    world.edit(LAN, fixed=[item(host(old), statefulSet="db")])
    end(world, agent, old)

    assert host(start(world, agent, "db-0", "a", owner=OWNER)) == host(old)


def test_a_fixed_address_follows_a_renamed_pool_and_a_mac_waits_for_its_old_pod(world):
    create(world, item(50) | {"mac": MAC})
    agent = world.agent("a")
    old = start(world, agent, "hub-1", "a")
    world.edit(LAN, fixed=[item(51) | {"mac": MAC}])
    with pytest.raises(DeviceError, match="is in use by pod"):
        start(world, agent, "hub-2", "a")

    world.api.delete(LAN)
    create(world, item(50), name="office")
    (request,) = schedule(world, "hub-3", "a", pool="office")
    with pytest.raises(DeviceError, match="in use by pod shop/hub-1 on node a"):
        agent.assign(request)
    end(world, agent, old)
    assert host(agent.assign(request)) == 50


def test_the_other_family_stays_and_an_address_that_is_no_longer_fixed_is_freed(world):
    create(world, item(1), ranges=[RANGE, {"cidr": "2001:db8:1::/64"}])
    world.controller()
    agent = world.agent("a")
    old = start(world, agent, "hub-1", "a")
    end(world, agent, old)
    new = start(world, agent, "hub-2", "a")
    assert (host(new), len(new.assigned.addresses), identity(new)) == (1, 2, identity(old))

    end(world, agent, new)
    world.edit(LAN, fixed=[])
    until(lambda: not world.api.list(RESERVATIONS) and not world.cidrs(), "the reservation and its blocks are gone")


def test_a_fixed_address_that_a_node_has_is_refused(world):
    create(world, item(50))
    node = world.api.get(f"{NODES}/b")
    world.api.update(
        f"{NODES}/b/status", node | {"status": {"addresses": [{"type": "InternalIP", "address": "203.0.113.50"}]}}
    )
    world.controller()
    until(lambda: world.api.get(LAN).get("status", {}).get("reserved"), "the controller has found it")

    with pytest.raises(DeviceError, match=r"fixed address 203\.0\.113\.50 is in use by a node"):
        start(world, world.agent("a"), "hub", "a")


def test_a_new_pod_cannot_write_a_fixed_address_as_its_static_one(world):
    create(world, item(50))
    agent = world.agent("a")
    (request,) = schedule(world, "web", "a", {})
    parameters = replace(request.allocation.parameters, addresses=("203.0.113.50/24",))
    request = replace(request, allocation=replace(request.allocation, parameters=parameters))

    with pytest.raises(DeviceError, match=r"static address 203\.0\.113\.50 is a fixed address"):
        agent.assign(request)
    assert host(agent.assign(replace(request, was_prepared=True))) >= 200


def test_a_fixed_mac_is_refused_for_a_link_that_cannot_take_it(world):
    create(world, item(50) | {"mac": MAC})
    (request,) = schedule(world, "hub", "a")
    with pytest.raises(DeviceError, match="cannot have a MAC of its own"):
        world.agent("a").assign(replace(request, takes_mac=False))


def test_a_pod_that_waits_for_a_swapped_address_does_not_keep_its_former_one(world):
    hub, web = {"podLabels": {"app": "hub"}, "mac": MAC}, {"podLabels": {"app": "web"}, "mac": "02:00:00:00:00:51"}
    create(world, item(50, **hub), item(51, **web))
    agent = world.agent("a")
    end(world, agent, start(world, agent, "hub-1", "a"))
    start(world, agent, "web-1", "a", {"app": "web"})
    world.edit(LAN, fixed=[item(51, **hub), item(50, **web)])

    with pytest.raises(DeviceError, match="in use by pod shop/web-1 on node a, which is no longer entitled"):
        start(world, world.agent("b"), "hub-2", "b")
    assert [block["spec"]["cidr"] for block in world.api.list(BLOCKS)] == ["203.0.113.51/32"]


def test_both_pods_of_a_migrating_virtual_machine_have_its_fixed_address(world):
    create(world, item(50))
    machine = {"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "name": "vm", "uid": "one"}
    source = start(world, world.agent("a"), "source", "a", owner=machine)
    run(world, "source")
    target = start(world, world.agent("b"), "target", "b", owner=machine)

    assert (host(source), host(target), target.assigned.shared, target.assigned.mac) == (50, 50, True, None)


WITHIN = {"within": ["203.0.113.0/24"]}


def test_a_claim_can_request_an_address_beside_the_range_unless_it_is_somebodys(world):
    create(world, item(50), ranges=[RANGE | {"exclude": ["203.0.113.7"]}])
    neighbour = RANGE | {"start": "203.0.113.100", "end": "203.0.113.110", "gateway": "203.0.113.2"}
    create(world, item(60), name="neighbour", ranges=[neighbour])
    agent = world.agent("a")

    def ask(number, limit):
        (request,) = schedule(world, f"asks-{number}", "a", {}, requested=(f"203.0.113.{number}",))
        return agent.assign(replace(request, class_parameters=[{"allowed": {"requestedAddresses": limit}}]))

    assert [host(ask(51, WITHIN)), host(ask(52, {"values": ["203.0.113.52"]}))] == [51, 52]
    refusals = {0: "excluded", 1: "excluded", 7: "excluded", 255: "excluded", 50: "fixed", 51: "in use"}
    for number, why in (refusals | {2: "gateway of", 60: "fixed", 100: "belongs to"}).items():
        with pytest.raises(DeviceError, match=why):
            ask(number, WITHIN)
    with pytest.raises(DeviceError, match="within or values"):
        ask(53, {})


def daemon_set(world, **strategy):
    world.api.delete(f"{DAEMON_SETS}/agent")
    spec = {"updateStrategy": {"rollingUpdate": strategy}}
    world.api.create(DAEMON_SETS, {"metadata": {"name": "agent"}, "spec": spec})


def test_a_daemon_sets_pod_keeps_its_address_until_its_node_or_the_daemon_set_is_gone(world):
    daemon_set(world)
    agents = {node: world.agent(node) for node in "ab"}
    rounds = []
    for suffix in ("old", "new"):
        leases = {
            node: start(world, agents[node], f"{node}-{suffix}", node, pool="stable", owner=DAEMON) for node in "ab"
        }
        rounds.append([identity(lease) for lease in leases.values()])
        for node, lease in leases.items():
            end(world, agents[node], lease)
    assert rounds[0] == rounds[1]
    assert rounds[0][0] != rounds[0][1]

    world.api.delete(f"{NODES}/b")
    world.controller(retention_seconds=0)
    until(lambda: [each["spec"]["owner"]["node"] for each in world.api.list(RESERVATIONS)] == ["a"], "b's is freed")
    world.api.delete(f"{DAEMON_SETS}/agent")
    until(lambda: not world.api.list(RESERVATIONS), "a's is freed")


@pytest.mark.variation
def test_the_controller_polls_at_a_limited_rate_for_a_daemon_set_that_has_left_many_nodes(world):
    daemon_set(world)
    nodes = [f"node-{number}" for number in range(40)]
    for node in nodes:
        world.api.create(NODES, node_object(node))
        blank_reservation(DRIVER, "stable", "shop", Owner(kind="DaemonSet", name="agent", node=node), "").write(
            world.api
        )

    world.api, start_time = Filtered(world.api), time.monotonic()
    world.controller(retention_seconds=1)
    until(lambda: world.api.count("list", PODS) >= len(nodes) + 30, "30 owners are polled again")

    assert time.monotonic() - start_time > 2.5


def test_the_pods_of_a_daemon_set_with_max_surge_get_ordinary_addresses(world):
    daemon_set(world, maxSurge=1)
    agent = world.agent("a")
    leases = [start(world, agent, name, "a", pool="stable", owner=DAEMON) for name in ("old", "new")]

    assert leases[0].assigned.addresses != leases[1].assigned.addresses
    assert not world.api.list(RESERVATIONS)
