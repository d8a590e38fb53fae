"""A rebind replaces a VF's RDMA device. The manager alone keeps what the node had set on the old one."""

import itertools
from dataclasses import replace

import pytest

from dragoman_hookspecs import Record
from dragoman_testkit import netns
from dragoman_testkit.bench import allocate
from dragoman_testkit.crashes import crash_after
from dragoman_testkit.sriov import MLX5

from .node import MAC, claim

pytestmark = pytest.mark.kernel

RULE = "dst_ip=192.0.2.0/24,tclass=16"
OF_THE_NODE = (f"Global tclass=106\n{RULE}", "96")
DRIVERS = pytest.mark.parametrize("values", [{}, {"driver": "vfio-pci"}], ids=["kernel", "vfio"])


@pytest.fixture
def profile():
    return replace(MLX5, traffic_classes=True)


@pytest.fixture(autouse=True)
def _booted(node):
    set_classes(node)


def files(node):
    name, sys = node.rdma()[0], node.card.sys
    traffic_class = sys / "class/infiniband" / name / "tc/1/traffic_class"
    return traffic_class, sys / "kernel/config/rdma_cm" / name / "ports/1/default_roce_tos"


def set_classes(node, value="106"):
    traffic_class, tos = files(node)
    for file, text in ((traffic_class, value), (traffic_class, RULE), (tos, "96")):
        node.card.write(file, text)


def classes(node):
    return tuple(file.read_text().strip() for file in files(node))


@pytest.mark.parametrize("values", [{}, {"mac": MAC}, {"driver": "vfio-pci"}], ids=["plain", "mac", "vfio"])
def test_a_late_device_has_the_nodes_classes_during_the_claim_and_after_it(node, values):
    old_device, node.card.probe_seconds = node.rdma()[0], 0.05
    record = node.prepare(**values)
    if "driver" not in values:
        assert node.rdma()[0] != old_device
        assert classes(node) == OF_THE_NODE
    node.start().free(record)
    assert classes(node) == OF_THE_NODE


@pytest.mark.variation
@DRIVERS
def test_a_crash_at_any_change_loses_nothing(node, values):
    allocation = allocate(node.bench.scan().devices[0], claim(**values))
    for changes in itertools.count():
        plan = node.bench.plan(allocation)
        in_setup = crash_after(changes, node.bench.setup, allocation, plan)
        record = Record(allocation=allocation, plan=plan, prepared=node.start().setup(allocation, plan))
        assert "driver" in values or classes(node) == OF_THE_NODE
        in_free = crash_after(changes, node.bench.free, record)
        node.start().free(record)
        assert classes(node) == OF_THE_NODE
        if not (in_setup or in_free):
            break


@pytest.mark.variation
@DRIVERS
def test_a_crash_in_the_recovery_after_a_reboot_loses_nothing(node, values):
    for changes in itertools.count():
        record = node.prepare(**values)
        node.card.reload()
        set_classes(node)
        has_crashed = crash_after(changes, node.recover, record)
        node.start().free(node.recover(record))
        assert classes(node) == OF_THE_NODE
        if not has_crashed:
            break


@pytest.mark.parametrize(("value", "expected"), [("32", f"Global tclass=32\n{RULE}"), ("-1", RULE)])
def test_after_a_reboot_the_nodes_new_class_counts(node, value, expected):
    record = node.prepare()
    node.card.reload()
    set_classes(node, value)
    node.bench.free(node.recover(record))
    assert classes(node)[0] == expected


def test_the_attach_leaves_a_class_that_a_link_plugin_has_set(node):
    record = node.prepare()
    set_classes(node, "0")
    with netns.pod() as pod:
        node.bench.attach(record, pod.netns)
        assert classes(node)[0] == f"Global tclass=0\n{RULE}"


def test_a_pods_class_on_a_vf_that_was_just_recreated_is_not_taken_for_the_nodes(node):
    record = node.prepare()
    node.card.reload()
    set_classes(node, "32")
    with netns.pod() as pod:
        record = node.bench.detach(node.bench.attach(record, pod.netns), pod.netns)
    node.bench.free(record)
    assert classes(node) == OF_THE_NODE
