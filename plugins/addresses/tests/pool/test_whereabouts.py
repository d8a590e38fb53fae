"""A pool that shares its range with whereabouts. Its reservations are in the integration tests."""

import copy
import ipaddress
import itertools
from functools import partial

import pytest

from dragoman_addresses.model.spec import read_pool
from dragoman_addresses.model.whereabouts._records import Whereabouts
from dragoman_addresses.pool.blocks.allocator import NodeAllocator
from dragoman_hookspecs import ApiRefused, DeviceError
from dragoman_kit.pools import ipset
from tests.objects.addresses import address_pool

from .cluster import node_blocks

SUBNET, NAME = "192.0.2.0/29", "192.0.2.0-29"
POD = {"id": "0123abcd", "podref": "shop/web", "ifname": "net1"}
OURS = {"id": "dragoman/net.example.com/node-1", "podref": ""}


class IpPools:
    """An API server with only IPPools. ``before_write`` runs once, between a node's read and its write."""

    def __init__(self):
        self.objects, self.lists, self.status, self.before_write = {}, 0, None, None
        self._versions = itertools.count()

    def put(self, name, subnet, allocations, namespace="kube-system"):
        metadata = {"name": name, "namespace": namespace, "uid": name, "resourceVersion": str(next(self._versions))}
        self.objects[name] = {"metadata": metadata, "spec": {"range": subnet, "allocations": allocations}}

    def allocations(self, name=NAME):
        return self.objects[name]["spec"]["allocations"]

    def list(self, path):
        self._serve(path)
        self.lists += 1
        if self.status:
            raise ApiRefused("refused", status=self.status)
        return copy.deepcopy(list(self.objects.values()))

    def create(self, path, body):
        self._serve(path)
        assert "uid" not in body["metadata"]
        self._write(path, body)

    def update(self, path, body):
        assert (path.rpartition("/")[2], "uid" in body["metadata"]) == (body["metadata"]["name"], True)
        self._write(path, body)

    def _serve(self, path):
        if not path.partition("?")[0].endswith("/ippools"):
            raise ApiRefused("not served", status=404)

    def _write(self, path, body):
        interference, self.before_write = self.before_write, None
        if interference:
            interference()
        metadata, spec = body["metadata"], body["spec"]
        stored = self.objects.get(metadata["name"], {"metadata": {}})["metadata"]
        if stored.get("resourceVersion") != metadata.get("resourceVersion"):
            raise ApiRefused("conflict", status=409)
        self.put(metadata["name"], spec["range"], spec["allocations"], path.split("/")[5])


class Node:
    def __init__(self, api, ip_pools):
        self.now = 0
        self.allocator = NodeAllocator(node_blocks(api, "node-1"), {}, lambda: self.now)
        self.restart = lambda: Whereabouts(ip_pools, "node-1", "net.example.com", lambda: self.now)
        self.shared = self.restart()

    def assign(self, lease, pool):
        return [str(ipset.ip(each)) for each in self.shared.assign(pool, partial(self.allocator.assign, lease))]

    def update(self, *pools):
        return [each.message for each in self.shared.update(pools, self.allocator.used)]


@pytest.fixture
def ip_pools():
    return IpPools()


@pytest.fixture
def node(api, ip_pools):
    return Node(api, ip_pools)


def pool(*ranges, **spec):
    return read_pool(address_pool("lan", *(ranges or [SUBNET]), **{"whereabouts": {}} | spec))


def only(address):
    return {"cidr": SUBNET, "start": address, "end": address}


def all_but(*offsets):
    return {str(each): POD for each in range(1, 7) if each not in offsets}


def test_a_node_skips_the_addresses_of_whereabouts_and_records_its_own(node, ip_pools):
    ip_pools.put(NAME, SUBNET, all_but(4))
    assert node.assign("a", pool()) == ["192.0.2.4"]
    assert ip_pools.allocations() == all_but(4) | {"4": OURS}
    with pytest.raises(DeviceError, match="exhausted"):
        node.assign("b", pool())


@pytest.mark.parametrize("exists", [True, False])
def test_an_address_that_whereabouts_takes_at_the_same_moment_is_given_up(node, ip_pools, exists):
    if exists:
        ip_pools.put(NAME, SUBNET, {})

    def take_all_but_another():
        [[chosen]] = node.allocator.leases.values()
        free.append(chosen % 8 % 6 + 1)
        ip_pools.put(NAME, SUBNET, all_but(free[0]))

    free, ip_pools.before_write = [], take_all_but_another
    assert node.assign("a", pool()) == [f"192.0.2.{free[0]}"]
    assert ip_pools.allocations() == all_but(free[0]) | {str(free[0]): OURS}


