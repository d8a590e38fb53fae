"""What a pool does about a probe's conflicts: it exchanges what it has drawn, and follows a corrected fixed address."""

from dataclasses import replace
from ipaddress import ip_interface

import pytest

from dragoman.model.claims.addresses import once_used
from dragoman_addresses.model._reservations import RESERVATIONS, Reservation
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_hookspecs import DeviceError, IpamClaim
from plugins.addresses.tests.integration.ipam_claims import create_claim
from tests.objects import velero
from tests.objects.addresses import address_pool, claim

from .world import CLAIMS, Filtered, identity, until

MACHINE, MAC, OTHER_MAC = "02:00:00:00:00:aa", "02:00:00:00:00:50", "02:00:00:00:00:51"
LAN = f"{POOLS}/lan"
INSTANCE = {"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "name": "web", "uid": "web-1"}


def create(world, last=254, **spec):
    ranges = [{"cidr": "203.0.113.0/24", "end": f"203.0.113.{last}"}]
    world.api.create(POOLS, address_pool("lan") | {"spec": {"ranges": ranges} | spec})


def item(host, **fields):
    return {"namespace": "shop", "statefulSet": "db", "addresses": [f"203.0.113.{host}"]} | fields


def host(lease):
    return ip_interface(lease.assigned.addresses[0]).ip.packed[-1]


class Pod:
    """A pod with one link, and the lease that its node's ledger has."""

    def __init__(self, world, agent, name="db-0", node="a", **options):
        self.world, self.agent = world, agent
        (self.request,) = world.schedule(name, node, **{"pool": "lan"} | options)
        self.lease = agent.assign(self.request)

    def retry(self, *taken):
        macs = {str(ip_interface(address).ip): MACHINE for address in taken}
        self.lease = self.agent.assign(replace(self.request, lease=self.lease, taken=macs, was_prepared=True))
        return self.lease

    def meet_conflict(self):
        return self.retry(self.lease.assigned.addresses[0])

    def attach(self):
        self.lease = replace(self.lease, assigned=once_used(self.lease.assigned))

    def end(self):
        self.agent.release(self.lease)
        until(lambda: not any(self.world.holders()), "it is released")


def held(world):
    """Return the addresses of the reservations that have a holder."""
    specs = (each["spec"] for each in world.api.list(RESERVATIONS))
    return [spec.get("addresses") for spec in specs if spec.get("nodeName")]


@pytest.mark.variation
@pytest.mark.parametrize("stable", [False, True])
def test_a_replacement_is_far_from_the_taken_addresses_and_leaves_no_block_behind(world, stable):
    create(world, stable=stable)
    pod, taken = Pod(world, world.agent("a")), []
    for _ in range(3):
        taken.append(host(pod.lease))
        pod.meet_conflict()
        assert all(abs(host(pod.lease) - other) > 254 // 10 for other in taken)
    until(lambda: len(world.cidrs()) == 1, "the other blocks are returned")


@pytest.mark.parametrize("stable", [False, True])
def test_a_small_pool_is_tried_to_its_last_address_and_no_retry_returns_an_avoided_one(world, stable):
    create(world, last=5, stable=stable)
    pod = Pod(world, world.agent("a"))
    assert sorted([host(pod.lease), *(host(pod.meet_conflict()) for _ in range(4))]) == [1, 2, 3, 4, 5]
    for attempt in (pod.meet_conflict, pod.retry):
        with pytest.raises(DeviceError, match=r"other machines have 203\.0\.113\."):
            attempt()

    world.edit(LAN, ranges=[{"cidr": "203.0.113.0/24", "end": "203.0.113.6"}])
    assert host(pod.retry()) == 6


OWNERS = {
    "ordinary": {"owner": None},
    "replica": {},
    "named claim": {"claim": "nic", "owner": None},
    "guest": {"owner": INSTANCE},
    "IPAMClaim": {"owner": None, "ipam_claim": IpamClaim(name="web.lan", network="lan")},
}


@pytest.mark.parametrize("options", OWNERS.values(), ids=OWNERS)
def test_only_the_taken_family_is_exchanged_also_after_a_restart_and_a_retry_writes_nothing(world, options):
    create_claim(world)
    pod = Pod(world, world.agent("a"), pool="stable", **options)
    before = pod.lease.assigned
    assert before.drawn == before.addresses
    pod.agent.call("stop")
    pod.agent = world.agent("a", pod.lease, cluster=(cluster := Filtered(world.api)))

    after = pod.retry(before.addresses[1]).assigned
    assert (after.addresses[0], after.mac, after.drawn) == (before.addresses[0], before.mac, after.addresses)
    assert after.addresses[1] != before.addresses[1]

    writes = cluster.count("update", RESERVATIONS)
    assert pod.retry().assigned == after
    assert cluster.count("update", RESERVATIONS) == writes


def test_a_requested_address_is_not_drawn(world):
    pod = Pod(world, world.agent("a"), pool="stable", requested=("192.0.2.9",))
    assert pod.lease.assigned.drawn == pod.lease.assigned.addresses[1:]
    assert host(pod.meet_conflict()) == 9


@pytest.mark.parametrize("attached", [False, True])
def test_a_later_claim_waits_for_the_stable_address_and_knows_whether_a_link_has_had_it(world, attached):
    first = Pod(world, world.agent("a"), pool="stable")
    if attached:
        first.attach()
    first.end()

    second = Pod(world, world.agent("b"), node="b", pool="stable")
    assert (second.lease.assigned.drawn, second.lease.assigned.is_mac_unproven) == ((), not attached)
    assert identity(second.meet_conflict()) == identity(second.retry()) == identity(first.lease)


@pytest.mark.parametrize("attached", [False, True])
def test_a_claim_that_is_prepared_again_keeps_its_drawn_addresses_only_until_a_link_has_had_them(world, attached):
    pod = Pod(world, world.agent("a"), pool="stable")
    drawn = pod.lease.assigned.drawn
    if attached:
        pod.attach()
        assert identity(pod.meet_conflict()) == identity(pod.retry())
        assert not pod.lease.assigned.is_mac_unproven
    pod.end()
    assert pod.agent.assign(pod.request).assigned.drawn == (() if attached else drawn)


def test_a_prepare_that_a_kill_has_interrupted_keeps_its_drawn_addresses_but_a_lost_ledger_does_not(world):
    pod = Pod(world, world.agent("a"), pool="stable")
    pod.agent.call("stop")
    restarted = world.agent("a", pod.request.lease)
    restarted.release(pod.request.lease)
    assert restarted.assign(pod.request).assigned == pod.lease.assigned

    restarted.call("stop")
    again = world.agent("a").assign(replace(pod.request, was_prepared=True))
    assert again.assigned == once_used(pod.lease.assigned)


def test_a_reservation_counts_as_used_once_another_writer_has_changed_its_holders(world):
    pod = Pod(world, world.agent("a"), pool="stable")
    pod.agent.call("stop")
    # The controller does this for a dead node, and leaves annotations alone.
    (stored,) = map(Reservation, world.api.list(RESERVATIONS))
    stored.with_holders(()).write(world.api)
    assert world.agent("a").assign(pod.request).assigned == once_used(pod.lease.assigned)


@pytest.mark.variation
def test_a_restored_reservation_is_unproven_through_all_pods_until_one_has_its_link(world):
    original = Pod(world, world.agent("a"), pool="stable")
    original.attach()
    original.end()
    (backup,) = map(velero.manifest, world.api.list(RESERVATIONS))
    for path in (RESERVATIONS, BLOCKS):
        for body in world.api.list(path):
            world.api.delete(f"{path}/{body['metadata']['name']}")
    world.api.create(RESERVATIONS, backup)

    for attaches, is_unproven in ((False, True), (True, True), (True, False)):
        pod = Pod(world, original.agent, pool="stable")
        assert pod.lease.assigned == replace(original.lease.assigned, is_mac_unproven=is_unproven)
        if attaches:
            pod.attach()
        pod.end()


EDITS = {
    "address": (item(230), item(231)),
    "address beside a MAC": (item(230, mac=MAC), item(231, mac=MAC)),
    "MAC": (item(230, mac=MAC), item(230, mac=OTHER_MAC)),
    "MAC added": (item(230), item(230, mac=MAC)),
    "item added": (None, item(231, mac=MAC)),
    "item removed": (item(230, mac=MAC), None),
}


@pytest.mark.variation
@pytest.mark.parametrize(("before", "after"), EDITS.values(), ids=EDITS)
def test_a_waiting_pod_follows_its_corrected_item_and_frees_what_it_had(world, before, after):
    create(world, last=1, fixed=[before] if before else [])
    world.controller()
    pod = Pod(world, world.agent("a"))
    world.edit(LAN, fixed=[after] if after else [])

    assigned = pod.retry().assigned
    address = after["addresses"][0] if after else "203.0.113.1"
    assert (assigned.addresses, assigned.is_mac_unproven) == ((f"{address}/24",), bool(after))
    if after is None or "mac" in after:
        assert assigned.mac == (after and after["mac"])
    assert assigned.drawn == (() if after else assigned.addresses)

    until(lambda: len(world.api.list(RESERVATIONS)) == bool(after), "the former reservation is gone")
    assert held(world) == ([[address]] if after else [])
    if before is None:
        assert host(Pod(world, pod.agent, "next", owner=None).lease) == 1
    until(lambda: world.cidrs() - {"203.0.113.1/32"} == {f"{address}/32"} - {"203.0.113.1/32"}, "no block is left")


@pytest.mark.variation
@pytest.mark.parametrize("fields", [{}, {"mac": MAC}], ids=["alone", "beside a MAC"])
def test_a_pod_keeps_its_reservation_while_the_corrected_address_is_in_use(world, fields):
    create(world, last=1, fixed=[item(230, **fields)])
    other = Pod(world, world.agent("b"), "other", "b", owner=None)
    pod = Pod(world, world.agent("a"))
    world.edit(LAN, fixed=[item(1, **fields)])

    with pytest.raises(DeviceError, match=r"203\.0\.113\.1 is in use on node b"):
        pod.retry()
    until(lambda: held(world) == [["203.0.113.230"]], "it has only its own reservation")
    assert "203.0.113.230/32" in world.cidrs()

    other.agent.release(other.lease)
    until(lambda: "203.0.113.1/32" not in world.cidrs(), "node b has returned the address")
    assert host(pod.retry()) == 1


@pytest.mark.variation
def test_the_former_address_of_an_item_with_a_mac_is_freed_without_a_pod(world):
    create(world, last=1, fixed=[item(1, mac=MAC)])
    Pod(world, agent := world.agent("a")).end()
    world.controller()
    world.edit(LAN, fixed=[item(230, mac=MAC)])
    until(lambda: not world.cidrs(), "the address is free")
    assert host(Pod(world, agent, "next", owner=None).lease) == 1


@pytest.mark.variation
def test_the_controller_reports_a_fixed_mac_until_only_one_pod_has_it(world):
    spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "any"}}]}}
    for pod, address, pool in (("old", "192.0.2.5/28", "stable"), ("new", "198.51.100.5/24", "plain")):
        body = claim(pod, address, pool=pool, fixed_mac=MAC, namespace="shop")
        created = world.api.create(CLAIMS, body | {"spec": spec})
        world.api.update(f"{CLAIMS}/{pod}-nic/status", created | {"status": body["status"]})
    world.controller()

    until(lambda: world.reasons("") == ["DuplicateAddress"], "it is a problem")
    events = "/api/v1/namespaces/shop/events"
    until(lambda: [MAC in each["message"] for each in world.api.list(events)] == [True, True], "both pods are told")
    world.api.delete(f"{CLAIMS}/old-nic")
    until(lambda: not world.reasons(""), "the problem has ended")
