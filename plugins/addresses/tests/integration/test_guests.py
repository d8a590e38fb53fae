"""A guest keeps the addresses of any pool through its migrations."""

import json
import threading

import pytest

from dragoman_addresses import cni_provider
from dragoman_addresses.model._reservations import RESERVATIONS
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_addresses.settings import CniNetwork, CniSettings
from dragoman_hookspecs import CheckStandby, DeviceError, IpamClaim, RecoverAddresses
from dragoman_testkit.contract.addresses import RunningProvider
from tests.objects.addresses import address_pool

from .guests import INSTANCE, end, holders, launch, set_metadata, warnings
from .ipam_claims import NAME, create_claim, owner, set_phase
from .world import CLAIMS, PODS, Filtered, until

ONLY = ("203.0.113.1/28", "2001:db8:1::1/64")


@pytest.fixture
def world(world):
    ranges = {"cidr": "203.0.113.0/28", "end": "203.0.113.1"}, {"cidr": "2001:db8:1::/64", "end": "2001:db8:1::1"}
    world.api.create(POOLS, address_pool("lan", *ranges))
    return world


def test_the_addresses_outlast_a_failed_and_a_finished_migration_and_end_with_the_last_pod(world):
    world.controller()
    a, b = map(world.agent, "ab")
    source = launch(world, a, "source", "a")
    end(world, b, launch(world, b, "failed", "b", is_target=True), "failed", ["a"])
    target = launch(world, b, "target", "b", is_target=True)
    assert source.assigned.addresses == target.assigned.addresses == ONLY
    assert (source.assigned.mac, target.assigned.mac, target.assigned.shared) == (None, None, True)
    assert b.call("check_standby", CheckStandby(lease=target))

    end(world, a, source, "source", ["b"])
    until(lambda: not b.call("check_standby", CheckStandby(lease=target)), "the target takes over")
    with pytest.raises(DeviceError, match="is exhausted"):
        launch(world, a, "other", "a", owner=None)

    end(world, b, target, "target", [])
    until(lambda: not (world.api.list(RESERVATIONS) or world.cidrs()), "the addresses are free")
    assert launch(world, a, "other", "a", owner=None).assigned.addresses == ONLY
    assert warnings(world) == {}


def test_a_failed_migration_does_not_return_the_addresses_of_a_source_whose_agent_is_down(world):
    a, b = map(world.agent, "ab")
    launch(world, a, "source", "a")
    a.call("stop")
    blocks = world.api.list(BLOCKS)

    end(world, b, launch(world, b, "failed", "b", is_target=True), "failed", ["a"])

    assert world.api.list(BLOCKS) == blocks


@pytest.mark.variation
@pytest.mark.parametrize(
    "difference",
    [
        {"owner": owner("VirtualMachineInstance", uid="restarted")},
        {"owner": owner("VirtualMachineInstance", api="example.com/v1")},
        {"pod_if_name": "pod2"},
        {"pool": "stable"},
    ],
)
def test_another_instance_interface_or_pool_has_other_addresses(world, difference):
    agent = world.agent("a")
    first = launch(world, agent, "first", "a", pool="plain")
    second = launch(world, agent, "second", "a", **{"pool": "plain"} | difference)
    assert set(first.assigned.addresses).isdisjoint(second.assigned.addresses)


def test_links_without_a_name_keep_their_addresses_by_position(world):
    agent = world.agent("a")
    found = []
    for pod in ("source", "target"):
        requests = world.schedule(pod, "a", owner=INSTANCE, count=2)
        found.append([agent.assign(request).assigned.addresses for request in requests])
        set_phase(world, pod, "Running")
    assert found[0] == found[1]
    assert len(set(found[0])) == 2


def test_an_ipam_claim_that_a_running_guest_gains_does_not_change_its_addresses(world):
    launch(world, world.agent("a"), "source", "a")
    create_claim(world, owner("VirtualMachine"))
    target = launch(world, world.agent("b"), "target", "b", is_target=True, ipam_claim=IpamClaim(name=NAME))
    assert target.assigned.addresses == ONLY


