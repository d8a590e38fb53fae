"""Drivers that register their devices late, RDMA devices in exclusive mode, and DHCP leases."""

import contextlib
import time
from dataclasses import replace
from functools import partial

import pytest

from dragoman_hookspecs import InPlace, Recovery, Verified
from dragoman_sriov import Sriov
from dragoman_testkit import netns
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.rdma import SimulatedRdma
from dragoman_testkit.sriov import ICE, INFINIBAND_WITHOUT_IPOIB, MLX5

from .node import MAC, sh

pytestmark = pytest.mark.kernel
LATE = 0.1


def nodes(node, record):
    return {each.path for each in node.bench.describe("container_edits", record).device_nodes}


@pytest.mark.parametrize("profile", [ICE])
def test_a_link_that_appears_late_gets_its_settings_back(node):
    sh("ip link set pf0v0 mtu 1400")
    before, node.card.probe_seconds = node.state(), LATE
    record = node.prepare(mac=MAC)
    assert (record.prepared.target.name, node.link("address"), node.link("mtu")) == ("pf0v0", MAC, "1400")
    node.bench.free(record)
    assert node.state() == before


@pytest.mark.parametrize("profile", [MLX5])
def test_a_pod_gets_an_rdma_device_that_appears_after_the_link(node):
    node.card.probe_seconds = LATE
    record = node.prepare(mac=MAC)
    name, _, expected = node.rdma()
    assert [each.name for each in record.prepared.target.companions] == [name]
    assert nodes(node, record) == expected


@pytest.mark.parametrize("profile", [INFINIBAND_WITHOUT_IPOIB])
def test_a_vf_without_a_link_is_recovered_although_its_rdma_device_is_late(node):
    record = node.prepare()
    node.card.probe_seconds = LATE
    node.card.reload()
    assert nodes(node, node.recover(record)) == node.rdma()[2]


@pytest.mark.parametrize("profile", [ICE])
def test_a_recreated_vf_is_recorded_only_once_its_link_is_there(node):
    record = node.prepare(driver="vfio-pci")
    node.card.probe_seconds = LATE
    node.card.reload()
    node.bench.free(node.recover(record))
    assert (node.driver(), node.link("mtu")) == ("iavf", "1500")


@pytest.mark.parametrize("profile", [replace(INFINIBAND_WITHOUT_IPOIB, rdma=False)])
def test_in_exclusive_mode_a_vf_without_a_link_moves_its_rdma_device(node):
    rdma = SimulatedRdma(node.card.sys, exclusive=True)
    rdma.add("mlx5_2", node.card.path(0), guid="0c42:a103:0000:0001")
    (node.card.path(0) / "infiniband/mlx5_2").mkdir(parents=True)
    node.descriptor = replace(node.descriptor, create=partial(Sriov, kernel=node.card, mover=rdma))
    node.start()
    record = node.prepare()
    assert record.prepared.target == InPlace()
    with netns.pod() as pod:
        record = node.bench.attach(record, pod.netns)
        assert rdma.pod_of("mlx5_2") == pod.netns
        assert nodes(node, record) == rdma.nodes_of("mlx5_2")
        assert [each.outcome for each in node.start().recover(record)] == [Recovery.INTACT]
        assert node.bench.verify(record) == [Verified()]
        record = node.bench.detach(record, pod.netns)
        assert rdma.is_on_host("mlx5_2")
    node.bench.free(record)


def test_a_lease_is_renewed_after_a_restart_beside_a_claim_without_one(node):
    with contextlib.ExitStack() as stack:
        pod, other = stack.enter_context(netns.pod()), node.prepare(1)
        record = node.prepare(0, dhcp=True)
        with node.card.wire(0) as link:
            sh(f"ip address add 192.0.2.1/24 dev {link}")
            server = stack.enter_context(serving(link, Offer()))
        record = node.bench.attach(record, pod.netns)
        node.bench.call("stop")
        server.received.clear()
        node.start().recover(other, record)
        stack.callback(node.bench.call, "stop")
        deadline = time.monotonic() + 30
        while not server.received and time.monotonic() < deadline:
            time.sleep(0.05)
        assert [(each.type, each.ip) for each in server.received[:1]] == [("REQUEST", "192.0.2.50")]


@pytest.mark.parametrize("profile", [MLX5])
def test_a_recreated_vf_is_not_recovered_without_its_late_rdma_device(node):
    record = node.prepare()
    node.card.probe_seconds = LATE
    node.card.reload()
    assert nodes(node, node.recover(record)) == node.rdma()[2]


@pytest.mark.parametrize(("profile", "rdma"), [(ICE, False), (MLX5, True)])
def test_a_vf_in_a_pod_is_offered_with_rdma_only_if_it_has_it(node, rdma):
    with netns.pod() as pod:
        node.bench.attach(node.prepare(), pod.netns)
        assert bool(node.bench.scan().devices[0].attributes.get("rdma")) is rdma


@pytest.mark.parametrize("profile", [ICE])
def test_an_rdma_device_that_appears_after_setup_is_not_given_to_the_pod(node):
    record = node.prepare()
    SimulatedRdma(node.card.sys, exclusive=False).add("irdma2", node.card.path(0), guid="0c42:a103:0000:0001")
    (node.card.path(0) / "infiniband/irdma2").mkdir(parents=True)
    assert nodes(node, record) == set()
