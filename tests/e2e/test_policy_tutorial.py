"""docs/network-policy.md in a sandbox: each command prints what the page shows."""

import os
import re
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.e2e.test_sandbox_examples import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.nftables]
WORKSPACE = Path(__file__).parents[2]


def test_each_command_prints_what_the_page_shows():
    blocks = re.findall(r"```console\n(.*?)```", (WORKSPACE / "docs/network-policy.md").read_text("utf-8"), re.DOTALL)
    steps = [each.partition("\n") for block in blocks for each in re.split(r"(?m)^\$ ", block)[1:]]
    assert steps
    with terminal("Ctrl-C") as node:
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        options = {"cwd": WORKSPACE, "env": os.environ | {"DRAGOMAN_CONFIG": str(node.options.config), "PATH": path}}
        for command, _, shown in steps:
            deadline = time.monotonic() + 60
            while True:
                done = subprocess.run(["sh", "-c", command], capture_output=True, text=True, check=False, **options)
                if done.stdout == shown if shown else done.returncode == 0:
                    break
                assert time.monotonic() < deadline, (command, done.stdout, done.stderr)
            node.until(lambda: node.phases() == ["Running"] * 3)