def served_by_multus(world):
    world.schedule("source", "a", owner=INSTANCE)
    set_metadata(
        world, "source", annotations={"k8s.v1.cni.cncf.io/network-status": json.dumps([{"interface": "pod1"}])}
    )
    set_phase(world, "source", "Running")


def served_by_an_earlier_agent(world):
    (request,) = world.schedule("source", "a", owner=INSTANCE)
    name = request.allocation.claim_name
    claim = world.api.get(f"{CLAIMS}/{name}")
    (result,) = claim["status"]["allocation"]["devices"]["results"]
    device = {key: result[key] for key in ("driver", "pool", "device")}
    claim["status"]["devices"] = [device | {"networkData": {"interfaceName": "pod1"}}]
    world.api.update(f"{CLAIMS}/{name}/status", claim)
    status = {"phase": "Running", "resourceClaimStatuses": [{"name": "nic", "resourceClaimName": name}]}
    world.api.update(f"{PODS}/source/status", world.api.get(f"{PODS}/source") | {"status": status})


@pytest.mark.variation
@pytest.mark.parametrize("start_source", [served_by_multus, served_by_an_earlier_agent])
@pytest.mark.parametrize(("interface", "is_warned"), [("pod1", True), ("hot-plugged", False)])
def test_a_target_is_warned_if_the_source_has_the_link_without_a_reservation(world, start_source, interface, is_warned):
    start_source(world)
    agent = world.agent("b")
    assigned = launch(world, agent, "target", "b", is_target=True, pod_if_name=interface).assigned
    assert (assigned.shared, assigned.skips_probe) == (False, True)
    assert ("target" in warnings_once_checked(world, agent)) == is_warned


def warnings_once_checked(world, agent):
    """Checks run one after another, so the earlier ones are done when a further target has its warning."""
    another = owner("VirtualMachineInstance", name="last")
    launch(world, agent, "last", "b", is_target=True, owner=another, pool="plain")
    until(lambda: "last" in warnings(world), "the last check is done")
    return warnings(world)


def test_a_target_starts_while_lists_of_pods_are_refused_and_is_warned_afterwards(world):
    served_by_multus(world)
    cluster = Filtered(world.api)
    cluster.refuse(429, ["list"], PODS)
    assert launch(world, world.agent("b", cluster=cluster), "target", "b", is_target=True).assigned.addresses == ONLY
    until(lambda: cluster.count("list", PODS), "the check has failed")

    cluster.refuse(429, [], PODS)
    until(lambda: "target" in warnings(world), "the check is repeated")


@pytest.mark.parametrize("status", [404, 422])
def test_without_this_releases_crd_a_guest_starts_with_a_warning(world, status):
    cluster = Filtered(world.api)
    cluster.refuse(status, ["create"], RESERVATIONS)
    assert launch(world, world.agent("a", cluster=cluster), "source", "a").assigned.addresses == ONLY
    assert "apply this release's CRDs" in until(lambda: warnings(world), "the warning is written")["source"]


def test_a_target_that_is_denied_the_reservation_gets_no_other_address(world):
    launch(world, world.agent("a"), "source", "a", pool="plain")
    cluster = Filtered(world.api)
    cluster.refuse(403, ["update"], RESERVATIONS)
    with pytest.raises(DeviceError, match="cannot keep addresses"):
        launch(world, world.agent("b", cluster=cluster), "target", "b", is_target=True, pool="plain")


