"""dragoman-rdma on the kernel's RDMA stack, with perftest and UCX as its users."""

import asyncio
from pathlib import Path

import pytest
from prometheus_client.parser import text_string_to_metric_families

from dragoman_kit.hardware import LinuxKernel, VfCounters
from dragoman_testkit import objects
from tests.lab import rdma
from tests.lab.features import RXE_IN_PODS, RXE_MOVES, needs
from tests.lab.hardware import NICS, sh
from tests.lab.node import eventually
from tests.lab.rdma_pods import ADDRESSES, start_pods
from tests.lab.sriov import vfs

pytestmark = pytest.mark.extended

LISTS = {"deviceLists": ["nccl", "ucx", "nvshmem"]}
SIZE, MESSAGES = 4096, 50
PERFTEST = f"ib_write_bw -d {{rdmaDevice}} -x {{rdmaGidIndex}} -F -s {SIZE} -n {MESSAGES}"
UCX_IN_LAB = (
    "UCX_TLS=rc"  # the lab's containers could share memory
    " UCX_IB_RX_QUEUE_LEN=128 UCX_IB_RX_BUFS_GROW=128 UCX_IB_TX_BUFS_GROW=64"  # they may lock only 8 MiB
    " UCX_UD_ETH_DGID_CHECK=n"  # with this check, UCX 1.13 drops every datagram that rxe delivers
)
UCX = f"{UCX_IN_LAB} UCX_IB_GID_INDEX={{rdmaGidIndex}} ucx_perftest -t tag_bw -w 1 -s {SIZE} -n {MESSAGES}"
CONFIGFS = Path("/sys/kernel/config/rdma_cm")


async def attributes(lab, pod):
    return {name: next(iter(value.values())) for name, value in (await lab.metadata(pod))["attributes"].items()}


async def metric(lab, name):
    """Return the values by device and pod."""
    families = text_string_to_metric_families(await lab.agent.ask("metrics"))
    samples = [sample for each in families if each.name == f"dragoman_rdma_{name}" for sample in each.samples]
    return {(each.labels["device"], each.labels["pod"]): each.value for each in samples}


async def run_between_pods(lab, command):
    async def run(pod, *peer):
        words = command.format(**await attributes(lab, pod)).split()
        await lab.node.pods.container(pod).exec("timeout", "60", "env", *words, *peer)

    async def listens():
        return server.done() or await lab.sh("ss -Hltn", "server")

    server = asyncio.create_task(run("server"))
    await eventually(listens, "the server listens")
    errors = await asyncio.gather(server, run("client", ADDRESSES["server"]), return_exceptions=True)
    assert not any(errors), "\n".join(map(str, errors))


@pytest.mark.usefixtures("roce")
@pytest.mark.parametrize("command", [PERFTEST, UCX], ids=["perftest", "ucx"])
@needs(RXE_IN_PODS)
async def test_a_benchmark_runs_on_the_variables_and_metadata_and_is_counted(lab, command):
    lab.api.delete("deviceclasses", "rdma", "")
    lab.apply(objects.device_class("rdma", parameters={"parentRdma": True, "linkPlugins": {"rdma": LISTS}}))
    await lab.sh("ip address add 198.51.100.1/24 dev virt0")  # takes an index, so that the pods' differ
    ifaces = [{"parentIfName": parent, "vlans": [7]} for parent in ("virt0", "virt1")]
    await lab.offer("virt0-vlan7", "virt1-vlan7", deviceManagerConfigs={"vlan": {"ifaces": ifaces}})
    await start_pods(lab, {"server": "virt0", "client": "virt1"})
    for pod in ADDRESSES:
        await lab.sh(rdma.open_socket(pod), pod)
    assert await lab.node.pods.container("client").exec("printenv", "UCX_NET_DEVICES") == "rxe_virt1:1\n"
    # The first scrape loads the counters' code, which under emulation can outlast the limit for a plugin's metrics.
    await eventually(lambda: metric(lab, "transmit_bytes"), "the devices are counted")
    assert await metric(lab, "transmit_bytes") == {("rxe_virt0", ""): 0, ("rxe_virt1", ""): 0}

    await run_between_pods(lab, command)

    assert (await metric(lab, "transmit_bytes"))["rxe_virt1", ""] >= SIZE * MESSAGES
    assert (await metric(lab, "receive_bytes"))["rxe_virt0", ""] >= SIZE * MESSAGES


def tos(new=None):
    folder = CONFIGFS / "rxe0"
    file = folder / "ports/1/default_roce_tos"
    write = f"echo {new} >{file}" if new else "true"
    return int(sh(f"mkdir -p {folder}; {write}; cat {file}"))


@pytest.fixture
def _exclusive_rdma_on_virt0():
    with rdma.rdma_devices(NICS["virt0"].path, exclusive=True):
        sh(f"mountpoint -q {CONFIGFS.parent} || mount -t configfs none {CONFIGFS.parent}")
        yield
        sh(f"rmdir {CONFIGFS}/rxe0")


@pytest.mark.usefixtures("_exclusive_rdma_on_virt0")
@needs(RXE_MOVES)
async def test_a_device_that_moves_into_a_pod_is_marked_described_and_counted_there_and_restored(lab):
    async def start(pod, parameters):
        lab.apply(objects.device_class(pod, parameters={"linkPlugins": {"rdma": parameters}}))
        lab.start_pod(pod, {"podIfName": "soft0", "addresses": ["192.0.2.1/24"]}, objects.request("net", pod))
        await lab.running(pod)

    # rxe takes its GIDs from the dummy link, so the pod's link gets the same name and address.
    await lab.sh("ip link set soft0 up; ip address add 192.0.2.1/24 dev soft0")
    await lab.offer("nic-0000-03-00-0", deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["virt0"]}]}})
    tos(32)

    await start("marked", LISTS | {"tos": 106})
    assert ("rxe0" in await lab.sh("rdma dev", "marked"), tos()) == (True, 106)
    assert await lab.node.pods.container("marked").exec("printenv", "NCCL_IB_HCA") == "=rxe0:1\n"
    file = f"/sys/class/infiniband/rxe0/ports/1/gids/{(await attributes(lab, 'marked'))['rdmaGidIndex']}"
    gid = await lab.sh(f"unshare --mount sh -c 'mount -t sysfs none /sys; cat {file}'", "marked")
    assert gid.strip().endswith(":ffff:c000:0201")
    assert await metric(lab, "retransmissions") == {("rxe0", "marked"): 0}
    tos(4)
    await eventually(lambda: lab.events("marked", "DeviceDrifted") and tos() == 106, "the class is repaired")
    await lab.end("marked")
    assert (tos(), await metric(lab, "retransmissions")) == (32, {})

    await start("unmarked", {})
    assert tos() == 32
    await lab.end("unmarked")


@pytest.mark.usefixtures("nics")
def test_igb_reports_zeros_for_each_vf():
    vfs.create(2)
    pf = int(Path("/sys/class/net/pf0/ifindex").read_text())
    assert LinuxKernel(Path("/sys")).vf_counters(pf) == {0: VfCounters(), 1: VfCounters()}
