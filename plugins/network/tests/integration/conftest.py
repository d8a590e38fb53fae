import itertools

import pytest

from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from plugins.network.tests.integration.world import World

SERVICES = Resource(group="", plural="services", kind="Service")


@pytest.fixture
async def world():
    seconds = itertools.count(1_700_000_000)
    async with (
        ApiServer(extra=(*EXTRA_KINDS, SERVICES), now=lambda: next(seconds)) as api,
        KubeClient(Access(server=api.url), timeout=60) as client,
    ):
        yield World(api, client)
