"""What the support bundle keeps of a definition."""

import asyncio
import json

import pytest

from dragoman_multus import _bundle

from .world import DRIVER, LAN

READY = {"multus.dragoman.dev/status": "Ready"}
FOREIGN = {"type": "tunnel", "key": "hunter2"}


async def bundled(world):
    (body,) = await asyncio.to_thread(_bundle.definitions, world.cluster(), DRIVER)
    return body


@pytest.mark.parametrize(
    ("config", "annotations", "kept"),
    [
        (LAN, READY, LAN),
        (LAN | {"community": "hunter2"}, {"k8s.v1.cni.cncf.io/other": "hunter2"}, {"type": "macvlan"}),
        (FOREIGN, READY, {"type": "tunnel"}),
        ({"plugins": [LAN, FOREIGN], "key": "hunter2"}, {}, {"plugins": [{"type": "macvlan"}, {"type": "tunnel"}]}),
        (["hunter2"], {}, {"plugins": []}),
    ],
    ids=["served", "not served", "outdated status", "chain", "no object"],
)
async def test_a_definition_that_is_not_served_keeps_only_its_types(world, config, annotations, kept):
    world.define(config, **annotations)
    body = await bundled(world)
    assert json.loads(body["spec"]["config"]) == kept
    assert "hunter2" not in json.dumps(body)


async def test_a_definition_whose_owner_removes_the_status_is_known_by_its_class(world):
    world.define(LAN)
    head = {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": "multus.default.lan"}}
    world.api.create(head | {"spec": {}})
    assert json.loads((await bundled(world))["spec"]["config"]) == LAN
