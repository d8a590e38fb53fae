"""Print the ledger of a lab node on which each kind of hardware is in a pod. The guest's files cannot be kept."""

import base64
import gzip
import sqlite3
import sys
from contextlib import closing

from tests.e2e import objects
from tests.lab.conftest import lab, session_lab  # noqa: F401 - fixtures
from tests.lab.hardware import NICS, add_netdevsim, reset
from tests.lab.rdma import rdma_devices
from tests.lab.sriov import vfs
from tests.lab.test_netdev import PF2, configured
from tests.lab.test_rxqueue import switch_to_netkit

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
        with closing(sqlite3.connect(lab.node.state_dir / "ledger.db")) as ledger:
            ledger.execute("VACUUM INTO ?", (str(tmp_path / "copy"),))
        with capsys.disabled():
            sys.stdout.write(f"\nLEDGER {base64.b64encode(gzip.compress((tmp_path / 'copy').read_bytes())).decode()}\n")
