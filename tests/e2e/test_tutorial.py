"""The first half of docs/start/tutorial.md in a sandbox: each command prints what is shown."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.docs import tutorial
from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation, pytest.mark.extended]


def test_each_command_prints_what_the_page_shows():
    with terminal("Ctrl-C") as node:
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        variables = os.environ | {"DRAGOMAN_CONFIG": str(node.options.config), "PATH": path}

        def run(command):
            options = {"cwd": tutorial.WORKSPACE, "env": variables, "text": True}
            return subprocess.check_output(["sh", "-c", f"exec 2>&1; {command}; true"], **options)

        for command, shown in tutorial.steps("In the sandbox"):
            tutorial.follow(command, shown, run)
            if command.endswith("tutorial/network.yaml"):
                # The page tells its reader to do this.
                for pod in ("web-0", "web-1", "web-2"):
                    node.until(lambda: set(node.phases()) == {"Running"})
                    if "192.0.2.10/" in node.exec(pod, "ip", "address", "show", "lan"):
                        node.run("delete", "pod", pod)
