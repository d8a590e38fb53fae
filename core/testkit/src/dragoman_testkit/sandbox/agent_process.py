"""Runs the real agent as a child process of the sandbox, and queries it over its control socket."""

import asyncio
import contextlib
import os
import shutil
import signal
import sys
from collections import deque
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from dragoman.control import client
from dragoman_hookspecs import DragomanError, JsonObject

_POLL_SECONDS = 0.05
"""Seconds between polls of the control socket."""
_PUBLISH_SECONDS = 5.0
"""How long ``start`` waits for the first publication, which never comes if the API server hangs."""


class AgentFailed(DragomanError):
    """The agent exited, or was not ready in time."""


async def spawn(
    python: str, settings: Path, arguments: Sequence[str], log: Path, environ: Mapping[str, str]
) -> asyncio.subprocess.Process:
    """Start a ``dragoman`` command of the sandbox, with its output appended to ``log``."""
    command = [python, "-m", "dragoman", "--config", str(settings), *arguments]
    if setpriv := shutil.which("setpriv"):
        # The child must not outlive a sandbox that is killed.
        command = [setpriv, "--pdeathsig", "KILL", "--", *command]

    with log.open("ab") as output:
        return await asyncio.create_subprocess_exec(
            *command,
            stdin=asyncio.subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            # Settings in the caller's environment are not meant for this node.
            env={name: value for name, value in os.environ.items() if not name.startswith("DRAGOMAN_")} | dict(environ),
            # Ctrl-C in a terminal is for the sandbox, which stops its processes in order.
            start_new_session=True,
        )


def _is_about_to_publish(status: JsonObject) -> bool:
    published = status["published"]
    return published["publishedAt"] is None and not published["error"]


class AgentProcess:
    """Starts, queries and stops the agent. One process runs at a time, and all runs share a settings file and a log."""

    def __init__(self, *, settings: Path, log: Path, control: Path) -> None:
        self.log = log
        self.python = sys.executable
        """The interpreter that runs the agent."""
        self.environ: dict[str, str] = {}
        """Variables that the agent gets in addition to those of this process, whose ``DRAGOMAN_*`` it does not get."""
        self._settings = settings
        self._control = control
        self._process: asyncio.subprocess.Process | None = None

    @property
    def pid(self) -> int | None:
        """The agent's process ID while it runs."""
        return self._process.pid if self._process and self._process.returncode is None else None

    async def start(self, limit: float = 60.0) -> JsonObject:
        """Start the agent, wait until it is ready and has tried to publish, and return its status.

        Raises ``AgentFailed``.
        """
        await self.launch()
        status = await self.ready(limit)

        # The agent is ready once it has registered with the kubelet. On a node without ResourceSlices it publishes only
        # after that, so wait a little longer.
        with contextlib.suppress(TimeoutError, DragomanError):
            async with asyncio.timeout(_PUBLISH_SECONDS):
                while _is_about_to_publish(status):
                    await asyncio.sleep(_POLL_SECONDS)
                    status = await self.ask("status")
        return status

    async def launch(self) -> None:
        """Start the agent without waiting for it."""
        assert self.pid is None, "the agent runs already"
        self._process = await spawn(self.python, self._settings, ["agent"], self.log, self.environ)

    async def ready(self, limit: float = 60.0) -> JsonObject:
        """Wait until the agent reports that it is ready, and return its status. Raises ``AgentFailed``."""
        reason = "it does not answer"
        try:
            async with asyncio.timeout(limit):
                while True:
                    self._check_alive()
                    try:
                        status: JsonObject = await self.ask("status")
                    except DragomanError as error:
                        reason = str(error)
                    else:
                        if status["ready"] and status["pid"] == self.pid:  # In a handover, the old agent may answer.
                            return status
                        reason = status["reason"] or f"process {status['pid']} answers in its place"
                    await asyncio.sleep(_POLL_SECONDS)
        except TimeoutError as error:
            raise AgentFailed(f"the agent is not ready after {limit} s: {reason}") from error

    async def ask(self, method: str, params: JsonObject | None = None) -> Any:
        """Call a method on the agent's control socket. Raises ``DragomanError``."""
        return await client.call(self._control, method, params, seconds=30.0)

    def send(self, number: signal.Signals) -> None:
        """Send the agent a signal. SIGHUP makes it reload its settings, and SIGUSR1 write its stacks."""
        assert self._process is not None, "the agent was never started"
        self._process.send_signal(number)

    async def kill(self) -> None:
        """Kill the agent with SIGKILL."""
        await self._signal_and_wait(signal.SIGKILL, 30.0)

    async def terminate(self, limit: float = 30.0) -> int:
        """Send SIGTERM and return its exit code. Raises ``AgentFailed`` after the timeout."""
        return await self._signal_and_wait(signal.SIGTERM, limit)

    async def wait(self) -> int:
        """Wait until the agent exits, and return its exit code."""
        assert self._process is not None, "the agent was never started"
        return await self._process.wait()

    async def close(self) -> None:
        """Terminate the agent if it runs, and kill it after five seconds."""
        if self.pid is not None:
            try:
                await self.terminate(5.0)
            except AgentFailed:
                await self.kill()

    def log_tail(self, lines: int = 30) -> list[str]:
        """Return the last lines of the agent's log."""
        if not self.log.exists():
            return []
        with self.log.open(errors="replace") as log:
            return [line.rstrip("\n") for line in deque(log, lines)]

    async def _signal_and_wait(self, number: signal.Signals, limit: float) -> int:
        self.send(number)
        try:
            return await asyncio.wait_for(self.wait(), limit)
        except TimeoutError as error:
            raise AgentFailed(f"the agent did not exit within {limit} s of {number.name}") from error

    def _check_alive(self) -> None:
        if self._process and self._process.returncode is not None:
            last = "; ".join(self.log_tail(3))
            raise AgentFailed(f"the agent exited with code {self._process.returncode}: {last}")
