"""When the controller looks at a fixed address again, and what it does with a cache that lags."""

import pytest

from dragoman_addresses.controller._failover import reconciler
from dragoman_addresses.controller._namespace_pods import LISTING_SECONDS, NamespacePods
from dragoman_addresses.controller._watches import Watches
from dragoman_addresses.model import _failover, claims
from dragoman_addresses.model._reservations import RESERVATIONS, Holder, read_reservation
from dragoman_addresses.model.spec import POOLS
from dragoman_hookspecs import Context
from dragoman_kit.annotations import PoolRecord, with_record
from tests.objects.addresses import NODES, address_pool, claim, node_object

from .fixed_address import FREE
from .stepping import SteppedQueue, VersionedCluster

ADDRESS, SECONDS = "192.0.2.50", 10
PODS = "/api/v1/namespaces/shop/pods"
CLAIMS = "/apis/resource.k8s.io/v1/namespaces/shop/resourceclaims"


class Service:
    """The holder ``a`` and the standby ``b`` of one address. Each pod has the name of its node."""

    def __init__(self, monkeypatch, folder):
        self.api, self.queue, self.uids = VersionedCluster(), SteppedQueue(monkeypatch, reconciler), {}
        self.set_seconds(SECONDS)
        for name, role in (("a", "active"), ("b", "standby")):
            self.api.put(NODES, node_object(name))
            self.uids[name] = self.api.put(PODS, {"metadata": {"name": name, "namespace": "shop"}})["metadata"]["uid"]
            self.set_ready(name, ready=True)
            self.report(name, role)
        self.create_reservation()

        context = Context(node_name="", driver_name="net.dragoman.dev", state_dir=folder, cdi_dir=folder)
        watches = Watches(self.api, context.logger)
        reconciler.Failovers(self.api, context, watches, NamespacePods(self.api, context.logger))
        for informer in watches.informers:
            informer.start()
        self.queue.run()

    def create_reservation(self):
        FREE.with_holders([Holder(node="a", lease="a", pod="a", pod_uid=self.uids["a"])]).write(self.api)

    def set_seconds(self, seconds):
        pool, item = address_pool("lan", "192.0.2.0/24"), {"namespace": "shop", "podLabels": {"app": "dns"}}
        pool["spec"]["fixed"] = [item | {"addresses": [ADDRESS]}]
        self.api.put(POOLS, with_record(pool, PoolRecord(failover_seconds=seconds)))

    def set_ready(self, name, *, ready):
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
        self.api.update(f"{PODS}/{name}", self.api.get(f"{PODS}/{name}") | {"status": status})

    def report(self, name, role, *, carrier=True):
        body = claim(name, f"{ADDRESS}/24", pool="lan", node=name)
        body["metadata"] |= {"name": name, "namespace": "shop"}
        data = body["status"]["devices"][0]["data"]
        data["addresses"]["role"] = role
        data["addresses"]["state"] |= {"reservation": "r", "reservationSpec": FREE.body["spec"]}
        data["attachment"] |= {"podUID": self.uids[name], "lacksCarrier": not carrier}
        for collection in (CLAIMS, claims.CLAIMS[0]):
            self.api.put(collection, body)

    @property
    def stored(self):
        return read_reservation(self.api, "r")

    def has_moved_after(self, seconds):
        self.queue.run(seconds)
        return _failover.successor(self.stored) == self.uids["b"]

    @property
    def reasons(self):
        return [event["reason"] for event in self.api.list("/api/v1/namespaces/shop/events")]


@pytest.fixture
def service(monkeypatch, tmp_path):
    return Service(monkeypatch, tmp_path)


@pytest.mark.parametrize("failure", ["pod", "link", "node"])
def test_the_address_moves_when_the_wait_ends_without_any_further_event(service, failure):
    {
        "pod": lambda: service.set_ready("a", ready=False),
        "link": lambda: service.report("a", "unconfirmed", carrier=False),
        "node": lambda: service.api.put(NODES, node_object("a", "False")),
    }[failure]()
    assert [service.has_moved_after(seconds) for seconds in (SECONDS - 0.1, 0.2)] == [False, True]


