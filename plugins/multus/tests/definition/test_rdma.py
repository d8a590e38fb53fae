"""The keys of NVIDIA's rdma plugin."""

import json

import pytest

from dragoman_hookspecs import ConfigWarning, InvalidConfig
from dragoman_multus._pod.annotation import parse_annotation
from plugins.multus.tests.definitions import network, parameters


def translated(keys):
    return network({"type": "sriov"}, {"type": "rdma", **keys}, resource="example.com/rail")


@pytest.mark.parametrize(
    ("keys", "plugins"),
    [
        ({"rdmaQoS": {"tos": 96, "tc": 106}}, {"rdma": {"tos": 96, "trafficClass": 106}}),
        ({"rdmaqos": {"TOS": 255.0, "tc": 0}}, {"rdma": {"tos": 255}}),
        ({"rdmaQoS": {"tos": 0}}, None),
        ({}, None),
    ],
)
def test_the_traffic_class_becomes_parameters_of_the_link_plugin(keys, plugins):
    found = translated(keys)
    assert (parameters(found).get("linkPlugins"), found.notes) == (plugins, ())


@pytest.mark.parametrize(
    ("keys", "path"),
    [
        *(({"rdmaQoS": {"tc": value}}, "rdmaQoS.tc") for value in (256, -1, "96", True, 1.5, [96])),
        ({"rdmaQoS": 96}, "rdmaQoS"),
        ({"args": {"cni": {"rdmaQoS": {"tos": 96}}}}, "args.cni.rdmaQoS"),
    ],
)
def test_a_traffic_class_that_cannot_be_honoured_is_refused(keys, path):
    with pytest.raises(InvalidConfig) as raised:
        translated(keys)
    assert [fault.path for fault in raised.value.faults] == [f"plugins[1].{path}"]


def test_a_name_for_the_device_is_a_warning():
    found = translated({"args": {"cni": {"rdmaDeviceName": "rail0"}}})
    [note] = found.notes
    assert (type(note), note.path) == (ConfigWarning, "plugins[1].args.cni.rdmaDeviceName")
    assert "ignored, as by" not in note.message
    assert "linkPlugins" not in parameters(found)


def test_a_pod_that_names_its_rdma_device_is_warned():
    [attachment] = parse_annotation(json.dumps([{"name": "rail", "cni-args": {"rdmaDeviceName": "rail0"}}]), "apps")
    [note] = attachment.notes
    assert "does not rename" in note.message
