"""One history: the random steps that update or harm a service."""

import asyncio
import contextlib
import random
from functools import partial

from dragoman_testkit.waiting import eventually
from tests.e2e.network_histories.moves.deployment import Deployment
from tests.e2e.network_histories.moves.service import TIMEOUT

_STRATEGIES = ((1, 0), (1, 0), (1, 1), (0, 1))
"""``maxSurge`` and ``maxUnavailable``. The first is what Kubernetes' default amounts to."""
_FAULT_SECONDS = 5
"""For how long a fault lasts that must move nothing. That is several times ``failoverSeconds``."""


class History:
    """The choices depend on the seed, and on who has the address. ``log`` has the steps taken."""

    def __init__(self, service, seed):
        self.seed = seed
        self.service = service
        self.log = []
        self._dice = random.Random(seed)
        self._deployment = Deployment(service, self._dice, self.log)
        # Any twelve seeds in a row begin with all of these, with or without ``failoverSeconds``.
        openings = (
            (self._update, False),
            (self._make_unready, True),
            (self._pull_cable, True),
            (self._update, True),
            (self._evict_holder, True),
            (self._edit_item_away, True),
            (self._fail_update_and_evict, False),
            (self._block_holder, True),
            (self._block_standby, True),
            (self._lose_router, True),
            (self._update_with_max_unavailable, False),
            (self._fail_update_and_undo, False),
        )
        self._opening, has_failover = openings[seed % len(openings)]
        service.write_network(has_failover=has_failover)

    async def start(self):
        self._deployment.replicas = 2 if self.service.has_failover else 1
        await self._deployment.settle()

    async def step(self, *, may_touch_cables):
        """Take the next step. Without ``may_touch_cables``, the LAN stays as it is."""
        service = self.service
        actions = [self._make_unready] * 2
        if may_touch_cables:
            actions += [self._pull_cable, self._flap, self._block_holder, self._block_standby, self._lose_router]
        if may_touch_cables or not service.lan.unplugged:
            updates = [self._update, self._fail_update, self._fail_update_and_evict, self._fail_update_and_undo]
            with_failover = [*updates, self._scale, self._edit_item_away]
            actions += with_failover if service.has_failover else [*updates, self._update_with_max_unavailable] * 2
            actions += [self._evict_holder, self._recover, self._switch_failover]

        action, self._opening = self._opening or self._dice.choice(actions), None
        self.log.append(f"{action.__name__.strip('_')}, with the holder {self._holder().name}")
        await action()

    async def fail_holder(self):
        """Take a step that starts no pod, since a link that has no status yet does not survive a lost ledger."""
        self.log.append(f"fail_holder, with the holder {self._holder().name}")
        await self._recover()
        await self._make_unready()

    async def calm_down(self):
        """End all faults, and wait until the standbys would notice that the holder is silent."""
        await self._recover()
        await eventually(self.service.is_holder_heard, "a standby has heard the holder", TIMEOUT, pause=0.2)

    async def resume_after_reboot(self):
        await self._deployment.settle()

    # --- what Kubernetes and its users do -----------------------------------------------------------------------------

    async def _update(self):
        await self._roll_out(self._dice.choice(_STRATEGIES))

    async def _update_with_max_unavailable(self):
        await self._roll_out((1, 1))

    async def _fail_update(self):
        await self._roll_out(self._dice.choice(_STRATEGIES), is_broken=True)

    async def _fail_update_and_evict(self):
        """The broken version takes the free address, and must give way to the replacement of the old pod."""
        await self._roll_out((1, 0), is_broken=True)
        await self._evict_holder()

    async def _fail_update_and_undo(self):
        await self._roll_out(self._dice.choice(_STRATEGIES), self._deployment.undo, is_broken=True)

    async def _roll_out(self, strategy, *interruptions, is_broken=False):
        await self._allow_pods()
        max_surge, max_unavailable = strategy
        self._deployment.update(max_surge=max_surge, max_unavailable=max_unavailable, is_broken=is_broken)
        interruptions = [*interruptions, *[self._deployment.evict] * self._dice.choice((0, 0, 1, 2))]
        await self._deployment.settle(*self._dice.sample(interruptions, len(interruptions)))

    async def _evict_holder(self):
        await self._allow_pods()
        self._deployment.evict(self._holder())
        await self._deployment.settle()

    async def _scale(self):
        await self._scale_to(self._dice.choice([count for count in (1, 2, 3) if count != self._deployment.replicas]))

    async def _scale_to(self, replicas):
        await self._allow_pods()
        self._deployment.undo()
        await self._deployment.settle(partial(setattr, self._deployment, "replicas", replicas))

    async def _switch_failover(self):
        """Turn it on for the running pods, or off after a scale-down to one."""
        service = self.service
        await self._scale_to(1)
        await service.edit_network(has_failover=not service.has_failover)
        if service.has_failover:
            await self._scale_to(2)

    async def _edit_item_away(self):
        """Running pods keep the address that their item had, so it still fails over between them."""
        await self.service.edit_network(has_failover=True, has_item=False)
        await self._make_unready()

    async def _allow_pods(self):
        await self._recover()
        if not self.service.has_item:
            await self.service.edit_network(has_failover=self.service.has_failover)

    # --- faults -------------------------------------------------------------------------------------------------------

    async def _make_unready(self):
        holder = self._holder()
        for pod in self.service.pods:
            self.service.set_ready(pod, is_ready=pod is not holder and self._dice.random() < 0.9)

    async def _pull_cable(self):
        holder = self._holder()
        await self._recover()
        self.service.lan.set_cable(holder.node, is_in=False)
        self.service.note_failures()

    async def _flap(self):
        """Pull the holder's cable for a time that may or may not move the address."""
        await self._pull_cable()
        await asyncio.sleep(self._dice.uniform(0.1, 2))
        await self._recover()

    async def _block_holder(self):
        """Have the switch forward nothing for the holder's node, until the address has left that if it can."""
        service = self.service
        await self.calm_down()
        holder = self._holder()
        with self._blocked(holder.node):
            if service.has_failover and any(pod.is_ready and pod.node is not holder.node for pod in service.pods):
                what = f"rule 3: the address leaves {holder.name}, which is silent"
                await eventually(lambda: service.holder() is not holder, what, TIMEOUT, pause=0.2)
            await asyncio.sleep(self._dice.uniform(0, 3))

    async def _block_standby(self):
        await self.calm_down()
        (node,) = set(self.service.site.nodes) - {self._holder().node}
        with self._blocked(node):
            await asyncio.sleep(_FAULT_SECONDS)

    async def _lose_router(self):
        """Take the witness away. Half of the time, the standby is cut off too, and that ends first."""
        await self.calm_down()
        self.service.lan.set_router(works=False)
        await (self._block_standby() if self._dice.random() < 0.5 else asyncio.sleep(_FAULT_SECONDS))
        await asyncio.sleep(self._dice.uniform(0, 2))
        self.service.lan.set_router(works=True)

    @contextlib.contextmanager
    def _blocked(self, node):
        self.service.block(node)
        yield
        self.service.unblock(node)

    async def _recover(self):
        for node in list(self.service.lan.unplugged):
            self.service.lan.set_cable(node, is_in=True)
        for pod in self.service.pods:
            if not pod.is_ready:
                self.service.set_ready(pod, is_ready=True)

    def _holder(self):
        return self.service.holder() or self.service.pods[0]
