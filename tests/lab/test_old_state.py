"""A state folder from before a pod's attach is put back. Only some kinds of link can then be created a second time."""

import shutil

import pytest

from tests.lab.network import link_names
from tests.lab.node import eventually

pytestmark = pytest.mark.extended

DEVICES = {"macvlan": "virt0-mv", "ipvlan": "virt0-iv", "vlan": "virt0-vlan7"}


@pytest.mark.parametrize("pod_ends", [False, True], ids=["pod stays", "pod ends"])
@pytest.mark.parametrize("kind", DEVICES)
async def test_a_running_pod_keeps_its_link_and_none_is_left_over(lab, tmp_path, kind, pod_ends):
    components, old = lab.node.pods.components, tmp_path / "old"
    usual = components.before_sandbox

    async def copy(*_):
        components.before_sandbox = usual
        await lab.settled()
        shutil.copytree(lab.node.state_dir, old)

    async def is_recorded():
        return [row["attachment"] for row in await lab.agent.ask("allocations")] == ["ATTACHED"]

    iface = {"parentIfName": "virt0", "vlans": [7], "shared": kind != "vlan"}
    await lab.offer(DEVICES[kind], deviceManagerConfigs={kind: {"ifaces": [iface]}})
    unused = link_names()
    components.before_sandbox = copy
    lab.start_pod("app", {"vlan": 7, "addresses": ["192.0.2.1/24"]})
    await lab.running("app")
    await lab.attached("app")
    in_use = lab.pod_links("app"), link_names()
    await lab.agent.kill()
    shutil.rmtree(lab.node.state_dir)
    shutil.copytree(old, lab.node.state_dir)

    if pod_ends:
        lab.delete_pod("app")
    await lab.agent.start()
    if not pod_ends:
        await eventually(is_recorded, "the ledger has the attachment again")
        await eventually(lambda: (lab.pod_links("app"), link_names()) == in_use, "the links are as before")
        lab.delete_pod("app")
    await lab.ended("app")
    await eventually(lambda: link_names() == unused, "the created links are deleted")
