"""The life time of a block whose node is shut down, or whose Node object is deleted."""

import contextlib
import random
from collections import Counter
from urllib.parse import parse_qs, urlsplit

import pytest

from dragoman_addresses.controller._dead_nodes import DeadNodes
from dragoman_addresses.controller._watches import Watches
from dragoman_addresses.model.claims import CLAIMS
from dragoman_addresses.model.spec import BLOCKS, POOLS, read_pool
from dragoman_addresses.settings import ControllerSettings
from dragoman_hookspecs import ApiRefused, DragomanError
from dragoman_kit.json_access import text_at
from dragoman_kit.pools import ipset
from dragoman_testkit.bench import context
from plugins.addresses.tests.pool.allocators import join, restart, trim
from tests.objects.addresses import NODES, address_pool, node_object

from .cluster import MemoryCluster, Observed

GRACE = ControllerSettings().grace_seconds
PODS = "/api/v1/pods"
SHOP_CLAIMS = "/apis/resource.k8s.io/v1/namespaces/shop/resourceclaims"
POOL = read_pool(address_pool("lan", "192.0.2.0/28"))


class SelectingCluster(MemoryCluster):
    """Also selects by one field."""

    def list(self, path):
        field, _, value = parse_qs(urlsplit(path).query).get("fieldSelector", ["="])[0].partition("=")
        return [body for body in super().list(path) if text_at(body, *field.split(".")) == value]


class Controller:
    """The part on real informers, with a clock of its own. The test runs its passes."""

    def __init__(self, api, folder):
        self.now, self._api, self._context, self.watches = 0, api, context(folder), None
        self.restart()

    def restart(self, between=lambda: None):
        self.close()
        self.watches = Watches(self._api, self._context.logger)
        self.part = DeadNodes(Observed(self._api, between), self._context, self.watches, GRACE, lambda: self.now)
        for each in self.watches.informers:
            each.start()
            assert each.wait(20)

    def after(self, seconds):
        """Return the blocks that are left."""
        self.part.free_expired()
        self.now += seconds
        self.part.free_expired()
        return self._api.cidrs()

    def close(self):
        for each in self.watches.informers if self.watches else ():
            each.stop()


@pytest.fixture
def api():
    return SelectingCluster()


@pytest.fixture
def controller(api, tmp_path):
    with contextlib.closing(Controller(api, tmp_path)) as made:
        yield made


def claim(name, node, address, status="written"):
    device = {"driver": "net.example.com", "pool": node, "device": "macvlan0"}
    parameters, text = {"addressFrom": {"pool": "lan"}}, f"{ipset.ip(address)}/28"
    config = [{"source": "FromClass", "opaque": {"driver": device["driver"], "parameters": parameters}}]
    data = {"apiVersion": "status.dragoman.dev/v1", "config": parameters, "addresses": {"addresses": [text]}}
    if status == "truncated":
        data = {"apiVersion": data["apiVersion"], "truncated": ["config", "addresses"]}
    allocation = {"devices": {"results": [device | {"request": "net"}], "config": config}}
    entries = [] if status == "not written" else [device | {"data": data}]
    metadata = {"name": name, "namespace": "default"}
    return {"metadata": metadata, "status": {"allocation": allocation, "devices": entries}}


def node_with_blocks(api, name, *cidrs):
    blocks = join(api, name).node
    for cidr in cidrs:
        blocks.create(ipset.parse(cidr))


def test_only_the_blocks_of_a_deleted_node_are_freed_and_only_after_the_grace_period(api, controller):
    node_with_blocks(api, "gone", "192.0.2.2/31", "192.0.2.2/31@blue")
    node_with_blocks(api, "here", "192.0.2.4/31")
    api.put(BLOCKS, {"metadata": {"name": "stable"}, "spec": {"cidr": "192.0.2.6/32", "nodeName": ""}})
    everything = controller.after(10 * GRACE)
    api.delete(f"{NODES}/gone")

    assert (len(everything), controller.after(GRACE - 1)) == (4, everything)
    assert controller.after(1) == {"192.0.2.4/31", "192.0.2.6/32"}


