"""The link plugin of docs/extend/writing-a-link-plugin.md on a VF."""

import pytest

from tests.e2e import thirdparty
from tests.lab.node import eventually
from tests.lab.sriov import vfs


@pytest.mark.extended
async def test_a_vf_gets_its_group_keeps_it_and_returns_without_it(lab, tmp_path):
    async def group(name, pod=None):
        return (await lab.ip(f"link show {name}", pod))[0]["group"]

    async def is_repaired():
        return await group("net1", "grouped") == "7"

    thirdparty.install_link_group(tmp_path)
    await lab.agent.kill()
    lab.agent.environ = thirdparty.path(tmp_path)
    await lab.agent.start()
    vfs.create(1)
    await lab.sh("ip link set pf0v0 group 5")
    await lab.offer(vfs.FIRST, deviceManagerConfigs=vfs.section())

    lab.start_pod("grouped", {"podIfName": "net1", "linkPlugins": {"group": {"id": 7}}})
    await lab.running("grouped")
    assert await group("net1", "grouped") == "7"
    await lab.sh("ip link set net1 group 1", "grouped")
    await eventually(is_repaired, "the group is repaired")

    await lab.end("grouped")
    assert await group("pf0v0") == "5"
