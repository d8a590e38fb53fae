"""Commands report an unresponsive peer, and can be interrupted while they wait."""

import contextlib
import os
import select
import signal
import socket
import subprocess
import sys
from pathlib import Path

import pytest

from ..kube.execplugin import kubeconfig  # noqa: TID252 - tests have no package of their own

pytestmark = pytest.mark.variation


def start(folder: Path, *arguments: str, **more: str) -> subprocess.Popen[str]:
    """Start the program with settings of this folder."""
    settings = folder / "s.yaml"
    # Short names: a socket has 107 bytes for its path.
    names = {"runDir": "run", "stateDir": "lib", "cdiDir": "cdi", "kubeletRoot": "k"}
    paths = ", ".join(f"{key}: {folder / name}" for key, name in names.items())
    kubernetes = ", ".join(f"{name}: {value}" for name, value in more.items())
    settings.write_text(f"driverName: a.b\npaths: {{{paths}}}\nkubernetes: {{{kubernetes}}}\n")
    # A shell starts background jobs with SIGINT ignored, and children inherit that.
    command = ["env", "--default-signal=INT", sys.executable, "-m", "dragoman", "--config", str(settings), *arguments]
    environ = {**os.environ, "KUBECONFIG": str(folder / "none")}
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=environ)


def test_a_command_reports_that_it_waits_for_the_agent(tmp_path: Path) -> None:
    path = tmp_path / "run" / "control.sock"
    path.parent.mkdir()
    with socket.socket(socket.AF_UNIX) as agent, contextlib.ExitStack() as stack:
        agent.bind(str(path))
        agent.listen()
        commands = (("plugins",), ("agent", "status"))
        running = [
            stack.enter_context(start(tmp_path, *arguments, server="http://127.0.0.1:1")) for arguments in commands
        ]
        try:
            lines = [command.stderr.readline() for command in running if command.stderr]
        finally:
            for command in running:
                command.kill()
    assert lines == [f"Waiting for the agent at {path} to answer, 30 s at most\n"] * len(commands)


def main_thread(pid):
    return pid


def other_thread(pid):
    """A signal to this thread does not wake the main one, just like a signal that comes right before it sleeps."""
    return next(int(task.name) for task in Path(f"/proc/{pid}/task").iterdir() if task.name != str(pid))


@pytest.mark.parametrize(
    ("arguments", "number", "receiver", "code"),
    [
        (["agent"], signal.SIGTERM, main_thread, 0),
        (["controller", "--listen", "off"], signal.SIGTERM, main_thread, 0),
        (["agent", "withdraw"], signal.SIGINT, main_thread, 1),
        (["pools"], signal.SIGINT, other_thread, 1),
    ],
    ids=["agent", "controller", "withdraw", "pools"],
)
def test_a_signal_during_an_exec_plugin_stops_the_command_and_the_plugin(
    arguments: list[str], number: int, receiver, code: int, tmp_path: Path
) -> None:
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    reader = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    file = kubeconfig(tmp_path, f'sh -c "echo begun; sleep 1000; true" > {pipe}; true')
    with start(tmp_path, *arguments, kubeconfig=str(file)) as program:
        try:
            assert select.select([reader], [], [], 60)[0], program.communicate(timeout=5)
            os.read(reader, 100)
            os.kill(receiver(program.pid), number)
            # Half of the exec plugin's timeout.
            program.communicate(timeout=30)
        finally:
            program.kill()
    assert program.returncode == code
    assert select.select([reader], [], [], 30)[0], "nobody holds the pipe any more"
    assert os.read(reader, 1) == b""
    os.close(reader)
