"""Which addresses the controller counts as duplicates, and which it keeps out of a pool."""

import pytest

from dragoman_addresses.controller.status import Counts, Occupancy, pool_status
from dragoman_addresses.model._conflicts import Conflicts, duplicate_macs, problems
from dragoman_addresses.model.claims import unreported_nodes, usages
from dragoman_addresses.model.spec import Pool, RefusedPool, read_pool, read_pools
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from tests.objects.addresses import address_pool, claim

IP = "192.0.2.5"


def static(pod, **where):
    return claim(pod, where.pop("address", f"{IP}/24"), **where)


def pooled(pod, **where):
    return static(pod, pool="lan", **where)


def conflicts(*claims, nodes=()):
    return Conflicts([usage for each in claims for usage in usages(each)], dict.fromkeys(nodes, (ipset.number(IP),)))


ONE, TWO = {"node": "a", "parent": "eth1"}, {"node": "b", "parent": "ens7"}
BYSTANDER = {"address": "192.0.2.6/24", **TWO}
WEB = {"ipamClaim": {"name": "web"}}
BLUE, RED = ({"pool": name, "network": name, "reportAs": {"name": f"default/{name}"}} for name in ("blue", "red"))


def tagged(body):
    body["status"]["devices"].append({"data": {"apiVersion": "status.dragoman.dev/v1", "manager": "nodeTag"}})
    return body


DUPLICATES = {
    "two networks on one link": [pooled("x", network="blue"), pooled("y", network="red")],
    "two networks that share a link elsewhere": [
        pooled("x", network="blue"),
        pooled("y", network="red", node="b"),
        pooled("z", network="red", address="192.0.2.6/24"),
    ],
    "two definitions on two nodes": [static("x", **BLUE), static("y", node="b", **RED)],
    "other IPAMClaims": [pooled("x", **WEB), pooled("y", ipamClaim={"name": "db"})],
    "an IPAMClaim's and a plain one": [pooled("x", **WEB), pooled("y")],
    "IPAMClaims of two namespaces": [pooled("x", **WEB), pooled("y", namespace="other", **WEB)],
    "static beside an IPAMClaim": [static("x", **WEB), static("y", **WEB)],
    "static, other spelling": [static("x", address="2001:db8::1/64"), static("y", address="2001:DB8:0::1/48")],
    "static, same link on two nodes": [static("x", vlan=5), static("y", vlan=5, node="b")],
    "static on one bridge": [static("x", manager="bridge"), static("y", manager="bridge")],
    "pooled": [pooled("x", network="blue", **ONE), pooled("y", network="blue", **TWO)],
    "pooled and static, other link names": [pooled("x", **ONE), static("y", **TWO)],
    "named network and static": [pooled("x", network="blue", vlan=5, **ONE), static("y", **TWO)],
    "pooled and DHCP": [pooled("x", **ONE), static("y", dhcp=True, **TWO)],
}
NO_DUPLICATES = {
    "other address": [static("x"), static("y", address="192.0.2.6/24")],
    "a migration": [pooled("x", **WEB, **ONE), pooled("y", **WEB, **TWO)],
    "other VLAN": [static("x", vlan=5), static("y", vlan=6)],
    "other parent": [static("x"), static("y", parent="eth2")],
    "bridges of two nodes": [static("x", manager="bridge"), static("y", manager="bridge", node="b")],
    "links that lead nowhere": [pooled("x"), static("y", parent=None), static("z", parent=None)],
    "link-local": [static("x", address="fe80::1/64", dhcp=True), static("y", address="fe80::1/64", dhcp=True)],
    "no pod has it": [static("x"), static("y", attached=False)],
    "other networks": [pooled("x", network="blue"), pooled("y", network="red", node="b"), pooled("z", parent="eth2")],
    "definitions on two VLANs": [static("x", vlan=5, **BLUE), static("y", vlan=6, **RED)],
    "definitions for some nodes": [tagged(static("x", **BLUE)), tagged(static("y", node="b", **RED))],
    "definitions on bridges": [static("x", manager="bridge", **BLUE), static("y", manager="bridge", node="b", **RED)],
    "pooled and static on another VLAN": [pooled("x", vlan=5, **ONE), static("y", vlan=6, **TWO)],
    "static on another link of the node": [pooled("x", network="blue"), static("y", parent="eth2")],
    "static on a link to another network": [
        pooled("x", network="blue", **ONE),
        static("y", **TWO),
        pooled("z", network="red", **BYSTANDER),
    ],
}


