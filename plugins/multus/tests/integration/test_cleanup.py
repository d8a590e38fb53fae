"""What ``dragoman multus clean`` removes once the controller is gone."""

import asyncio

import pytest

from dragoman_hookspecs import DragomanError
from dragoman_multus._cleanup import clean

from .world import DRIVER, LAN, TEMPLATES


async def test_all_but_the_pools_is_removed_once_no_claim_holds_a_device(world):
    world.define(LAN)
    world.pod("web", "default/lan")
    async with world.controller():
        await world.until(lambda: world.names(TEMPLATES) and world.status())
    world.allocate("held")
    with pytest.raises(DragomanError, match="claim a/held"):
        await asyncio.to_thread(list, clean(world.cluster(), DRIVER))
    assert world.counts() == [1, 1, 1]

    world.api.delete("resourceclaims", "held", "a")
    await asyncio.to_thread(list, clean(world.cluster(), DRIVER))
    assert (world.counts(), world.names(TEMPLATES), world.status()) == ([0, 0, 1], [], "")
