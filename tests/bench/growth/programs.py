"""Runs an installation's commands and its sandbox, and measures them."""

import asyncio
import contextlib
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS, of_object
from dragoman_testkit.waiting import until
from tests.bench import process

_SERVICES = Resource(group="", plural="services", kind="Service", selectors=("spec.type",))
_TIMEOUT = 600
_POLL_BYTES = 5000
"""What an idle controller may still receive between two readings, as it polls for kinds that the server lacks."""
# A child starts with its parent's peak memory, so a small process stands between the benchmark and the command.
_LAUNCHER = """
import os, subprocess, sys
child = subprocess.Popen(sys.argv[2:], stdout=open(sys.argv[1], "w"))
_, status, usage = os.wait4(child.pid, 0)
print(usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6, os.waitstatus_to_exitcode(status))
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Cost:
    """CPU seconds, peak megabytes, and the file with the output if there is one."""

    seconds: float
    megabytes: float
    output: Path | None = None


def measure(
    command: Sequence[object], output: Path, *, codes: Collection[int] = (0,), env: dict[str, str] | None = None
) -> Cost:
    """Run a command, which must exit with one of the ``codes``."""
    launcher = [sys.executable, "-S", "-c", _LAUNCHER, output, *map(str, command)]
    done = subprocess.run(launcher, capture_output=True, text=True, check=True, env=env)
    seconds, megabytes, actual = done.stdout.split()
    if int(actual) not in codes:
        raise RuntimeError(f"exit code {actual}: {(done.stderr or output.read_text())[-300:].strip()}")
    return Cost(seconds=float(seconds), megabytes=float(megabytes), output=output)


def wait_until(condition: Callable[[], object]) -> None:
    until(condition, "the sandbox gets there", _TIMEOUT, pause=0.5)


def when_idle(pid: int) -> Cost:
    """Wait until a process has done its work, and return what it has cost since its start."""
    readings = [-1.0]

    def is_idle() -> bool:
        time.sleep(1.5)
        readings.append(process.precise_cpu_seconds(pid))
        return readings[-1] - readings[-2] < 0.075  # An idle controller needs up to 2 % of a core.

    wait_until(is_idle)
    return Cost(seconds=readings[-1], megabytes=process.peak_memory(pid))


def with_cluster[Result](objects: Iterable[dict], work: Callable[[ApiServer], Result]) -> Result:
    """Serve the objects from the embedded API server while ``work`` runs in a thread."""

    async def serve() -> Result:
        async with ApiServer(extra=(*EXTRA_KINDS, _SERVICES)) as api:
            contents = api.snapshot()
            for body in objects:
                contents.put(_SERVICES if body["kind"] == "Service" else of_object(body), body)
            api.restore(contents)
            return await asyncio.to_thread(work, api)

    return asyncio.run(serve())


@contextlib.contextmanager
def controller(dragoman: Path, api: ApiServer, log: Path, env: dict[str, str]) -> Iterator[Cost]:
    """Run the controller, and yield what it has cost until it is idle and sends no more requests."""
    command = [dragoman, "controller", "--listen", "127.0.0.1:0", "--no-leader-elect"]
    with log.open("w") as out, subprocess.Popen(command, stdout=out, stderr=out, env=env) as child:
        try:
            # It is also idle while it waits for the server, which a large list keeps busy.
            answered = 0
            while child.poll() is None:
                cost = when_idle(child.pid)
                answered, before = api.answered_bytes, answered
                if before and answered - before < _POLL_BYTES:
                    yield cost
                    return
            raise RuntimeError(f"the controller has exited: {log.read_text()[-300:]}")
        finally:
            child.terminate()


@dataclass(frozen=True, slots=True)
class Sandbox:
    """A running ``dragoman sandbox``."""

    dragoman: Path
    pid: int
    env: dict[str, str] = field(repr=False)

    def run(self, *arguments: str, given: str | None = None) -> str:
        command = [self.dragoman, "sandbox", *arguments]
        return subprocess.run(command, input=given, env=self.env, capture_output=True, text=True, check=True).stdout

    def apply(self, *objects: dict) -> None:
        self.run("apply", "-f", "-", given="\n".join(map(json.dumps, objects)))

    def get(self, kind: str) -> list[dict]:
        return json.loads(self.run("get", kind, "-o", "json"))["items"]

    def wait_for_pods(self, count: int) -> None:
        wait_until(lambda: sum(pod["status"].get("phase") == "Running" for pod in self.get("pods")) == count)

    def wait_for_networks(self, count: int) -> None:
        wait_until(lambda: sum(bool(each.get("status", {}).get("nodes")) for each in self.get("networks")) == count)

    def idle_agent(self) -> Cost:
        return when_idle(self._agent_pid())

    def _agent_pid(self) -> int:
        children = " ".join(path.read_text() for path in Path(f"/proc/{self.pid}/task").glob("*/children")).split()
        return next(int(pid) for pid in children if "agent" in Path(f"/proc/{pid}/cmdline").read_text().split("\0"))


@contextlib.contextmanager
def sandbox(dragoman: Path, log: Path, settings: Path | None = None) -> Iterator[Sandbox]:
    command = [dragoman, "sandbox", *(["--with", settings] if settings else [])]
    with log.open("w") as out, subprocess.Popen(command, stdout=out, stderr=out) as node:
        try:
            wait_until(lambda: "sandbox delete pod" in log.read_text() or node.poll() is not None)
            if node.poll() is not None:
                raise RuntimeError(f"the sandbox has exited: {log.read_text()[-300:]}")
            config = re.findall(r"export DRAGOMAN_CONFIG=(\S+)", log.read_text())[0]
            yield Sandbox(dragoman, node.pid, os.environ | {"DRAGOMAN_CONFIG": config})
        finally:
            node.terminate()