@pytest.mark.parametrize("event", ["the node returns", "the controller restarts"])
def test_the_grace_period_begins_again(api, controller, event):
    node_with_blocks(api, "one", "192.0.2.2/31")
    api.delete(f"{NODES}/one")
    controller.after(GRACE - 1)
    if event == "the node returns":
        api.put(NODES, node_object("one"))
        controller.after(0)
        api.delete(f"{NODES}/one")
    else:
        controller.restart()

    assert (controller.after(GRACE - 1), controller.after(1)) == ({"192.0.2.2/31"}, set())


@pytest.mark.parametrize(("status", "kept"), [("written", 1), ("truncated", 2), ("not written", 2)])
def test_a_claim_keeps_its_block_or_all_of_its_node_if_the_address_is_unknown(api, controller, status, kept):
    node_with_blocks(api, "one", "192.0.2.2/31", "192.0.2.4/31")
    api.put(CLAIMS[0], claim("elsewhere", "two", ipset.number("192.0.2.4"), status))
    api.put(CLAIMS[0], claim("here", "one", ipset.number("192.0.2.3"), status))
    api.delete(f"{NODES}/one")

    assert sorted(controller.after(10 * GRACE)) == ["192.0.2.2/31", "192.0.2.4/31"][:kept]
    api.delete(f"{CLAIMS[0]}/here")
    assert (len(controller.after(GRACE - 1)), controller.after(1)) == (kept, set())


def test_a_node_that_the_cache_does_not_have_yet_keeps_its_blocks(api, controller):
    controller.watches.nodes.stop()
    node_with_blocks(api, "one", "192.0.2.2/31")
    assert controller.after(GRACE) == {"192.0.2.2/31"}


def test_a_controller_that_may_not_list_nodes_frees_nothing(api, tmp_path):
    node_with_blocks(api, "one", "192.0.2.2/31")
    api.delete(f"{NODES}/one")
    api.errors[f"watch {NODES}"] = ApiRefused("forbidden", status=403)
    with contextlib.closing(Controller(api, tmp_path)) as controller:
        assert controller.after(GRACE) == {"192.0.2.2/31"}


@pytest.mark.parametrize(
    ("ready", "tainted", "is_freed"),
    [("Unknown", True, True), ("False", True, True), ("True", True, False), ("Unknown", False, False)],
)
def test_a_node_loses_its_blocks_at_once_if_it_has_the_taint_and_is_not_ready(
    api, controller, ready, tainted, is_freed
):
    node_with_blocks(api, "one", "192.0.2.2/31")
    api.put(NODES, node_object("one", ready, out_of_service=tainted))
    expected = set() if is_freed else {"192.0.2.2/31"}
    assert controller.after(0) == expected
    assert controller.after(10 * GRACE) == expected


def shut_down(api, name):
    api.put(NODES, node_object(name, "Unknown", out_of_service=True))


@pytest.mark.parametrize("tainted", [True, False])
def test_a_node_that_is_back_keeps_its_blocks_although_the_cache_has_it_as_shut_down(api, controller, tainted):
    node_with_blocks(api, "one", "192.0.2.2/31")
    shut_down(api, "one")
    controller.watches.nodes.stop()
    api.put(NODES, node_object("one", "True", out_of_service=tainted))
    assert controller.after(GRACE) == {"192.0.2.2/31"}


