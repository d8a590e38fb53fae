"""A third-party node plugin watches the API server and exports metrics through its ``Context``."""

import pytest

from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty

pytestmark = pytest.mark.variation

COUNTER = """
from dataclasses import dataclass

from dragoman_hookspecs import Writer, WrittenMetadata, hookimpl
from dragoman_kit.controllers import Informer


@dataclass(frozen=True)
class Settings:
    site: str = "old"


class Counter:
    def __init__(self, context, settings):
        self.context, self.site = context, settings.site

    @hookimpl
    def start(self, request):
        pods = Informer(self.context.cluster, "/api/v1/pods", transform=lambda pod: True)
        pods.start()
        self.context.metrics(lambda: f'counter_pods{{site="{self.site}"}} {len(pods.snapshot())}')

    @hookimpl
    def write_metadata(self, request):
        return WrittenMetadata()

    @hookimpl
    def remove_metadata(self, request):
        pass


plugin = Writer(settings_key="counter", settings=Settings, create=Counter)
"""


async def test_a_plugins_metrics_follow_the_cluster_and_are_replaced_with_the_plugin(make_harness):
    harness = await make_harness()
    thirdparty.install(harness.node.folder / "site", "counter", COUNTER)
    harness.environ.update(thirdparty.path(harness.node.folder / "site"))
    await harness.start()

    async def shows(line):
        async def is_the_only_one():
            return [each for each in (await harness.agent.ask("metrics")).splitlines() if "counter_pods" in each] == [
                line
            ]

        await eventually(is_the_only_one, f"the metrics have {line}")

    harness.start_pod("server")
    await shows('counter_pods{site="old"} 1')
    harness.reload(pluginConfigs={"counter": {"site": "new"}})
    await shows('counter_pods{site="new"} 1')
