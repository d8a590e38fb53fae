"""The controller names the successor of a holder that has failed. The tests play the agents and the kubelets."""

import time

import pytest

from dragoman_addresses.controller._failover import reconciler, rules
from dragoman_addresses.model import _failover
from dragoman_addresses.model._reservations import FIXED, Holder, Owner, new_reservation, read_reservation
from dragoman_addresses.model.spec import POOLS
from dragoman_hookspecs import ApiRefused
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.pools import ipset
from tests.objects.addresses import NODES, address_pool, claim, node_object

from .world import CLAIMS, PODS, Filtered, until

ADDRESS = "203.0.113.53"
ITEM = {"namespace": "shop", "podLabels": {"app": "dns"}, "addresses": [ADDRESS]}


class Service:
    """The pods of one fixed address, each named after its node. The pod ``a`` is the first holder."""

    def __init__(self, world):
        self.api, self.cluster, self.uids = world.api, Filtered(world.api), {}
        self._world = world
        pool = address_pool("lan", "203.0.113.0/24")
        self.api.create(POOLS, pool | {"spec": pool["spec"] | {"fixed": [ITEM]}})
        self.set_seconds(1)
        self._blank = new_reservation("dns", "lan", "shop", Owner(kind=FIXED, name=ADDRESS), device="")
        self.add("a", "active")
        self._blank.write(self.api).with_addresses((ipset.number(ADDRESS),)).write(self.api)
        self.take("a")

    def start_controller(self):
        """Start one that has no memory, and return once it has seen the reservation."""
        self._world.stop_controllers()
        self._world.controller(cluster=self.cluster, metrics=self._set_metrics)
        until(lambda: _failover.read(self.reservation) is not None, "the holder is told")

    def _set_metrics(self, metrics):
        self.metrics = metrics

    def freeze_cache(self, collection, name):
        """Keep the changes and the deletion of one object from the controller's watches."""

        def watch(path, handle, stopped):
            def without_changes(type_, body):
                is_change = type_ in ("MODIFIED", "DELETED")
                if not (is_change and collection in path and body["metadata"]["name"] == name):
                    handle(type_, body)

            self.api.watch(path, without_changes, stopped)

        self.cluster.watch = watch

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

    def report(self, name, role, *, carrier=True, holder=None):
        status = claim(name, f"{ADDRESS}/24", pool="lan", node=name)["status"]
        data = status["devices"][0]["data"]
        data["addresses"]["role"] = role
        data["addresses"]["state"] |= {"reservation": "dns", "reservationSpec": self._blank.body["spec"]}
        data["attachment"] |= {"podUID": self.uids[name], "lacksCarrier": not carrier, "holder": holder}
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
    monkeypatch.setattr(reconciler, "_RETRY_SECONDS", 0.05)
    return Service(world)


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
    assert (service.holder, service.successor) == ("b", "")
    message = f"the fixed address {ADDRESS} is to move to pod b on node b, because pod a is not ready"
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


def test_the_holder_of_a_node_that_is_deleted_is_removed(service):
    service.add("b")
    service.start_controller()
    time.sleep(0.5)  # Otherwise the pass that follows the mark could notice the deletion.

    service.api.delete(f"{NODES}/a")

    service.until_successor("b")
    assert service.holder == ""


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


@pytest.mark.parametrize("stale", ["pods/a", "pods/b", "resourceclaims/a", "resourceclaims/b", "nodes/a", "nodes/b"])
def test_nothing_moves_on_what_only_a_stale_cache_shows(service, stale):
    service.freeze_cache(*stale.split("/"))
    service.set_seconds(3600)
    service.add("b")
    if stale == "resourceclaims/a":
        service.report("a", "unconfirmed", carrier=False)
    elif stale == "nodes/a":
        service.set_node("a", "False")
    else:
        service.set_ready("a", ready=False)
    service.start_controller()
    {
        "resourceclaims/a": lambda: service.report("a", "active"),
        "nodes/a": lambda: service.set_node("a", "True"),
        "pods/a": lambda: service.set_ready("a", ready=True),
        "pods/b": lambda: service.set_ready("b", ready=False),
        "resourceclaims/b": lambda: service.report("b", "standby", carrier=False),
        "nodes/b": lambda: service.set_node("b", "False"),
    }[stale]()

    service.set_seconds(1)

    until(lambda: service.successor or service.cluster.count("get", f"{PODS}/b") >= 2, "it has decided")
    assert (service.successor, service.events("AddressFailover")) == ("", [])


@pytest.mark.parametrize("collection", [PODS, NODES], ids=["pod", "node"])
def test_a_standby_that_only_a_stale_cache_still_has_is_not_named(service, collection):
    service.freeze_cache(collection, "b")
    service.set_seconds(3600)
    service.add("b")
    service.set_ready("a", ready=False)
    service.start_controller()
    service.api.delete(f"{collection}/b")

    service.set_seconds(1)

    until(lambda: service.successor or service.cluster.count("get", f"{PODS}/b") >= 2, "it has decided")
    assert (service.successor, service.events("AddressFailover")) == ("", [])


def test_a_report_of_silence_in_a_claim_releases_the_address(service):
    service.set_seconds(3600)
    service.add("b")
    service.start_controller()
    assert _failover.askers(service.reservation) == (service.uids["b"],)

    service.report("b", "standby", holder={"nonce": service.reservation.body["spec"]["nonce"], "answers": False})

    service.until_successor("b")
    assert service.holder == ""
    assert "does not answer on the wire" in until(lambda: service.events("AddressFailover"), "there is an event")[0][1]


def test_unready_standbys_are_reported_and_watched_instead_of_polled(service):
    service.add("b", ready=False)
    service.add("c", ready=False)
    service.report("c", "standby", carrier=False)
    service.set_ready("a", ready=False)
    service.start_controller()

    ((pod, message),) = until(lambda: service.events("AddressFailoverBlocked"), "there is an event")
    assert (pod, "stays with pod a, which is not ready, because no standby is ready" in message) == ("a", True)
    assert f'dragoman_fixed_address_standbys{{address="{ADDRESS}",pool="lan"}} 1.0' in service.metrics()
    assert [service.cluster.count(verb, path) for verb, path in (("get", f"{PODS}/b"), ("watch", PODS))] == [0, 1]

    service.set_ready("b", ready=True)
    service.until_successor("b")


def test_without_the_field_an_unready_holder_is_marked_for_one_move(service, monkeypatch):
    monkeypatch.setattr(rules, "UNREADY_SECONDS", 0)
    service.set_seconds(0)
    service.add("b")
    service.set_ready("a", ready=False)

    service.start_controller()

    assert (service.holder, service.successor, _failover.fails_over(service.reservation)) == ("a", "b", False)


def test_a_successor_is_replaced_if_it_vanishes_and_withdrawn_if_the_holder_recovers(service, monkeypatch):
    monkeypatch.setattr(rules, "UNREADY_SECONDS", 0)
    service.set_seconds(0)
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


def test_a_controller_that_may_not_list_nodes_does_not_take_them_for_gone(service, monkeypatch):
    monkeypatch.setattr(rules, "UNREADY_SECONDS", 0)
    service.cluster.refuse(403, ["list", "watch", "get"], NODES)
    service.set_seconds(0)
    service.add("b")
    service.set_ready("a", ready=False)

    service.start_controller()

    assert (service.holder, service.successor) == ("a", "b")
