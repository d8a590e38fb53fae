"""Which claims get one CDI spec for each link, and what that spec follows."""

import json

import pytest

from dragoman_hookspecs import ContainerEdits, DeviceNode, Link, Mount, Prepared


def classes(answer):
    return [[each.partition("/")[2].partition("=")[0] for each in device.cdi_device_ids] for device in answer.devices]


@pytest.mark.parametrize(("setting", "expected"), [(True, ["guard"]), (False, ["device", "guard"])])
async def test_a_claim_keeps_its_ids_whatever_the_next_agent_is_set_to(node, setting, expected):
    claim, node.single_spec = node.claim("a", "dummy0", "dummy1"), setting
    first = await node.prepare(claim)
    node = node.restart()
    node.single_spec = not setting
    await node.recover()
    assert classes(first) == [expected, expected]
    assert await node.prepare(claim) == first


@pytest.mark.parametrize(
    ("hook", "result"),
    [
        ("container_edits", ContainerEdits(device_nodes=(DeviceNode(path="/dev/infiniband/uverbs0"),))),
        ("container_edits", ContainerEdits(mounts=(Mount(host_path="/run/vhost", container_path="/vhost"),))),
        ("setup_device", Prepared(target=None)),
        ("setup_device", Prepared(target=Link(name="bond0", identity="tag:bond0", redundant_ports=("members",)))),
    ],
)
async def test_a_device_that_is_no_plain_link_keeps_its_own_spec(node, hook, result):
    node.single_spec = True
    node.hooks.fakes["dummy"].answers[hook] = lambda *_: result
    assert classes(await node.prepare(node.claim("a", "dummy0")))[0][0] == "device"


async def test_an_open_guard_follows_the_edits(node):
    claim, node.single_spec = node.claim("a", "dummy0"), True
    await node.prepare(claim)
    await node.sandboxes.run_sandbox(node.sandbox(claim), 2.0)
    node.hooks.fakes["dummy"].answers["container_edits"] = lambda *_: ContainerEdits(env={"QUEUE": "3"})

    assert classes(await node.prepare(claim)) == [["guard"]]

    [spec] = (node.folder / "cdi").glob("*.json")
    [device] = json.loads(spec.read_text())["devices"]
    assert device["containerEdits"]["env"] == ["DRA_DEVICE_DUMMY0=net", "QUEUE=3"]
