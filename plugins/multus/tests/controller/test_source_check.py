"""A rule that demands the source check."""

import json

import pytest

from dragoman_kit.schema import decode
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings

VF = "example.com/vf"
MACVLAN, SRIOV = {"type": "macvlan", "master": "eth1"}, {"type": "sriov"}
MAC = "00:00:5e:00:01:33"


def evaluated(config, annotations=(), **rule):
    rule = {"parents": ["eth1"], "resources": [VF], **rule}
    settings = decode(MultusSettings, {"namespaces": ["*"], "resources": [VF], "rules": {"team": rule}})
    resource = {"k8s.v1.cni.cncf.io/resourceName": VF} if config["type"] == "sriov" else {}
    metadata = {"name": "net", "namespace": "team", "annotations": resource | dict(annotations)}
    return evaluate({"metadata": metadata, "spec": {"config": json.dumps(config)}}, settings, "net.dragoman.dev")


def of_class(*arguments, **rule):
    return evaluated(*arguments, **rule).objects[-1]["spec"]["config"][0]["opaque"]["parameters"]


@pytest.mark.parametrize(
    "check", [{}, {"addresses": ["10.1.0.0/28"], "macs": [MAC], "dhcpServer": True}, {"netRaw": "allow"}]
)
def test_the_class_demands_the_check_and_is_locked(check):
    parameters = of_class(MACVLAN, sourceCheck=check)
    assert (parameters["linkPlugins"], parameters["locked"]) == ({"sourceCheck": check}, ["*"])
    assert "linkPlugins" not in of_class(MACVLAN)


def test_node_access_stays():
    config = MACVLAN | {"ipam": {"type": "host-local", "subnet": "10.1.0.0/24"}}
    parameters = of_class(config, {"multus.dragoman.dev/node-access": "true"}, sourceCheck={}, privileged=["*"])
    assert set(parameters["linkPlugins"]) == {"nodeAccess", "sourceCheck"}


@pytest.mark.parametrize(
    ("rule", "may_choose"),
    [({}, True), ({"sourceCheck": {}}, False), ({"sourceCheck": {}, "privileged": ["mac"]}, True)],
)
def test_choosing_a_mac_becomes_a_privilege(rule, may_choose):
    assert ("mac" in of_class(MACVLAN, **rule)["allowed"]) is may_choose
    refusal = "" if may_choose else "namespace team may not use mac"
    assert evaluated(MACVLAN | {"mac": MAC}, **rule).refusal.partition(";")[0] == refusal


@pytest.mark.parametrize(
    ("config", "rule", "expected"),
    [
        (SRIOV, {}, None),
        (SRIOV, {"sourceCheck": {}}, True),
        (SRIOV, {"sourceCheck": {"macs": [MAC]}}, None),
        (SRIOV | {"spoofchk": "off"}, {"sourceCheck": {}, "privileged": ["spoofCheck"]}, False),
    ],
)
def test_a_vf_gets_the_cards_spoof_check(config, rule, expected):
    assert of_class(config, **rule).get("spoofCheck") is expected


@pytest.mark.parametrize("key", ["vlans", "subnets", "sourceCheck"])
def test_a_rule_with_a_null_that_would_allow_more_loads_and_refuses_its_definitions(key):
    assert evaluated(MACVLAN, **{key: None}).refusal.startswith("the chart value multus.rules.team allows nothing")
