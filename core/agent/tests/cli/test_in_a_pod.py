"""Which cluster a command asks when it runs in a pod, such as a CI runner."""

import asyncio
import contextlib
import json

import pytest
from click.testing import CliRunner

from dragoman.cli.connection import configured_access
from dragoman.cli.main import main
from dragoman.kube.client.access import Access
from dragoman.settings import Settings
from dragoman_testkit.sandbox.apiserver import ApiServer

COMMANDS = pytest.mark.parametrize("command", ["devices --cluster", "uninstall cluster --undo"])


@pytest.fixture
async def clusters(tmp_path, monkeypatch):
    """The pod's own API server and two others, and a kubeconfig for each under its name. Each has all contexts."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
    for name in ("XDG_STATE_HOME", "KUBECONFIG", "DRAGOMAN_CONFIG"):
        monkeypatch.delenv(name, raising=False)

    async with contextlib.AsyncExitStack() as stack:
        servers = {name: await stack.enter_async_context(ApiServer()) for name in ("own", "red", "blue")}
        monkeypatch.setenv("KUBERNETES_SERVICE_PORT", servers["own"].url.rpartition(":")[2])
        config = {
            "clusters": [{"name": name, "cluster": {"server": server.url}} for name, server in servers.items()],
            "contexts": [{"name": name, "context": {"cluster": name}} for name in servers],
        }
        for name in servers:
            (tmp_path / name).write_text(json.dumps(config | {"current-context": name}))
        (tmp_path / ".kube").mkdir()
        (tmp_path / ".kube" / "config").symlink_to(tmp_path / "red")
        yield servers


async def run(command, **variables):
    return await asyncio.to_thread(CliRunner().invoke, main, command.split(), env=variables)


def asked(clusters):
    return [name for name, server in clusters.items() if server.requests]


@COMMANDS
@pytest.mark.parametrize(
    ("options", "variable"),
    [("", "blue"), ("--context blue", None), ("--context blue", "red"), ("--kubeconfig blue", "red")],
)
async def test_a_named_cluster_wins_over_the_service_account(clusters, command, options, variable):
    await run(f"{command} {options}", KUBECONFIG=variable)
    assert asked(clusters) == ["blue"]


@COMMANDS
async def test_the_settings_win_over_the_variable(clusters, command, tmp_path):
    await run(command, KUBECONFIG="red", DRAGOMAN_KUBERNETES__KUBECONFIG=str(tmp_path / "blue"))
    assert asked(clusters) == ["blue"]


@COMMANDS
@pytest.mark.parametrize(
    ("options", "variable", "error"), [("--context green", None, "no context 'green'"), ("", "absent", "absent cannot")]
)
async def test_a_wrong_name_does_not_fall_back_to_the_service_account(clusters, command, options, variable, error):
    result = await run(f"{command} {options}", KUBECONFIG=variable)
    assert (result.exit_code, asked(clusters)) == (1, [])
    assert error in result.stderr


@pytest.mark.usefixtures("clusters")
async def test_the_default_kubeconfig_and_an_empty_variable_leave_the_service_account_in_use(monkeypatch):
    monkeypatch.setenv("KUBECONFIG", "")
    assert configured_access(Settings()) == Access()
