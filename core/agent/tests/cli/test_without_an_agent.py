"""Commands on a node whose agent does not run, and on a workstation."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    for name in ("KUBECONFIG", "KUBERNETES_SERVICE_HOST"):
        monkeypatch.delenv(name, raising=False)
    (tmp_path / "run").mkdir()
    settings = tmp_path / "settings.yaml"
    settings.write_text(json.dumps({"paths": {"runDir": str(tmp_path / "run"), "stateDir": str(tmp_path / "state")}}))
    return lambda command: CliRunner().invoke(main, ["--config", str(settings), *command.split()])


@pytest.mark.parametrize(
    "command",
    ["devices", "devices -o json", "allocations", "allocations -o json", "allocations release uid", "agent status"],
)
def test_a_command_that_needs_the_agent_reports_it_in_one_line(run, command):
    result = run(command)
    (line,) = result.stderr.splitlines()
    assert (result.exit_code, "control.sock" in line, "is dragoman agent running?" in line) == (1, True, True), line


@pytest.mark.variation
def test_the_installed_plugins_are_listed(run):
    result = run("plugins -o json")
    assert result.exit_code == 0
    assert {plugin["name"] for plugin in json.loads(result.stdout)} >= {"dummy", "macvlan", "metadata"}


@pytest.mark.parametrize(
    ("command", "code"), [("--config /does/not/exist.yaml agent", 1), ("config check /does/not/exist.yaml", 2)]
)
def test_a_file_that_does_not_exist_is_named(run, command, code):
    result = run(command)
    assert (result.exit_code, "/does/not/exist.yaml" in result.stderr.splitlines()[-1]) == (code, True)


@pytest.mark.parametrize(
    "command",
    ["config show --in-force", "agent status", "status --node", "allocations --verify", "allocations release uid"],
)
def test_kubectl_exec_is_advised_only_where_no_agent_ever_ran(run, command, tmp_path):
    assert "kubectl -n" not in run(command).stderr
    (tmp_path / "run").rmdir()
    result = run(command)
    (line,) = result.stderr.splitlines()
    assert (result.exit_code, "kubectl -n dragoman exec POD -- dragoman" in line) == (1, True), line


def test_settings_that_come_from_no_file_or_agent_get_a_note(run, tmp_path, monkeypatch):
    assert run("config show").stderr == ""
    (tmp_path / "settings.yaml").write_text("{}")
    monkeypatch.setenv("DRAGOMAN_PATHS__RUN_DIR", str(tmp_path / "run"))
    result = run("config show -o json")
    assert (result.exit_code, bool(json.loads(result.stdout))) == (0, True)
    assert "only the defaults" in result.stderr
    assert "kubectl -n dragoman exec POD -- dragoman config show --in-force" in result.stderr
