"""Running pods whose network has changed."""

import cProfile

import pytest

from dragoman_allocator.cel import Program
from dragoman_hookspecs import Fault, ParameterFindings
from plugins.explain.tests.changed_network import (
    POOL,
    SMALL,
    TAINT,
    nic,
    on_parent,
    pool,
    reported,
    running,
    typed,
)
from plugins.explain.tests.cluster_folder import DRIVER, device, held, slice_

WITHDRAWN = "address 192.0.2.2 (new pods get one that the pool contains)"


def kept(*objects):
    return "; ".join(problem.message.partition(" keeps ")[2] for problem in reported(*objects))


@pytest.mark.parametrize("now", [{}, {"vlan": 100}, {"vlan": 200}])
def test_a_vlan_that_the_device_does_not_take_makes_no_pod_outdated(now):
    assert kept(running({"vlan": 100}, config={}), nic(now)) == ""


def via(gateway):
    return {"routes": [{"destination": "default", "gateway": gateway}]}


@pytest.mark.parametrize(
    ("now", "expected"),
    [
        (pool(SMALL), ""),
        (pool(SMALL | {"exclude": ["192.0.2.3", "192.0.2.4/30", "192.0.2.3 - 192.0.2.5"]}), ""),
        (pool(SMALL | {"start": "192.0.2.5"}), WITHDRAWN),
        (pool(SMALL | {"exclude": ["192.0.2.2"]}), WITHDRAWN),
        (pool(SMALL | {"exclude": ["192.0.2.3/31"]}), WITHDRAWN),
        (pool(SMALL | {"exclude": ["192.0.2.1 - 192.0.2.4"]}), WITHDRAWN),
        (pool(SMALL, {"cidr": "2001:db8::/64"}), "IP family IPv4 (new pods get IPv4, IPv6)"),
        (pool(SMALL, **via("192.0.2.1")), ""),
        (pool({"cidr": "198.51.100.0/24", "gateway": "198.51.100.1"}, SMALL), ""),
        (pool(SMALL | {"start": "192.0.2.4", "gateway": "192.0.2.6"}, SMALL | {"end": "192.0.2.3"}), ""),
        (pool({"cidr": "nonsense"}), ""),
        (pool(SMALL | {"cidr": "192.0.2.0/28"}), "prefix 192.0.2.0/29 (new pods get 192.0.2.0/28)"),
        (pool(SMALL | {"cidr": "192.0.2.0/30"}), "prefix 192.0.2.0/29 (new pods get 192.0.2.0/30)"),
        (pool(SMALL | {"gateway": "192.0.2.6"}), "gateway 192.0.2.1 (new pods get 192.0.2.6)"),
        (pool({"cidr": SMALL["cidr"]}, **via("192.0.2.6")), "gateway 192.0.2.1 (new pods get 192.0.2.6)"),
        (
            pool({"cidr": "10.0.0.0/8"}),
            "prefix 192.0.2.0/29 (new pods get 10.0.0.0/8) and gateway 192.0.2.1 (new pods get none)",
        ),
    ],
)
def test_an_address_is_compared_with_its_range_in_the_pool(now, expected):
    assert kept(running(POOL), nic(POOL), now) == expected


def test_the_message_names_the_pool_unless_the_class_has_changed_too():
    edited = pool(SMALL | {"gateway": "192.0.2.6"})
    (only_pool,) = reported(running(POOL), nic(POOL), edited)
    (both,) = reported(running(POOL), nic(POOL | {"vlan": 7}), edited)

    assert only_pool.message.startswith("AddressPool lan has changed")
    assert both.message.startswith("class nic has changed")


def assigned(**state):
    return {"addresses": ["192.0.2.2/29"], "gateways": ["192.0.2.1"], "state": {"pool": "lan"} | state}


def test_a_class_may_move_to_another_part_of_the_subnet():
    upper = pool(SMALL | {"start": "192.0.2.4"}) | {"metadata": {"name": "upper"}}
    lower = pool(SMALL | {"end": "192.0.2.3"})
    assert kept(running(POOL, addresses=assigned()), nic({"addressFrom": {"pool": "upper"}}), lower, upper) == ""