@pytest.mark.parametrize("claims", DUPLICATES.values(), ids=DUPLICATES)
def test_both_pods_of_a_duplicate_are_found(claims):
    assert {(each.usage.pod, each.other.pod) for each in conflicts(*claims).duplicates()} == {("x", "y"), ("y", "x")}


@pytest.mark.parametrize("claims", NO_DUPLICATES.values(), ids=NO_DUPLICATES)
def test_no_duplicate(claims):
    assert list(conflicts(*claims).duplicates()) == []


MAC = "02:00:00:00:00:50"
OTHER = {"address": "198.51.100.5/24", "network": "red"}
MAC_TWICE = {
    "on one link of two nodes": ({}, OTHER | {"node": "b"}, True),
    "on one bridge": ({"manager": "bridge"}, OTHER | {"manager": "bridge"}, True),
    "a bridge's port and its macvlan": ({"manager": "bridge"}, OTHER, True),
    "on the bridges of two nodes": ({"manager": "bridge"}, OTHER | {"manager": "bridge", "node": "b"}, False),
    "on two VLANs": ({"vlan": 5}, OTHER | {"vlan": 6}, False),
    "on two parents": ({}, OTHER | {"parent": "eth2"}, False),
    "no pod has it": ({}, OTHER | {"attached": False}, False),
    "the parameter mac goes first": ({}, OTHER | {"mac": "02:00:00:00:00:51"}, False),
    "a migration": (WEB, WEB | {"node": "b"}, False),
    "the IP address is reported already": ({}, {"node": "b"}, False),
}


@pytest.mark.parametrize(("first", "second", "is_reported"), MAC_TWICE.values(), ids=MAC_TWICE)
def test_a_fixed_mac_that_two_pods_have_on_one_wire_is_one_problem(first, second, is_reported):
    claims = pooled("x", fixed_mac=MAC, **first), pooled("y", fixed_mac=MAC, **second)
    reported = problems(duplicate_macs(usage for each in claims for usage in usages(each)))
    messages = [(MAC in each.message, "default/x" in each.message, "default/y" in each.message) for each in reported]
    assert messages == [(True, True, True)] * is_reported


def test_links_that_share_their_parents_mac_are_no_duplicates():
    claims = pooled("x", manager="ipvlan"), pooled("y", manager="ipvlan", **OTHER)
    for body in claims:
        body["status"]["devices"][0]["networkData"]["hardwareAddress"] = MAC
    assert list(duplicate_macs(usage for each in claims for usage in usages(each))) == []


def test_a_pod_with_a_nodes_address_is_found_unless_it_is_on_a_named_network():
    (found,) = conflicts(pooled("x"), pooled("y", network="blue", parent="eth2"), nodes=["c"]).duplicates()

    assert str(found) == f"address {IP} is used by pod default/x on a (pool lan) and node c"


def test_an_address_from_before_the_pools_network_was_edited_counts_on_the_new_one():
    found = [*usages(pooled("x")), *usages(pooled("y", network="blue", **TWO))]

    pools = read_pools([address_pool("lan", "192.0.2.0/24", network="blue")])

    assert {each.usage.pod for each in Conflicts(found, {}, pools).duplicates()} == {"x", "y"}


@pytest.mark.parametrize(
    ("old_ranges", "bystander", "is_stable", "is_reserved"),
    [
        (None, None, False, True),
        (["198.51.100.0/24"], None, False, True),
        ([{"cidr": "192.0.2.0/24", "exclude": [IP]}], None, False, True),
        (["192.0.2.0/24"], None, False, False),
        (None, {"parent": "eth1"}, False, True),
        (None, {"parent": "eth2"}, False, False),
        (None, None, True, False),
    ],
    ids=["deleted", "renumbered", "excluded", "unchanged", "same link", "other link", "kept for another pod"],
)
def test_an_address_that_lost_its_pool_is_reserved_on_every_network_that_may_be_its_wire(
    old_ranges, bystander, is_stable, is_reserved
):
    bodies = [address_pool("office", "192.0.2.0/24", network="office")]
    bodies += [address_pool("lan", *old_ranges, network="lan")] if old_ranges else []
    pools = read_pools(bodies)
    found = [*usages(pooled("x", network="lan"))]
    if bystander:
        found += usages(claim("y", "192.0.2.99/24", pool="office", network="office", **bystander))
    address = ipset.number(IP, "office")

    reserved = Conflicts(found, {}, pools).reserved(pools["office"], stable=IpSet.of([address] if is_stable else []))

    assert reserved == ([address] if is_reserved else [])


