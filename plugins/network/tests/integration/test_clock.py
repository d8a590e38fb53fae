"""Which Network ranks first on a link, if the controller's clock differs from the API server's."""

import time
from types import SimpleNamespace

import pytest

from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman_network._controller import _edits, _precedence
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from plugins.network.tests.integration.world import World


def on(parent):
    return {"type": "macvlan", "parent": parent}


@pytest.mark.parametrize("error", [-3600, pytest.param(3600, marks=pytest.mark.variation)], ids=["behind", "ahead"])
async def test_an_edit_ranks_after_the_networks_before_it_and_before_those_after_it(monkeypatch, error):
    clock = SimpleNamespace(time=lambda: time.time() + error, time_ns=lambda: time.time_ns() + error * 10**9)
    for module in (_edits, _precedence):
        monkeypatch.setattr(module, "time", clock)

    async with ApiServer(extra=EXTRA_KINDS) as api, KubeClient(Access(server=api.url), timeout=60) as client:
        world = World(api, client)
        async with world.controller():
            await world.settle(on("eth0"), "edited")
            await world.settle(on("eth1"), "working")
            await world.settle(on("eth2"), "edited")

            next_second = int(time.time()) + 1  # Creation times have no finer unit.
            await world.until(lambda: time.time() > next_second)
            await world.settle(on("eth3"), "later")
            await world.until(lambda: "eth0" not in world.parents())
            assert world.parents() == ["eth1", "eth2", "eth3"]