@pytest.mark.parametrize(
    ("owner", "state", "is_outdated"),
    [
        (None, {}, True),
        ("StatefulSet", {}, True),
        ("StrimziPodSet", {}, True),
        ("ReplicaSet", {}, False),
        (None, {"reservation": "r"}, False),
        (None, {"reservation": "r", "pool": "former"}, True),
        (None, {"reservation": "r", "network": "former"}, True),
    ],
)
def test_a_pod_that_would_get_a_stable_address_is_outdated_until_it_has_one(owner, state, is_outdated):
    claim = running(POOL, pod="db-24", addresses=assigned(**state))
    claim["metadata"]["ownerReferences"] = [{"kind": "Pod"}] if owner else []
    pod = {"kind": "Pod", "metadata": {"name": "db-24", "ownerReferences": [{"kind": owner, "name": "db"}]}}

    assert ("not stable yet" in kept(claim, pod, nic(POOL), pool(SMALL, stable="yes"))) == is_outdated


def test_a_second_range_with_a_wider_subnet_needs_more_than_new_pods():
    (problem,) = reported(running(POOL), nic(POOL), pool(SMALL, {"cidr": "192.0.2.0/24", "start": "192.0.2.8"}))
    assert problem.advice.startswith("give their range the subnet 192.0.2.0/24 too, then recreate pod default/old;")


def test_a_gateway_that_an_early_release_did_not_record_is_no_change():
    assert kept(running(POOL, addresses={"addresses": ["192.0.2.2/29"]}), nic(POOL), pool(SMALL)) == ""


@pytest.mark.parametrize(
    ("old", "new", "own", "expected"),
    [
        ({"vlan": 100}, {"vlan": "100", "podIfName": "data"}, {}, ""),
        ({"vlan": 100}, {"vlan": 200}, {"vlan": 7}, ""),
        ({"vlan": 100}, {"vlan": "blue"}, {}, ""),
        ({}, {"vlan": 200}, {}, "VLAN none (new pods get 200)"),
        ({}, {"mtu": 1500}, {}, ""),
        ({"mtu": 1400}, {}, {}, "MTU 1400 (new pods get 1500)"),
        (via("2001:DB8::1"), via("2001:db8::1"), {}, ""),
        (via("192.0.2.1"), via("192.0.2.6"), {}, "gateway 192.0.2.1 (new pods get 192.0.2.6)"),
        ({"addresses": ["fd00::2/64"]}, {"addresses": ["fd00::2/48"]}, {}, "prefix fd00::/64 (new pods get fd00::/48)"),
        (POOL, {"dhcp": True}, {}, "address source pool lan (new pods get DHCP)"),
    ],
)
def test_a_class_counts_with_what_it_changes_on_the_link(old, new, own, expected):
    assert kept(running(old, own=own, had={"parentMtu": 1500}), nic(new), on_parent(1500)) == expected


@pytest.mark.parametrize(
    ("had", "has", "data", "expected"),
    [
        ({"parentMtu": 1500}, {"parentMtu": 9000}, {}, "MTU 1500 (new pods get 9000)"),
        ({"parentMtu": 1500}, {"parentMtu": 9000}, {"manager": "ipvlan"}, ""),
        ({"parentMtu": 9000}, {"parentMtu": 1500}, {}, ""),
        ({"defaultMtu": 9000}, {"defaultMtu": 1500}, {}, "MTU 9000 (new pods get 1500)"),
        ({"defaultMtu": 9000}, {}, {}, "MTU 9000 (new pods get that of the device)"),
        ({}, {"defaultMtu": 9000}, {"snapshot": {"mtu": 1500}}, "MTU 1500 (new pods get 9000)"),
        ({}, {"defaultMtu": 9000}, {"snapshot": {"mtu": 1500}, "private": {"defaults": {"mtu": 9000}}}, ""),
        ({}, {"vlan": 100}, {"truncated": ["advertised"]}, ""),
        ({"parentIfName": "eth1.7"}, {"parentIfName": "eth1.8"}, {}, "parent eth1.7 (new pods get eth1.8)"),
    ],
)
def test_a_device_is_compared_with_what_its_node_publishes_now(had, has, data, expected):
    assert kept(running({}, had=had, **data), nic({}), slice_(device("link", attributes=typed(has)))) == expected


