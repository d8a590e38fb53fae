"""A new agent beside the node's old one, as the pod of a rolling update."""

import asyncio
import shlex
import sys
import uuid

from dragoman.status.monitoring import probe
from dragoman_testkit.waiting import eventually


class NewAgent:
    """``paths`` and ``settings`` are what differs from the old agent. A relative path is in the node's folder."""

    def __init__(self, harness, paths=(), **settings):
        self.uid = str(uuid.uuid4())
        changed = {key: str(harness.node.folder / path) for key, path in dict(paths).items()}
        paths = harness.settings()["paths"] | changed
        self.process = harness.another_agent(self.uid[:8], podUid=self.uid, paths=paths, **settings)
        self._harness = harness

    def run_under(self, *command):
        """Start the agent through a command that executes its further arguments."""
        wrapper = self._harness.node.folder / f"{self.uid}.sh"
        wrapper.write_text(f'#!/bin/sh\nexec {shlex.join([*map(str, command), sys.executable])} "$@"\n')
        wrapper.chmod(0o755)
        self.process.python = str(wrapper)

    async def waits(self, *causes):
        """Start the agent, and check that its probe and its log name each cause."""

        async def names_it():
            assert self.process.pid, self.process.log_tail(5)
            ready, text = await readiness(self.uid)
            assert not ready
            return all(cause in text for cause in causes)

        await self.process.launch()
        try:
            await eventually(names_it, f"the probe says: {causes}")
        except AssertionError as error:
            error.add_note("\n".join(self.process.log_tail(15)))
            raise
        assert [cause for cause in causes if cause not in self.process.log.read_text()] == []


async def readiness(pod_uid):
    """Return what ``dragoman-probe readyz`` finds in that pod, without the time that it takes to start."""
    try:
        reader, writer = await asyncio.open_unix_connection(probe.address(pod_uid))
        try:
            writer.write(b"GET /readyz HTTP/1.0\r\n\r\n")
            head, _, body = (await reader.read()).partition(b"\r\n\r\n")
        finally:
            writer.close()
    except OSError:
        return False, ""
    return head.split()[1:2] == [b"200"], body.decode()


def handovers(agent):
    """Count how often the agent was asked for the node."""
    return agent.log.read_text().count("agent is draining")
