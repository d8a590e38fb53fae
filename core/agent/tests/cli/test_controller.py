"""``dragoman controller``: controllers of plugins, run against the embedded API server, with their port."""

import asyncio
import socket
import threading
import urllib.error
import urllib.request
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from dragoman.cli.cluster_objects import ClusterObjects
from dragoman.cli.commands.controller import Address
from dragoman.cli.main import main
from dragoman.cli.status.cluster_overview import overview
from dragoman.controller.host import ControllerHost, ListenFailed, NoControllers
from dragoman.controller.leader_election import Lease
from dragoman.controller.metrics import Readiness
from dragoman.kube.client.access import Access
from dragoman.plugins import PluginSet, contexts
from dragoman.plugins.loading import load_descriptors
from dragoman.plugins.sections import Sections
from dragoman_hookspecs import Context, Controller, NoSettings, Problem, RunController, hookimpl
from dragoman_testkit.sandbox.apiserver import ApiServer

NODES = "/api/v1/nodes"


class Labels:
    """Gives every node a label, and counts the nodes that it saw."""

    def __init__(self, context: Context, settings: Any) -> None:
        self.report_problems = context.report_problems
        self.seen = 0
        self.runs = 0
        self.failures = 0
        self.unready: str | Exception = ""
        self.ended = threading.Event()

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Label nodes until stopped."""
        self.runs += 1
        request.metrics(lambda: f"nodes_seen {self.seen}\n")
        request.ready(self._unready)
        if self.runs <= self.failures:
            raise RuntimeError("not yet")

        def changed(type_: str, node: dict[str, Any]) -> None:
            if type_ == "ADDED":
                self.seen += 1
                node["metadata"]["labels"] = {"seen": "yes"}
                request.cluster.update(f"{NODES}/{node['metadata']['name']}", node)

        request.cluster.watch(NODES, changed, request.stopped)
        self.ended.set()

    def _unready(self) -> str:
        if isinstance(self.unready, Exception):
            raise self.unready
        return self.unready


@pytest.fixture
async def server() -> AsyncIterator[ApiServer]:
    async with ApiServer() as running:
        yield running


def plugins(folder: Path, made: list[Labels], section: dict[str, Any] | None = None) -> PluginSet:
    def create(context: Context, settings: Any) -> Labels:
        made.append(Labels(context, settings))
        return made[-1]

    descriptor = Controller(settings_key="labels", settings=NoSettings, create=create)
    base = Context(node_name="", driver_name="net.dragoman.dev", state_dir=folder, cdi_dir=folder)
    sections = Sections(managers={}, others={"labels": section} if section else {})
    return load_descriptors([("labels", descriptor)], sections, context=contexts(base))


@asynccontextmanager
async def running(host: ControllerHost) -> AsyncIterator[None]:
    stopped = asyncio.Event()
    task = asyncio.create_task(host.run(stopped))
    try:
        yield
    finally:
        stopped.set()
        await task


def labelled(server: ApiServer) -> list[str]:
    return [node["metadata"]["name"] for node in server.list("nodes") if node["metadata"].get("labels")]


async def read(host: ControllerHost, path: str) -> tuple[int, str]:
    def get() -> tuple[int, str]:
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{host.port}{path}", timeout=60) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            with error:
                return error.code, error.read().decode()

    return await asyncio.to_thread(get)


def node(name: str) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}


async def test_a_controller_follows_the_cluster_until_the_host_is_stopped(server: ApiServer, tmp_path: Path) -> None:
    made: list[Labels] = []
    server.create(node("n1"))
    host = ControllerHost(plugins(tmp_path, made), Access(server=server.url), listen=("127.0.0.1", 0))
    async with running(host):
        await server.until(lambda: labelled(server) == ["n1"])
        server.create(node("n2"))
        await server.until(lambda: labelled(server) == ["n1", "n2"])
        assert (await read(host, "/metrics"))[1].endswith("dragoman_controller_leader 1.0\nnodes_seen 2\n")
        assert [(await read(host, path))[0] for path in ("/healthz", "/readyz", "/other")] == [200, 200, 404]
    assert await asyncio.to_thread(made[0].ended.wait, 60)


async def test_a_controller_that_fails_is_restarted(server: ApiServer, tmp_path: Path) -> None:
    made: list[Labels] = []
    server.create(node("n1"))
    chosen = plugins(tmp_path, made)
    made[0].failures = 1
    async with running(ControllerHost(chosen, Access(server=server.url), listen=None)):
        await server.until(lambda: labelled(server) == ["n1"])
    assert made[0].runs == 2


async def test_while_a_controller_waits_to_be_restarted_it_is_not_ready_and_reports_why(
    server: ApiServer, tmp_path: Path
) -> None:
    made: list[Labels] = []
    chosen = plugins(tmp_path, made)
    made[0].failures = 100
    host = ControllerHost(chosen, Access(server=server.url), listen=("127.0.0.1", 0))
    async with running(host), asyncio.timeout(60):
        answer = 200, ""
        # It may be asked before the thread of the controller has begun.
        while answer[0] == 200 or "has not started" in answer[1]:
            await asyncio.sleep(0)
            answer = await read(host, "/readyz") if host.port is not None else answer
    assert answer == (503, "labels: run_controller raised RuntimeError: not yet\n")


async def test_a_controller_reports_its_own_readiness(server: ApiServer, tmp_path: Path) -> None:
    made: list[Labels] = []
    chosen = plugins(tmp_path, made)
    made[0].unready = "lists are read"
    server.create(node("n1"))
    host = ControllerHost(chosen, Access(server=server.url), listen=("127.0.0.1", 0))
    async with running(host):
        await server.until(lambda: labelled(server) == ["n1"])
        assert await read(host, "/readyz") == (503, "labels: lists are read\n")
        assert (await read(host, "/healthz"))[0] == 200
        made[0].unready = RuntimeError("lost")
        assert await read(host, "/readyz") == (503, "labels: its readiness check failed: RuntimeError('lost')\n")
        made[0].unready = ""
        assert await read(host, "/readyz") == (200, "ok\n")


def test_a_controller_that_has_not_started_is_not_ready() -> None:
    readiness = Readiness(["labels"])
    assert readiness.reasons() == {"labels": "it has not started"}


async def test_an_address_in_use_is_reported_with_its_port(server: ApiServer, tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        host = ControllerHost(plugins(tmp_path, []), Access(server=server.url), listen=("127.0.0.1", port))
        with pytest.raises(ListenFailed, match=rf"port {port} of 127\.0\.0\.1 cannot be served: "):
            await host.run(asyncio.Event())


def test_without_a_controller_that_is_enabled_there_is_nothing_to_run(tmp_path: Path) -> None:
    off = plugins(tmp_path, [], {"enabled": False})
    with pytest.raises(NoControllers, match=r"pluginConfigs\.labels\.enabled is false"):
        ControllerHost(off, Access(server="http://127.0.0.1:1"), listen=None)


@pytest.mark.parametrize(
    ("text", "address"),
    [(":8080", ("", 8080)), ("127.0.0.1:0", ("127.0.0.1", 0)), ("[::1]:99", ("::1", 99)), ("off", None)],
)
def test_an_address_is_a_host_and_a_port_or_off(text: str, address: tuple[str, int] | None) -> None:
    assert Address().convert(text, None, None) == address


@pytest.mark.parametrize("text", ["8080", "localhost:", "host:port", ":99999", ":²"])
def test_an_invalid_address_is_refused(text: str) -> None:
    result = CliRunner().invoke(main, ["controller", "--listen", text])
    assert result.exit_code == 2
    assert "is neither HOST:PORT nor off" in result.output


@asynccontextmanager
async def replica(server, folder, **times):
    made = []
    lease = Lease(namespace="default", **{"duration": 600, "renew_deadline": 300, "retry": 0.02, **times})
    host = ControllerHost(plugins(folder, made), Access(server=server.url), listen=("127.0.0.1", 0), lease=lease)
    async with running(host):
        yield host, made[0]


def held_by_another(server, seconds):
    spec = {"holderIdentity": "another", "leaseDurationSeconds": seconds, "renewTime": "2001-01-01T00:00:00.000000Z"}
    metadata = {"name": "dragoman-controller", "namespace": "default"}
    write = server.update if server.list("leases") else server.create
    write({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": spec})


async def test_a_standby_is_ready_and_idle_however_old_the_leaders_clock_is(server, tmp_path):
    held_by_another(server, 600)
    async with replica(server, tmp_path) as (host, plugin):
        await server.until(lambda: len(server.requests) > 3)
        assert await read(host, "/readyz") == (200, "ok\n")
        assert "dragoman_controller_leader 0.0" in (await read(host, "/metrics"))[1]
        assert plugin.runs == 0


async def test_a_controllers_problem_is_in_the_clusters_status_until_it_clears(server, tmp_path):
    def shown():
        found = ClusterObjects(leases=server.list("leases"))
        return [(each.reason, each.message) for each in overview(found, "d").problems if each.reason == "LabelRefused"]

    async with replica(server, tmp_path) as (host, plugin):
        await server.until(lambda: plugin.runs == 1)
        plugin.report_problems([Problem(reason="LabelRefused", message="token=hunter2 has expired")])
        await server.until(lambda: bool(shown() and server.list("events")))
        ((_, message),) = shown()
        assert (message.startswith("plugin labels: token="), "hunter2" in message) == (True, False)
        assert server.list("events")[0]["reason"] == "LabelRefused"
        assert 'dragoman_controller_problems{reason="LabelRefused"} 1' in (await read(host, "/metrics"))[1]
        assert (await read(host, "/readyz"))[0] == 200
        with pytest.raises(TypeError, match="takes Problem objects, not str"):
            plugin.report_problems("the label is refused")
        plugin.report_problems([])
        await server.until(lambda: not shown())


@pytest.mark.parametrize(
    ("reason", "message"), [("link down", "m"), ("", "m"), ("A" * 64, "m"), ("A", ""), ("A", 3), ("A", "\ud800")]
)
def test_a_problem_that_cannot_be_a_label_or_an_event_is_refused(reason, message):
    with pytest.raises(ValueError, match=r"of a problem|surrogates"):
        Problem(reason=reason, message=message)


async def test_a_leader_that_stops_releases_the_lease_for_the_next(server, tmp_path):
    for _ in range(2):
        async with replica(server, tmp_path) as (_, plugin):
            await server.until(lambda: plugin.runs == 1)
    assert server.list("leases")[0]["spec"]["leaseTransitions"] == 1


async def test_a_leader_stops_when_its_lease_is_taken_and_resumes_when_that_expires(server, tmp_path):
    async with replica(server, tmp_path) as (_, plugin):
        await server.until(lambda: plugin.runs == 1)
        held_by_another(server, 1)
        assert await asyncio.to_thread(plugin.ended.wait, 60)
        await server.until(lambda: plugin.runs == 2)


async def test_a_leader_that_cannot_renew_stops_its_controllers(server, tmp_path):
    async with replica(server, tmp_path, renew_deadline=1) as (_, plugin):
        await server.until(lambda: plugin.runs >= 1)
        server.faults.fail(503, path="leases", count=10**6)
        assert await asyncio.to_thread(plugin.ended.wait, 60)


@pytest.mark.variation
async def test_a_leader_keeps_its_lease_through_several_failed_renewals(server, tmp_path):
    def renewed():
        return server.list("leases")[0]["spec"]["renewTime"]

    async with replica(server, tmp_path, renew_deadline=12, retry=2) as (_, plugin):
        await server.until(lambda: plugin.runs == 1)
        before = renewed()
        server.faults.fail(500, path="leases", count=6)
        await server.until(lambda: renewed() != before)
        assert not plugin.ended.is_set()


async def test_an_account_without_access_to_leases_still_runs_the_controllers(server, tmp_path):
    server.faults.fail(403, path="leases", count=10**6)
    server.create(node("n1"))
    async with replica(server, tmp_path, duration=1) as (host, _):
        await server.until(lambda: labelled(server) == ["n1"] and server.list("events"))
        assert 'dragoman_controller_problems{reason="NoLeaderElection"} 1.0' in (await read(host, "/metrics"))[1]
    assert [event["reason"] for event in server.list("events")] == ["NoLeaderElection"]
    assert not server.list("leases")


async def test_a_standby_whose_first_reads_are_denied_does_not_lead(server, tmp_path):
    held_by_another(server, 600)
    server.faults.fail(403, path="leases", count=3)
    async with replica(server, tmp_path, duration=600) as (host, plugin):
        await server.until(lambda: len(server.requests) > 6)
        assert await read(host, "/readyz") == (200, "ok\n")
        assert plugin.runs == 0


async def test_a_replica_without_election_stops_once_it_sees_another_leader(server, tmp_path):
    server.faults.fail(403, path="leases", count=10**6)
    async with replica(server, tmp_path, duration=1) as (_, plugin):
        await server.until(lambda: plugin.runs == 1)
        held_by_another(server, 600)
        server.faults.clear()
        assert await asyncio.to_thread(plugin.ended.wait, 60)


async def test_a_controller_ends_although_another_plugin_hangs_in_stop(server: ApiServer, tmp_path: Path) -> None:
    made: list[Labels] = []
    ended_meanwhile: list[bool] = []

    class Slow(Labels):
        @hookimpl
        def stop(self) -> None:
            ended_meanwhile.append(made[0].ended.wait(8))

    def create(class_: type[Labels], context: Context, settings: Any) -> Labels:
        made.append(class_(context, settings))
        return made[-1]

    # Plugins stop in reverse order, so the slow one is first.
    classes = {"labels": Labels, "slow": Slow}
    both = [(name, Controller(settings_key=name, create=partial(create, class_))) for name, class_ in classes.items()]
    base = Context(node_name="", driver_name="net.dragoman.dev", state_dir=tmp_path, cdi_dir=tmp_path)
    host = ControllerHost(load_descriptors(both, context=contexts(base)), Access(server=server.url), listen=None)
    async with running(host), asyncio.timeout(60):
        while not all(controller.runs for controller in made):  # noqa: ASYNC110 - threads set it
            await asyncio.sleep(0.01)
    assert ended_meanwhile == [True]