@pytest.mark.parametrize(("vlan", "is_outdated"), [(7, False), (8, True)])
def test_a_vlan_link_and_that_vlan_of_its_trunk_are_the_same(vlan, is_outdated):
    link, trunk = {"parentIfName": "eth1.7", "parentMtu": 1500}, {"parentIfName": "eth1", "parentMtu": 9000}
    there = kept(running({}, had=link), nic({"vlan": vlan}), slice_(device("new", attributes=typed(trunk))))
    back = kept(running({"vlan": vlan}, had=trunk), nic({}), slice_(device("new", attributes=typed(link))))
    assert (bool(there), bool(back)) == (is_outdated, is_outdated)


@pytest.mark.parametrize(("chosen", "expected"), [("> 0", ""), ("== 9", ""), ("== 8", "VLAN 7 (new pods get 8)")])
def test_a_class_that_selects_other_devices_now_changes_their_vlan(chosen, expected):
    devices = slice_(*(device(name, attributes=typed({"vlan": vlan})) for name, vlan in (("other", 8), ("link", 7))))
    now = nic({}, f'device.attributes["{DRIVER}"].vlan {chosen}')
    assert kept(running({}, had={"vlan": 7}), now, devices) == expected


@pytest.mark.parametrize(
    ("newer", "expected"),
    [
        ({"address": "192.0.2.9/28"}, "prefix 192.0.2.0/29 (new pods get 192.0.2.0/28)"),
        ({"gateway": "192.0.2.6"}, "gateway 192.0.2.1 (new pods get 192.0.2.6)"),
        ({"address": "198.51.100.9/24", "gateway": "198.51.100.1"}, ""),
    ],
)
def test_the_settings_of_a_cni_plugin_show_in_the_newest_pod(newer, expected):
    cni = {"addressFrom": {"cni": "lan"}}
    assert kept(running(cni, pod="new", **newer), running(cni), nic(cni)) == expected


def test_pods_with_the_same_change_are_one_problem_of_their_node():
    objects = running({}), running({}, pod="second"), running({"vlan": 8}, pod="new"), nic({"vlan": 8})
    (problem,) = reported(*objects, node="p")
    assert problem.advice.startswith("recreate the pods default/old, default/second;")
    assert reported(*objects, node="other") == []


def test_an_unreadable_claim_is_named_and_hides_no_other():
    problem, note = reported(running({}, pod="odd", manager=7), running({}), nic({"vlan": 8}))
    assert problem.advice.startswith("recreate pod default/old;")
    assert note.text.startswith("claim default/odd: its status is unreadable")


@pytest.mark.parametrize(
    ("parameters", "mtu", "parent", "expected"),
    [
        ({"mtu": 9000}, 1500, 9000, "in class nic, 1 running pod keeps MTU 1500 (new pods get 9000)"),
        ({}, 1500, 9000, "in class nic, 1 running pod keeps MTU 1500 (new pods get 9000)"),
        ({}, 9000, 9000, None),
        ({}, 1500, 1500, None),
        ({"mtu": 9000}, 1500, 1500, None),  # The agent reports that.
        ({"vlan": 7}, 1500, 9000, None),  # The node's VLAN link may have 1500.
    ],
)
def test_the_mtu_that_a_link_has_now_is_compared(parameters, mtu, parent, expected):
    claim = running(parameters, had={"parentIfName": "eth1", "parentMtu": 9000}, mtu=mtu)
    messages = [problem.message for problem in reported(claim, nic(parameters), on_parent(parent))]
    assert messages == ([expected] if expected else [])


MOVED = pool({"cidr": "198.51.100.0/24"})
OTHER_VLAN = nic({"vlan": 8})


