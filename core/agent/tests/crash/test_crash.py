"""The agent crashes at every boundary; the next one recovers from the same disk and kernel.

The real ledger, plugins, links and files in private network namespaces; of the cluster, fakes in memory. Each scenario
runs in a process of its own (``runner``), which forks every case after it has only imported.
"""

import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.support import extended

pytestmark = [pytest.mark.kernel, pytest.mark.timeout(1800), pytest.mark.variation]

ROOT = Path(__file__).parents[4]
MEMORY = Path("/dev/shm")
MODULE = "core.agent.tests.crash.runner"

SCENARIOS = {
    "prepare": "the kubelet asks for a claim, and again",
    "prepare-given-up": "the kubelet asks for a claim, and then gives it back",
    "attach": "the runtime starts a pod",
    "attach-pod-gone": "the runtime starts a pod, which ends while no agent is there",
    "detach": "the runtime stops a pod",
    "free": "the kubelet gives a claim back",
    "free-attached": "the kubelet gives a claim back whose devices are in a pod",
    "single-spec-prepare": "with singleCdiSpec, the kubelet asks for a claim",
    "single-spec-attach": "with singleCdiSpec, the runtime starts a pod",
    "single-spec-free": "with singleCdiSpec, the kubelet gives a claim back whose links are in a pod",
    "device-deleted": "a device is deleted under a running pod",
    "driver-reloaded": "the devices without a link are lost under a running pod",
    "vlan-cleared": "settings are changed on the host under a running pod",
    "reboot": "an agent starts after a reboot",
    "recovery": "an agent recovers from everything that can be unfinished",
    "handover-give-up": "an agent gives up the lock in the midst of calls",
    "handover-take": "an agent takes the lock over, and the one that gave it up takes it back",
}
IN_CI = {"prepare", "attach", "detach", "free", "recovery", "handover-give-up", "handover-take"}
UNTOUCHED = {
    "handover-take": {"commit", "netlink"},
    "vlan-cleared": {"commit", "netlink"},
    "driver-reloaded": {"netlink"},
}
"""The kinds of boundary that a scenario does not have."""
LINK_PLUGIN_HOOKS = {"attach": ("plan_link", "before_attach", "after_attach"), "detach": ("after_detach",)}


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    """A folder in memory where there is one: a process that dies leaves the same there, and fsync is free."""
    if not MEMORY.is_dir():
        yield tmp_path
        return
    with tempfile.TemporaryDirectory(dir=MEMORY, prefix="dragoman-crash-") as made:
        yield Path(made)


def run(*arguments: str) -> Any:
    command = [sys.executable, "-m", MODULE, *arguments]
    return json.loads(subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout)


@pytest.mark.soak
@pytest.mark.parametrize("scenario", extended.unless_in(SCENARIOS, ci=IN_CI))
def test_wherever_the_agent_dies_nothing_is_left_wrong_and_no_guard_is_open_without_its_device(
    scenario: str, folder: Path
) -> None:
    report = run(scenario, str(folder))
    boundaries, failures = report["boundaries"], report["failures"]
    told = [
        f"{SCENARIOS[scenario]}, ended at {number} ({boundaries[int(number) - 1]}):\n    " + "\n    ".join(problems)
        for number, problems in failures.items()
    ]
    assert not told, "\n".join([f"{len(told)} of {report['tried']} places", *told])
    kinds = {"commit", "hook", "netlink", "file"} - UNTOUCHED.get(scenario, set())
    assert {label.split()[0] for label in boundaries} == kinds
    for hook in LINK_PLUGIN_HOOKS.get(scenario, ()):
        assert {f"hook after {hook} eth1", f"hook after {hook} dummy0"} <= set(boundaries)
    assert not list(folder.iterdir())


def test_every_scenario_is_run() -> None:
    assert run() == list(SCENARIOS)
