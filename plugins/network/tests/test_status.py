from dataclasses import replace

import pytest

from dragoman_hookspecs import Problem
from dragoman_kit.causes import NodeCauses
from dragoman_kit.offers import Nodes, Offer, diagnose
from dragoman_network._state import _needs, _status
from dragoman_network.translate import translate


def network(**spec):
    return translate({"metadata": {"name": "lan"}, "spec": {"type": "macvlan", "parent": "eth1"} | spec}, "d").links[0]


FRAGMENT = network().fragment["metadata"]["name"]


def offer(node="a", **fields):
    return Offer(node=node, entry="", device="link", **{"is_shared": True, "parent_mtu": 1500} | fields)


def reports(links=("eth1",), withheld=None, unhealthy=None, nodes="a"):
    causes = {"withheld": withheld or {}, "unhealthy": unhealthy or {}, "warnings": (), "absent": {}}
    return [NodeCauses(name=node, links=frozenset(links), **causes) for node in nodes]


def diagnosed(link, offers, nodes, labels=None):
    offers = [replace(each, entry=link.entry) for each in offers]
    labels = {report.name: {} for report in nodes} | (labels or {})
    return link, diagnose(_needs.of_link(link).need, offers, Nodes(nodes, labels))


def verdict(*arguments):
    return _status.verdict([diagnosed(*arguments)])


def test_the_message_names_an_item_of_fixed_that_is_ignored():
    dns = {"namespace": "infra", "podLabels": {"app": "dns"}}
    fixed = [dns | {"addresses": [address]} for address in ("192.0.2.53", "2001:db8::53", "192.0.2.54")]
    link = network(ranges=["192.0.2.0/24", "2001:db8::/64"], fixed=fixed)

    reason, message = verdict(link, [offer()], reports())
    assert reason == "Ready"
    assert message.startswith("fixed[2] is ignored, because fixed[0] has the same pods, and both have IPv4 addresses")


def test_only_nodes_with_a_healthy_device_that_fits_the_mtu_count():
    offers = [offer("a"), offer("b", parent_mtu=9000), offer("c", parent_mtu=9000, is_tainted=True)]
    link, diagnosis = diagnosed(network(mtu=9000), offers, reports(nodes="abc"))
    reason, message = _status.verdict([(link, diagnosis)])
    assert (diagnosis.usable, reason) == (1, "Ready")
    assert "on node a, mtu is 9000, but eth1 has at most 1500" in message
    assert "on node c, the device of its link is tainted" in message


@pytest.mark.parametrize(
    ("spec", "offers", "nodes", "reason", "text"),
    [
        ({"parent": "uplnk0"}, [], reports(["uplink0"]), "NotOffered", "no node has uplnk0; did you mean uplink0?"),
        ({"parent": "eth1.7"}, [], reports(), "NotOffered", "ip link add eth1.7 link eth1 type vlan id 7"),
        ({}, [], [], "NotOffered", "no agent has reported"),
        ({"nodeSelector": {"matchLabels": {"a": "b"}}}, [], reports(), "NotOffered", "nodeSelector matches no node"),
        ({"type": "sriov"}, [], reports(), "NotOffered", "set vfCount"),
        ({"mtu": 9000}, [offer()], reports(), "MtuTooLarge", "eth1 has at most 1500"),
        ({}, [offer(is_shared=False)], reports(), "FeatureGateOff", "DRAConsumableCapacity"),
        (
            {},
            [offer(is_tainted=True)],
            reports(unhealthy={"link": Problem(reason="NoCarrier", message="eth1 has no carrier")}),
            "Unhealthy",
            "eth1 has no carrier",
        ),
        (
            {},
            [offer()],
            reports(withheld={FRAGMENT: Problem(reason="Conflict", message="network san has its addresses")}),
            "NotOffered",
            "network san has its addresses",
        ),
    ],
)
def test_a_network_that_is_not_ready_has_a_cause(spec, offers, nodes, reason, text):
    found = verdict(network(**spec), offers, nodes)
    assert found.reason == reason
    assert text in found.message


def test_a_missing_plugin_matters_more_than_a_missing_link():
    lan = network()
    missing = Problem(reason="PluginMissing", message="install dragoman-macvlan")
    assert "install dragoman-macvlan" in verdict(lan, [], reports([], {lan.entry: missing})).message


def test_the_message_names_at_most_three_nodes_and_counts_the_others():
    offers = [offer("a", parent_mtu=9000), offer("b"), offer("c"), *(offer(node, parent_mtu=1400) for node in "de")]
    nodes = [*reports(nodes="abcde"), *reports(["eth2"], nodes="fg")]
    assert verdict(network(mtu=9000), offers, nodes) == (
        "Ready",
        "on nodes b, c, mtu is 9000, but eth1 has at most 1500; "
        "on nodes d and 1 more, mtu is 9000, but eth1 has at most 1400; further nodes that do not offer it: 2",
    )


def test_a_node_on_which_selectors_match_several_links_is_named():
    spec = {"type": "macvlan", "selectors": [{"drivers": ["ice"]}]}
    (link,) = translate({"metadata": {"name": "lan"}, "spec": spec}, "d").links
    offers = [offer("a", parent="eth1"), offer("b", parent="eth1"), offer("b", parent="eth2")]
    assert verdict(link, offers, reports(nodes="ab")) == (
        "Ready",
        "on node b, selectors match several links: eth1, eth2",
    )


def test_a_network_is_ready_if_one_group_is_and_names_the_others():
    spec = {"type": "macvlan", "parent": "eth1", "groupBy": "rack", "groups": [{"values": ["x"], "parent": "eht2"}]}
    own, of_group = translate({"metadata": {"name": "lan"}, "spec": spec}, "d").links
    nodes = reports(["eth1", "eth2"], nodes="ab"), {"b": {"rack": "x"}}
    found = _status.verdict([diagnosed(own, [offer()], *nodes), diagnosed(of_group, [], *nodes)])
    assert found == ("Ready", "where rack is x: none of its nodes has eht2; did you mean eth2?")


@pytest.mark.parametrize(
    ("rack", "message"),
    [
        ("y", "it has no node where rack is x, so the parent eth2 is unused"),
        ("x", "it has no node where rack is not x, so the parent eth1 is unused"),
    ],
)
def test_a_parent_without_nodes_is_named_as_unused(rack, message):
    spec = {"type": "macvlan", "parent": "eth1", "groupBy": "rack", "groups": [{"values": ["x"], "parent": "eth2"}]}
    own, of_group = translate({"metadata": {"name": "lan"}, "spec": spec}, "d").links
    used, unused = (of_group, own) if rack == "x" else (own, of_group)
    nodes = reports(["eth1", "eth2"]), {"a": {"rack": rack}}

    found = _status.verdict([diagnosed(used, [offer()], *nodes), diagnosed(unused, [], *nodes)])

    assert found == ("Ready", message)


def test_the_transition_time_changes_only_with_the_condition():
    body = {"metadata": {"generation": 1}}
    body["status"] = _status.status(body, _status.Verdict("NotOffered"), {}, "first")
    later = (_status.status(body, _status.Verdict(reason), {}, "second") for reason in ("Unhealthy", "Ready"))
    assert [each["conditions"][0]["lastTransitionTime"] for each in later] == ["first", "second"]


def test_the_empty_value_of_a_group_is_visible():
    spec = {"type": "macvlan", "groupBy": "role", "groups": [{"values": [""], "parent": "eth1"}]}
    (link,) = translate({"metadata": {"name": "lan"}, "spec": spec}, "d").links
    assert link.where == 'where role is ""'