@pytest.mark.parametrize(
    ("its_claim", "phase", "kept"),
    [("not in the cache", "Running", 1), ("deallocated", "Running", 2), ("gone", "Pending", 2), ("gone", "Failed", 0)],
)
def test_a_pod_that_the_node_would_start_again_keeps_its_address(api, controller, its_claim, phase, kept):
    node_with_blocks(api, "one", "192.0.2.2/31", "192.0.2.4/31")
    status = {"phase": phase, "resourceClaimStatuses": [{"name": "net", "resourceClaimName": "db-net"}]}
    api.put(PODS, {"metadata": {"name": "db", "namespace": "shop"}, "spec": {"nodeName": "one"}, "status": status})
    api.put(PODS, {"metadata": {"name": "agent", "namespace": "dragoman"}, "spec": {"nodeName": "one"}})
    body = claim("db-net", "one", ipset.number("192.0.2.3"))
    if its_claim != "gone":
        api.put(SHOP_CLAIMS, body | {"status": {}} if its_claim == "deallocated" else body)
    shut_down(api, "one")

    assert sorted(controller.after(GRACE)) == ["192.0.2.2/31", "192.0.2.4/31"][:kept]
    api.delete(f"{PODS}/db")
    assert controller.after(0) == set()


EARLIER, LATER = "2030-01-01T10:00:00Z", "2030-01-01T10:07:00Z"
FENCED = ("Unknown", EARLIER, True)
LIFTED = ("Unknown", EARLIER, False)


def change_node(api, *states):
    """Take node one through states of ready, heartbeat and taint. It keeps its UID."""
    for ready, heartbeat, tainted in states:
        body = node_object("one", ready, out_of_service=tainted, heartbeat=heartbeat)
        api.update(f"{NODES}/one", body | {"metadata": api.get(f"{NODES}/one")["metadata"]})


HISTORIES = {
    "lifted": ([FENCED, LIFTED], True),
    "fenced before it was missed": ([("True", EARLIER, True), FENCED, LIFTED], True),
    "fenced while not ready, silent since": ([("False", EARLIER, True), ("False", EARLIER, False), LIFTED], True),
    "fenced twice": (
        [FENCED, LIFTED, ("True", LATER, False), ("Unknown", LATER, True), ("Unknown", LATER, False)],
        True,
    ),
    "never fenced": ([LIFTED], False),
    "tainted only while ready": ([("True", EARLIER, True), ("True", EARLIER, False), LIFTED], False),
    "its kubelet may be alive": ([("False", EARLIER, True), ("False", EARLIER, False)], False),
    "booting": ([FENCED, LIFTED, ("False", LATER, False)], False),
    "back, then cut off": ([FENCED, LIFTED, ("True", LATER, False), ("Unknown", LATER, False)], False),
    "back unseen, then cut off": ([FENCED, ("Unknown", LATER, False)], False),
    "back with the taint, then cut off": (
        [FENCED, ("True", LATER, True), ("Unknown", LATER, True), ("Unknown", LATER, False)],
        False,
    ),
    "booted with the taint, then cut off": ([FENCED, ("False", LATER, True), ("Unknown", LATER, False)], False),
    "back with a clock that stands still": ([FENCED, LIFTED, ("True", EARLIER, False), LIFTED], False),
}


@pytest.mark.parametrize(("history", "is_freed"), HISTORIES.values(), ids=HISTORIES)
def test_after_the_taint_is_lifted_a_node_counts_as_shut_down_until_it_reports(api, controller, history, is_freed):
    node_with_blocks(api, "one", "192.0.2.2/31")
    change_node(api, *history)
    assert controller.after(GRACE) == (set() if is_freed else {"192.0.2.2/31"})


@pytest.mark.parametrize("event", ["it has reported", "it was recreated", "the controller restarts"])
def test_a_lifted_taint_frees_nothing_unless_a_fresh_read_shows_the_remembered_node(api, controller, event):
    node_with_blocks(api, "one", "192.0.2.2/31")
    change_node(api, FENCED, LIFTED)
    controller.watches.nodes.stop()
    if event == "it has reported":
        change_node(api, ("Unknown", LATER, False))
    elif event == "it was recreated":
        api.put(NODES, node_object("one", "Unknown", heartbeat=EARLIER))
    else:
        controller.restart()

    assert controller.after(GRACE) == {"192.0.2.2/31"}