def test_the_addresses_of_a_retired_pool_are_reserved_in_its_successor():
    old, new = (address_pool(name, "192.0.2.0/24", network=name) for name in ("lan", "office"))
    old["metadata"]["annotations"] = {"dragoman.dev/retired": "true"}
    pools = read_pools([old, new])

    conflicts = Conflicts(usages(pooled("x", network="lan")), {}, pools)

    assert [conflicts.reserved(pools[name]) for name in ("lan", "office")] == [[], [ipset.number(IP, "office")]]


def test_an_event_names_no_pod_of_another_tenant():
    found = {each.usage.pod: each for each in conflicts(static("x"), static("secret", namespace="b")).duplicates()}

    assert "secret" not in found["x"].for_pod()
    assert "b/secret" in str(found["x"])


@pytest.mark.parametrize(
    ("found", "reserved"),
    [
        (conflicts(static("x"), static("y", address="192.0.2.9/24")), [IP]),
        (conflicts(static("x", attached=False)), [IP]),
        (conflicts(nodes=["a"]), [IP]),
        (conflicts(pooled("x"), pooled("y", network="blue")), []),
        (conflicts(static("x", parent=None)), []),
        (conflicts(static("x", address="192.0.2.1/24")), []),
        (conflicts(static("x", vlan=6), pooled("y", network="blue", vlan=5, **BYSTANDER)), []),
    ],
    ids=["static", "not attached yet", "node", "pooled", "leads nowhere", "gateway", "other VLAN"],
)
def test_what_a_pool_must_skip(found, reserved):
    pool = read_pool(address_pool("lan", {"cidr": "192.0.2.0/29", "gateway": "192.0.2.1"}, network="blue"))

    assert found.reserved(pool) == [ipset.number(each, "blue") for each in reserved]


def test_status_counts_the_scarcer_family_and_is_stable():
    body = address_pool("lan", "192.0.2.0/28", "2001:db8::/64")
    used = IpSet(map(ipset.parse, ("192.0.2.2", "2001:db8::2", "198.51.100.1", "192.0.2.3@blue")))
    kept, reserved = IpSet([ipset.parse("192.0.2.9")]), [ipset.number("192.0.2.2"), ipset.number("192.0.2.14")]
    occupancy = Occupancy(used=used, blocks=IpSet([ipset.parse("192.0.2.0/30"), *kept.intervals]), kept=kept)
    counts = occupancy.counts(read_pool(body), IpSet.of(reserved)).values()

    status = pool_status(body, counts, reserved, "then")

    assert [status[key] for key in ("size", "used", "free", "unclaimed")] == [14, 1, 11, 9]
    assert status["reserved"] == ["192.0.2.2", "192.0.2.14"]
    assert pool_status(body | {"status": status}, counts, reserved, "now") == status


@pytest.mark.parametrize(("unclaimed", "low"), [(10, False), (9, True)])
def test_nodes_learn_from_the_status_that_a_pool_is_low(unclaimed, low):
    body = address_pool("lan", "192.0.2.0/24")

    status = pool_status(body, [Counts(size=80, free=80, unclaimed=unclaimed)], (), "now")

    assert read_pool(body | {"status": status}).low is low


@pytest.mark.parametrize(
    "cut", [(), ("config",), ("config", "advertised"), ("config", "advertised", "addresses", "attachment")]
)
def test_truncated_data_changes_nothing(cut):
    whole, short = (claim("x", f"{IP}/24", pool="lan", network="blue", vlan=5, also="10.0.0.1/8") for _ in range(2))
    for part in cut:
        del short["status"]["devices"][0]["data"][part]
    short["status"]["devices"] += [{"data": None}, {"data": {"apiVersion": "other/v1", "truncated": True}}, {}]
    assert not unreported_nodes(short)

    def facts(body):
        found = usages(body, lambda _: "blue")
        return {ipset.label(each.address): (each.source, each.pool, str(each.link), each.pod) for each in found}

    expected = {f"{IP}@blue": ("pool", "lan", "eth1, VLAN 5", "x"), "10.0.0.1": ("static", "", "eth1, VLAN 5", "x")}
    assert facts(short) == facts(whole) == expected


