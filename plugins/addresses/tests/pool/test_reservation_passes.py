"""When a node reads and writes a reservation, and whom it wakes."""

from dataclasses import replace
from urllib.parse import parse_qs, urlsplit

import pytest

from dragoman_addresses.model import _failover
from dragoman_addresses.model._reservations import RESERVATIONS, Holder, read_reservation
from dragoman_addresses.model.blocks import HOLDER_LABEL, holder_label
from dragoman_addresses.pool.reservations import _reconciler
from dragoman_addresses.pool.reservations._reservation_rules import UNREADY_DELAY
from dragoman_hookspecs import AddressLease, AddressRole, ApiRefused, ChooseRole, Context, RecoverAddresses
from tests.objects.addresses import NODES, node_object

from .cluster import Observed
from .fixed_address import ASSIGNED, FREE
from .stepping import SteppedQueue, VersionedCluster

ACTIVE, STANDBY, PERMANENT = AddressRole.ACTIVE, AddressRole.STANDBY, AddressRole.PERMANENT
DRIVER = "net.example.com"
POOL_WATCH = "fieldSelector"


class Node:
    """Node ``a``, and a reservation that fails over. Each lease has the name of its pod, which is not ready."""

    def __init__(self, monkeypatch, folder):
        self.api, self.queue = VersionedCluster(), SteppedQueue(monkeypatch, _reconciler)
        self.woken, self.holders, self.unrecorded, self._leases, self._uids = [], [], [], {}, {}
        self.between_requests = lambda: None
        self.api.put(NODES, node_object("a"))
        _failover.recorded(FREE, _failover.Failover(seconds=3)).write(self.api)
        self._context = Context(node_name="a", driver_name=DRIVER, state_dir=folder, cdi_dir=folder)
        self.restart()
        self.queue.run()

    def restart(self):
        known = RecoverAddresses(
            leases=tuple(self._leases.values()),
            unrecorded=lambda: self.unrecorded,
            role_changed=self.woken.append,
            holder_changed=lambda lease, holder: self.holders.append((lease, holder and holder.node)),
        )
        cluster = Observed(self.api, lambda: self.between_requests())  # noqa: PLW0108 - tests replace it
        self.reconciler = _reconciler.Reconciler(self._context, cluster, known)

    def add(self, name, role):
        """Start a pod. Unless it is a standby, it is the holder."""
        pod = self.api.put("/api/v1/namespaces/shop/pods", {"metadata": {"name": name, "namespace": "shop"}})
        self._uids[name] = pod["metadata"]["uid"]
        assigned = replace(ASSIGNED, role=role)
        self._leases[name] = AddressLease(id=name, provider="pool", source="lan", assigned=assigned)
        self.reconciler.begin(name, "r")
        if role is not STANDBY:
            self.give_to("a", name)
        self.reconciler.record(name, assigned, self._uids[name])
        self.report(name, role)
        self.queue.run()
        self.woken.clear()

    def report(self, name, role, *, works=True):
        lease = replace(self._leases[name], assigned=replace(ASSIGNED, role=role))
        request = ChooseRole(lease=lease, pod_name=name, pod_uid=self._uids[name], link_works=works)
        return self.reconciler.choose_role(request)

    def release(self, name):
        self.reconciler.release(self._leases.pop(name))

    def give_to(self, node, lease="other"):
        holders = [Holder(node=node, lease=lease, pod="", pod_uid="", label=holder_label(DRIVER, node))] if node else []
        self.stored.with_holders(holders).write(self.api)

    def mark(self, seconds, *askers):
        failover = _failover.Failover(seconds=seconds, askers=tuple(map(self._uids.get, askers)))
        _failover.recorded(self.stored, failover if seconds else None).write(self.api)

    def once_read(self, action):
        """Run an action right after the next request."""

        def wait_for_answer():
            self.between_requests = act

        def act():
            self.between_requests = lambda: None
            action()

        self.between_requests = wait_for_answer

    @property
    def stored(self):
        return read_reservation(self.api, "r")

    @property
    def holder(self):
        return "".join(holder.lease for holder in self.stored.holders)


@pytest.fixture
def node(monkeypatch, tmp_path):
    return Node(monkeypatch, tmp_path)


@pytest.fixture
def standby(node):
    node.give_to("b")
    node.add("new", STANDBY)
    return node


def test_a_standby_takes_a_free_reservation_after_its_delay_and_its_agent_is_woken(standby):
    standby.give_to(None)
    standby.queue.run(UNREADY_DELAY / 2)
    assert (standby.holder, standby.woken) == ("", [])

    standby.api.is_lagging = True
    standby.queue.run(UNREADY_DELAY)
    assert (standby.holder, standby.woken, standby.report("new", STANDBY)) == ("new", ["new"], ACTIVE)


def test_a_standby_that_loses_the_race_stays_muted_and_reads_again_without_an_event(standby):
    standby.give_to(None)
    standby.queue.run()
    standby.api.is_lagging = True
    standby.once_read(lambda: standby.give_to("c"))
    standby.queue.run(1)
    assert (standby.holder, standby.woken, standby.report("new", STANDBY)) == ("other", [], STANDBY)


def test_a_write_that_meets_an_unrelated_change_is_repeated_without_an_event(standby):
    standby.give_to(None)
    standby.queue.run()
    standby.api.is_lagging = True
    standby.once_read(lambda: standby.mark(5))
    standby.queue.run(1)
    assert standby.holder == "new"