@pytest.mark.parametrize(
    ("objects", "cause"),
    [
        ([nic({"mtu": 9000}), on_parent(1500)], "mtu 9000 is above the 1500 of parent eth1 on node p"),
        ([nic({"mtu": 9000}), on_parent(9000), on_parent(1500, "q")], "above the 1500 of parent eth1 on node q"),
        ([MOVED], "class nic does not exist"),
        ([nic({"addressFrom": {"pool": "wan"}, "vlan": 8})], "AddressPool wan does not exist"),
        ([nic(POOL), MOVED | {"status": {"free": 0}}], "AddressPool lan has too few free addresses (0 for 1)"),
        (
            [nic(POOL), MOVED | {"status": {"conditions": [{"type": "Ready", "status": "False", "message": "why"}]}}],
            "AddressPool lan is refused (why)",
        ),
        ([OTHER_VLAN, slice_(), on_parent(1500, "q")], "node p offers no usable device for class nic"),
        ([OTHER_VLAN, on_parent(1500, taints=[{"key": "k", "effect": "NoSchedule"}])], "offers no usable device"),
        ([OTHER_VLAN, slice_(device("other")), held("rival", "other")], "all devices of class nic are in use"),
    ],
)
def test_a_pod_that_could_not_start_again_is_not_to_be_recreated(objects, cause):
    (problem,) = reported(running(POOL), *objects)
    assert problem.advice.startswith("keep pod default/old running, because a new pod could not start: ")
    assert cause in problem.advice
    assert "recreate" not in problem.advice


def test_a_pod_whose_parameters_would_be_refused_is_not_to_be_recreated():
    def check(claim, classes, **_):
        assert "status" not in claim  # which has the class's old parameters
        return ParameterFindings(errors=[Fault("vlan", f"is locked by class {classes[0]['metadata']['name']}")])

    (problem,) = reported(running({}), OTHER_VLAN, check_parameters=check)
    assert "the node would refuse its parameters (vlan: is locked by class nic)" in problem.advice


def test_a_pod_makes_room_for_its_successor_in_a_full_pool():
    full = pool(SMALL | {"gateway": "192.0.2.6"}) | {"status": {"free": 0}}
    (problem,) = reported(running(POOL), nic(POOL), full)
    assert problem.advice.startswith("recreate pod default/old;")


OF_NETWORK = {"entry": "network-lan-0123456789"}
ROUTED = {"destination": "10.1.0.0/16", "gateway": "192.0.2.1"}
SECOND = {"cidr": "198.51.100.0/24", "gateway": "198.51.100.1"}
WAS = "routes 10.1.0.0/16 via 192.0.2.1"


@pytest.mark.parametrize("was_in_pool", [False, True])
@pytest.mark.parametrize(
    ("of_class", "of_pool", "expected"),
    [
        ([ROUTED], [], ""),
        ([], [{"destination": "10.1.0.0/16"}], ""),
        ([], [ROUTED, {"destination": "default", "gateway": "198.51.100.1"}, {"destination": "2001:db8::/32"}], ""),
        ([], [], f"{WAS} (new pods get none)"),
        ([ROUTED | {"metric": 5}], [], f"{WAS} (new pods get 10.1.0.0/16 via 192.0.2.1 metric 5)"),
        ([], [{"destination": "default"}], f"{WAS} (new pods get 0.0.0.0/0 via 192.0.2.1)"),
    ],
)
def test_a_networks_routes_are_compared_whether_its_class_or_its_pool_has_them(
    was_in_pool, of_class, of_pool, expected
):
    answer = assigned() | {"routes": [ROUTED] if was_in_pool else []}
    claim = running(POOL | {"routes": [] if was_in_pool else [ROUTED]}, had=OF_NETWORK, addresses=answer)
    objects = claim, nic(POOL | {"routes": of_class}), pool(SECOND, SMALL, routes=of_pool)

    assert kept(*objects) == expected
    assert all(problem.message.startswith("network nic has changed") for problem in reported(*objects))


@pytest.mark.parametrize("has_moved", [False, True], ids=["other parameters", "other device"])
def test_a_selector_runs_only_on_the_devices_of_its_entry_and_once_for_all_nodes(has_moved):
    networks, nodes = 12, ["p", "q", "r"]
    published, objects = [], []
    for name in (f"net{number}" for number in range(networks)):
        published.append(device(name, attributes=typed({"entry": name})))
        claim = running({"vlan": 100}, pod=name)
        claim["spec"]["devices"]["requests"][0]["exactly"]["deviceClassName"] = name
        for result in (*claim["status"]["devices"], *claim["status"]["allocation"]["devices"]["results"]):
            result["device"] = "gone" if has_moved else name
        own_class = nic({"vlan": 200}, f'device.attributes["{DRIVER}"].?entry.orValue("") == "{name}"')
        own_class["metadata"]["name"] = name
        objects += claim, own_class
    for host in nodes:
        objects.append(slice_(*published, name=host))
        objects[-1]["spec"]["pool"]["name"] = host

    with cProfile.Profile() as profile:
        advice = [problem.advice for problem in reported(*objects)]

    assert len(advice) == networks
    assert all(text.startswith("recreate pod") for text in advice)
    # Once to compare the link, and once to see whether a new pod could start.
    (evaluations,) = (entry.callcount for entry in profile.getstats() if entry.code is Program.evaluate.__code__)
    assert evaluations == 2 * networks


