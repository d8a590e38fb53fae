"""Real DPDK on a claimed device, in a container that is not root and sees only its own device nodes."""

from pathlib import Path

import pytest

from dragoman_testkit import objects
from tests.lab.hardware import sh, vfio_node
from tests.lab.node import USER, eventually
from tests.lab.sriov import vfs

PEER, DPDK = "192.0.2.1", "192.0.2.2"
FOLDER = Path("/tmp/dpdk-image")
CAP_IPC_LOCK = 14
# It polls without pause, so it may have only what is left of the guest's CPU. With a period it does not read stdin.
TESTPMD = f"""exec nice -n 19 {FOLDER}/dpdk-testpmd --lcores 0@0,1@0 --no-huge -m 128 --no-shconf --no-telemetry \
    --iova-mode=va -a $PCIDEVICE_INTEL_COM_DPDK -- --total-num-mbufs=2048 --no-mlockall --forward-mode=icmpecho \
    --enable-hw-vlan-strip --stats-period=3600 >>{FOLDER}/log 2>&1"""


@pytest.fixture
def testpmd(lab):
    """Return a function that starts the pod ``dpdk``, which answers every ARP request and ping."""

    def start(parameters):
        parameters = {"driver": "vfio-pci", "resourceName": "intel.com/dpdk", **parameters}
        lab.start_unprivileged_pod("dpdk", parameters, objects.request(), command=TESTPMD, capabilities=["IPC_LOCK"])

    # vfio counts DMA memory as locked. A process that is not root gets IPC_LOCK only from its program's file.
    sh(f"install -d -m 777 {FOLDER}; cp /usr/bin/dpdk-testpmd {FOLDER}; setcap cap_ipc_lock+ep {FOLDER}/dpdk-testpmd")
    yield start
    print(sh(f"cat {FOLDER}/log; rm -r {FOLDER}"))  # noqa: T201 - pytest shows it if the test fails


async def add_peer(lab, vlan):
    """Give the node an address on another card, and return that link's name."""
    link = f"virt1.{vlan}" if vlan else "virt1"
    if vlan:
        await lab.sh(f"ip link add {link} up link virt1 type vlan id {vlan}")
    await lab.sh(f"ip address add {PEER}/24 dev {link}")
    return link


async def check_traffic(lab, link, function):
    """Check that DPDK answers with the reported MAC and has no other privilege or device. Return the MAC."""

    async def answers():
        assert lab.phase("dpdk") == "Running", (FOLDER / "log").read_text()
        return await lab.pings(None, DPDK)

    await lab.running("dpdk")
    await eventually(answers, "DPDK answers")
    [neighbour] = await lab.ip(f"neighbour show {DPDK} dev {link}")
    mac = neighbour["lladdr"]
    await lab.reports_mac("dpdk", mac)

    status = await lab.sh(f"cat /proc/{lab.node.pods.container('dpdk').pid}/status")
    fields = dict(line.split(":\t", 1) for line in status.splitlines())
    assert (set(fields["Uid"].split()), int(fields["CapEff"], 16)) == ({str(USER)}, 1 << CAP_IPC_LOCK)
    assert await lab.visible_nodes("dpdk") == {"/dev/vfio/vfio", vfio_node(function)}
    return mac


@pytest.mark.extended
@pytest.mark.parametrize(
    ("parameters", "keep_cdi"),
    [
        pytest.param({"vlan": 7}, False, id="vlan"),
        pytest.param({}, True, id="plain-cdi-kept"),
        pytest.param({"mac": vfs.MAC}, False, id="mac"),
        pytest.param({"mac": vfs.MAC, "vlan": 7}, True, id="mac-vlan-cdi-kept"),
    ],
)
async def test_dpdk_answers_pings_with_the_reported_mac_before_and_after_a_reboot(lab, testpmd, parameters, keep_cdi):
    await lab.offer(vfs.FIRST, deviceManagerConfigs=vfs.section({"ifName": "pf0", "vfCount": 1}))
    link = await add_peer(lab, parameters.get("vlan"))
    testpmd(parameters)
    macs = {await check_traffic(lab, link, vfs.path(0))}
    group = vfio_node(vfs.path(0))

    async with lab.reboot(keep_cdi=keep_cdi):
        vfs.set_count(1, "pf1")
        assert vfio_node(vfs.path(0, "pf1")) == group, "another VF must get the old group"
        await add_peer(lab, parameters.get("vlan"))
    macs.add(await check_traffic(lab, link, vfs.path(0)))

    if "mac" in parameters:
        assert macs == {parameters["mac"]}
