"""The controller names the successor of a holder that has failed. The tests play the agents and the kubelets."""

import contextlib
import threading
import time

import pytest

from dragoman_addresses.controller._failover import reconciler, rules
from dragoman_addresses.controller.loop import AddressController
from dragoman_addresses.pool import _failover
from dragoman_addresses.pool._reservations import FIXED, Holder, Owner, new_reservation, read_reservation
from dragoman_addresses.spec import POOLS
from dragoman_hookspecs import ApiRefused, RunController
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.pools import ipset
from tests.objects.addresses import NODES, address_pool, claim, node_object

from .world import CLAIMS, PODS, Filtered, until

ADDRESS = "203.0.113.53"
ITEM = {"namespace": "shop", "podLabels": {"app": "dns"}, "addresses": [ADDRESS]}


class Service:
    """The pods of one fixed address, each named after its node. The pod ``a`` is the first holder."""

    def __init__(self, world, stack):
        self.api, self.cluster, self.uids = world.api, Filtered(world.api), {}
        self._world, self._stack = world, stack
        pool = address_pool("lan", "203.0.113.0/24")
        self.api.create(POOLS, pool | {"spec": pool["spec"] | {"fixed": [ITEM]}})
        self.set_seconds(1)
        self._blank = new_reservation("dns", "lan", "shop", Owner(kind=FIXED, name=ADDRESS), device="")
        self.add("a", "active")
        self._blank.write(self.api).with_addresses((ipset.number(ADDRESS),)).write(self.api)
        self.take("a")

    def start_controller(self):
        """Start one that has no memory, and return once it has seen the reservation."""
        self._stack.close()
        request = RunController(cluster=self.cluster, stopped=threading.Event(), metrics=self._set_metrics)
        controller = AddressController(self._world.context(""), None)
        thread = threading.Thread(target=controller.run_controller, args=(request,), daemon=True)
        thread.start()
        self._stack.callback(thread.join)
        self._stack.callback(request.stopped.set)
        until(lambda: _failover.read(self.reservation) is not None, "the holder is told")

    def _set_metrics(self, metrics):
        self.metrics = metrics

    def set_seconds(self, seconds):
        self._edit(f"{POOLS}/lan", lambda pool: with_record(pool, PoolRecord(failover_seconds=seconds)))

    def add(self, name, role="standby", *, ready=True):
        self.uids[name] = self.api.create(PODS, {"metadata": {"name": name}, "spec": {}})["metadata"]["uid"]
        spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "lan"}}]}}
        self.api.create(CLAIMS, {"metadata": {"name": name}, "spec": spec})
        self.set_ready(name, ready=ready)
        self.report(name, role)

    def set_ready(self, name, *, ready):
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
        self._edit(f"{PODS}/{name}", lambda pod: pod | {"status": status}, "/status")

    def set_node(self, name, ready):
        self._edit(f"{NODES}/{name}", lambda node: node | {"status": node_object(name, ready)["status"]}, "/status")

    def report(self, name, role, *, carrier=True):
        status = claim(name, f"{ADDRESS}/24", pool="lan", node=name)["status"]
        data = status["devices"][0]["data"]
        data["addresses"]["role"] = role
        data["addresses"]["state"] |= {"reservation": "dns", "reservationSpec": self._blank.body["spec"]}
        data["attachment"] |= {"podUID": self.uids[name], "lacksCarrier": not carrier}
        self._edit(f"{CLAIMS}/{name}", lambda body: body | {"status": status}, "/status")

    def take(self, name):
        holder = Holder(node=name, lease=f"lease-{name}", pod=name, pod_uid=self.uids[name])
        until(lambda: _failover.without_successor(self.reservation).with_holders([holder]).write(self.api), "it holds")

    def hand_over(self, old, new):
        self.report(old, "standby")
        until(lambda: self.reservation.with_holders(()).write(self.api), "it is released")
        self.take(new)
        self.report(new, "active")

    @property
    def reservation(self):
        return read_reservation(self.api, "dns")

    @property
    def holder(self):
        return "".join(holder.pod for holder in self.reservation.holders)

    @property
    def successor(self):
        uid = _failover.successor(self.reservation)
        return "".join(name for name, each in self.uids.items() if each == uid)

    def until_successor(self, name):
        until(lambda: self.successor == name, f"the successor is {name or 'nobody'}")

    def until_polled(self, name):
        """Wait until the controller has looked at a standby, and has decided on what it saw."""
        reads = self.cluster.count("get", f"{PODS}/{name}")
        until(lambda: self.cluster.count("get", f"{PODS}/{name}") >= reads + 2, f"pod {name} is read twice")

    def events(self, reason):
        events = self.api.list("/api/v1/namespaces/shop/events")
        return [(each["involvedObject"]["name"], each["message"]) for each in events if each["reason"] == reason]

    def _edit(self, path, change, subresource=""):
        def is_written():
            try:
                return self.api.update(path + subresource, change(self.api.get(path)))
            except ApiRefused as error:
                if error.status != 409:
                    raise

        until(is_written, f"{path} is written")


@pytest.fixture
def service(world, monkeypatch):
    monkeypatch.setattr(reconciler, "_POLL_SECONDS", 0.05)
    with contextlib.ExitStack() as stack:
        yield Service(world, stack)


