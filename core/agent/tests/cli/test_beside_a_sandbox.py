"""Commands for a cluster find a running sandbox, but never prefer it to a kubeconfig."""

import asyncio
import contextlib
import json
import os
import tempfile
from pathlib import Path

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman.control import sandboxes
from dragoman_testkit.sandbox.apiserver import ApiServer


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    for name in ("XDG_STATE_HOME", "KUBECONFIG", "KUBERNETES_SERVICE_HOST", "DRAGOMAN_CONFIG"):
        monkeypatch.delenv(name, raising=False)
    return tmp_path


@pytest.fixture
async def start():
    async with contextlib.AsyncExitStack() as stack:

        async def start():
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp")))
            stack.enter_context(sandboxes.announced(folder))
            return folder, await stack.enter_async_context(ApiServer(unix_socket=folder / sandboxes.API_SOCKET))

        yield start


def devices(*options):
    return asyncio.to_thread(CliRunner().invoke, main, [*options, "devices", "--cluster"])


async def test_without_a_kubeconfig_the_only_sandbox_is_used(start, monkeypatch):
    monkeypatch.setenv("HTTP_PROXY", "http://127.0.0.1:1")
    _, killed = await start()
    await killed.stop()
    folder, api = await start()
    result = await devices()
    assert (result.exit_code, bool(api.requests)) == (0, True)
    assert f"using the sandbox in {folder}" in result.stderr


async def test_among_several_sandboxes_the_user_chooses(start):
    (one, first), (other, second) = await start(), await start()
    result = await devices()
    assert result.exit_code == 1
    assert all(f"export DRAGOMAN_CONFIG={each}/settings.yaml" in result.stderr for each in (one, other))
    # The port is in the sandbox's own network namespace.
    (other / "settings.yaml").write_text("kubernetes: {server: 'http://127.0.0.1:1'}")
    assert (await devices("--config", str(other / "settings.yaml"))).exit_code == 0
    assert (bool(first.requests), bool(second.requests)) == (False, True)


@pytest.mark.parametrize("path", [".kube/config", "named-by-the-variable"])
async def test_a_kubeconfig_comes_first(start, home, monkeypatch, path):
    folder, sandbox = await start()
    if path != ".kube/config":
        monkeypatch.setenv("KUBECONFIG", str(home / path))
    (home / path).parent.mkdir(exist_ok=True)
    async with ApiServer() as cluster:
        clusters = [{"name": "c", "cluster": {"server": cluster.url}}]
        contexts = [{"name": "c", "context": {"cluster": "c"}}]
        config = {"current-context": "c", "clusters": clusters, "contexts": contexts, "users": []}
        (home / path).write_text(json.dumps(config))
        result = await devices()
    assert (result.exit_code, bool(cluster.requests), sandbox.requests) == (0, True, [])
    assert f"for the sandbox, export DRAGOMAN_CONFIG={folder}/settings.yaml" in result.stderr


async def test_a_command_for_a_node_advises_the_sandbox_instead_of_kubectl(start, home, monkeypatch):
    monkeypatch.setenv("DRAGOMAN_PATHS__RUN_DIR", str(home / "absent"))
    folder, _ = await start()
    result = await asyncio.to_thread(CliRunner().invoke, main, ["config", "show"])
    assert (sandboxes.export(folder) in result.stderr, "kubectl" in result.stderr) == (True, False)


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give a folder away")
async def test_the_folder_of_another_user_is_no_sandbox_of_ours(start):
    folder, _ = await start()
    assert sandboxes.running() == [folder]
    try:
        os.chown(folder, 12345, 12345)
    except OSError:
        pytest.skip("this user namespace has no other user")
    assert sandboxes.running() == []