def test_a_standby_whose_link_dies_during_the_read_does_not_take_the_reservation(standby):
    standby.give_to(None)
    standby.queue.run()
    standby.once_read(lambda: standby.report("new", STANDBY, works=False))
    standby.queue.run(1)
    assert standby.holder == ""


@pytest.mark.parametrize("event", ["close", "release"])
def test_a_pass_that_has_begun_takes_nothing_after_the_provider_or_the_lease_has_ended(standby, event):
    standby.give_to(None)
    standby.queue.run()
    standby.api.requests.clear()
    standby.once_read(standby.reconciler.close if event == "close" else lambda: standby.release("new"))
    standby.queue.run(1)
    assert ("update" in standby.api.requests, standby.woken) == (False, [])


def test_a_pass_that_has_begun_releases_nothing_after_the_provider_has_closed(node):
    node.add("old", ACTIVE)
    node.release("old")
    node.once_read(node.reconciler.close)
    node.queue.run()
    assert node.holder == "old"


def test_a_link_that_answers_is_muted_although_the_requests_for_a_standby_fail(standby):
    standby.add("old", ACTIVE)
    _failover.released(standby.stored, "another-pod").write(standby.api)
    standby.once_read(lambda: standby.api.errors.update(get=ApiRefused("away", status=503)))
    with pytest.raises(ApiRefused):
        standby.queue.run()
    assert (standby.woken, standby.report("old", ACTIVE)) == (["old"], STANDBY)


def test_an_idle_standby_costs_no_request_and_wakes_nobody(standby):
    standby.api.requests.clear()
    assert standby.report("new", STANDBY) is STANDBY
    standby.queue.run(3600)
    assert standby.api.requests == []

    standby.give_to("c")
    standby.queue.run()
    assert standby.woken == []


def test_the_agent_learns_each_change_of_the_holder_to_ask_once(standby):
    standby.mark(3, "new")
    standby.queue.run()
    standby.stored.with_annotation("example.com/note", "x").write(standby.api)
    standby.queue.run()
    standby.give_to("c")
    standby.mark(3, "new")
    standby.queue.run()
    standby.release("new")
    standby.queue.run()
    assert standby.holders == [("new", "b"), ("new", "c"), ("new", None)]


def test_a_change_of_another_reservation_of_the_pool_is_not_read(standby):
    standby.api.put(RESERVATIONS, standby.stored.body | {"metadata": {"name": "another"}})
    standby.api.requests.clear()
    standby.queue.run()
    assert standby.api.requests == []


def test_a_holder_watches_its_pool_only_while_it_has_a_role(node):
    node.mark(0)
    node.reconciler.watch(HOLDER_LABEL)
    node.add("old", None)
    assert not node.api.open_watches(POOL_WATCH)

    node.mark(3)
    node.queue.run()
    assert (node.woken, len(node.api.open_watches(POOL_WATCH))) == (["old"], 1)

    node.report("old", ACTIVE)
    node.mark(0)
    node.queue.run()
    assert node.report("old", None) is PERMANENT
    assert not node.api.open_watches(POOL_WATCH)


def test_a_mark_that_comes_while_a_role_ends_is_not_lost(node):
    node.add("old", ACTIVE)
    node.mark(0)
    node.queue.run()
    node.api.is_lagging = True
    node.mark(3)
    assert node.report("old", None) is PERMANENT
    node.woken.clear()
    node.queue.run()
    assert node.woken == ["old"]


def test_a_closed_provider_leaves_no_watch(standby):
    standby.reconciler.watch(HOLDER_LABEL)
    standby.reconciler.close()
    assert standby.api.open_watches(RESERVATIONS) == []


def test_a_reservation_is_released_only_once_no_pod_has_its_address(node):
    node.add("old", ACTIVE)
    node.unrecorded.append("192.0.2.50")
    node.release("old")
    node.queue.run(60)
    assert node.holder == "old"

    node.unrecorded.clear()
    node.queue.run(60)
    assert node.holder == ""


def test_a_node_that_cannot_list_its_reservations_tries_ever_less_often(node):
    node.api.errors["list"] = ApiRefused("starting", status=403)
    node.api.requests.clear()
    node.restart()
    node.queue.run(20)
    assert node.api.requests == ["list"] * len([0, 1, 3, 7, 15])


def test_the_watch_of_a_pool_leaves_out_other_pools_and_the_reservations_of_replicas(standby):
    (path,) = standby.api.open_watches(POOL_WATCH)
    (selector,) = parse_qs(urlsplit(path).query)[POOL_WATCH]
    assert set(selector.split(",")) == {"spec.pool=lan", "spec.owner.ordinal=", "spec.owner.node="}


def test_a_holder_with_a_role_learns_of_its_successor_from_the_watch_of_its_pool(node):
    node.add("old", ACTIVE)
    _failover.with_successor(node.stored, "another-pod").write(node.api)
    node.queue.run()
    assert (node.woken, node.report("old", ACTIVE)) == (["old"], AddressRole.HANDOVER)


def test_a_lost_reservation_is_logged_once_and_held_again_when_it_is_free(node, caplog):
    node.mark(0)
    node.add("old", None)
    node.give_to("b")
    node.restart()
    node.queue.run(60)
    assert caplog.text.count("was taken from this node") == 1

    node.api.is_lagging = True
    node.give_to(None)
    node.queue.run(60)
    assert node.holder == "old"
