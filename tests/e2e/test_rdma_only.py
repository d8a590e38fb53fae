"""The agent with an RDMA device that has no link, in a fake sysfs. Its character devices do not exist here."""

import shutil
from contextlib import suppress

import pytest

from dragoman_testkit import objects
from dragoman_testkit.rdma import SimulatedRdma
from dragoman_testkit.sysfs import FakeSysfs, write_files
from dragoman_testkit.waiting import eventually

pytestmark = pytest.mark.asyncio

DEVICE = "nic-0000-01-00-0"


async def with_rdma_device(make_harness, tmp_path, count=1):
    sysfs, rdma, addresses = FakeSysfs(tmp_path), SimulatedRdma(tmp_path), []
    for number in range(count):
        function = sysfs.add_pf(f"ib{number}", bus=number + 1, vfs=0)
        shutil.rmtree(function / "net")
        rdma.add(f"mlx5_{number}", function)
        addresses.append(function.name)
    harness = await make_harness(deviceManagerConfigs={"netdev": {"selectors": [{"pciAddrs": addresses}]}})
    harness.configure(paths=harness.settings()["paths"] | {"sys": str(tmp_path)})
    await harness.start()
    return harness, rdma, function


async def test_specs_status_and_slices_follow_an_rdma_device_through_a_rename_and_a_driver_reload(
    make_harness, tmp_path
):
    harness, rdma, function = await with_rdma_device(make_harness, tmp_path)

    def specs():
        text = ""
        for path in harness.node.cdi_dir.glob("*.json"):
            with suppress(FileNotFoundError):  # the agent deletes the spec of a lost device
                text += path.read_text()
        return text

    def is_published_as(name):
        return harness.published()[DEVICE]["attributes"]["rdmaDevice"] == {"string": name}

    harness.start_pod("app", {"linkPlugins": {"rdma": {"deviceLists": ["nccl"]}}})
    await eventually(lambda: "uverbs0" in specs(), "the claim is prepared")
    await harness.attached("app")

    assert "NCCL_IB_HCA==mlx5_0:1" in specs()
    write_files(tmp_path / "class/infiniband/mlx5_0/ports/1/hw_counters", tx_bytes=7)

    async def is_counted():
        sample = (
            'dragoman_rdma_transmit_bytes_total{device="mlx5_0",namespace="default",network="",pod="app",port="1"} 7'
        )
        return sample in await harness.agent.ask("metrics")

    await eventually(is_counted, "the pod's traffic is exported")

    rdma.rename("mlx5_0", "ibp1s0")
    await harness.until(lambda: is_published_as("ibp1s0"), "the slice has udev's name")
    await eventually(lambda: "ibp1s0" in specs(), "the variable has udev's name")
    await eventually(lambda: "NCCL_IB_HCA==ibp1s0:1" in specs(), "the device list has udev's name")

    rdma.remove("ibp1s0")
    rdma.add("mlx5_0", tmp_path / "devices")
    await eventually(lambda: "uverbs0" not in specs(), "containers no longer get the node of another card")
    rdma.add("mlx5_1", function)
    await eventually(lambda: "uverbs1" in specs(), "the device is recovered")
    await harness.until(lambda: is_published_as("mlx5_1"), "the slice has the new name")
    await harness.attached("app")


@pytest.mark.variation
async def test_only_the_pod_whose_containers_list_no_claim_gets_one_warning(make_harness, tmp_path):
    harness, _, _ = await with_rdma_device(make_harness, tmp_path)
    harness.start_pod("listed")
    await harness.until(lambda: "infiniband" in harness.waits("listed"), "the runtime looks for the device nodes")
    harness.delete_pod("listed")
    harness.apply(objects.pod("bare", templates={"nic": "listed"}, containers={"app": [], "sidecar": []}))
    await harness.running("bare")
    await harness.until(lambda: harness.events("bare", "DeviceNodesUnused"), "the pod is warned")
    (event,) = (each for each in harness.api.list("events") if each["reason"] == "DeviceNodesUnused")
    assert event["count"] == 1
    assert "/dev/infiniband/uverbs0 of claim nic (request net); add {name: nic}" in event["message"]


@pytest.mark.variation
async def test_a_container_with_a_device_list_from_each_of_two_claims_is_warned(make_harness, tmp_path):
    harness, _, _ = await with_rdma_device(make_harness, tmp_path, count=2)
    lists = objects.config({"linkPlugins": {"rdma": {"deviceLists": ["nccl"]}}})
    template = objects.template("rail", objects.devices([objects.request()], [lists]))
    harness.apply(template, objects.pod("worker", templates={"a": "rail", "b": "rail"}))
    await harness.until(lambda: harness.events("worker", "VariableOverwritten"), "the pod is warned")
    (message,) = harness.events("worker", "VariableOverwritten")
    assert "container app gets NCCL_IB_HCA from only one of the claims a, b" in message