def test_missing_objects_are_created_under_the_names_that_whereabouts_looks_for(node, ip_pools):
    ip_pools.put("198.51.100.0-24", "198.51.100.0/24", {}, namespace="openshift-multus")
    dual = pool(SUBNET, "2001:db8::/120", network="blue", whereabouts={"networkName": "blue.net"})
    four, six = map(ipaddress.ip_address, node.assign("a", dual))
    assert ip_pools.allocations("blue.net-192.0.2.0-29") == {str(four.packed[-1]): OURS}
    assert ip_pools.allocations("blue.net-2001-db8---120") == {str(six.packed[-1]): OURS}
    assert {each["metadata"]["namespace"] for each in ip_pools.objects.values()} == {"openshift-multus"}


@pytest.mark.parametrize(
    ("network", "name", "subnet", "shared"),
    [
        ("", "192.0.2.0-24", "192.0.2.0/24", True),
        ("", "worker-1-192.0.2.0-30", "192.0.2.0/30", True),
        ("", "blue-192.0.2.0-29", SUBNET, False),
        ("blue", "blue-192.0.2.0-29", SUBNET, True),
        ("blue", "blue-worker-1-192.0.2.0-30", "192.0.2.0/30", True),
        ("blue", "blue-2-192.0.2.0-29", SUBNET, False),
        ("blue", "192.0.2.0-24", "192.0.2.0/24", False),
        ("", "broken", "no subnet", False),
        ("", "192.0.2.1-24", "192.0.2.1/24", True),
        ("", "198.51.100.0-24", "198.51.100.0/24", False),
        ("blue", "red-worker-1-192.0.2.0-30", "192.0.2.0/30", False),
    ],
)
def test_overlapping_ranges_and_node_slices_count_on_the_same_network(node, ip_pools, network, name, subnet, shared):
    ip_pools.put(name, subnet, {"1": POD})
    two = pool({"cidr": SUBNET, "start": "192.0.2.1", "end": "192.0.2.2"}, whereabouts={"networkName": network})
    first = node.assign("a", two)
    if shared:
        assert (first, ip_pools.allocations(name)) == (["192.0.2.2"], {"1": POD, "2": OURS})
    else:
        assert sorted(first + node.assign("b", two)) == ["192.0.2.1", "192.0.2.2"]
        assert ip_pools.allocations(name) == {"1": POD}


def test_an_entry_ends_with_its_lease_also_after_a_restart(node, ip_pools):
    others = {"1": POD, "2": {"id": "dragoman/net.example.com/node-2", "podref": ""}}
    ip_pools.put(NAME, SUBNET, others)
    for lease, address in (("a", "192.0.2.3"), ("b", "192.0.2.4")):
        node.assign(lease, pool(only(address)))
    node.allocator.release("a")
    node.update()
    assert ip_pools.allocations() == others | {"4": OURS}
    node.allocator.release("b")
    node.shared = node.restart()
    node.update(pool())
    assert ip_pools.allocations() == others
    lists = ip_pools.lists
    node.update(pool())
    assert ip_pools.lists == lists


def test_addresses_from_before_the_sharing_are_recorded_or_reported(node, ip_pools):
    for lease, address in (("a", "192.0.2.3"), ("b", "192.0.2.4")):
        node.assign(lease, pool(only(address), whereabouts=None))
    assert ip_pools.lists == 0
    node.update(pool("198.51.100.0/24"))
    ip_pools.put(NAME, SUBNET, {"4": POD})
    assert node.update(pool()) == ["address 192.0.2.4 is in use here, and whereabouts has assigned it too"]
    assert ip_pools.allocations() == {"3": OURS, "4": POD}


def test_without_whereabouts_a_node_asks_once_a_minute(node, ip_pools):
    ip_pools.status = 404
    for lease, node.now in (("a", 0), ("b", 59), ("c", 60)):
        node.assign(lease, pool())
    assert (len(node.allocator.leases), ip_pools.lists) == (3, 2)


def test_a_node_that_may_not_read_them_assigns_nothing(node, ip_pools):
    ip_pools.status = 403
    with pytest.raises(DeviceError, match="allow the agent to list ippools"):
        node.assign("a", pool())
    assert not node.allocator.leases


