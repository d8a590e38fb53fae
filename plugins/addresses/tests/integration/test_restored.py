"""A namespace comes back from its manifests: without UIDs and owners, and with pods before their workloads."""

from dataclasses import replace

import pytest

from dragoman_addresses.model._identity import stateful_set_member
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import RESERVATIONS, Reservation, new_reservation
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_hookspecs import DeviceError, IpamClaim
from plugins.addresses.tests.integration.ipam_claims import PATH, create_claim, owner, set_phase, status
from tests.objects import velero

from .world import OWNER, PODS, SETS, identity, until

MEMBER = "statefulset.kubernetes.io/pod-name"
GUEST = {"pool": "plain", "ipam_claim": IpamClaim(name="web.lan", network="lan")}


def orphan(world, pod, node, labels=None, **options):
    (request,) = world.schedule(pod, node, owner=None, **options)
    body = world.api.get(f"{PODS}/{pod}")
    world.api.update(f"{PODS}/{pod}", body | {"metadata": body["metadata"] | {"labels": labels or {MEMBER: pod}}})
    return request


def back_up_and_delete(world, **options):
    """Return the lease of pod db-0, and the manifests from while it ran. Its node's agent does not come back."""
    agent = world.agent("a")
    lease = agent.assign(*world.schedule("db-0", "a", **options))
    backup = {path: list(map(velero.manifest, world.api.list(path))) for path in (BLOCKS, RESERVATIONS)}
    agent.release(lease)
    until(lambda: world.holders() == [None], "it is released")
    agent.call("stop")
    for path in (SETS, PODS, *backup):
        for body in world.api.list(path):
            world.api.delete(f"{path}/{body['metadata']['name']}")
    return lease, backup


def restore(world, backup, *paths):
    for path in paths:
        for body in backup[path]:
            world.api.create(path, body)


def wait_until_kept(world, blocks=2):
    def owned():
        return [block for block in world.api.list(BLOCKS) if block["metadata"].get("ownerReferences")]

    until(lambda: world.holders() == [None] and len(owned()) == blocks, "it is free and has its blocks")


@pytest.mark.variation
@pytest.mark.parametrize("paths", [[RESERVATIONS], [BLOCKS, RESERVATIONS]], ids=["alone", "with its blocks"])
def test_a_pod_without_an_owner_takes_its_restored_reservation_which_is_then_freed_as_usual(world, paths):
    before, backup = back_up_and_delete(world)
    restore(world, backup, *paths)
    request = orphan(world, "db-0", "b")
    world.controller(retention_seconds=1)
    wait_until_kept(world)
    agent = world.agent("b", wait=20)
    lease = agent.assign(request)
    assert identity(lease) == identity(before)
    agent.release(lease)
    until(lambda: not world.holders() and not world.cidrs(), "it is freed, because there is no StatefulSet")


def test_without_the_controller_the_pod_is_not_told_to_taint_the_node_of_the_backup(world):
    restore(world, back_up_and_delete(world)[1], RESERVATIONS)
    with pytest.raises(DeviceError, match=r"was restored .*; check that dragoman controller runs$"):
        world.agent("b").assign(orphan(world, "db-0", "b"))


def test_without_a_reservation_the_new_address_survives_the_adoption(world):
    agent = world.agent("a", wait=20)
    first = agent.assign(orphan(world, "db-0", "a"))
    agent.release(first)
    assert identity(agent.assign(*world.schedule("db-0", "a"))) == identity(first)


@pytest.mark.parametrize(
    "metadata",
    [
        {"name": "db-0"},
        {"name": "copy-0", "labels": {MEMBER: "db-0"}},
        {"name": "db-0", "labels": {MEMBER: "db-0"}, "ownerReferences": [OWNER | {"kind": "Job"}]},
    ],
)
def test_other_pods_do_not_count_as_members(metadata):
    assert stateful_set_member(Pod.of({"metadata": metadata})) is None


@pytest.mark.variation
@pytest.mark.parametrize("options", [{}, GUEST], ids=["StatefulSet", "IPAMClaim"])
def test_a_reservation_whose_owner_never_comes_is_freed_after_the_retention_time(world, options):
    create_claim(world)
    restore(world, back_up_and_delete(world, **options)[1], RESERVATIONS)
    world.api.delete(PATH)
    world.controller(retention_seconds=0.1)
    until(lambda: not world.holders() and not world.cidrs(), "it is freed")


