"""Networks are edited at random, against each other and against faults. ``network_histories`` has the rules.

``DRAGOMAN_NETWORK_SEEDS=0:200`` runs more histories. ``DRAGOMAN_NETWORK_RELEASE`` names a commit whose agent and
controller to test instead. Several histories share a node and take their steps together.
"""

import asyncio
import json
import os
import random

import pytest

from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.compat.releases import create_environment
from tests.e2e.network_histories.checker import Checker
from tests.e2e.network_histories.history import History
from tests.e2e.network_histories.model import NAMESPACES
from tests.e2e.network_histories.pods import STATEFUL_SETS, WIRE, Pods
from tests.support import forks
from tests.support.iproute import ip

pytestmark = pytest.mark.variation

SEEDS = range(*map(int, os.environ.get("DRAGOMAN_NETWORK_SEEDS", "0:10").split(":")))
_PER_NODE = 10
_STEPS = 5
_SETTINGS = {
    "logging": {"level": "info"},
    "inventory": {"settle": 0.5},
    "deviceManagerConfigs": {},
    "pluginConfigs": {"network": {"graceSeconds": 0.5}, "addressController": {"retentionSeconds": 1}},
}


@pytest.mark.timeout(3600)
@pytest.mark.parametrize("first", SEEDS[::_PER_NODE])
async def test_a_pod_gets_one_version_of_its_network_and_no_edit_harms_another(make_harness, tmp_path, first):
    api = ApiServer(extra=(*EXTRA_KINDS, STATEFUL_SETS))
    harness = await make_harness(api=api, **_SETTINGS)
    if release := os.environ.get("DRAGOMAN_NETWORK_RELEASE"):
        harness.agent.python = create_environment(release, tmp_path / "release")
    group = Group(harness, range(first, min(first + _PER_NODE, SEEDS.stop)), tmp_path / "controller.log")
    for namespace in NAMESPACES.difference(each["metadata"]["name"] for each in api.stored("namespaces")):
        api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    await harness.start()

    step_with_kill = _STEPS - 1 - first // _PER_NODE % (_STEPS - 1)
    await group.start_controller()
    try:
        async with asyncio.TaskGroup() as tasks:
            # An error in the sandbox stops all its pods. Unless it is raised, it looks like a pod that hangs.
            sandbox = tasks.create_task(harness.node.run())
            for number in range(_STEPS):
                await group.step(kills_controller=number == step_with_kill)
            sandbox.cancel()
    finally:
        await group.kill_controller()
    assert not group.failures, "\n\n".join(group.failures)


class Group:
    """The histories of one node. One that fails stops, and the others go on."""

    def __init__(self, harness, seeds, log):
        self.failures = []
        self._harness = harness
        self._log = log
        self._dice = random.Random(seeds.start)
        self._controller = None
        pods = Pods(harness)
        self._active = [Checker(harness.api, pods, History(harness.api, seed)) for seed in seeds]
        for link in (link for checker in self._active for link in checker.history.links):
            ip(f"link add {link} up type veth peer name {link}{WIRE}", f"link set {link}{WIRE} up")

    async def start_controller(self):
        python, settings = self._harness.agent.python, self._harness.node.settings_file
        self._controller = await forks.spawn_daemon(python, settings, ["controller", "--listen=off"], self._log, {})

    async def kill_controller(self):
        self._controller.kill()
        await self._controller.wait()

    async def step(self, *, kills_controller):
        await self._each(Checker.before_step)
        self._harness.api.faults.clear()
        for checker in self._active:
            # A controller that is killed after half an edit cannot take that back while it does not run.
            checker.history.step(may_refuse_halfway=not kills_controller)
        if kills_controller:
            await asyncio.sleep(self._dice.random())
            await self._restart_controller()
        await self._each(Checker.after_step)
        await self._check_lost_labels()

    async def _restart_controller(self):
        await self.kill_controller()
        # The next one would wait for the Lease to expire.
        for metadata in (lease["metadata"] for lease in self._harness.api.list("leases")):
            self._harness.api.delete("leases", metadata["name"], metadata["namespace"])
        await self.start_controller()

    async def _check_lost_labels(self):
        if affected := [checker for checker in self._active if checker.history.unlabelled]:
            problems = json.loads((await self._harness.run("status", "--cluster", "-o", "json")).out)["problems"]
            advice = [problem["advice"] for problem in problems if problem["reason"] == "NetworkLabelLost"]
            for checker in affected:
                if not any(f" {checker.history.unlabelled} " in each for each in advice):
                    self._fail(checker, f"status does not say which label to put back: {advice}")

    async def _each(self, action):
        async def run(checker):
            try:
                await action(checker)
            except AssertionError as error:
                self._fail(checker, error)

        await asyncio.gather(*map(run, self._active))

    def _fail(self, checker, error):
        self._active.remove(checker)
        self.failures.append("\n  ".join([f"seed {checker.history.seed}: {error}", *checker.history.log]))
        print(self.failures[-1], flush=True)  # noqa: T201 - with -s, a long run shows it at once
