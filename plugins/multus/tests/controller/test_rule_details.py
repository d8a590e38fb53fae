"""Boundaries of rules and conflicts, and what their messages name."""

import json

import pytest

from dragoman_kit.schema import decode
from dragoman_multus._controller.conflicts import conflicts, footprint, with_footprint
from dragoman_multus._controller.rules import missing_entries, violations
from dragoman_multus._controller.settings import MultusSettings, NamespaceRule
from dragoman_multus._definition.translate import translate

MACVLAN, IPVLAN = {"type": "macvlan", "master": "eth1"}, {"type": "ipvlan", "master": "eth1"}
VLAN, BRIDGE = {"type": "vlan", "master": "eth1", "vlanId": 5}, {"type": "bridge", "bridge": "br0"}
STATIC = {"ipam": {"type": "static", "addresses": [{"address": "10.0.0.5/24"}]}}


def definition(config, name="net", day=1):
    created = {"creationTimestamp": f"2026-01-0{day}T00:00:00Z"} if day else {}
    return {"metadata": {"namespace": "team", "name": name, **created}, "spec": {"config": json.dumps(config)}}


def refusals(config, **rules):
    return list(violations(translate(definition(config)), decode(MultusSettings, {"rules": rules})))


def footprint_of(*arguments, **options):
    body = definition(*arguments, **options)
    return footprint(translate(body), body)


def conflicts_of_the_newest(*configs):
    footprints = [footprint_of(config, f"net{day}", day) for day, config in enumerate(configs, 1)]
    return [each.message for each in conflicts(footprints[-1], footprints)]


@pytest.mark.parametrize(
    ("config", "refused"),
    [
        (VLAN | {"vlanId": 1}, "VLAN 1"),
        (BRIDGE | {"vlan": 100, "vlanTrunk": [{"minID": 100, "maxID": 102}]}, "VLAN 101 and 1 more"),
        (MACVLAN, "the untagged network, which is VLAN 0"),
        (
            BRIDGE | {"vlan": 100, "vlanTrunk": [{"id": 100}], "preserveDefaultVlan": True},
            "the untagged network, which is VLAN 0 and which preserveDefaultVlan keeps the pod in",
        ),
    ],
)
def test_a_refusal_names_exactly_the_vlans_outside_the_rule(config, refused):
    rule = {"parents": ["*"], "bridges": ["*"], "privileged": ["*"], "vlans": [100]}
    (message,) = refusals(config, team=rule)
    assert message.startswith(f"namespace team may not use {refused};")


@pytest.mark.parametrize(
    ("config", "missing"),
    [
        (MACVLAN, [0]),
        (VLAN, [5]),
        (BRIDGE | {"vlan": 100, "vlanTrunk": [{"minID": 99, "maxID": 102}]}, [99, "101-102"]),
    ],
)
def test_the_advice_adds_exactly_the_missing_vlans(config, missing):
    rule = NamespaceRule(parents=("*",), bridges=("*",), privileged=("*",), vlans=(100,))
    assert missing_entries(translate(definition(config)), rule) == {"vlans": missing}


@pytest.mark.parametrize(
    ("ipam", "subnet"),
    [
        (STATIC["ipam"], "10.0.0.5/32"),
        ({"type": "whereabouts", "range": "10.0.0.8-10.0.0.15/24"}, "10.0.0.8/29"),
        ({"type": "whereabouts", "range": "10.0.0.7-10.0.0.8/24"}, "10.0.0.0/28"),
        ({"type": "whereabouts", "range": "fd00::5:1-fd00::5:ffff/64"}, "fd00::5:0/112"),
    ],
)
def test_the_advice_adds_the_smallest_subnet_that_has_the_missing_addresses(ipam, subnet):
    rule = NamespaceRule(parents=("*",), subnets=("10.1.0.0/16",))
    assert missing_entries(translate(definition(MACVLAN | {"ipam": ipam})), rule) == {"subnets": [subnet]}


@pytest.mark.parametrize(
    ("configs", "winner"),
    [
        ((VLAN, MACVLAN, IPVLAN), "team/net2 comes first on eth1,"),
        (({"type": "macvlan"}, {"type": "ipvlan"}), "team/net1 comes first on the default route's link,"),
        ((MACVLAN | {"master": "eth2"}, IPVLAN), None),
    ],
)
def test_a_definition_loses_only_to_one_that_excludes_it_from_its_own_parent(configs, winner):
    assert [each.startswith(winner) for each in conflicts_of_the_newest(*configs)] == ([True] if winner else [])


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        (MACVLAN, VLAN | {"vlanId": 1}, False),
        (MACVLAN | {"master": "eth1.7"}, VLAN | {"master": "eth1.7"}, False),
        (MACVLAN, MACVLAN, True),
    ],
)
def test_each_tag_makes_another_wire(one, other, same):
    assert ["through team/net1;" in each for each in conflicts_of_the_newest(one | STATIC, other | STATIC)] == [
        True
    ] * same


def test_a_gateway_outside_its_range_is_not_skipped_by_other_pools():
    ipam = {"type": "whereabouts", "range": "10.0.0.0/24"}
    routed = ipam | {
        "range": "10.0.1.0/24",
        "gateway": "10.0.0.1",
        "routes": [{"dst": "10.9.0.0/16", "gw": "10.0.0.1"}],
    }
    (message,) = conflicts_of_the_newest(MACVLAN | {"ipam": routed}, MACVLAN | {"ipam": ipam})
    assert "in use twice" in message


def test_a_definition_that_is_not_created_yet_ranks_after_all_that_are():
    planned, created = footprint_of(MACVLAN, "a", day=None), footprint_of(IPVLAN, "b", day=9)
    assert [len(conflicts(each, [planned, created])) for each in (planned, created)] == [1, 0]


@pytest.mark.parametrize(
    ("kind", "day", "ranked"), [("ConfigFragment", 1, True), ("ConfigFragment", None, False), ("DeviceClass", 1, False)]
)
def test_only_the_fragment_of_a_created_definition_gets_its_rank(kind, day, ranked):
    body = {"kind": kind, "metadata": {}}
    assert (with_footprint(body, footprint_of(MACVLAN, day=day)) != body) == ranked
