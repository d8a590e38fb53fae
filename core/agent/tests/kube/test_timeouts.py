"""A silent server and a hung exec plugin are reported and time out."""

import asyncio
import os
import select
import socket
from collections.abc import Iterator
from pathlib import Path

import pytest

from dragoman.aio.timeouts import WaitPolicy
from dragoman.kube.blocking_client import connected
from dragoman.kube.client.access import Access
from dragoman.kube.client.configuration import open_transport
from dragoman.kube.client.errors import ServerUnavailable
from dragoman.model.errors import Refused

from .execplugin import kubeconfig


@pytest.fixture
def silent() -> Iterator[str]:
    """The URL of a server that takes connections and says nothing."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield f"http://127.0.0.1:{server.getsockname()[1]}"


@pytest.mark.parametrize(("quiet", "told"), [(0.0, 1), (60.0, 0)])
def test_a_silent_server_is_reported_and_times_out(silent: str, quiet: float, told: int) -> None:
    logged: list[str] = []
    wait_policy = WaitPolicy(timeout=0.2, notify_after=quiet, notify=logged.append)
    with (
        connected(Access(server=silent, wait_policy=wait_policy), manager="tests") as cluster,
        pytest.raises(ServerUnavailable),
    ):
        cluster.get("/version")
    assert logged == ["the API server to answer about /version"] * told


async def test_errors_propagate_and_fast_work_is_not_reported() -> None:
    logged: list[str] = []

    async def fail() -> None:
        raise TimeoutError("of the work itself")

    with pytest.raises(TimeoutError, match="of the work itself"):
        await WaitPolicy(notify_after=0.0, notify=logged.append).wait("it", fail())
    await asyncio.sleep(0)
    assert logged == []


async def test_a_hung_exec_plugin_is_reported_and_killed_with_its_children(tmp_path: Path) -> None:
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    reader = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    logged: list[str] = []

    def tell(what: str) -> None:
        logged.append(what)
        assert select.select([reader], [], [], 60)[0], "the plugin has begun"
        os.read(reader, 100)

    file = kubeconfig(tmp_path, f'sh -c "sleep 1000 & echo begun; wait" > {pipe}; true')
    access = Access(kubeconfig=file, wait_policy=WaitPolicy(timeout=0.2, notify_after=0.0, notify=tell))
    with pytest.raises(Refused, match=r"the kubeconfig's exec plugin returned no credentials within 0\.2 s"):
        await open_transport(access, connections=1)
    assert logged == ["the kubeconfig's exec plugin to return credentials"]
    assert select.select([reader], [], [], 60)[0], "nobody holds the pipe any more"
    assert os.read(reader, 1) == b""
    os.close(reader)
