"""Runs the controller on the embedded API server."""

import asyncio
import contextlib
import threading

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_hookspecs import Context, NoSettings, RunController
from dragoman_policy import _sandbox
from dragoman_policy._plugin import controller
from dragoman_testkit.sandbox.apiserver.resources import Resource
from plugins.policy.tests.cluster import DRIVER, claim

KINDS = [Resource(**{key: value for key, value in each.items() if key != "short_names"}) for each in _sandbox.KINDS]
FROM_TEAM = [{"from": [{"namespaceSelector": {"matchLabels": {"team": "a"}}, "podSelector": {}}]}]


@contextlib.asynccontextmanager
async def running(server, folder):
    """Yield the list of the controller's problems."""
    problems, stopped = [], threading.Event()
    context = Context(
        node_name="",
        driver_name=DRIVER,
        state_dir=folder,
        cdi_dir=folder,
        report_problems=lambda found: problems.__setitem__(slice(None), found),
    )
    async with KubeClient(Access(server=server.url), timeout=60) as client:
        cluster = KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="tests")
        hook = controller.create(context, NoSettings()).run_controller
        task = asyncio.create_task(asyncio.to_thread(hook, RunController(cluster=cluster, stopped=stopped)))
        try:
            yield problems
        finally:
            stopped.set()
            await task


def start(server, body, *addresses, **options):
    created = server.update_status(server.create(body) | {"status": body["status"]})
    body = claim(created, *addresses, **options)
    server.update_status(server.create(body) | {"status": body["status"]})


def label(server, name, **labels):
    server.update(server.get("namespaces", name) | {"metadata": {"name": name, "labels": labels}})


def answers(server):
    return [each["spec"]["members"] for each in server.list("peersets")]
