"""``config check`` warns of what a pod would run without."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman.cli.parameter_check import for_plugins
from plugins.check.tests.integration.manifests import DRIVER, device_class, entry, pod, request, template


def warnings(*objects):
    result = CliRunner().invoke(main, ["config", "check", "-"], input=yaml.safe_dump_all(objects))
    assert result.exit_code == 0, result.output
    return [line for line in result.stderr.splitlines() if line.startswith("Warning:")]


@pytest.mark.variation
@pytest.mark.parametrize("holder", [template, device_class])
@pytest.mark.parametrize(
    ("parameters", "words"),
    [
        ({"upDelay": 250}, "upDelay 250 down to 200, a multiple of miimon 100; set it to 200 or 300"),
        ({"downDelay": 30, "miimon": 40}, "downDelay 30 down to 0"),
        ({"upDelay": 250, "miimon": 50}, ""),
        ({"miimon": 0}, ""),
        ({"bondMode": "balance-alb", "xmitHashPolicy": "layer3+4"}, "ignores xmitHashPolicy"),
        ({"bondMode": "balance-alb", "xmitHashPolicy": "layer3+4", "tlbDynamicLb": False}, ""),
        ({"failOverMac": "follow", "mac": "02:00:00:00:00:09"}, ""),
    ],
)
def test_a_parameter_that_a_bond_would_not_follow_is_a_warning(holder, parameters, words):
    assert [words in each for each in warnings(holder(entry(**parameters)))] == [True] * bool(words)


def test_a_delay_is_compared_with_the_miimon_of_its_class():
    assert warnings(device_class(entry(miimon=50)), template(entry(upDelay=250))) == []


def test_explain_does_not_take_a_managers_warning_for_a_refusal():
    claim = template(entry(upDelay=250))["spec"]
    found = for_plugins.check(claim, [device_class()], driver=DRIVER, managers={"r": ["bond"]})
    assert (found.errors, ["down to 200" in each.message for each in found.warnings]) == ([], [True])


APP = {"name": "app", "image": "i"}


@pytest.mark.variation
@pytest.mark.parametrize(
    ("test", "parameters", "path"),
    [
        ("rdma", {}, "/dev/infiniband"),
        ("rdma == true", {}, "/dev/infiniband"),
        ("?rdma.orValue(false)", {}, "/dev/infiniband"),
        ('rdmaDevice == "mlx5_0"', {}, "/dev/infiniband"),
        ('driver == "efa"', {}, "/dev/infiniband"),
        ('deviceManager == "macvlan"', {"parentRdma": True}, "/dev/infiniband"),
        ("rdma", {"driver": "vfio-pci"}, "/dev/vfio"),
        ('deviceManager == "sr-iov"', {"needVhostNet": True}, "/dev/vhost-net"),
        ("rdma == false", {}, ""),
        ('pool == "rdma"', {}, ""),
    ],
)
def test_device_nodes_that_no_container_gets_are_a_warning(test, parameters, path):
    found = warnings(device_class(entry(**parameters), test=test), template(), pod("a", containers=[APP]))
    assert [f"no container gets {path} of claim c0" in each for each in found] == [True] * bool(path)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("test", "container", "words"),
    [
        ("rdma", {"resources": {"claims": [{"name": "c0"}]}}, ""),
        ("rdma", {"resources": {"claims": [{"name": "c0", "request": "left"}]}}, "(request right)"),
        ("rdma", {"securityContext": {"privileged": True}}, ""),
        ('ifName == "eth1"', {"securityContext": {"capabilities": {"add": ["IPC_LOCK"]}}}, "if the devices have RDMA"),
        ('deviceManager == "vlan"', {"securityContext": {"capabilities": {"add": ["IPC_LOCK"]}}}, ""),
    ],
)
def test_what_a_container_asks_for_decides_on_that_warning(test, container, words):
    both = template(requests=[request("left"), request("right")])
    found = warnings(device_class(test=test), both, pod("a", containers=[APP | container]))
    assert [words in each for each in found] == [True] * bool(words)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("rules", "path"),
    [
        ({"red": {"parents": ["eth1"], "subnets": None}}, "multus.rules.red.subnets"),
        ({"*": {"vlans": None}}, "vlans"),
        ({"*": {"parents": None}}, ""),
        ({"red": {"sourceCheck": {"netRaw": None}}}, "multus.rules.red.sourceCheck.netRaw"),
        ({"red": {"subnets": [], "sourceCheck": {}}, "blue": None, "default": None}, ""),
    ],
)
@pytest.mark.parametrize("is_chart", [True, False])
def test_a_key_of_a_multus_rule_without_a_value_is_an_error_if_it_allows_more(rules, path, is_chart):
    section = {"multus": {"namespaces": ["red"], "rules": rules}}
    document = section if is_chart else {"pluginConfigs": section}
    result = CliRunner().invoke(main, ["config", "check", "--strict", "-"], input=yaml.safe_dump(document))
    assert (result.exit_code, f"{path}: has no value" in result.output) == ((1, True) if path else (0, False))
    assert not (is_chart and "pluginConfigs" in result.output)


@pytest.mark.variation
def test_a_serializers_nulls_in_parameters_that_restrict_nobody_are_no_warning():
    assert warnings(device_class(entry(podIfName=None, mtu=None, locked=["mtu"]))) == []
