"""``dragoman sandbox`` as a user runs it, in two terminals."""

import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner

from dragoman.cli.options import Options
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_testkit import waiting
from dragoman_testkit.sandbox.command import NoSandbox, _settings, sandbox
from dragoman_testkit.sandbox.command._view import render

pytestmark = pytest.mark.variation

DRAGOMAN = (sys.executable, "-m", "dragoman")


class Terminal:
    """The second terminal, with the settings file that the first one has named."""

    def __init__(self, config: str) -> None:
        self.config = config

    def run(self, *arguments: str, given: str = "", code: int = 0) -> str:
        """Run ``dragoman`` as a process, check its exit code and return its output."""
        done = subprocess.run(
            [*DRAGOMAN, *arguments],
            input=given,
            capture_output=True,
            text=True,
            timeout=300,
            check=False,
            env={**os.environ, "DRAGOMAN_CONFIG": self.config},
        )
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout + done.stderr

    def sandbox(self, *arguments: str, given: str = "") -> str:
        """Run a subcommand of ``dragoman sandbox`` in this process, which is faster. Raises its error."""
        options = Options(config=Path(self.config))
        result = CliRunner().invoke(sandbox, arguments, input=given, obj=options, catch_exceptions=False)
        return result.output.strip()


@pytest.fixture
def terminal(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Terminal]:
    """A sandbox whose only pool is defined in a drop-in."""
    monkeypatch.setenv("HOME", str(tmp_path))
    for name in ("XDG_STATE_HOME", "KUBECONFIG", "KUBERNETES_SERVICE_HOST"):
        monkeypatch.delenv(name, raising=False)
    (tmp_path / "conf.d").mkdir()
    (tmp_path / "conf.d" / "pools.toml").write_text('pools = [{name = "lab", filter = {}}]')
    (tmp_path / "node.yaml").write_text("deviceManagerConfigs: {macvlan: {ifaces: [{parentIfName: eth1, count: 1}]}}")
    command = [*DRAGOMAN, "sandbox", "--with", str(tmp_path / "node.yaml")]
    node = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    assert node.stdout
    config = ""
    for line in node.stdout:
        config = line.partition("DRAGOMAN_CONFIG=")[2].strip() or config
        if "Ctrl-C" in line:
            break
    assert config, "the sandbox ended before it was ready"
    try:
        yield Terminal(config)
    finally:
        node.send_signal(signal.SIGINT)
        rest, _ = node.communicate(timeout=300)
    assert node.returncode == 0, rest
    assert not Path(config).parent.exists()


@pytest.mark.kernel
def test_a_pod_is_applied_inspected_and_deleted_and_ctrl_c_removes_everything(terminal: Terminal) -> None:
    example, run = str(Path(terminal.config).with_name("example.yaml")), terminal.sandbox
    assert run("apply", "-f", example).splitlines() == ["resourceclaimtemplate/example created", "pod/example created"]
    until(lambda: "Running" in run("get", "pods"))
    assert run("apply", "-f", example).split()[1::2] == ["unchanged", "unchanged"]
    assert "nodeName: sandbox" in run("get", "pod", "example", "-o", "yaml")
    assert "eth1-mv0" in run("get", "claims")

    fresh = Terminal("")
    assert "Running" in fresh.run("sandbox", "get", "pod/example", "-n", "default")
    explained = fresh.run("explain", "pod", "example")
    assert explained.startswith("pod default/example: ")
    assert explained.count(f"using the sandbox in {Path(terminal.config).parent}") == 1

    assert "dragoman connectivity" not in explained

    run("apply", "-f", "-", given=SECOND)
    until(lambda: "in use" in run("get", "pod", "second"))
    with pytest.raises(DragomanError, match=r"pod default/second is Pending: .*in use"):
        run("exec", "second", "true")
    advice = terminal.run("explain", "pod", "second", code=3).partition(": dragoman sandbox ")[2].split()
    run("delete", "pod", "second")
    with pytest.raises(DragomanError, match="pod default/second does not exist"):
        run("exec", "second", "true")

    shown = terminal.run("sandbox", "exec", "example", "--", "sh", "-c", READ_AND_WRITE, sys.executable, code=1)
    assert shown.startswith("net1\n")
    assert "Read-only file system" in shown

    terminal.run("sandbox", "host", "--", "ip", "link", "set", "eth1-wire", "down")
    until(lambda: "claim:nic is unhealthy: host link eth1 has no carrier" in run("get", "pods"))
    (container,) = json.loads(run("get", "pod", "example", "-o", "json"))["status"]["containerStatuses"]
    assert [each["health"] for each in container["allocatedResourcesStatus"][0]["resources"]] == ["Unhealthy"]

    assert run("agent", "kill") == "the agent is gone"
    with pytest.raises(DragomanError, match="the agent does not run"):
        run("agent", "stop")
    assert run("agent", "start").startswith("the agent runs")
    assert run(*advice) == "pods/example deleted"
    assert run("get", "claims") == "there are no resourceclaims"

    assert run("apply", "-f", "-", given=LAB) == "deviceclass/lab changed"
    with pytest.raises(DragomanError, match=r"x is refused: spec\.containers: Required"):
        run("apply", "-f", "-", given=BAD)
    assert run("get", "namespaces") == "there are no namespaces"
    assert terminal.run("sandbox", "get", "widgets", code=1).startswith("Error: the sandbox knows no kind widgets")


