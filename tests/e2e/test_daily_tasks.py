"""docs/operate/daily-tasks.md in the sandbox, without the parts that only kubectl can do."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.docs import daily_tasks, tutorial
from tests.e2e.setups.networks import ip, network, pod
from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.extended]


def test_the_commands_of_the_page_show_the_pods_link_and_the_log_outlasts_the_pod():
    with terminal("Ctrl-C") as node:
        folder = node.options.config.parent
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        env = os.environ | {"PATH": path, "DRAGOMAN_CONFIG": str(node.options.config)}

        def run(command):
            command = re.sub(r".*kubectl -n dragoman exec \S+ -- ", "", command)
            command = re.sub(r"kubectl -n dragoman logs [^|]*", f"cat {folder}/*.log ", command)
            done = subprocess.run(["bash", "-c", command], env=env, capture_output=True, text=True, check=False)
            return done.stdout or done.stderr

        hub = pod("hub", "office")
        hub["metadata"]["labels"] = {"app": "hub"}
        node.apply(network("office", **daily_tasks.OFFICE, parent="eth1"), hub)
        node.until(lambda: node.phases() == ["Running"])
        steps = [step for step in daily_tasks.steps() if "=capture" not in step[0]]
        assert len(steps) == 4
        for command, shown in steps:
            tutorial.follow(command, shown, run)

        (before,) = ip(node, "hub", "-s", "link", "show", "office")
        (counters,) = json.loads(run("dragoman allocations --counters -o json"))
        (after,) = ip(node, "hub", "-s", "link", "show", "office")
        assert 0 < before["stats64"]["tx"]["bytes"] <= counters["transmitBytes"] <= after["stats64"]["tx"]["bytes"]
        assert "only a node has the counters" in run("dragoman allocations --counters --cluster")

        mac, uid = before["address"], node.items("pods")[0]["metadata"]["uid"]
        (listed,) = json.loads(run("dragoman addresses -o json"))
        assert (listed["mac"], listed["podNetwork"], listed["network"]) == (mac, "office", None)
        event = f"office has 192.168.1.50/24 (fixed) with MAC {mac}"
        node.until(lambda: event in [each["message"] for each in node.items("events")])

        node.run("delete", "pod", "hub")
        history = next(command for command, _ in steps if " logs " in command)
        node.until(lambda: "loses" in run(history))
        fields = rf"change=(\S+) network=office .* mac={mac} .* podUID={uid}"
        assert re.findall(fields, run(history)) == ["gets", "loses"]
