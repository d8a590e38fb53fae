"""A virtual machine keeps the addresses of its IPAMClaim, and has them in two pods while it migrates."""

from dataclasses import replace

import pytest

from dragoman_addresses.model._reservations import RESERVATIONS, Reservation
from dragoman_addresses.model.spec import POOLS
from dragoman_hookspecs import ApiRefused, CheckStandby, DeviceError, DragomanError, IpamClaim
from plugins.addresses.tests.integration.ipam_claims import NAME, PATH, create_claim, owner, set_phase, status
from tests.objects.addresses import NODES, OUT_OF_SERVICE, address_pool

from .guests import end, holders
from .whereabouts import Whereabouts
from .world import PODS, Filtered, until

SUBNET, FIRST, SECOND = "203.0.113.0/28", "203.0.113.1", "203.0.113.2"


VM, INSTANCE = owner("VirtualMachine"), owner("VirtualMachineInstance")
RESTARTED = owner("VirtualMachineInstance", uid="restarted")


@pytest.fixture
def world(world):
    """The pool has two addresses of each family, and is not stable."""
    ranges = {"cidr": SUBNET, "end": SECOND}, {"cidr": "2001:db8:1::/64", "end": "2001:db8:1::2"}
    world.api.create(POOLS, address_pool("lan", *ranges, whereabouts={}))
    return world


def request(world, pod, node, *, of=INSTANCE, pool="lan", network=None, **options):
    reference = IpamClaim(name=NAME, network=network)
    return world.schedule(pod, node, owner=of, pool=pool, ipam_claim=reference, **options)[0]


def run(world, agent, pod, node, **options):
    lease = agent.assign(request(world, pod, node, **options))
    set_phase(world, pod, "Running")
    return lease


def migrating(world):
    """Return the agent and the lease of the source on node a, and of the target on node b."""
    create_claim(world, VM)
    a, b = world.agent("a"), world.agent("b")
    return (a, run(world, a, "source", "a")), (b, run(world, b, "target", "b"))


@pytest.mark.variation
def test_a_stopped_machine_loses_the_addresses_that_leave_the_pool(world):
    create_claim(world, VM)
    world.controller(retention_seconds=0)
    agent = world.agent("a")
    lease = run(world, agent, "source", "a")
    end(world, agent, lease, "source", [])
    until(lambda: status(world) == {"ips": list(lease.assigned.addresses)}, "the stopped machine has its addresses")

    world.edit(f"{POOLS}/lan", ranges=[{"cidr": "198.18.0.0/28"}])

    until(lambda: status(world) == {"ips": []} and not world.cidrs(), "they are free")
    (address,) = run(world, world.agent("b"), "restarted", "b", of=RESTARTED).assigned.addresses
    assert address.startswith("198.18.0.")


@pytest.mark.variation
def test_the_addresses_survive_migrations_and_a_restart_and_are_freed_with_the_claim(world):
    world.controller()
    (a, source), (b, target) = migrating(world)
    addresses = source.assigned.addresses
    assert (target.assigned.addresses, source.assigned.shared, target.assigned.shared) == (addresses, False, True)
    assert (len(addresses), source.assigned.mac, target.assigned.mac) == (2, None, None)
    until(lambda: status(world) == {"ips": list(addresses), "ownerPod": {"name": "source"}}, "the status is written")

    end(world, a, source, "source", ["b"])
    until(lambda: status(world)["ownerPod"] == {"name": "target"}, "the status names the target")
    back = run(world, a, "back", "a")
    end(world, a, back, "back", ["b"])  # a migration that fails
    end(world, b, target, "target", [])
    until(lambda: status(world) == {"ips": list(addresses)}, "the status names no pod")
    c = world.agent("c")
    other = c.assign(*world.schedule("other", "c", pool="lan"))
    with pytest.raises(DeviceError, match="is exhausted"):
        c.assign(*world.schedule("third", "c", pool="lan"))
    restarted = run(world, a, "restarted", "a", of=RESTARTED)
    assert (back.assigned.addresses, restarted.assigned.addresses) == (addresses, addresses)
    assert set(addresses).isdisjoint(other.assigned.addresses)
    assert not restarted.assigned.shared

    end(world, a, restarted, "restarted", [])
    world.api.delete(PATH)
    until(lambda: world.cidrs().isdisjoint({f"{addresses[0].partition('/')[0]}/32"}), "the block is gone")
    until(lambda: not world.api.list(RESERVATIONS), "the reservation is gone")