def test_a_holder_whose_pod_still_runs_keeps_the_restored_reservation(world):
    _, backup = back_up_and_delete(world)
    backup[RESERVATIONS][0]["spec"]["podUID"] = orphan(world, "db-0", "a").pod_uid
    restore(world, backup, RESERVATIONS)
    world.controller()
    until(lambda: not Reservation(*world.api.list(RESERVATIONS)).is_restored, "the controller has looked")
    assert world.holders() == ["a"]


def test_the_controller_removes_the_label_that_an_older_agent_leaves(world):
    restore(world, back_up_and_delete(world)[1], RESERVATIONS)
    restored = Reservation(*world.api.list(RESERVATIONS))
    holder = replace(restored.holders[0], pod_uid=orphan(world, "db-0", "a").pod_uid)
    assert restored.with_holders([holder]).write(world.api).is_restored
    set_phase(world, "db-0", "Running")
    world.controller()
    until(lambda: not Reservation(*world.api.list(RESERVATIONS)).is_restored, "it is an ordinary reservation")


@pytest.mark.variation
@pytest.mark.parametrize("claim", [None, "theirs"], ids=["ordinary", "stable"])
def test_an_address_that_was_assigned_again_since_the_backup_stays_with_its_new_pod(world, claim):
    world.edit(f"{POOLS}/stable", ranges=[{"cidr": "192.0.2.0/24"}])
    before, backup = back_up_and_delete(world, requested=("192.0.2.5",))
    world.agent("c").assign(*world.schedule("web", "c", claim=claim, requested=("192.0.2.5",)))
    restore(world, backup, RESERVATIONS)
    world.controller()
    until(lambda: "a" not in world.holders(), "the holder of the backup is gone")
    agent, request, name = world.agent("b"), orphan(world, "db-0", "b"), before.assigned.state["reservation"]
    with pytest.raises(DeviceError, match=f"192.0.2.5 of pod db-0 is not free; .* delete AddressReservation {name}"):
        agent.assign(request)
    agent.release(request.lease)
    until(lambda: "b" not in world.holders(), "the failed attempt is released")
    world.api.delete(f"{RESERVATIONS}/{name}")
    assert agent.assign(request).assigned.addresses != before.assigned.addresses


def test_an_ipam_claim_with_a_new_uid_gets_its_addresses_back(world):
    create_claim(world)
    before, backup = back_up_and_delete(world, **GUEST)
    world.api.delete(PATH)
    restore(world, backup, RESERVATIONS)
    world.controller()
    wait_until_kept(world, blocks=1)
    create_claim(world)
    until(lambda: status(world) == {"ips": list(before.assigned.addresses)}, "the claim shows its addresses")
    agent = world.agent("b", wait=20)
    with pytest.raises(DeviceError, match="keeps its addresses for StatefulSet db"):
        agent.assign(orphan(world, "other-0", "b", **GUEST))
    assert agent.assign(orphan(world, "db-0", "b", **GUEST)).assigned.addresses == before.assigned.addresses
    assert world.holders() == ["b"]


@pytest.mark.variation
def test_an_ipam_claim_does_not_inherit_from_its_namesake_in_another_namespace(world):
    create_claim(world)
    before, backup = back_up_and_delete(world, **GUEST)
    ours = Reservation(*backup[RESERVATIONS])
    theirs = new_reservation("bank.web.lan.0", ours.pool, "bank", ours.owner, ours.device)
    theirs.with_addresses(ours.addresses).write(world.api)
    world.controller()
    wait_until_kept(world, blocks=1)
    lease = world.agent("b").assign(orphan(world, "db-0", "b", **GUEST))
    assert lease.assigned.addresses != before.assigned.addresses


def test_an_ipam_claim_that_a_restored_replica_used_first_serves_its_deployment(world):
    create_claim(world)
    agent, revision = world.agent("a", wait=20), {"pod-template-hash": "5d8f"}
    first = agent.assign(orphan(world, "web-5d8f-abcde", "a", revision, **GUEST))
    agent.release(first)
    request = orphan(world, "next", "a", revision, **GUEST)
    body = world.api.get(f"{PODS}/next")
    body["metadata"]["ownerReferences"] = [owner("ReplicaSet", "web-5d8f", api="apps/v1")]
    world.api.update(f"{PODS}/next", body)
    assert agent.assign(request).assigned.addresses == first.assigned.addresses
