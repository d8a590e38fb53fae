"""Device nodes that no container of the pod gets."""

import pytest

from dragoman_hookspecs import DeviceManager
from dragoman_kit import device_nodes
from dragoman_kit.managers import StackedParameters
from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    event,
    node,
    pod,
    run,
    save,
    slice_,
)
from plugins.explain.tests.running_pod import link, world

MANAGERS = [
    DeviceManager(type="netdev", settings_key="a", create=object, device_nodes=device_nodes.expected),
    DeviceManager(type="macvlan", settings_key="b", create=object, device_nodes=StackedParameters.device_nodes),
]


def explain(folder, *objects):
    result = run("pod/web", "-f", save(folder / "dump.yaml", *objects), "--driver", DRIVER, managers=MANAGERS)
    assert result.exit_code == 0, result.output
    return result.stdout


@pytest.mark.parametrize(
    ("manager", "claims", "warns"), [("netdev", [], True), ("netdev", [{"name": "a"}], False), ("macvlan", [], False)]
)
def test_a_new_pod_learns_of_the_rdma_device_that_it_would_get(tmp_path, manager, claims, warns):
    nic = device("nic0", attributes={"rdma": {"bool": True}, "deviceManager": {"string": manager}})
    containers = [{"name": "c", "resources": {"claims": claims}}]
    web = pod("web", {"name": "a", "resourceClaimName": "mine"}, containers=containers)
    text = explain(tmp_path, web, claim(), slice_(nic), node(), device_class())
    assert ("no container gets /dev/infiniband of claim a (request r); add {name: a}" in text) == warns


def test_a_running_pod_has_it_in_the_first_line(tmp_path):
    others = [each for each in world(link("192.0.2.7/24", parentRdma=True)) if each["kind"] != "ResourceSlice"]
    text = explain(tmp_path, *others, slice_(device("mv-net1", attributes={"deviceManager": {"string": "macvlan"}})))
    assert text.startswith("pod default/web: running on node node-a, but no container gets /dev/infiniband")


def test_the_agents_event_covers_the_nodes_of_other_managers(tmp_path):
    warning = event("DeviceNodesUnused", "no container gets /dev/fpga0")
    assert "but no container gets /dev/fpga0" in explain(tmp_path, *world(link("192.0.2.7/24")), warning)


def test_the_agents_warning_of_an_overwritten_variable_is_shown(tmp_path):
    warning = event("VariableOverwritten", "container c gets NCCL_IB_HCA from only one of the claims a, b")
    text = explain(tmp_path, *world(link("192.0.2.7/24")), warning | {"type": "Warning"})
    assert "container c gets NCCL_IB_HCA" in text