@pytest.mark.variation
def test_a_claim_that_is_deleted_in_use_keeps_its_addresses_until_both_pods_have_ended(world):
    world.controller()
    (a, source), (b, target) = migrating(world)
    world.api.delete(PATH)
    with pytest.raises(DeviceError, match=r"IPAMClaim shop/web\.lan does not exist"):
        run(world, a, "late", "a")
    end(world, a, source, "source", ["b"])
    create_claim(world, VM)
    successor = run(world, a, "successor", "a", of=RESTARTED)
    assert set(successor.assigned.addresses).isdisjoint(target.assigned.addresses)
    until(lambda: (status(world) or {}).get("ips") == list(successor.assigned.addresses), "the new claim has its own")
    assert len(world.api.list(RESERVATIONS)) == 2
    end(world, b, target, "target", ["a"])
    until(lambda: len(world.api.list(RESERVATIONS)) == 1, "the reservation of the deleted claim is gone")


@pytest.mark.variation
def test_a_status_that_a_tenant_wrote_gives_no_address_and_is_corrected(world):
    world.controller()
    agent = world.agent("a")
    theirs = agent.assign(*world.schedule("other", "a", pool="lan")).assigned.addresses

    def forge():
        world.api.update(f"{PATH}/status", world.api.get(PATH) | {"status": {"ips": list(theirs)}})

    create_claim(world, VM)
    forge()
    ours = run(world, world.agent("b", wait=20), "source", "b").assigned.addresses
    assert set(ours).isdisjoint(theirs)
    until(lambda: status(world)["ips"] == list(ours), "the status is written")
    forge()
    until(lambda: status(world)["ips"] == list(ours), "it is corrected")


@pytest.mark.variation
@pytest.mark.parametrize(
    ("claim", "pod", "message"),
    [
        ({"namespace": "other"}, {}, r"IPAMClaim shop/web\.lan does not exist"),
        ({}, {"pool": "plain"}, "is for the network 'lan', not 'plain'"),
        ({}, {"network": "wan"}, "is for the network 'lan', not 'wan'"),
        ({}, {"of": owner("VirtualMachineInstance", "db")}, "belongs to VirtualMachine web, and this pod does not"),
        ({}, {"of": owner("VirtualMachineInstance", api="example.com/v1")}, "belongs to VirtualMachine web"),
        ({}, {"of": None}, "belongs to VirtualMachine web"),
    ],
)
def test_a_pod_of_another_namespace_network_or_owner_is_refused(world, claim, pod, message):
    create_claim(world, VM, **claim)
    with pytest.raises(DeviceError, match=message):
        run(world, world.agent("a"), "thief", "a", **pod)
    assert not world.api.list(RESERVATIONS)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("network", "pod", "message"),
    [
        ("plain", {"pool": "plain"}, "has addresses of AddressPool lan, not plain"),
        ("lan", {"of": owner("VirtualMachineInstance", "db")}, "keeps its addresses for VirtualMachineInstance web"),
        ("lan", {"of": None}, "keeps its addresses for VirtualMachineInstance web"),
    ],
)
def test_editing_the_claim_of_a_stopped_machine_gives_its_addresses_to_nobody_else(world, network, pod, message):
    create_claim(world, VM)
    agent = world.agent("a")
    end(world, agent, run(world, agent, "source", "a"), "source", [])
    world.api.update(PATH, (body := world.api.get(PATH)) | {"metadata": body["metadata"] | {"ownerReferences": []}})
    world.edit(PATH, network=network)
    with pytest.raises(DeviceError, match=message):
        run(world, agent, "thief", "a", **pod)
    assert holders(world) == []


