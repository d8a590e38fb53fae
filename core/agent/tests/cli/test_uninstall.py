"""``dragoman uninstall`` against a fake API server. The cluster suite runs it with Helm."""

import asyncio
import copy
import json

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman.reload.node_config import last_applied
from tests.support import forks

SPEC = {"selector": {"matchLabels": {"a": "b"}}, "template": {"spec": {"containers": [{"name": "agent"}]}}}
CLEANED = {"initContainerStatuses": [{"name": "uninstall", "state": {"terminated": {"exitCode": 0}}}]}


def pod(node, status):
    return {"metadata": {"name": f"agent-{node}"}, "spec": {"nodeName": node}, "status": status}


class FakeCluster:
    """A DaemonSet for three nodes. Agents run on a and b, and only a gets a cleanup pod."""

    def __init__(self, settings):
        self.settings, self.spec = settings, copy.deepcopy(SPEC)
        self.lists = {"pods": [pod("a", {}), pod("b", {})], "resourceclaims": [], "nodeconfigs": [], "nodereports": []}
        self.errors = settings.with_name("errors")
        self.patched = asyncio.Event()
        self.deleted, self.processes = [], []

    async def handle(self, request):
        parent, _, name = request.path.rpartition("/")
        if name in self.lists:
            return web.json_response({"metadata": {}, "items": self.lists[name]})
        if parent.endswith("nodereports"):
            self.deleted.append(f"report {name}")
        elif request.method == "DELETE":
            self.deleted.append(request.query["fieldSelector"].removeprefix("spec.driver="))
        if request.method == "PATCH":
            self.spec, self.lists["pods"] = (await request.json())[0]["value"], [pod("a", CLEANED)]
            self.patched.set()
        return web.json_response({"spec": self.spec, "status": {"desiredNumberScheduled": 3}})

    async def start(self, seconds, *options):
        command = ["--config", self.settings, "uninstall", "cluster", f"--timeout={seconds}", *options]
        self.errors.write_text("")
        self.processes.append(await forks.spawn(command, self.errors.with_name("output"), self.errors, {}))
        return self.processes[-1]

    async def uninstall(self):
        await (await self.start(0)).wait()
        return self.errors.read_text()


@pytest.fixture
async def cluster(tmp_path):
    fake = FakeCluster(tmp_path / "settings.yaml")
    async with RawTestServer(fake.handle) as server:
        fake.settings.write_text(f"kubernetes: {{server: 'http://127.0.0.1:{server.port}'}}")
        yield fake
        for process in fake.processes:
            if process.returncode is None:
                process.kill()
            await process.wait()


@pytest.mark.variation
async def test_sigterm_restores_the_agents(cluster):
    process = await cluster.start(600)
    await asyncio.wait_for(cluster.patched.wait(), 120)
    process.terminate()
    assert (await process.wait(), cluster.spec, cluster.deleted) == (1, SPEC, [])


async def test_a_refusal_restores_the_agents_that_a_killed_run_stopped(cluster):
    process = await cluster.start(600)
    await asyncio.wait_for(cluster.patched.wait(), 120)
    process.kill()
    status = {"allocation": {"devices": {"results": [{"driver": "net.dragoman.dev"}]}}}
    cluster.lists["resourceclaims"] = [{"metadata": {"namespace": "ns", "name": "late"}, "status": status}]
    assert "ns/late" in await cluster.uninstall()
    assert cluster.spec == SPEC


async def test_the_drivers_reports_are_deleted_and_undo_restores_the_agents(cluster):
    for name, driver in (("own", "net.dragoman.dev"), ("other", "a.example")):
        cluster.lists["nodereports"].append({"metadata": {"name": name}, "spec": {"driver": driver}})
    await cluster.uninstall()
    assert cluster.deleted == ["net.dragoman.dev", "report own"]
    assert cluster.spec != SPEC
    undo = await cluster.start(0, "--undo")
    assert (await undo.wait(), cluster.spec) == (0, SPEC)


async def test_slices_are_deleted_and_nodes_without_a_pod_are_reported(cluster):
    lines = (await cluster.uninstall()).splitlines()
    assert [line.rpartition(": ")[2] for line in lines] == ["node b", "1 node without an agent pod"]
    assert cluster.deleted == ["net.dragoman.dev"]


@pytest.mark.parametrize(
    ("env", "drivers"),
    [
        ([], ["a.example", "net.dragoman.dev"]),
        ([{"name": "DRAGOMAN_DRIVER_NAME", "value": "b.example"}], ["b.example"]),
    ],
)
async def test_the_driver_names_are_those_of_the_agents(cluster, env, drivers):
    cluster.spec["template"]["spec"]["containers"][0]["env"] = env
    cluster.lists["nodeconfigs"] = [{"spec": {"driverName": "a.example"}}, {}]
    await cluster.uninstall()
    assert cluster.deleted == drivers


def test_a_node_is_cleaned_under_the_driver_name_of_its_node_config(tmp_path):
    settings, spec = tmp_path / "settings.yaml", tmp_path / "a.example-guard_1.json"
    paths = dict.fromkeys(("stateDir", "runDir", "cdiDir", "kubeletRoot"), str(tmp_path))
    settings.write_text(json.dumps({"paths": paths}))
    last_applied.save(tmp_path, {"kind": "NodeConfig", "metadata": {"name": "n"}, "spec": {"driverName": "a.example"}})
    spec.touch()
    result = CliRunner().invoke(main, ["--config", str(settings), "uninstall", "node"])
    assert (result.exit_code, spec.exists()) == (0, False)
