"""When a node may hold a reservation, and when it must give it up."""

from dataclasses import replace

import pytest

from dragoman_addresses.model._reservations import RESERVATIONS, Holder, Reservation
from dragoman_addresses.model.blocks import HOLDER_LABEL
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_hookspecs import ApiRefused, DeviceError
from tests.objects.addresses import NODES, OUT_OF_SERVICE

from .world import PODS, Filtered, identity, until


def stored(world):
    (body,) = world.api.list(RESERVATIONS)
    return Reservation(body)


def left_behind(world):
    """Return the request and the lease of an agent on node a that has stopped."""
    agent, (request,) = world.agent("a"), world.schedule("db-0", "a")
    lease = agent.assign(request)
    agent.call("stop")
    return request, lease


def delete_with_a_foreign_finalizer(world):
    body = stored(world).body
    Reservation(body | {"metadata": body["metadata"] | {"finalizers": ["example.com/backup"]}}).write(world.api)
    world.api.delete(f"{RESERVATIONS}/{stored(world).name}")


def give_to_another_node(world):
    stored(world).with_holders([Holder(node="b", lease="theirs", pod="", pod_uid="", label="other")]).write(world.api)


MEANWHILE = {
    "another node holds it": (give_to_another_node, ["b"]),
    "out of service": (lambda world: world.edit(f"{NODES}/a", taints=[{"key": OUT_OF_SERVICE}]), [None]),
    "Node deleted": (lambda world: world.api.delete(f"{NODES}/a"), [None]),
    "being deleted": (delete_with_a_foreign_finalizer, [None]),
}


@pytest.mark.variation
@pytest.mark.parametrize(("event", "holders"), MEANWHILE.values(), ids=MEANWHILE)
def test_a_node_that_returns_does_not_take_its_reservation_back(world, caplog, event, holders):
    _, lease = left_behind(world)
    stored(world).with_holders(()).write(world.api)
    event(world)
    world.agent("a", lease)
    until(lambda: "was taken from this node" in caplog.text or world.holders() != holders, "the node has looked")
    assert world.holders() == holders


def test_a_node_that_returns_holds_a_free_reservation_again_until_the_lease_ends(world):
    _, lease = left_behind(world)
    stored(world).with_holders(()).write(world.api)
    agent = world.agent("a", lease)
    assert until(lambda: stored(world).holders, "it is held")[0].lease == lease.id
    agent.release(lease)
    until(lambda: world.holders() == [None], "it is released")


def test_a_reservation_that_the_server_has_lost_is_recreated_with_its_blocks(world):
    _, lease = left_behind(world)
    cidrs, lost = world.cidrs(), stored(world).with_holders(()).write(world.api)
    world.api.delete(f"{RESERVATIONS}/{lost.name}")
    for block in world.api.list(BLOCKS):
        world.api.delete(f"{BLOCKS}/{block['metadata']['name']}")
    agent = world.agent("a", lease)
    until(lambda: world.holders() == ["a"] and stored(world).addresses, "it is back")
    assert (world.cidrs(), stored(world).is_restored) == (cidrs, False)
    agent.release(lease)
    assert identity(world.agent("b", wait=20).assign(*world.schedule("db-0", "b"))) == identity(lease)


def test_a_released_holder_that_comes_back_with_its_pod_gives_way_to_the_running_one(world):
    a, b = world.agent("a"), world.agent("b", wait=20)
    lease = a.assign(*world.schedule("first", "a", claim="uplink"))
    earlier = stored(world).holders
    a.release(lease)
    b.assign(*world.schedule("second", "b", claim="uplink"))
    assert stored(world).with_holders(earlier).write(world.api)
    until(lambda: world.holders() == ["b"], "the node with the addresses holds it")


def test_a_repeated_assignment_gets_the_same_even_while_the_reservation_is_being_deleted(world):
    request, lease = left_behind(world)
    blocks = world.api.list(BLOCKS)
    world.api.delete(f"{RESERVATIONS}/{stored(world).name}")
    assert identity(world.agent("a", request.lease).assign(request)) == identity(lease)
    assert world.api.list(BLOCKS) == blocks


def test_a_reservation_that_is_being_deleted_gets_no_new_holder(world):
    left_behind(world)
    stored(world).with_holders(()).write(world.api)
    delete_with_a_foreign_finalizer(world)
    with pytest.raises(DeviceError, match="is being changed or deleted"):
        world.agent("b").assign(*world.schedule("db-0", "b"))
    assert world.holders() == [None]


def test_a_successor_on_the_same_node_waits_for_that_nodes_agent(world):
    agent = world.agent("a")
    agent.assign(*world.schedule("db-0", "a"))
    with pytest.raises(
        DeviceError, match=r"earlier pod on node a; this pod starts once that node's agent has released it"
    ):
        agent.assign(*world.schedule("db-0", "a"))


def test_an_address_that_a_pod_has_without_a_lease_is_not_assigned_again(world):
    _, lease = left_behind(world)
    stored(world).with_holders(()).write(world.api)
    agent = world.agent("a", unrecorded=lambda: [lease.assigned.addresses[1].partition("/")[0]])
    with pytest.raises(DeviceError, match="is still in a pod on this node"):
        agent.assign(*world.schedule("db-0", "a"))


def test_after_a_lost_ledger_a_reservation_is_released_if_its_pod_was_recreated(world):
    left_behind(world)
    world.schedule("db-0", "b")
    world.agent("a")
    until(lambda: world.holders() == [None], "it is released")


class FirstListFails:
    """A connection whose first list of reservations meets an outage."""

    def __init__(self, api):
        self._api, self.failed = api, False

    def __getattr__(self, verb):
        return getattr(self._api, verb)

    def list(self, path):
        if path.startswith(RESERVATIONS) and not self.failed:
            self.failed = True
            raise ApiRefused("unavailable", status=503)
        return self._api.list(path)