REPLICAS = owner("ReplicaSet", api="apps/v1")
NO_MIGRATION = {
    "the machine was restarted": (INSTANCE, RESTARTED, lambda _: None),
    "the source is starting": (INSTANCE, INSTANCE, lambda world: set_phase(world, "source", "Pending")),
    "the source has ended": (INSTANCE, INSTANCE, lambda world: set_phase(world, "source", "Failed")),
    "the source was deleted by force": (None, None, lambda world: world.api.delete(f"{PODS}/source")),
    "they are replicas": (REPLICAS, REPLICAS, lambda _: None),
}


@pytest.mark.variation
@pytest.mark.parametrize(("first", "second", "event"), NO_MIGRATION.values(), ids=NO_MIGRATION)
def test_a_second_pod_waits_unless_it_is_the_target_of_a_migration(world, first, second, event):
    create_claim(world)
    run(world, world.agent("a"), "source", "a", of=first)
    event(world)
    with pytest.raises(
        DeviceError, match=r"of IPAMClaim web\.lan (is|may still be) in use by pod shop/source on node a"
    ):
        run(world, world.agent("b"), "next", "b", of=second)
    assert holders(world) == ["a"]


def test_neither_a_third_pod_nor_a_second_link_of_one_pod_gets_the_addresses(world):
    (a, source), _ = migrating(world)
    with pytest.raises(DeviceError, match="in use by pod shop/source on node a and pod shop/target on node b"):
        run(world, world.agent("c"), "third", "c")
    end(world, a, source, "source", ["b"])
    uid = world.api.get(f"{PODS}/target")["metadata"]["uid"]
    with pytest.raises(DeviceError, match=r"two interfaces of this pod name IPAMClaim web\.lan"):
        a.assign(replace(request(world, "other", "a"), pod_name="target", pod_uid=uid))


def test_two_pods_without_a_controller_share_the_addresses_on_one_node_and_end_separately(world):
    create_claim(world, network="")
    agent = world.agent("a")
    source, target = (run(world, agent, pod, "a", of=None) for pod in ("source", "target"))
    assert source.assigned.addresses == target.assigned.addresses
    end(world, agent, source, "source", ["a"])
    assert Reservation(*world.api.list(RESERVATIONS)).holders[0].pod == "target"
    end(world, agent, target, "target", [])


@pytest.mark.variation
@pytest.mark.parametrize(("dead", "pod", "left"), [("a", "source", "b"), ("b", "target", "a")])
def test_a_node_that_dies_in_a_migration_holds_the_addresses_until_it_is_out_of_service(world, dead, pod, left):
    world.controller()
    (a, source), (b, _) = migrating(world)
    {"a": a, "b": b}[dead].call("stop")
    world.api.delete(f"{PODS}/{pod}")
    c, retry = world.agent("c"), request(world, "retry", "c")
    with pytest.raises(DeviceError, match=f"may still be in use by pod shop/{pod} on node {dead}, which is gone"):
        c.assign(retry)
    world.edit(f"{NODES}/{dead}", taints=[{"key": OUT_OF_SERVICE}])
    until(lambda: holders(world) == [left], "the controller has released it")
    assert c.assign(retry).assigned.addresses == source.assigned.addresses


def test_a_target_that_lost_its_ledger_releases_its_place_once_its_pod_is_gone(world):
    _, (b, _) = migrating(world)
    b.call("stop")
    world.api.delete(f"{PODS}/target")
    world.agent("b")
    until(lambda: holders(world) == ["a"], "only the source holds it")