def test_a_pod_keeps_its_address_after_the_taint_is_lifted_too(api, controller):
    node_with_blocks(api, "one", "192.0.2.2/31")
    spec = {"nodeName": "one", "resourceClaims": [{"name": "net", "resourceClaimName": "db-net"}]}
    api.put(PODS, {"metadata": {"name": "db", "namespace": "shop"}, "spec": spec})
    api.put(SHOP_CLAIMS, claim("db-net", "one", ipset.number("192.0.2.3")))
    change_node(api, FENCED, LIFTED)

    assert controller.after(GRACE) == {"192.0.2.2/31"}
    api.delete(f"{PODS}/db")
    assert controller.after(0) == set()


OWN, NEXT_RANGE, OTHER_NETWORK, NO_POOL = "192.0.2.2/31", "192.0.2.8/31", "192.0.2.2/31@blue", "203.0.113.2/31"


def node_with_a_pod_that_never_started(api):
    """The pod's claim names the pool lan."""
    api.put(POOLS, address_pool("lan", {"cidr": "192.0.2.0/28", "end": "192.0.2.7"}))
    api.put(POOLS, address_pool("next", {"cidr": "192.0.2.0/28", "start": "192.0.2.8"}))
    api.put(POOLS, address_pool("blue", "192.0.2.0/28", network="blue"))
    node_with_blocks(api, "one", OWN, NEXT_RANGE, OTHER_NETWORK, NO_POOL)
    spec = {"nodeName": "one", "resourceClaims": [{"name": "net", "resourceClaimName": "probe"}]}
    api.put(PODS, {"metadata": {"name": "probe", "namespace": "shop"}, "spec": spec})
    api.put(SHOP_CLAIMS, claim("probe", "one", 0, "not written"))
    shut_down(api, "one")


@pytest.mark.parametrize("is_cached", [True, False])
def test_a_pod_that_never_started_keeps_the_blocks_of_its_pool_and_of_no_pool(api, controller, is_cached):
    node_with_a_pod_that_never_started(api)
    if is_cached:
        api.put(CLAIMS[0], api.get(f"{SHOP_CLAIMS}/probe"))
    assert controller.after(0) == {OWN, NO_POOL}


def test_a_pod_that_never_started_keeps_a_block_that_its_pool_shares_with_another(api, controller):
    node_with_a_pod_that_never_started(api)
    controller.watches.pools.stop()
    api.put(POOLS, address_pool("lan", {"cidr": "192.0.2.0/28", "end": "192.0.2.8"}, allowOverlap=True))
    assert controller.after(0) == {OWN, NEXT_RANGE, NO_POOL}


def test_a_pod_that_never_started_keeps_all_blocks_if_its_pool_is_gone(api, controller):
    node_with_a_pod_that_never_started(api)
    api.delete(f"{POOLS}/lan")
    assert controller.after(GRACE) == {OWN, NEXT_RANGE, OTHER_NETWORK, NO_POOL}


@pytest.mark.parametrize("requested", [None, {4: ipset.number("192.0.2.5")}])
@pytest.mark.parametrize("has_rebooted", [True, False])
def test_a_node_that_returns_assigns_nothing_from_a_block_that_it_has_lost(api, controller, has_rebooted, requested):
    pool = read_pool(address_pool("lan", {"cidr": "192.0.2.0/28", "start": "192.0.2.5", "end": "192.0.2.5"}))
    lost = join(api, "one", clock=lambda: controller.now)
    address = lost.assign("old", pool)
    shut_down(api, "one")
    controller.after(60)
    assert join(api, "two").assign("replacement", pool) == address

    # Without a reboot, its watch has not shown the loss yet.
    returned = restart(api, "one", lost.leases) if has_rebooted else lost
    returned.protect()
    returned.release("old")
    with pytest.raises(DragomanError, match=r"exhausted|in use on node two"):
        returned.assign("new", pool, requested)


