"""The metrics of VFs under vfio."""

from dataclasses import replace

import pytest
from prometheus_client.parser import text_string_to_metric_families

from dragoman_hookspecs import AllocatedNetwork, HeldDevice
from dragoman_kit.hardware import VfCounters
from dragoman_sriov import SriovSettings
from dragoman_testkit.bench import context

pytestmark = pytest.mark.kernel


def scrape(node, *devices):
    registered = []
    node.descriptor.create(replace(context(node.folder, node.paths), device_metrics=registered.append), SriovSettings())
    return {each.name: each.samples for each in text_string_to_metric_families(registered[0](devices))}


def held(record, *pods):
    return HeldDevice(record=record, manager="sr-iov", pods=pods)


def test_one_request_to_the_pf_counts_each_vf_for_its_pod(node):
    alone, shared = (node.prepare(index, driver="vfio-pci") for index in (0, 1))
    alone = replace(
        alone, allocation=replace(alone.allocation, device_class="lan", network=AllocatedNetwork(name="lan"))
    )
    node.card.set_counters(0, VfCounters(receive_bytes=100, transmit_bytes=7))
    node.card.set_counters(1, VfCounters(receive_bytes=200))
    before = node.card.listings

    found = scrape(node, held(alone, "dpdk"), held(shared, "a", "b"))

    assert node.card.listings == before + 1
    assert [each.labels.pop("network") for each in found["dragoman_vf_receive_bytes"]] == ["lan", ""]
    assert [(each.labels, each.value) for each in found["dragoman_vf_receive_bytes"]] == [
        ({"namespace": "default", "pod": "dpdk", "claim": "claim-0", "device": node.card.path(0).name}, 100),
        ({"namespace": "default", "pod": "", "claim": "claim-1", "device": node.card.path(1).name}, 200),
    ]
    assert [each.value for each in found["dragoman_vf_transmit_bytes"]] == [7, 0]


def test_a_vf_with_a_link_and_one_that_its_driver_does_not_count_have_no_series(node):
    with_link, uncounted = node.prepare(0), node.prepare(1, driver="vfio-pci")
    node.card.set_counters(0, VfCounters(receive_bytes=100))
    assert scrape(node, held(with_link, "a"), held(uncounted, "b")) == {}
