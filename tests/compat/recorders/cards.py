"""Print the ledgers of a lab node with each kind of hardware, and with a bond. The guest's files cannot be kept."""

import base64
import json
import subprocess
import sys

from dragoman_testkit import objects
from tests.compat.recorders import copy_ledger
from tests.lab.bond import bonded
from tests.lab.conftest import lab, session_lab  # noqa: F401 - fixtures
from tests.lab.hardware import NICS, add_netdevsim, reset
from tests.lab.netkit_pods import switch_to_netkit
from tests.lab.nics import PF2, configured
from tests.lab.rdma import rdma_devices
from tests.lab.sriov import vfs

SECTIONS = {
    "sriov": {"ifaces": [{"ifName": "pf0"}], "offer": "listed"},
    "netdev": {"selectors": [{"ifNames": ["pf2"]}]},
    "rxQueue": {"ifaces": [{"ifName": "ens1f0", "count": 2}]},
}
PODS = {
    "link": ("sr-iov", {"podIfName": "net1", "vlan": 100, "mac": vfs.MAC, "addresses": ["198.18.0.1/24"]}),
    "vfio": ("sr-iov", {"driver": "vfio-pci", "vlan": 200, "maxTxRate": 50, "resourceName": "intel.com/dpdk"}),
    "nic": ("netdev", {"podIfName": "rdma0", "mtu": 1300}),
    "queue": ("rxQueue", {}),
}


async def test_record(lab, capsys, tmp_path):  # noqa: F811 - the imported fixture
    reset()
    vfs.create(2)
    add_netdevsim("ens1f0")
    with rdma_devices(NICS["pf2"].path), configured("pf2"):
        await lab.offer(vfs.FIRST, vfs.SECOND, PF2, "ens1f0", deviceManagerConfigs=SECTIONS)
        for name, (manager, parameters) in PODS.items():
            lab.apply(objects.device_class(name, objects.manager_is(manager)))
            lab.start_pod(name, parameters, objects.request(device_class_name=name))
            await (switch_to_netkit(lab, name) if name == "queue" else lab.running(name))
        await lab.agent.kill()
        copy_ledger(lab.node.state_dir, tmp_path / "cards.db")
        show(tmp_path, capsys)


async def test_record_a_bond(lab, capsys, tmp_path):  # noqa: F811 - the imported fixture
    await bonded.offer_vfs(lab)
    bonded.start(lab, miimon=50)
    await lab.running("app")
    await lab.agent.kill()
    copy_ledger(lab.node.state_dir, tmp_path / "bond.db")
    (tmp_path / "bond.json").write_text(json.dumps((await lab.ip("link show bond0", "app"))[0], indent=2) + "\n")
    show(tmp_path, capsys)


def show(folder, capsys):
    archive = subprocess.check_output(["tar", "-cz", "-C", folder, "."])
    with capsys.disabled():
        sys.stdout.write(f"\nFILES {base64.b64encode(archive).decode()}\n")