def test_the_parameters_of_a_request_for_admin_access_do_not_apply_to_the_device():
    body = static("x", vlan=5)
    (entry,), allocated = body["status"]["devices"], body["status"]["allocation"]["devices"]
    del entry["data"]["config"]
    allocated["results"].insert(0, allocated["results"][0] | {"request": "watch", "adminAccess": True})
    opaque = {"driver": entry["driver"], "parameters": {"vlan": 6}}
    allocated["config"].append({"source": "FromClaim", "requests": ["watch"], "opaque": opaque})

    assert [each.link.vlan for each in usages(body)] == [5]


def test_a_problem_counts_all_holders_on_one_wire_and_its_advice_fits_their_source():
    elsewhere = [static(name, parent="eth9") for name in "ab"]
    (found,) = problems(conflicts(*map(static, "vwxyz"), *elsewhere).duplicates())
    assert (found.message.count("pod default/"), found.message.endswith("and 2 more")) == (3, True)
    assert "from a pool" not in found.advice
    assert "from a pool" in problems(conflicts(static("x"), pooled("y")).duplicates())[0].advice


@pytest.mark.parametrize("count", [4096, 4098])
def test_the_status_names_the_reserved_addresses_that_it_has_no_room_for(count):
    reserved = ipset.parse("10.0.0.0/16")[:count]
    status = pool_status(address_pool("lan", "10.0.0.0/16"), [Counts()], reserved, "now")
    messages = [
        condition["message"] for condition in status["conditions"] if condition["type"] == "TooManyReservedAddresses"
    ]
    assert len(status["reserved"]) == 4096
    assert ["from 10.0.16.0 to 10.0.16.1" in message for message in messages] == [True] * (count > 4096)


@pytest.mark.parametrize(("nodes", "advice"), [("ab", "kubectl taint node b"), ("abc", "a different static address")])
def test_a_node_that_is_down_changes_the_advice_unless_two_other_pods_have_the_address(nodes, advice):
    found = conflicts(*(static(f"on-{node}", node=node) for node in nodes))
    (problem,) = problems(found.duplicates(), {"b": NodeState(name="b", ready="Unknown")}.get)
    assert advice in problem.advice


@pytest.mark.parametrize(
    ("kind", "second", "count"),
    [("VirtualMachineInstance", "web", 0), ("VirtualMachineInstance", "db", 2), ("StatefulSet", "web", 2)],
)
def test_only_the_pods_of_one_guest_may_share_a_reservation(kind, second, count):
    claims = [pooled("x"), pooled("y", node="b")]
    for body, name in zip(claims, ("web", second), strict=True):
        state = body["status"]["devices"][0]["data"]["addresses"]["state"]
        state.update(reservation=name, reservationSpec={"owner": {"kind": kind}})
    assert len(list(conflicts(*claims).duplicates())) == count


@pytest.mark.parametrize(("origin", "expected"), [({NETWORK_ANNOTATION: "first"}, Pool), ({}, RefusedPool)])
def test_the_range_of_a_deleted_network_is_free_at_once_unlike_that_of_a_definition(origin, expected):
    old, new = address_pool("first", "192.0.2.0/24"), address_pool("second", "192.0.2.0/24")
    old["metadata"]["annotations"] = origin | {"dragoman.dev/retired": "true"}

    assert [type(pool) for pool in read_pools([old, new]).values()] == [Pool, expected]


@pytest.mark.parametrize(
    ("device_class", "entry", "source"),
    [
        ("lan", "network-lan-0123456789", "network lan"),
        ("blue", "network-blue-0123456789", "pool lan"),
        ("lan", "lan", "pool lan"),
    ],
    ids=["a Network's ranges", "a Network with a hand-written pool", "a hand-written class"],
)
def test_a_duplicate_names_the_source_that_the_user_wrote(device_class, entry, source):
    body = pooled("x") | {"spec": {"devices": {"requests": [{"exactly": {"deviceClassName": device_class}}]}}}
    body["status"]["devices"][0]["data"]["advertised"]["attributes"]["entry"] = {"string": entry}

    (found,) = conflicts(body, nodes=["c"]).duplicates()
    assert f"on a ({source}) and node c" in str(found)