def until(condition: Callable[[], bool]) -> None:
    waiting.until(condition, limit=120, pause=0.1)


LAB = """
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: lab}
spec: {selectors: [{cel: {expression: device.driver == "net.dragoman.dev"}}]}
"""
SECOND = """
apiVersion: v1
kind: Pod
metadata: {name: second}
spec: {containers: [{name: app, image: any}], resourceClaims: [{name: nic, resourceClaimTemplateName: example}]}
"""
BAD = """
apiVersion: v1
kind: Namespace
metadata: {name: first}
---
apiVersion: v1
kind: Pod
metadata: {name: x}
"""
READ_AND_WRITE = """
"$0" -m dragoman_metadata.cli show --pod-claim nic --get interface
touch /var/run/kubernetes.io/dra-device-attributes/resourceclaimtemplates/nic/net/*-metadata.json
"""


@pytest.mark.parametrize(
    ("words", "taken"),
    [
        ("pod sh -c true", "-c"),
        ("pod ls -lan", "-lan"),
        ("-c app pod ls --namespace=x", "--namespace=x"),
        ("pod ip --help", "--help"),
    ],
)
def test_exec_hints_at_the_two_dashes_where_it_would_take_an_option_of_the_command(words: str, taken: str) -> None:
    result = CliRunner().invoke(sandbox, ["exec", *words.split()])
    assert result.exit_code == 2
    assert f"{taken} would be an option of exec itself: write -- before the command" in result.stderr


@pytest.mark.parametrize("words", ["pod -- sh -c true", "pod ip -br address", "-n x -c app pod ls", "pod -c app ls"])
def test_exec_takes_its_own_options_and_leaves_those_that_it_does_not_know(words: str) -> None:
    result = CliRunner().invoke(sandbox, ["exec", *words.split()], obj=Options())
    assert isinstance(result.exception, NoSandbox)


def test_the_help_of_the_program_has_the_whole_line_of_a_plugins_command(tmp_path: Path) -> None:
    shown = " ".join(Terminal(str(tmp_path / "settings.yaml")).run("--help").split())
    assert "sandbox Run a local node in private namespaces until Ctrl-C." in shown


@pytest.mark.parametrize("was_there", [False, True])
def test_without_a_sandbox_the_commands_say_how_to_get_one(was_there: bool, tmp_path: Path) -> None:
    if was_there:
        with socket.socket(socket.AF_UNIX) as left_behind:
            left_behind.bind(str(tmp_path / "sandbox.sock"))
    with pytest.raises(NoSandbox, match="run dragoman sandbox, and set DRAGOMAN_CONFIG"):
        Terminal(str(tmp_path / "settings.yaml")).sandbox("get", "pods")


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("pools: 5", "pools: must be"),
        ("[", "line 1"),
        ("hello", "must hold an object"),
        ("a: &a [*a]", "an alias refers to a value that contains it"),
    ],
)
def test_an_invalid_drop_in_is_refused_by_name(text: str, why: str, tmp_path: Path) -> None:
    with pytest.raises(DragomanError, match=f"extra.yaml: .*{why}"):
        read_settings(tmp_path, "{}", text)


def test_neither_the_main_file_nor_a_drop_in_leads_out_of_the_sandbox(tmp_path: Path) -> None:
    settings = read_settings(tmp_path, "kubernetes: {kubeconfig: /k}", "{paths: {stateDir: /s}, health: {interval: 5}}")
    assert "kubernetes" not in settings.main
    assert settings.drop_ins == {"extra.yaml": {"health": {"interval": 5}}}
    assert [note.split(": ")[1] for note in settings.notes] == ["kubernetes", "paths"]


def read_settings(folder: Path, main: str, drop_in: str) -> _settings.SandboxSettings:
    (folder / "conf.d").mkdir()
    (folder / "conf.d" / "extra.yaml").write_text(drop_in)
    (folder / "node.yaml").write_text(main)
    return _settings.read(folder / "node.yaml")


def test_a_file_without_objects_is_refused(tmp_path: Path) -> None:
    assert Terminal(str(tmp_path / "settings.yaml")).sandbox("apply", "-f", "-") == "Error: no object in standard input"


def test_a_class_without_a_body_is_shown() -> None:
    kind: JsonObject = {"metadata": {"name": "none"}}
    assert render("deviceclasses", [kind], "table").splitlines()[1].split() == ["none", "-"]


def test_a_pod_that_waits_is_shown_with_the_reason() -> None:
    waiting = {"reason": "CreateContainerError", "message": "unresolvable"}
    status = {"name": "app", "restartCount": 2, "state": {"waiting": waiting}}
    pod: JsonObject = {"metadata": {"name": "web"}, "status": {"phase": "Pending", "containerStatuses": [status]}}
    _, line = render("pods", [pod], "table").splitlines()
    assert line.split() == ["web", "Pending", "2", "CreateContainerError:", "unresolvable"]