def test_the_address_leaves_an_unready_holder_after_the_wait_and_does_not_return(service):
    service.add("b")
    service.start_controller()

    started = time.monotonic()
    service.set_ready("a", ready=False)
    service.until_successor("b")
    assert time.monotonic() - started >= 1
    assert service.holder == "a"

    service.hand_over("a", "b")
    service.set_ready("a", ready=True)
    counted = 'dragoman_address_failovers_total{pool="lan",reason="Unready"} 1.0'
    until(lambda: counted in service.metrics(), "the move is counted")
    until(lambda: service.cluster.count("watch", "metadata.name%3Db"), "the new holder is watched")
    assert (service.holder, service.successor) == ("b", "")
    message = f"the fixed address {ADDRESS} moves to pod b on node b, because pod a is not ready"
    assert until(lambda: service.events("AddressFailover"), "there is an event") == [("a", message)]


def test_a_holder_is_told_while_the_pool_has_the_field_and_no_pod_is_watched_without_a_standby(service):
    service.start_controller()
    service.set_seconds(0)

    until(lambda: _failover.read(service.reservation) is None, "the annotation is gone")
    assert [service.cluster.count(verb, "/pods") for verb in ("list", "watch")] == [0, 0]


def test_the_holder_of_a_node_that_is_down_is_removed_at_once_and_the_mac_changes(service):
    service.set_seconds(3600)
    service.add("b", ready=False)
    service.start_controller()
    mac = service.reservation.mac

    service.set_node("a", "Unknown")

    service.until_successor("b")
    assert (service.holder, service.reservation.mac == mac) == ("", False)


@pytest.mark.variation
def test_only_a_ready_standby_with_a_working_link_on_a_ready_node_succeeds_a_dead_link(service):
    service.add("b", ready=False)
    service.add("c")
    service.report("c", "standby", carrier=False)
    service.report("a", "unconfirmed", carrier=False)
    service.start_controller()
    service.until_polled("b")

    service.set_node("c", "False")
    service.report("c", "standby")
    service.until_polled("b")
    assert service.successor == ""

    service.set_node("c", "True")
    service.until_successor("c")
    assert "has a dead link" in until(lambda: service.events("AddressFailover"), "there is an event")[0][1]


@pytest.mark.variation
def test_a_successor_is_replaced_if_it_vanishes_and_withdrawn_if_the_holder_recovers(service):
    service.add("b")
    service.set_ready("a", ready=False)
    service.start_controller()
    service.until_successor("b")

    service.add("c")
    service.api.delete(f"{PODS}/b")
    service.until_successor("c")

    service.set_ready("a", ready=True)
    service.until_successor("")
    assert service.holder == "a"


@pytest.mark.variation
def test_a_successor_that_has_not_taken_over_gives_way_to_another(service):
    service.add("b")
    service.add("c")
    service.set_ready("a", ready=False)
    service.start_controller()
    first = until(lambda: service.successor, "there is a successor")

    service.hand_over("a", "a")

    assert {first, until(lambda: service.successor, "there is another")} == {"b", "c"}


@pytest.mark.variation
def test_a_successor_that_takes_the_reservation_and_stays_muted_loses_it(service, monkeypatch):
    monkeypatch.setattr(rules, "UNMUTE_SECONDS", 0)
    service.add("b")
    service.report("a", "standby")
    service.take("b")
    service.start_controller()

    service.until_successor("a")
    assert service.holder == ""


@pytest.mark.variation
def test_a_restarted_controller_keeps_the_successor_and_reports_an_agent_that_does_not_release(service, monkeypatch):
    service.add("b")
    service.set_ready("a", ready=False)
    service.start_controller()
    service.until_successor("b")
    service.set_seconds(3600)
    service.add("c")
    version = service.reservation.body["metadata"]["resourceVersion"]

    monkeypatch.setattr(reconciler, "_DELAYED_SECONDS", 0)
    service.start_controller()
    service.until_polled("c")

    assert service.reservation.body["metadata"]["resourceVersion"] == version
    assert "node a has not released it" in service.events("AddressFailoverDelayed")[0][1]


@pytest.mark.variation
def test_a_holder_that_cannot_be_muted_stays_on_a_node_that_is_down_until_its_pod_ends(service):
    service.report("a", None)
    service.add("b")
    service.set_node("a", "Unknown")
    service.start_controller()
    service.until_polled("b")
    assert service.holder == "a"

    service.api.delete(f"{PODS}/a")
    until(lambda: not service.holder, "the holder is removed")


@pytest.mark.variation
def test_nothing_moves_on_a_failure_that_only_a_stale_cache_shows(service):
    def watch(path, handle, stopped):
        def first_list_only(type_, body):
            if "/pods" not in path or type_ in ("ADDED", "SYNCED"):
                handle(type_, body)

        service.api.watch(path, first_list_only, stopped)

    service.cluster.watch = watch
    service.add("b", ready=False)
    service.set_ready("a", ready=False)
    service.start_controller()
    service.until_polled("b")

    service.set_ready("a", ready=True)
    service.set_ready("b", ready=True)
    service.until_polled("b")
    service.until_polled("b")

    assert service.events("AddressFailover") == []


@pytest.mark.variation
def test_a_reservation_whose_item_is_gone_lasts_as_long_as_its_standbys(service):
    service.add("b")
    service.start_controller()
    service._edit(f"{POOLS}/lan", lambda pool: pool | {"spec": pool["spec"] | {"fixed": []}})
    service.set_ready("a", ready=False)
    service.until_successor("b")
    until(lambda: service.reservation.with_holders(()).write(service.api), "it is released")
    time.sleep(1)
    assert service.reservation.addresses

    for name in "ab":
        service.api.delete(f"{CLAIMS}/{name}")
    until(lambda: service.reservation is None, "it is deleted")


def test_the_holder_is_polled_without_the_right_to_watch_pods(service):
    service.cluster.refuse(403, {"watch"}, "/pods")
    service.add("b")
    service.start_controller()

    service.set_ready("a", ready=False)

    service.until_successor("b")