class Simulation:
    """Nodes, their Node objects and claims, and the controller act in any order, also in the middle of a request.

    A pod whose claim was garbage-collected is assumed to end within the grace period.
    """

    def __init__(self, api, controller, seed):
        self.api, self.controller, self.dice = api, controller, random.Random(seed)
        self.busy, self.missing, self.collected = set(), set(), set()
        self.nodes = {name: join(api, name, between=self.between) for name in "abc"}
        self.off = set()
        self.pods = {}
        controller.restart(self.between)

    def between(self):
        if self.dice.random() < 0.03:
            raise DragomanError("the connection broke")
        if self.dice.random() < 0.15:
            self.act()

    def act(self, name=None):
        name = name or self.dice.choice([*self.nodes, "controller"])
        if name not in self.busy:
            self.busy.add(name)
            of_node = [self.start] * 4 + [self.stop, self.trim, self.lose_state, self.delete_or_register, self.collect]
            with contextlib.suppress(DragomanError):
                self.wait() if name == "controller" else self.dice.choice(of_node)(name)
            self.busy.remove(name)
            assert set(Counter(self.pods.values()).values()) <= {1}

    def start(self, node):
        if node not in self.missing:
            pod = f"{node}{self.dice.random()}"
            (self.pods[pod],) = self.nodes[node].assign(pod, POOL)
            status = self.dice.choice(["written", "truncated", "not written"])
            self.api.put(CLAIMS[0], claim(pod, node, self.pods[pod], status))

    def of(self, node):
        return [pod for pod in self.pods if pod.startswith(node)]

    def stop(self, node, count=1):
        for pod in self.of(node)[:count]:
            del self.pods[pod]
            self.nodes[node].release(pod)
            self.api.delete(f"{CLAIMS[0]}/{pod}")

    def trim(self, node):
        trim(self.nodes[node], 0, self.dice.choice([None, POOL.usable[4]]))

    def lose_state(self, node):
        self.nodes[node] = restart(self.api, node, {}, self.between, unrecorded=lambda: self.in_kernel(node))

    def in_kernel(self, node):
        return [str(ipset.ip(self.pods[pod])) for pod in self.of(node)]

    def delete_or_register(self, node):
        if "controller" in self.busy and node in self.missing:
            return  # no node registers and starts a pod between two of the controller's requests
        if node in self.missing:
            self.api.put(NODES, node_object(node))
            self.lose_state(node)  # a new agent, which lists its blocks
            self.missing.remove(node)
            self.off.discard(node)
            self.act("controller")  # it looks within a second of each change
        elif self.dice.random() < 0.5:
            shut_down(self.api, node)
            self.missing.add(node)
            self.off.add(node)
        else:
            self.api.delete(f"{NODES}/{node}")
            self.missing.add(node)

    def collect(self, node):
        if node in self.off:
            self.stop(node, len(self.pods))
        elif node in self.missing:
            self.collected.add(node)
            for pod in self.of(node):
                self.api.delete(f"{CLAIMS[0]}/{pod}")

    def wait(self):
        while self.collected:
            self.stop(self.collected.pop(), len(self.pods))
        if self.dice.random() < 0.2:
            self.controller.restart(self.between)
        self.controller.after(self.dice.choice([GRACE / 2, GRACE]))


@pytest.mark.parametrize("seed", range(5))
def test_no_address_is_doubled_and_no_block_is_left_when_nodes_die_and_lose_their_state(api, controller, seed):
    simulation = Simulation(api, controller, seed)
    for _ in range(150):
        simulation.act()

    controller.restart()
    for node in simulation.nodes:
        simulation.stop(node, len(simulation.pods))
        if node not in simulation.missing:
            trim(restart(api, node, {}), 0)
    assert controller.after(GRACE) == set()