def test_a_target_keeps_an_address_that_was_excluded_meanwhile_but_needs_its_range(world):
    create_claim(world, VM)
    source = run(world, world.agent("a"), "source", "a", requested=(SECOND,))
    ranges = world.api.get(f"{POOLS}/lan")["spec"]["ranges"]
    world.edit(f"{POOLS}/lan", ranges=[ranges[0] | {"end": FIRST}, ranges[1]])
    target = request(world, "target", "b")
    with pytest.raises(DeviceError, match=f"{SECOND} of IPAMClaim web.lan is no longer in AddressPool"):
        world.agent("b").assign(target)
    world.edit(f"{POOLS}/lan", ranges=[ranges[0] | {"exclude": [SECOND]}, ranges[1]])
    assert world.agent("b", target.lease).assign(target).assigned.addresses == source.assigned.addresses


@pytest.mark.variation
def test_an_agent_that_crashes_before_each_write_finishes_with_one_address_of_each_family(world):
    create_claim(world, VM)
    whereabouts, answers = Whereabouts(world.api), []
    for pod, node in (("source", "a"), ("target", "b")):
        wanted, lease, crashes = request(world, pod, node), None, 0
        while lease is None:
            cluster, writes = Filtered(world.api), iter(range(crashes))

            def crash(verb, _path, writes=writes):
                if verb in ("create", "update", "delete") and next(writes, None) is None:
                    raise ApiRefused("killed", status=500)

            cluster.before, crashes = crash, crashes + 1
            agent = world.agent(node, wanted.lease, cluster=cluster)
            try:
                lease = agent.assign(wanted)
            except DragomanError:
                agent.call("stop")
        assert crashes > 1
        set_phase(world, pod, "Running")
        answers.append([each.partition("/")[0] for each in lease.assigned.addresses])
    assert answers[0] == answers[1] == [each.partition("/")[0] for each in sorted(world.cidrs(), reverse=True)]
    assert {address for entries in whereabouts.entries().values() for address in entries} == set(answers[0])
    assert holders(world) == ["a", "b"]


@pytest.mark.variation
def test_whereabouts_skips_the_address_of_a_stopped_machine_until_its_claim_is_deleted(world):
    world.controller()
    whereabouts, agent = Whereabouts(world.api), world.agent("a")
    assert whereabouts.add("old", SUBNET) == FIRST
    create_claim(world, VM)
    lease = run(world, agent, "source", "a")
    assert lease.assigned.addresses[0] == f"{SECOND}/28"
    end(world, agent, lease, "source", [])
    agent.call("stop")
    whereabouts.clean_up("old")
    assert whereabouts.add("next", SUBNET, overlapping=False) == "203.0.113.3"
    until(lambda: whereabouts.is_reserved(SECOND), "the controller has restored what the clean-up deleted")

    world.api.delete(PATH)
    until(lambda: all(SECOND not in each for each in whereabouts.entries().values()), "the entry is removed")
    assert whereabouts.add("last", SUBNET) == SECOND


def test_the_target_stands_by_until_the_source_has_ended_and_not_when_it_is_the_next_source(world):
    def stands_by(agent, lease):
        return agent.call("check_standby", CheckStandby(lease=lease))

    (a, source), (b, target) = migrating(world)
    assert stands_by(b, target)
    end(world, a, source, "source", ["b"])
    until(lambda: not stands_by(b, target), "the target takes over")
    back = run(world, a, "back", "a")
    b.call("stop")
    restarted = world.agent("b", target)
    until(lambda: not stands_by(restarted, target), "the next agent knows that too")
    assert stands_by(a, back)


def test_a_target_on_the_node_of_its_source_stands_by_too(world):
    create_claim(world, VM)
    agent = world.agent("a")
    source, target = (run(world, agent, pod, "a") for pod in ("source", "target"))
    until(lambda: not agent.call("check_standby", CheckStandby(lease=source)), "the watch shows the source")
    assert agent.call("check_standby", CheckStandby(lease=target))