def test_the_address_moves_once_the_standbys_node_is_ready_again(service):
    service.api.put(NODES, node_object("b", "False"))
    service.set_ready("a", ready=False)
    assert not service.has_moved_after(3600)

    service.api.put(NODES, node_object("b"))
    assert service.has_moved_after(SECONDS)


def test_an_edit_of_the_pool_reaches_the_reservation(service):
    service.set_seconds(7)
    service.queue.run()
    assert _failover.seconds(service.stored) == 7


def test_a_healthy_address_gets_no_pass_for_time_heartbeats_or_other_nodes(service):
    service.queue.run(3600)
    service.api.put(NODES, node_object("a"))
    service.api.put(NODES, node_object("c", "False"))
    assert service.queue.due == {}


def test_a_move_that_the_api_server_did_not_confirm_is_tried_again_without_an_event(service):
    service.set_ready("a", ready=False)
    service.api.is_lagging = True
    service.set_ready("b", ready=False)
    assert not service.has_moved_after(SECONDS + 5)

    service.set_ready("b", ready=True)
    assert service.has_moved_after(1)


def test_a_standby_whose_claim_only_the_cache_still_has_is_not_named(service):
    service.set_ready("a", ready=False)
    service.api.delete(f"{CLAIMS}/b")
    assert not service.has_moved_after(SECONDS + 5)


def test_nothing_is_decided_on_a_cached_reservation_that_the_controller_has_overwritten(service):
    service.set_ready("a", ready=False)
    service.api.is_lagging = True
    assert service.has_moved_after(SECONDS)

    service.api.requests.clear()
    service.queue.add("r")
    service.queue.run(60)
    assert service.api.requests == []


def test_a_move_whose_write_meets_a_conflict_is_reported_only_once_it_is_written(service):
    service.set_ready("a", ready=False)
    service.api.is_lagging = True
    changed = service.stored.with_annotation("example.com/note", "x").write(service.api)
    assert (service.has_moved_after(SECONDS), service.reasons) == (False, [])

    service.api.is_lagging = False
    service.api.notify(RESERVATIONS, "MODIFIED", changed.body)
    assert (service.has_moved_after(0), service.reasons) == (True, ["AddressFailover"])


def test_a_recreated_reservation_does_not_inherit_the_wait(service):
    service.set_ready("a", ready=False)
    service.queue.run(SECONDS - 1)
    service.api.delete(f"{RESERVATIONS}/r")
    service.queue.run()
    service.create_reservation()
    assert [service.has_moved_after(seconds) for seconds in (SECONDS - 1, 1)] == [False, True]


@pytest.mark.parametrize("path", [f"{RESERVATIONS}/r", f"{claims.CLAIMS[0]}/b"], ids=["reservation", "standby"])
def test_the_watch_of_pods_ends_with_the_reservation_or_its_last_standby(service, path):
    assert service.api.open_watches(PODS)
    service.api.delete(path)
    service.queue.run()
    assert not service.api.open_watches(PODS)


def test_an_address_moves_although_the_first_list_of_its_pods_was_late(service, monkeypatch):
    service.set_ready("a", ready=False)
    with monkeypatch.context() as listing:
        listing.setattr(NamespacePods, "follow", lambda *_: None)
        assert not service.has_moved_after(3 * SECONDS)
    assert service.has_moved_after(LISTING_SECONDS + SECONDS)


def test_the_holder_in_a_reservation_that_was_restored_from_a_backup_gets_no_successor(service):
    body = service.stored.body
    service.api.put(RESERVATIONS, body | {"metadata": body["metadata"] | {"generation": 1}})
    service.set_ready("a", ready=False)
    assert not service.has_moved_after(3600)
