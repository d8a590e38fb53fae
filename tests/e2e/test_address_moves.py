"""Fixed addresses move between pods at random, against faults. ``network_histories.moves`` has the rules.

``DRAGOMAN_MOVE_SEEDS=0:200`` runs more histories. Several share two nodes and take their steps together, so one kill
interrupts each of their moves at another point. With ``-s``, each group prints its moves and kills.
"""

import asyncio
import contextlib
import os
import random
from functools import partial

import pytest

from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.e2e.network_histories.moves import kills
from tests.e2e.network_histories.moves.checker import Checker
from tests.e2e.network_histories.moves.history import History
from tests.e2e.network_histories.moves.service import Service
from tests.e2e.network_histories.moves.site import Site

pytestmark = [pytest.mark.nftables, pytest.mark.variation, pytest.mark.extended, pytest.mark.timeout(3600)]

SEEDS = range(*map(int, os.environ.get("DRAGOMAN_MOVE_SEEDS", "0:12").split(":")))
_PER_SITE = 20
_HEALING_SECONDS = 5
"""The least time that a node is lost, and the time between the two ends of a split."""
_SETTINGS = {"logging": {"level": "info"}, "inventory": {"settle": 0.5}, "deviceManagerConfigs": {}}


@pytest.fixture(params=SEEDS[::_PER_SITE])
def seeds(request):
    return range(request.param, min(request.param + _PER_SITE, SEEDS.stop))


async def test_at_most_one_pod_answers_for_an_address_and_in_the_end_one_does(make_harness, seeds):
    async with running_group(make_harness, seeds) as group:
        await group.run_with_kills()


async def test_an_address_leaves_a_dead_or_isolated_node_and_no_other(make_harness, seeds):
    async with running_group(make_harness, seeds) as group:
        await group.run_with_lost_nodes()


@contextlib.asynccontextmanager
async def running_group(make_harness, seeds):
    """Yield a group whose pods run, and fail afterwards if one of its histories has."""
    api = ApiServer(extra=EXTRA_KINDS)
    harnesses = []
    for name in "ab":
        await api.stop(for_now=True)  # Each node starts it.
        harnesses.append(await make_harness(api=api, name=name, **_SETTINGS))
    with contextlib.ExitStack() as stack:
        site = Site(harnesses, stack)
        group = Group(site, seeds, stack)
        async with asyncio.TaskGroup() as tasks:
            running = [tasks.create_task(program.run()) for program in site.programs]
            running += [tasks.create_task(node.raise_sandbox_errors()) for node in site.nodes]
            await group.start()
            yield group
            for task in running:
                task.cancel()
    print(f"{group.moves} moves; kills:", {each.name: each.kills for each in site.programs})  # noqa: T201
    assert not group.failures, "\n\n".join(group.failures)


class Group:
    """The histories of one site. One that fails stops, and the others go on."""

    def __init__(self, site, seeds, stack):
        self.failures = []
        self._site = site
        self._dice = random.Random(seeds.start)
        services = {seed: stack.enter_context(contextlib.closing(Service(site, seed))) for seed in seeds}
        self._active = {History(service, seed): Checker(service) for seed, service in services.items()}

    @property
    def moves(self):
        return sum(checker.moves for checker in self._active.values())

    async def start(self):
        await self._each("start", History.start)

    async def run_with_kills(self):
        site, dice = self._site, self._dice
        await self._step_with_kills(kills.HOLDER_STEPS)
        await self._step_with_kills(kills.SUCCESSOR_STEPS)
        site.controller.kill_after(kills.CONTROLLER_STEP)
        await self._step("the API server stops", self._after_a_while(site.stop_api_server))

        # A displaced holder that regains its carrier just as its successor probes is an exception of the guarantees.
        node = dice.choice(site.nodes)
        await self._step(f"node {node.name} is cut off", self._after_a_while(node.cut_off), may_touch_cables=False)

        # The rebuilt rows have the roles of the claims' status, which is from before the move.
        for node in site.nodes:
            node.loses_ledger = True
            node.kill_after(dice.choice(("released", "announced")))
        await self._each("kills that lose the ledger", History.fail_holder)

    async def run_with_lost_nodes(self):
        first, second = self._dice.sample(self._site.nodes, 2)
        await self._step("no fault of the site")
        await self._split(first, heals_lan_first=True)
        await self._cut_power(second)  # It now has the addresses that fail over.
        await self._step("no fault of the site")
        await self._split(self._dice.choice(self._site.nodes), heals_lan_first=self._dice.random() < 0.5)

    async def _split(self, node, *, heals_lan_first):
        """Cut a node off from the LAN and from the API server. Both heal, one after the other."""

        def unblock():
            for history in self._active:
                history.service.unblock(node)

        async def heal():
            steps = [unblock, partial(node.set_api_access, works=True)]
            for step in steps if heals_lan_first else reversed(steps):
                await asyncio.sleep(_HEALING_SECONDS)
                step()

        await self._each("before a split", History.calm_down)
        node.set_api_access(works=False)
        for history in self._active:
            history.service.block(node)
        await self._during(f"node {node.name} is split off", asyncio.sleep(_HEALING_SECONDS))
        await self._during(f"the split heals, {heals_lan_first=}", heal())

    async def _cut_power(self, node):
        await self._each("before a power cut", History.calm_down)
        for history in self._active:
            history.service.stop_pods_on(node)
        async with node.powered_off():
            await self._during(f"node {node.name} has no power", asyncio.sleep(_HEALING_SECONDS))
        await self._each(f"node {node.name} boots", History.resume_after_reboot)

    async def _during(self, title, event):
        """Check the rules while something happens to the site, and afterwards."""
        task = asyncio.create_task(event)
        await self._each(title, lambda _history: asyncio.shield(task))
        await task

    async def _step_with_kills(self, steps):
        """Divide the steps of a move between the agents. Each is killed when it first reaches one of its own."""
        steps = self._dice.sample(steps, len(steps))
        for index, node in enumerate(self._site.nodes):
            node.kill_after(*steps[index::2])
        await self._step(f"kills after {steps}")

    async def _after_a_while(self, fault):
        await asyncio.sleep(self._dice.uniform(0, 1.5))
        await fault()

    async def _step(self, title, fault=None, *, may_touch_cables=True):
        fault_task = asyncio.create_task(fault or asyncio.sleep(0))

        async def step(history):
            await history.step(may_touch_cables=may_touch_cables)
            await asyncio.shield(fault_task)

        await self._each(title, step)
        await fault_task

    async def _each(self, title, action):
        async def run(history, checker):
            history.log.append(f"step: {title}")
            try:
                async with asyncio.TaskGroup() as tasks:
                    watching = tasks.create_task(checker.watch())
                    await action(history)
                    await checker.after_step()
                    watching.cancel()
            except* AssertionError as errors:
                del self._active[history]
                lines = [f"seed {history.seed}: {errors.exceptions[0]}", *history.log, *checker.describe()]
                self.failures.append("\n  ".join(lines))
                print(self.failures[-1], flush=True)  # noqa: T201 - with -s, a long run shows it at once

        await asyncio.gather(*(run(*each) for each in self._active.items()))
