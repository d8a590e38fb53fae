"""One history: the random steps that update or harm a service."""

import asyncio
import random


class History:
    """The choices depend on the seed alone, and their targets on who has the address. ``log`` has the steps taken."""

    def __init__(self, service, seed):
        self.seed = seed
        self.service = service
        self.log = []
        self._dice = random.Random(seed)
        # Any six seeds in a row begin with all of these. The first has no ``failoverSeconds``.
        openings = (
            self._update,
            self._make_unready,
            self._pull_cable,
            self._update,
            self._replace,
            self._edit_item_away,
        )
        self._opening = openings[seed % len(openings)]
        service.write_network(has_failover=seed % len(openings) > 0)

    async def start(self):
        nodes = self._dice.sample(self.service.site.nodes, 2)
        for node in nodes[: 2 if self.service.has_failover else 1]:
            await self.service.start_pod(node)

    async def step(self, *, may_touch_cables):
        """Take the next step. Without ``may_touch_cables``, every cable stays as it is."""
        service = self.service
        actions = [self._make_unready] * 3
        if may_touch_cables:
            actions += [self._pull_cable, self._pull_cable, self._flap]
        if may_touch_cables or not service.unplugged:
            with_failover = [self._update, self._replace, self._scale, self._edit_item_away]
            actions += with_failover if service.has_failover else [self._update] * 6
            actions += [self._recover, self._switch_failover]

        action, self._opening = self._opening or self._dice.choice(actions), None
        self.log.append(f"{action.__name__.strip('_')}, with the holder {self._holder().name}")
        await action()

    async def fail_holder(self):
        """Take a step that starts no pod, since a link that has no status yet does not survive a lost ledger."""
        self.log.append(f"fail_holder, with the holder {self._holder().name}")
        await self._recover()
        await self._make_unready()

    async def _update(self):
        """Roll out as a Deployment does by default: start one more pod, and delete an old one once that is ready."""
        await self._recover()
        self.service.change_template()
        for old in self._dice.sample(self.service.pods, len(self.service.pods)):
            await self._start_pod()
            await self.service.delete_pod(old)

    async def _replace(self):
        """Delete the holder, whose ReplicaSet creates another pod at once."""
        await self._recover()
        await asyncio.gather(self.service.delete_pod(self._holder()), self._start_pod())

    async def _scale(self):
        await self._recover()
        if len(self.service.pods) == 2 and self._dice.random() < 0.5:
            await self.service.delete_pod(self._dice.choice(self.service.pods))
        elif len(self.service.pods) < 3:
            await self._start_pod()

    async def _switch_failover(self):
        """Turn it on for the running pods, or off after a scale-down to one."""
        await self._recover()
        service = self.service
        if service.has_failover:
            for pod in self._dice.sample(service.pods, len(service.pods) - 1):
                await service.delete_pod(pod)
        await service.edit_network(has_failover=not service.has_failover)
        if service.has_failover:
            await self._start_pod()

    async def _edit_item_away(self):
        """Running pods keep the address that their item had, so it still fails over between them."""
        await self.service.edit_network(has_failover=True, has_item=False)
        await self._make_unready()

    async def _make_unready(self):
        holder = self._holder()
        for pod in self.service.pods:
            self.service.set_ready(pod, is_ready=pod is not holder and self._dice.random() < 0.9)

    async def _pull_cable(self):
        holder = self._holder()
        await self._recover()
        self.service.set_cable(holder.node, is_in=False)

    async def _flap(self):
        """Pull the holder's cable for a time that may or may not move the address."""
        await self._pull_cable()
        await asyncio.sleep(self._dice.uniform(0.1, 2))
        await self._recover()

    async def _recover(self):
        for node in list(self.service.unplugged):
            self.service.set_cable(node, is_in=True)
        for pod in self.service.pods:
            if not pod.is_ready:
                self.service.set_ready(pod, is_ready=True)

    async def _start_pod(self):
        if not self.service.has_item:
            await self.service.edit_network(has_failover=self.service.has_failover)
        await self.service.start_pod(self._dice.choice(self.service.site.nodes))

    def _holder(self):
        return self.service.holder() or self.service.pods[0]
