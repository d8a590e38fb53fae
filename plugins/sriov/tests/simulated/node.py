"""The manager on a simulated card, and what tests read from the card without the manager."""

import subprocess
from contextlib import contextmanager
from dataclasses import fields, replace
from functools import partial

from dragoman_hookspecs import HostPaths, Parameters
from dragoman_kit.host import Selector
from dragoman_sriov import Sriov, SriovParameters, SriovSettings, plugin
from dragoman_sriov.settings import Iface
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.sriov import SimulatedCard

MAC, OTHER_MAC = "02:00:00:00:aa:01", "02:00:00:00:aa:02"
PF = (Selector(pci_addrs=("0000:01:00.0",)),)


def claim(**values):
    own = {each.name: values.pop(each.name) for each in fields(SriovParameters) if each.name in values}
    return Parameters(**values, own=SriovParameters(**own))


def sh(script):
    subprocess.run(["sh", "-ec", script], check=True)


def as_released(record):
    """Remove what release 0.1.0 did not store."""
    if link := record.plan["link"]:
        link = {key: value for key, value in link.items() if key not in ("mac_origin", "vf_instance")}
    state = {key: value for key, value in record.prepared.state.items() if key in ("driver", "vfioGroup")}
    return replace(record, plan=record.plan | {"link": link}, prepared=replace(record.prepared, state=state))


class Node:
    def __init__(self, card, folder):
        self.card, self.folder = card, folder
        self.descriptor = replace(plugin, create=partial(Sriov, kernel=card))
        self.paths = HostPaths(sys=card.sys)

    def start(self, **iface):
        settings = SriovSettings(ifaces=(Iface(selectors=PF, **iface),))
        self.bench = Bench.of(self.descriptor, settings, self.folder, 60, host=self.paths)
        return self.bench

    def prepare(self, index=0, **values):
        return self.bench.prepare(allocate(self.bench.scan().devices[index], claim(**values), index))

    def recover(self, record):
        [answer] = self.bench.recover(record)
        assert not answer.message
        return replace(record, prepared=answer.prepared or record.prepared)

    def metadata(self, record):
        return self.bench.describe("device_metadata", record)

    def driver(self, index=0):
        return self._target(index, "driver")

    def vfio_node(self, index=0):
        return f"/dev/vfio/{self._target(index, 'iommu_group')}"

    def link(self, attribute, index=0):
        """Return an attribute of the VF's link on the host, or its ``name``."""
        [folder] = self.card.path(index).glob("net/*")
        return folder.name if attribute == "name" else (folder / attribute).read_text().strip()

    def rdma(self, index=0):
        """Return the name, the node GUID and the character devices of the VF's RDMA device."""
        [folder] = self.card.path(index).glob("infiniband/*")
        nodes = self.card.sys.glob("class/infiniband_verbs/*")
        [verbs] = (node.name for node in nodes if (node / "ibdev").read_text().strip() == folder.name)
        nodes = {f"/dev/infiniband/{verbs}", "/dev/infiniband/rdma_cm"}
        return folder.name, (folder / "node_guid").read_text().strip(), nodes

    def state(self, index=0):
        """Return all that a claim must leave as it was."""
        card, files = self.card, ("driver_override", "net/*/address", "net/*/mtu", "net/*/flags")
        # A new IPoIB link has a new address.
        files = [file for file in files if "address" not in file or not card.profile.infiniband]
        texts = {path: path.read_text() for file in files for path in card.path(index).glob(file)}
        return card.settings(index), card.has_admin_mac(index), self.driver(index), texts

    def _target(self, index, name):
        link = self.card.path(index) / name
        return link.resolve().name if link.exists() else None


@contextmanager
def running(folder, profile, vfs=2):
    with netns.private_host(), SimulatedCard(folder / "sys", profile, vfs) as card:
        node = Node(card, folder)
        node.start()
        yield node
