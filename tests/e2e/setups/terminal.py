"""The sandbox as a user runs it in a terminal."""

import asyncio
import json
import os
import pty
import re
import subprocess
import sys
import time
from contextlib import contextmanager
from pathlib import Path

from click.testing import CliRunner

import dragoman_explain as explain
from dragoman.cli import command_plugins
from dragoman.cli.options import Options
from dragoman_testkit.sandbox.command import sandbox
from tests.support import forks


@contextmanager
def terminal(until):
    """Run a sandbox until it shows a text; then close its terminal and expect a clean exit."""
    ours, theirs = pty.openpty()
    command = ["setsid", "--ctty", "env", "--default-signal=HUP", sys.executable, "-m", "dragoman", "sandbox"]
    process = subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=theirs)
    os.close(theirs)
    try:
        with os.fdopen(ours) as screen:
            shown = ""
            while until not in shown:
                shown += next(screen)
            folder = Path(re.search(r"starting the agent \(log: (.*)\)", shown)[1]).parent
            yield Node(folder)
        assert process.wait(300) == 0
        assert not folder.exists()
    finally:
        process.kill()
        process.wait()


class Node:
    def __init__(self, folder):
        self.options = Options(config=folder / "settings.yaml")

    def run(self, *words, given=None):
        result = CliRunner().invoke(sandbox, words, input=given, obj=self.options, catch_exceptions=False)
        assert result.exit_code == 0, result.output
        return result.stdout

    def apply(self, *objects):
        self.run("apply", "-f", "-", given="\n".join(map(json.dumps, objects)).encode("utf-16"))

    def exec(self, pod, *command, container=""):
        """Return what a command prints in a pod."""
        options = ["--container", container] if container else []
        run = forks.run(
            ["sandbox", "exec", *options, pod, "--", *command], {"DRAGOMAN_CONFIG": str(self.options.config)}
        )
        output = asyncio.run(run, loop_factory=asyncio.new_event_loop)  # the factory spares the session's loop
        assert output.code == 0, output.err
        return output.out

    def items(self, kind):
        return json.loads(self.run("get", kind, "-o", "json"))["items"]

    def explain(self, subject, *more_kinds):
        kinds = ("pods", "claims", "classes", "slices", "nad", "nodereports", "networks", "addresspools", *more_kinds)
        dump = [each for kind in kinds for each in self.items(kind)]
        command = explain.command(None, explainers=lambda: command_plugins.explainers()[0])
        return CliRunner().invoke(command, [subject, "-f", "-"], input=json.dumps(dump), catch_exceptions=False).stdout

    def devices(self):
        """Return the names of the published devices, or None while the pool lacks a slice."""
        slices = [each["spec"] for each in self.items("slices")]
        if {each["pool"]["resourceSliceCount"] for each in slices} != {len(slices)}:
            return None
        return sorted(device["name"] for each in slices for device in each["devices"])

    def phases(self):
        return [pod.get("status", {}).get("phase") for pod in self.items("pods")]

    def until(self, condition):
        deadline = time.monotonic() + 180
        while not condition():
            assert time.monotonic() < deadline, self.run("get", "pods")
            time.sleep(0.2)