def test_a_selector_that_accepts_a_missing_attribute_finds_the_devices_without_it():
    selector = f'device.attributes["{DRIVER}"].?mode.orValue("bridge") == "bridge"'
    devices = slice_(device("link", attributes=typed({"entry": "lan"})), device("other"))
    (problem,) = reported(running({"vlan": 100}), nic({"vlan": 200}, selector), devices)
    assert problem.advice.startswith("recreate pod")


def test_a_raised_parent_is_named_and_its_mtu_is_not_spread():
    (problem,) = reported(running({}, had={"parentIfName": "eth1", "parentMtu": 1500}), nic({}), on_parent(9000))
    assert problem.message.startswith("the MTU of parent eth1 has risen")
    assert "has changed" not in problem.message
    assert problem.advice.startswith("set mtu to 1500 in class nic")


def test_a_pod_that_could_not_start_again_is_kept_whatever_mtu_the_hosts_take():
    claim = running({}, had={"parentIfName": "eth1", "parentMtu": 1500})
    (problem,) = reported(claim, nic({}), on_parent(9000, taints=[TAINT]))
    assert "in any case, keep pod default/old running" in problem.advice


def test_after_a_change_of_parent_the_new_one_is_blamed():
    large = nic({"mtu": 9000}, f'device.attributes["{DRIVER}"].parentMtu >= 9000')
    claim = running({"mtu": 1500}, had={"parentIfName": "eth0", "parentMtu": 9000})
    (problem,) = reported(claim, large, on_parent(1500))
    assert "raise the MTU of eth1" in problem.advice
    assert "eth0" not in problem.advice


MULTICAST = {"destination": "224.0.0.0/4"}
THROUGH_ROUTER = MULTICAST | {"gateway": "192.0.2.1"}


@pytest.mark.parametrize("is_in_pool", [False, True])
@pytest.mark.parametrize(
    ("had", "now", "is_outdated"),
    [(THROUGH_ROUTER, MULTICAST, False), (MULTICAST, MULTICAST, False), (MULTICAST, THROUGH_ROUTER, True)],
)
def test_the_gateway_that_0_1_9_gave_a_multicast_route_makes_no_pod_outdated(is_in_pool, had, now, is_outdated):
    answer = assigned() | {"routes": [had] if is_in_pool else []}
    claim = running(POOL | {"routes": [] if is_in_pool else [had]}, had=OF_NETWORK, addresses=answer)
    device_class = nic(POOL | {"routes": [] if is_in_pool else [now]})
    assert bool(kept(claim, device_class, pool(SMALL, routes=[now] if is_in_pool else []))) == is_outdated


@pytest.mark.parametrize(
    ("remote", "routes", "expected"),
    [
        (None, [], ""),  # An agent of 0.1.9 has prepared it.
        (["10.2.0.0/24"], [], ""),
        ([], [{"destination": "10.0.0.0/8"}], ""),
        ([], [], "routes none (new pods get 10.2.0.0/24)"),
    ],
)
def test_only_a_further_group_without_gateways_makes_a_pod_outdated(remote, routes, expected):
    answer = assigned() | {"gateways": [], "routes": routes, "remote_subnets": remote}
    ranges = {"cidr": SMALL["cidr"], "group": ["a"]}, {"cidr": "10.2.0.0/24", "group": ["b"]}
    claim = running(POOL, had=OF_NETWORK, addresses=answer)
    assert kept(claim, nic(POOL), pool(*ranges, groupBy="rack", routes=routes)) == expected
