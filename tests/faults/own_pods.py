"""Shows the agent or the controller as a pod of the chart, with the status that a kubelet would report for it."""

import asyncio
import contextlib
import socket
from collections.abc import Awaitable, Callable
from urllib.parse import urlsplit

from dragoman.aio.tasks import cancel_and_wait
from dragoman.status.monitoring import probe
from dragoman_hookspecs import JsonObject
from dragoman_testkit import netns
from tests.faults.node import Node
from tests.faults.processes import Daemon
from tests.faults.signals import CONTROLLER_PORT, http_get
from tests.support.iproute import ip

_PERIOD = 1.0
"""Seconds in which the kubelet notices an exit."""


def run_in_pod(node: Node, daemon: Daemon, component: str) -> Callable[[], Awaitable[None]]:
    """Create the pod, and keep its status up to date. Call it before the process is started.

    Returns the function that deletes the pod, which stops the process.
    """
    metadata = {
        "name": f"dragoman-{daemon.log.stem}",
        "namespace": "kube-system",
        "labels": {"app.kubernetes.io/name": "dragoman", "app.kubernetes.io/component": component},
        "annotations": {"kubernetes.io/config.mirror": "of a process that the test runs"},
    }
    spec = {"nodeName": node.node.name, "containers": [{"name": component, "image": "dragoman"}]}
    uid = node.api.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})["metadata"]["uid"]
    daemon.environ["DRAGOMAN_POD_UID"] = uid
    address = probe.address(uid) if component == "agent" else ("127.0.0.1", CONTROLLER_PORT)

    async def report() -> None:
        while True:
            status = _status(component, running=bool(daemon.pid), ready=(await http_get(address, "/readyz"))[0])
            pod = node.api.get("pods", metadata["name"], "kube-system")
            if pod.get("status") != status:
                node.api.update_status({**pod, "status": status})
            await asyncio.sleep(_PERIOD)

    async def delete() -> None:
        await daemon.close()
        await cancel_and_wait(reporting)
        node.api.delete("pods", metadata["name"], "kube-system")

    node.resources.push_async_callback(cancel_and_wait, reporting := asyncio.create_task(report()))
    return delete


def _status(container: str, *, running: bool, ready: bool) -> JsonObject:
    state = {"running": {}} if running else {"waiting": {"reason": "CrashLoopBackOff"}}
    return {
        "phase": "Running",
        "conditions": [{"type": "Ready", "status": str(ready)}],
        "containerStatuses": [{"name": container, "state": state}],
    }


async def pod_network(node: Node) -> str:
    """Return the path of a network namespace from which only the API server can be reached, at its usual address."""
    address = "127.0.0.1", urlsplit(node.api.url).port

    async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):
            while data := await reader.read(65536):
                writer.write(data)

    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        from_api, to_api = await asyncio.open_connection(*address)
        await asyncio.gather(copy(reader, to_api), copy(from_api, writer))

    namespace = node.resources.enter_context(netns.pod())
    with namespace.entered():
        ip("link set lo up")
        listener = socket.create_server(address)
    node.resources.callback((await asyncio.start_server(relay, sock=listener)).close)
    return namespace.netns.path