def test_a_node_slice_with_the_same_subnet_does_not_stand_in_for_the_ranges_own_object(node, ip_pools):
    ip_pools.put(f"worker-1-{NAME}", SUBNET, {})
    node.assign("a", pool(only("192.0.2.3")))
    assert ip_pools.allocations() == {"3": OURS}


def test_a_missing_object_is_created_in_the_namespace_that_the_pool_names(node, ip_pools):
    ip_pools.put("198.51.100.0-24", "198.51.100.0/24", {}, namespace="other")
    node.assign("a", pool(whereabouts={"namespace": "ipam"}))
    assert ip_pools.objects[NAME]["metadata"]["namespace"] == "ipam"


def test_an_object_for_another_range_of_the_network_is_left_alone(node, ip_pools):
    ip_pools.put("198.51.100.0-24", "198.51.100.0/24", {"1": POD})
    before = copy.deepcopy(ip_pools.objects["198.51.100.0-24"])
    node.assign("a", pool())
    assert ip_pools.objects["198.51.100.0-24"] == before


@pytest.mark.parametrize(("address", "offsets"), [("7fff:ffff:ffff:ffff", [str(2**63 - 1)]), ("8000:0:0:0", [])])
def test_an_address_beyond_the_reach_of_whereabouts_is_not_recorded(node, ip_pools, address, offsets):
    ip_pools.put("2001-db8---64", "2001:db8::/64", {})
    node.assign("a", pool({"cidr": "2001:db8::/64"} | dict.fromkeys(("start", "end"), f"2001:db8:0:0:{address}")))
    assert list(ip_pools.allocations("2001-db8---64")) == offsets


def test_a_refused_write_is_an_error_and_is_not_repeated(node, ip_pools):
    def refuse():
        raise ApiRefused("refused", status=422)

    ip_pools.before_write = refuse
    with pytest.raises(DeviceError, match=f"cannot write IPPool {NAME}"):
        node.assign("a", pool())
    assert (ip_pools.lists, node.shared.has_entries) == (1, True)


def test_an_entry_whose_removal_met_a_conflict_is_removed_in_the_next_pass(node, ip_pools):
    node.assign("a", pool(only("192.0.2.3")))
    node.allocator.release("a")
    ip_pools.before_write = lambda: ip_pools.put(NAME, SUBNET, {"1": POD, "3": OURS})
    node.update()
    assert ip_pools.allocations() == {"1": POD, "3": OURS}
    node.update()
    assert (ip_pools.allocations(), node.shared.has_entries) == ({"1": POD}, False)


def test_an_entry_outlives_its_pool_until_its_lease_ends(node, ip_pools):
    node.assign("a", pool(only("192.0.2.3")))
    node.update()
    assert ip_pools.allocations() == {"3": OURS}
    node.allocator.release("a")
    node.update()
    assert ip_pools.allocations() == {}


def test_an_entry_stays_if_its_address_is_confirmed_to_be_in_use_after_all(node, ip_pools):
    node.assign("a", pool(only("192.0.2.3")))
    node.shared.update([pool()], used=lambda _: set(), confirmed=lambda: {ipset.number("192.0.2.3")})
    assert ip_pools.allocations() == {"3": OURS}


def test_an_object_that_was_deleted_is_created_again_with_the_addresses_in_use(node, ip_pools):
    node.assign("a", pool(only("192.0.2.3"), whereabouts=None))
    node.assign("b", pool("198.51.100.0/24", whereabouts=None))
    node.update(pool())
    assert {name: ip_pools.allocations(name) for name in ip_pools.objects} == {NAME: {"3": OURS}}


@pytest.mark.parametrize(("status", "found"), [(403, True), (404, False)])
def test_the_entries_of_an_earlier_run_are_sought_again_once_the_right_is_granted(node, ip_pools, status, found):
    ip_pools.put(NAME, SUBNET, {"3": OURS})
    ip_pools.status = status
    assert not node.shared.find_entries()
    ip_pools.status = None
    assert node.shared.find_entries() is found


def test_a_node_without_shared_pools_asks_once_and_one_whose_whereabouts_was_removed_stops(node, ip_pools):
    node.update()
    node.update()
    assert ip_pools.lists == 1
    node.assign("a", pool())
    ip_pools.status = 404
    node.update(pool())
    assert not node.shared.has_entries