def test_after_a_lost_ledger_a_reservation_is_released_although_the_agent_starts_in_an_outage(world):
    left_behind(world)
    world.schedule("db-0", "b")
    world.agent("a", cluster=(cluster := FirstListFails(world.api)))
    until(lambda: world.holders() == [None], "it is released")
    assert cluster.failed


def test_the_reservation_of_an_unfinished_assignment_is_kept_until_that_is_released(world):
    agent, requests = world.agent("a"), [world.schedule(pod, "a")[0] for pod in ("db-0", "db-1")]
    for request in requests:
        agent.assign(request)
        world.api.delete(f"{PODS}/{request.pod_name}")
    agent.call("stop")
    agent = world.agent("a", requests[0].lease)
    until(lambda: world.holders()[1] is None, "the one without a lease is released")
    assert world.holders() == ["a", None]
    agent.release(requests[0].lease)
    until(lambda: world.holders() == [None, None], "both are released")


def test_a_restarted_node_notices_when_its_reservation_is_released_by_mistake(world):
    agent, requests = world.agent("a"), [world.schedule(pod, "a")[0] for pod in ("db-0", "db-1")]
    lease, _ = map(agent.assign, requests)
    agent.call("stop")
    world.api.delete(f"{PODS}/db-1")
    world.agent("a", lease)
    until(lambda: world.holders() == ["a", None], "the node has looked at both")
    Reservation(world.api.list(RESERVATIONS)[0]).with_holders(()).write(world.api)
    until(lambda: world.holders() == ["a", None], "it is held again")


def test_a_kept_address_that_has_become_static_is_refused(world):
    request, lease = left_behind(world)
    with pytest.raises(DeviceError, match="is in use by a node or as a static address; remove it there"):
        world.agent("a", request.lease).assign(replace(request, in_use=lease.assigned.addresses[:1]))


def test_a_new_address_is_none_that_is_static_a_gateway_or_in_a_pod(world):
    world.edit(f"{POOLS}/stable", ranges=[{"cidr": "192.0.2.0/28", "start": "192.0.2.1", "end": "192.0.2.4"}])
    agent, known = world.agent("a", unrecorded=lambda: ["192.0.2.1"]), {"in_use": ("192.0.2.2/28",)}
    first, second = (replace(*world.schedule(pod, "a"), gateways=("192.0.2.3",), **known) for pod in ("db-0", "db-1"))
    assert agent.assign(first).assigned.addresses == ("192.0.2.4/28",)
    with pytest.raises(DeviceError, match="AddressPool stable is exhausted"):
        agent.assign(second)


class RefusedWrites:
    """A connection whose next writes of reservations get these statuses; None lets one pass."""

    def __init__(self, api):
        self._api, self.statuses = api, []

    def __getattr__(self, verb):
        def write(path, body):
            if path.startswith(RESERVATIONS) and self.statuses and (status := self.statuses.pop(0)):
                raise ApiRefused("refused", status=status)
            return getattr(self._api, verb)(path, body)

        return write if verb in ("create", "update") else getattr(self._api, verb)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("statuses", "message"),
    [
        ([403], "install the AddressReservation CRD"),
        ([404], "install the AddressReservation CRD"),
        ([500], "refused$"),
        ([409], "is being changed or deleted"),
        ([None, 409], "is being changed; the kubelet will retry"),
    ],
)
def test_a_refused_write_assigns_nothing(world, statuses, message):
    cluster = RefusedWrites(world.api)
    cluster.statuses = list(statuses)
    with pytest.raises(DeviceError if statuses != [500] else ApiRefused, match=message):
        world.agent("a", cluster=cluster).assign(*world.schedule("db-0", "a"))


def test_a_release_that_meets_a_conflict_is_repeated_although_the_pod_object_remains(world):
    agent = world.agent("a", cluster=(cluster := RefusedWrites(world.api)))
    lease = agent.assign(*world.schedule("db-0", "a"))
    cluster.statuses = [409, 409, 409]
    agent.release(lease)
    until(lambda: world.holders() == [None], "it is released")
    assert (cluster.statuses, len(world.api.list(PODS))) == ([], 1)


def once(error, verb):
    """Return a filter that fails the first such request for reservations."""
    errors = [error]

    def before(asked, path):
        if asked == verb and "addressreservations" in path and errors:
            raise errors.pop()

    return before


def test_after_a_401_the_node_still_sees_a_write_that_took_effect_late(world):
    cluster = Filtered(world.api)
    cluster.before = once(ApiRefused("expired", status=401), "watch")
    agent = world.agent("a", cluster=cluster)
    lease = agent.assign(*world.schedule("db-0", "a"))
    label = stored(world).body["metadata"]["labels"][HOLDER_LABEL]
    agent.release(lease)
    until(lambda: world.holders() == [None], "the reservation is released")
    until(lambda: cluster.count("watch", "addressreservations") == 2, "the node watches again")
    late = Holder(node="a", lease="late", pod="", pod_uid="", label=label)
    assert stored(world).with_holders([late]).write(world.api)
    until(lambda: world.holders() == [None], "it is released again")


@pytest.mark.parametrize(
    ("error", "verb"), [(ApiRefused("starting", status=403), "list"), (KeyError("spec"), "get")], ids=["403", "bug"]
)
def test_a_leftover_is_released_after_an_unexpected_answer(world, error, verb):
    left_behind(world)
    world.api.delete(f"{PODS}/db-0")
    cluster = Filtered(world.api)
    cluster.before = once(error, verb)
    world.agent("a", cluster=cluster)
    until(lambda: world.holders() == [None], "the reservation is released")