@pytest.mark.parametrize("network", ["lan", ""])
def test_a_machine_that_moves_to_another_persistent_network_is_told_how(world, network):
    create_claim(world, owner("VirtualMachine"), network=network)
    agent = world.agent("a")
    end(world, agent, launch(world, agent, "before", "a", ipam_claim=IpamClaim(name=NAME)), "before", [])
    with pytest.raises(
        DeviceError, match=r"stop the machine, run `kubectl patch ipamclaim web\.lan -n shop .*finalizers"
    ):
        launch(world, agent, "after", "a", pool="plain", ipam_claim=IpamClaim(name=NAME))


def test_with_a_cni_plugin_a_guest_starts_before_its_pod_is_read_and_is_warned_afterwards(world, tmp_path):
    binary = tmp_path / "ipam"
    binary.write_text("""#!/bin/sh\necho '{"ips": [{"address": "192.0.2.9/24"}]}'\n""")
    binary.chmod(0o755)
    settings = CniSettings(networks=(CniNetwork(name="lan", binary=binary),))
    agent = RunningProvider(cni_provider, world.context("a"), settings, "lan")
    world.providers.append(agent)
    cluster, may_answer, timed_out = Filtered(world.api), threading.Event(), threading.Event()
    cluster.before = lambda _verb, _path: may_answer.wait(60) or timed_out.set()
    agent.call("recover_addresses", RecoverAddresses(leases=(), cluster=cluster))

    for request in world.schedule("container", "a", owner=None, pool="lan", count=4):
        agent.assign(request)
    assert launch(world, agent, "guest", "a").assigned.addresses == ("192.0.2.9/24",)
    assert not timed_out.is_set()

    may_answer.set()
    assert list(until(lambda: warnings(world), "the warning is written")) == ["guest"]
    assert cluster.count("get", f"{PODS}/container") == 1


def test_without_a_controller_the_last_pod_of_an_instance_returns_its_addresses(world):
    a, b = map(world.agent, "ab")
    source = launch(world, a, "source", "a")
    target = launch(world, b, "target", "b", is_target=True)
    end(world, a, source, "source", ["b"])
    assert len(world.cidrs()) == 2

    end(world, b, target, "target", [])
    assert world.cidrs() == set()
    restarted = owner("VirtualMachineInstance", uid="restarted")
    assert launch(world, a, "restarted", "a", owner=restarted).assigned.addresses == ONLY


def test_the_last_pod_of_an_ipam_claim_leaves_its_addresses(world):
    create_claim(world, owner("VirtualMachine"))
    agent = world.agent("a")
    end(world, agent, launch(world, agent, "guest", "a", ipam_claim=IpamClaim(name=NAME)), "guest", [])
    (reservation,) = world.api.list(RESERVATIONS)
    assert (len(reservation["spec"]["addresses"]), len(world.cidrs())) == (2, 2)


def test_the_next_agent_finishes_returning_the_addresses(world):
    cluster = Filtered(world.api)
    agent = world.agent("a", cluster=cluster)
    lease = launch(world, agent, "guest", "a")
    cluster.refuse(500, ["delete"], BLOCKS)
    set_phase(world, "guest", "Succeeded")
    agent.release(lease)
    until(lambda: cluster.count("delete", BLOCKS), "the first attempt has failed")
    agent.call("stop")

    world.agent("a")
    until(lambda: holders(world) == [], "the reservation is released")
    assert world.cidrs() == set()


def test_a_target_that_arrives_while_the_source_returns_the_addresses_keeps_them(world):
    cluster = Filtered(world.api)
    a, b = world.agent("a", cluster=cluster), world.agent("b")
    source = launch(world, a, "source", "a")
    targets = []

    def arrive(verb, path):
        if verb == "update" and RESERVATIONS in path and not targets:
            targets.append(launch(world, b, "target", "b", is_target=True))

    cluster.before = arrive
    a.release(source)
    until(lambda: holders(world) == ["b"], "the source has left")
    (reservation,) = world.api.list(RESERVATIONS)
    assert targets[0].assigned.addresses == ONLY
    assert (len(reservation["spec"]["addresses"]), len(world.cidrs())) == (2, 2)
