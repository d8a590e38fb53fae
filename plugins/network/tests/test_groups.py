"""Groups of nodes with their own parent or ranges."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from dragoman_hookspecs import InvalidConfig
from dragoman_kit import schema
from dragoman_kit.labels import LabelSelector
from dragoman_network.translate import translate

RACK = "example.com/rack"
LAN = {"type": "macvlan", "parent": "eth1", "groupBy": RACK}
OWN = {"ranges": ["10.0.0.0/24"]}
A = {"values": ["a"], "ranges": ["10.1.0.0/24"], "gateways": ["10.1.0.1"]}
B = {"values": ["b", "c"], "ranges": ["10.2.0.100-10.2.0.200/24"], "gateways": ["10.2.0.1"]}


def translated(spec):
    return translate({"metadata": {"name": "lan"}, "spec": LAN | spec}, "net.dragoman.dev")


def parents_on(network, labels):
    """Return the parents that the fragments give a node."""
    specs = (link.fragment["spec"] for link in network.links)
    selected = (spec for spec in specs if schema.decode(LabelSelector, spec.get("nodeSelector", {})).matches(labels))
    return [spec["spec"]["deviceManagerConfigs"]["macvlan"]["ifaces"][0]["parentIfName"] for spec in selected]


@given(
    parents=st.lists(st.sampled_from(["", "eth1", "eth2", "eth3"]), min_size=1, max_size=4),
    has_own_parent=st.booleans(),
    has_own_ranges=st.booleans(),
)
def test_a_node_gets_the_parent_of_its_group_and_equal_parents_share_a_fragment(
    parents, has_own_parent, has_own_ranges
):
    own = "eth1" if has_own_parent or "" in parents else ""
    groups = [{"values": [f"r{n}"], "parent": each, "ranges": [f"10.{n + 1}.0.0/24"]} for n, each in enumerate(parents)]
    network = translated({"parent": own, "groups": groups} | (OWN if has_own_ranges else {}))

    for number, parent in enumerate(parents):
        assert parents_on(network, {RACK: f"r{number}"}) == [parent or own]
    others = [own] if own and has_own_ranges else []
    assert parents_on(network, {RACK: "elsewhere"}) == parents_on(network, {}) == others
    assert len(network.links) == len({*(parent or own for parent in parents), *others})


def test_the_node_selector_applies_to_groups_too():
    groups = [{"values": ["a"], "parent": "eth2"}]
    network = translated({"groups": groups, "nodeSelector": {"matchLabels": {"zone": "1"}}})
    assert parents_on(network, {RACK: "a"}) == []
    assert parents_on(network, {RACK: "a", "zone": "1"}) == ["eth2"]


def test_groups_with_only_ranges_change_no_device():
    assert translated(OWN | {"groups": [A, B]}).entries == translated(OWN | {"groupBy": ""}).entries


def test_groups_with_only_parents_leave_the_pool_as_older_agents_know_it():
    network = translated(OWN | {"stable": True, "groups": [{"values": ["a"], "parent": "eth2"}]})
    assert network.pool["spec"] == {"ranges": [{"cidr": "10.0.0.0/24"}], "stable": True}


def test_the_one_pool_gives_each_range_its_group_gateway_and_exclusions():
    spec = OWN | {"groups": [A, B | {"gateways": []}], "gateways": ["10.2.0.2"], "exclude": ["10.1.0.9"]}
    assert translated(spec).pool["spec"] == {
        "groupBy": RACK,
        "ranges": [
            {"cidr": "10.0.0.0/24"},
            {"cidr": "10.1.0.0/24", "gateway": "10.1.0.1", "exclude": ["10.1.0.9"], "group": ["a"]},
            {
                "cidr": "10.2.0.0/24",
                "start": "10.2.0.100",
                "end": "10.2.0.200",
                "gateway": "10.2.0.2",
                "group": ["b", "c"],
            },
        ],
    }


def racks(count, **more):
    return [{"values": [f"r{n}"], "ranges": [f"10.{n + 1}.0.0/24"]} | more for n in range(count)]


@pytest.mark.parametrize(
    ("spec", "error"),
    [
        ({"groups": []}, "groupBy: needs groups"),
        ({"groupBy": "", "groups": [A]}, "groupBy: is required"),
        ({"groupBy": "no key", "groups": [A]}, "groupBy: 'no key' is not a valid label key"),
        ({"groups": [A | {"values": []}]}, r"groups\[0\].values: needs at least one"),
        ({"groups": [A | {"values": ["a b"]}]}, r"groups\[0\].values\[0\]: .* not a valid label value"),
        ({"groups": [A, B | {"values": ["b", "a"]}]}, r"groups\[1\].values\[1\]: 'a' is in groups\[0\] already"),
        ({"groups": [A | {"vlan": 7}]}, r"groups\[0\].vlan: is not a known key"),
        ({"groups": [{"values": ["a"]}]}, r"groups\[0\]: changes nothing"),
        ({"groups": [A | {"parent": "eth*"}]}, r"groups\[0\].parent: takes no wildcards"),
        ({"parent": "", "groups": [A | {"parent": "eth2"}, B]}, r"groups\[1\].parent: is required"),
        ({"groups": [A, {"values": ["b"], "parent": "eth2"}]}, r"groups\[1\].ranges: is required"),
        (OWN | {"groups": [{"values": ["a"], "gateways": ["10.0.0.1"]}]}, r"groups\[0\].gateways: needs ranges"),
        ({"groups": [A, B | {"gateways": ["10.1.0.2"]}]}, r"groups\[1\].gateways\[0\]: 10.1.0.2 is in none"),
        ({"groups": [A, B | {"ranges": ["10.1.0.0/25"], "gateways": []}]}, r"groups\[1\].ranges\[0\]: overlaps"),
        ({"groups": [A], "dhcp": True}, r"groups\[0\].ranges\[0\]: an IPv4 range cannot be combined with dhcp"),
        ({"groups": [A], "stable": True}, "stable: cannot be combined with ranges in groups"),
        ({"groups": [A], "fixed": [{"namespace": "a", "addresses": ["10.1.0.9"]}]}, "fixed: cannot be combined"),
        (
            {"groups": [A, B | {"gateways": []}], "routes": [{"destination": "default"}]},
            r"no router in 10.2.0.0/24; add that router to groups\[1\].gateways",
        ),
        (
            {"type": "netdev", "entry": {"ifNames": ["eth1"]}, "groups": [A | {"parent": "eth2"}]},
            "entry.ifNames: contradicts parent: eth2",
        ),
        ({"groups": racks(65)}, "groups: can have at most 64 items, not 65"),
        (OWN | {"groups": racks(64)}, "groups: can have at most 64 ranges"),
        ({"groups": [{"values": [f"r{n}"], "parent": f"eth{n}"} for n in range(17)]}, "at most 16 different parents"),
    ],
)
def test_a_mistake_is_named_by_its_field(spec, error):
    with pytest.raises(InvalidConfig, match=error):
        translated(spec)
