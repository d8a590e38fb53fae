"""The commands of docs/operate/daily-tasks.md, and the Network that they are about."""

import re

from tests.docs import tutorial

OFFICE = {
    "type": "macvlan",
    "ranges": ["192.168.1.200-192.168.1.250/24"],
    "fixed": [{"namespace": "default", "podLabels": {"app": "hub"}, "addresses": ["192.168.1.50"]}],
}


def steps():
    """Yield each command with its output. A command starts with the assignments before it, so that it runs alone."""
    page = (tutorial.WORKSPACE / "docs/operate/daily-tasks.md").read_text("utf-8")
    for block in re.findall(r"```console\n(.*?)```", page, re.DOTALL):
        assignments = []
        for command, shown in tutorial.commands(block):
            if re.match(r"\w+=", command):
                assignments.append(command)
            else:
                yield "; ".join([*assignments, command]), shown
