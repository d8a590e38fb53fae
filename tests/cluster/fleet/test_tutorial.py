"""The second half of docs/start/tutorial.md on three nodes: each command prints what the page shows."""

import pytest

from tests.cluster.fleet.networks import generated
from tests.cluster.harness.nodes import tutorial
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until
from tests.docs.tutorial import follow, steps

pytestmark = pytest.mark.extended


def test_each_command_prints_what_the_page_shows(cluster):
    machine = cluster.control_plane
    tutorial.write(machine.disk)

    def run(command):
        command = command.replace("--set image.repository=registry.example.com/dragoman", "--values local.yaml")
        return machine.run(*tutorial.shell(machine.disk), "-c", f"exec 2>&1; {command}; true", limit=600)

    for command, shown in steps("On a cluster"):
        if command.startswith("helm uninstall"):
            # Later modules expect none, and only a running controller deletes them.
            until(lambda: not generated(cluster), "the generated objects are gone")
        follow(command, shown, run)
    # The chart keeps it, and later modules expect a cluster without any.
    cluster.api.delete_crds(multus.POLICY_CRD)
