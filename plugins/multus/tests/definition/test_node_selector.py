"""tests/e2e/test_multus_networks.py runs such pods."""

import pytest

from dragoman_hookspecs import InvalidConfig
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._definition.generated import device_class, fragment, objects
from dragoman_multus._definition.names import network_of
from plugins.multus.tests.definitions import DRIVER, MACVLAN, definition, last, network
from plugins.multus.tests.pod_claims import claim

SELECTOR = "k8s.v1.cni.cncf.io/nodeSelector"


def on(selector, name="blue"):
    return network(MACVLAN, name=name, annotations={SELECTOR: selector})


def classes(found):
    return [each["exactly"]["deviceClassName"] for each in found.spec["devices"]["requests"]]


@pytest.mark.parametrize(
    ("text", "labels"),
    [("example.com/zone=a", {"example.com/zone": "a"}), (" zone = a ", {"zone": "a"}), ("edge", {"edge": ""})],
)
def test_only_nodes_with_the_label_offer_the_network(text, labels):
    assert fragment(on(text))["spec"]["nodeSelector"] == {"matchLabels": labels}


@pytest.mark.parametrize("text", ["zone=a,rack=1", "zone==a", "zone!=a", "zone in (a)", "=a", '{"zone": "a"}', 7])
def test_anything_but_one_label_is_refused(text):
    with pytest.raises(InvalidConfig, match=f"^{SELECTOR}: must be"):
        on(text)


def test_a_selector_changes_nothing_about_the_device_that_other_networks_share():
    plain, selective = network(MACVLAN), on("zone=a")
    settings = [fragment(each)["spec"]["spec"] for each in (plain, selective)]
    assert list(settings[1]["deviceManagerConfigs"].pop("nodeTag")) == ["tags"]
    assert (settings[0], device_class(plain, DRIVER)) == (settings[1], device_class(selective, DRIVER))
    assert objects(on(""), DRIVER) == objects(plain, DRIVER)


def test_the_controller_creates_the_classes_that_a_claim_for_a_vf_names():
    body = definition({"type": "sriov"}, resource="example.com/vf", annotations={SELECTOR: "zone=a"})
    rule = MultusSettings().rule("default")
    found = evaluate(body, MultusSettings(namespaces=("*",), resources=("example.com/vf",), rules={"*": rule}), DRIVER)
    link, tag = classes(claim("blue", found.network))
    assert {each["metadata"]["name"] for each in found.objects if each["kind"] == "DeviceClass"} == {link, tag}
    assert [each["kind"] for each in found.objects].count("ConfigFragment") == 1
    assert network_of(tag) is None


def test_a_claim_has_one_request_for_each_label():
    networks = [on("zone=a"), on("zone=a", "red"), on("rack=1", "green")]
    assert len(set(classes(claim("blue,red,green,blue", *networks))[4:])) == 2


@pytest.mark.parametrize(
    ("entries", "message"),
    [("blue,red", "apps/blue needs a node with zone=a, and apps/red one with zone=b"), ("blue," * 31 + "blue", "32")],
)
def test_a_claim_that_no_node_can_satisfy_is_refused(entries, message):
    with pytest.raises(InvalidConfig, match=message):
        claim(entries, on("zone=a"), on("zone=b", "red"))


@pytest.mark.parametrize(("zone", "conflicts"), [("a", 1), ("b", 0)])
def test_definitions_compete_for_a_parent_only_on_nodes_that_both_select(zone, conflicts):
    first = definition(MACVLAN, annotations={SELECTOR: "zone=a"})
    second = definition(MACVLAN | {"type": "ipvlan"}, name="red", annotations={SELECTOR: f"zone={zone}"})
    assert len(last(first, second).notes) == conflicts
