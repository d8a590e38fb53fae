import pytest

from dragoman_hookspecs import Problem
from dragoman_kit.causes import NodeCauses
from dragoman_network import _status
from dragoman_network.translate import translate


def network(**spec):
    return translate({"metadata": {"name": "lan"}, "spec": {"type": "macvlan", "parent": "eth1"} | spec}, "d").links[0]


def offer(node="a", **fields):
    return _status.Offer(node=node, entry="entry", device="link", **{"is_shared": True, "parent_mtu": 1500} | fields)


def reports(links=("eth1",), withheld=None, unhealthy=None):
    causes = {"withheld": withheld or {}, "unhealthy": unhealthy or {}, "warnings": (), "absent": {}}
    return {"a": NodeCauses(name="a", links=frozenset(links), **causes)}


def test_only_nodes_with_a_healthy_device_that_fits_the_mtu_count():
    offers = [offer("a"), offer("b", parent_mtu=9000), offer("c", parent_mtu=9000, is_tainted=True)]
    assert _status.usable_nodes(network(mtu=9000), offers) == 1
    assert _status.of_devices(network(mtu=9000), offers, reports()) == ("Ready", "")


@pytest.mark.parametrize(
    ("spec", "offers", "nodes", "reason", "text"),
    [
        ({"parent": "uplnk0"}, [], reports(["uplink0"]), "NotOffered", "no node has uplnk0; did you mean uplink0?"),
        ({}, [], {}, "NotOffered", "no agent has reported"),
        ({"nodeSelector": {"matchLabels": {"a": "b"}}}, [], reports(), "NotOffered", "nodeSelector"),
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
    ],
)
def test_a_network_that_is_not_ready_has_a_cause(spec, offers, nodes, reason, text):
    verdict = _status.of_devices(network(**spec), offers, nodes)
    assert verdict.reason == reason
    assert text in verdict.message


def test_a_missing_plugin_matters_more_than_a_missing_link():
    lan = network()
    missing = Problem(reason="PluginMissing", message="install dragoman-macvlan")
    assert "install dragoman-macvlan" in _status.of_devices(lan, [], reports([], {lan.entry: missing})).message


def test_a_network_is_ready_if_one_group_is_and_names_the_others():
    spec = {"type": "macvlan", "parent": "eth1", "groupBy": "rack", "groups": [{"values": ["a"], "parent": "eht2"}]}
    own, of_group = translate({"metadata": {"name": "lan"}, "spec": spec}, "d").links
    nodes = reports(["eth1", "eth2"])
    verdicts = [(own, _status.of_devices(own, [offer()], nodes)), (of_group, _status.of_devices(of_group, [], nodes))]
    assert _status.of_links(verdicts) == ("Ready", "where rack is a: no node has eht2; did you mean eth2?")


def test_the_transition_time_changes_only_with_the_condition():
    body = {"metadata": {"generation": 1}}
    body["status"] = _status.status(body, _status.Verdict("NotOffered"), {}, "first")
    later = (_status.status(body, _status.Verdict(reason), {}, "second") for reason in ("Unhealthy", "Ready"))
    assert [each["conditions"][0]["lastTransitionTime"] for each in later] == ["first", "second"]
