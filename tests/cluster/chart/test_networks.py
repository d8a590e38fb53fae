"""The chart's rights and admission policy for Networks."""

import pytest

from dragoman_allocator.cel import Environment
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import Device
from dragoman_network.translate import translate
from tests.cluster.chart.rendering import render

DRIVER = "net.dragoman.dev"
POLICY = "ValidatingAdmissionPolicy/dragoman-networks"


def resources(found):
    return {resource for rule in found["ClusterRole/dragoman-controller"]["rules"] for resource in rule["resources"]}


def conditions(found, policy=POLICY):
    return {each["name"]: each["expression"] for each in found[policy]["spec"]["matchConditions"]}


def test_by_default_the_controller_serves_networks_and_all_its_writes_of_their_kinds_are_checked():
    found = render({})
    assert "CustomResourceDefinition/networks.dragoman.dev" in found
    assert {"networks", "networks/status", "configfragments"} <= resources(found)
    assert list(conditions(found)) == ["is-the-controller"]


def test_networks_have_their_own_right_to_services():
    without_endpoints = {"plugins.endpoints.enabled": False}
    assert "services" in resources(render(without_endpoints))
    assert "services" not in resources(render(without_endpoints | {"plugins.network.enabled": False}))


def test_a_disabled_plugin_has_no_rights():
    found = render({"plugins.network.enabled": False})
    assert not {"networks/status", "configfragments"} & resources(found)  # the policy controller reads Networks
    assert POLICY not in found


def test_with_multus_each_write_is_checked_by_exactly_one_policy():
    found = render({"multus.namespaces": ["a"]})
    of_multus = conditions(found, "ValidatingAdmissionPolicy/dragoman-controller")["is-not-of-a-network"]
    assert conditions(found)["is-not-for-another-plugin"].endswith(f"|| {of_multus.removeprefix('!(')[:-1]}")


@pytest.mark.parametrize(("verb", "is_exempt"), [("create", True), ("list", False)])
def test_another_plugin_keeps_the_writes_that_its_rules_grant(verb, is_exempt):
    rule = {"apiGroups": ["dragoman.dev"], "resources": ["configfragments"], "verbs": [verb]}
    found = render({"plugins.racks": {"image": "registry.example.com/racks:1", "rules": {"controller": [rule]}}})
    exemption = conditions(found).get("is-not-for-another-plugin", "")
    assert exemption.startswith('!(request.resource.resource in ["configfragments"])') == is_exempt


def test_a_class_without_a_pool_leaves_out_the_devices_of_networks():
    selectors = render({"deviceClasses": {"any": {"selectors": ["true"]}}})["DeviceClass/any"]["spec"]["selectors"]
    programs = [Environment().compile(each["cel"]["expression"]) for each in selectors]
    of_network = translate(
        {"metadata": {"name": "lan"}, "spec": {"type": "macvlan", "parent": "eth1"}}, DRIVER
    ).entries[0]

    def selects(attributes):
        device = decode(Device, {"name": "link", "attributes": attributes})
        return all(program.evaluate(DRIVER, device) for program in programs)

    assert selects({})
    assert selects({"entry": {"string": "network-a"}})
    assert not selects({"entry": {"string": of_network}})
