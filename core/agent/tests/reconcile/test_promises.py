"""Random sequences of events, faults and kills never break the README's promises."""

import asyncio
import json
import shutil
import tempfile
from pathlib import Path

from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

from dragoman_hookspecs import DeviceError
from dragoman_testkit.fakes.node import FakeNode

from .sandboxworld import BUDGET, gate

DEVICES = {"a": ("dummy0", "dummy1"), "b": ("dummy2",)}
claims, pods = st.sampled_from("ab"), st.sampled_from(["pod", "later"])
hooks = st.sampled_from(
    ["setup_device", "attach_device", "detach_device", "free_device", "write_metadata", "remove_metadata"]
)


class Promises(RuleBasedStateMachine):
    """Plays kubelet, runtime and kernel. A hook that is held makes later events and kills land inside a step."""

    def __init__(self):
        super().__init__()
        self.runner = asyncio.Runner()
        self.node = FakeNode(Path(tempfile.mkdtemp()))
        self.claims = {name: self.node.claim(name, *devices, pod_claim_name=None) for name, devices in DEVICES.items()}
        self.node.source.pods = {f"{name}-later": {name} for name in DEVICES}
        self.prepared, self.deleted = set(), set()
        self.running, self.calls = {}, {}
        self.held, self.tasks = [], []
        self.sandboxes = 0

    def spawn(self, work):
        self.tasks.append(self.runner.get_loop().create_task(work))
        self.runner.run(self.node.clock.settle())
        return self.tasks[-1]

    def kubelet(self, name, call):
        if name not in self.calls or self.calls[name].done():
            self.calls[name] = self.spawn(call())

    @initialize()
    def start(self):
        self.runner.run(self.node.recover())
        self.spawn(self.node.sandboxes.synchronize(list(self.running.values())))
        for work in (*self.node.engine.background(), self.node.status_queue.run):
            self.spawn(work())

    @rule(name=claims, pod=pods)
    def start_pod(self, name, pod):
        async def call():
            if name in self.prepared or not (await self.node.prepare(self.claims[name])).error:
                self.prepared.add(name)
                self.sandboxes += 1
                self.running[name, pod] = self.node.sandbox(self.claims[name], pod, self.sandboxes)
                await self.node.sandboxes.run_sandbox(self.running[name, pod], BUDGET)

        if (name, pod) not in self.running:
            self.kubelet(name, call)

    @rule(name=claims, pod=pods, namespace_first=st.booleans())
    def stop_pod(self, name, pod, namespace_first):
        if sandbox := self.running.pop((name, pod), None):
            if namespace_first:
                self.node.links.remove_namespace(sandbox.netns_path)
            self.spawn(self.node.sandboxes.stop_sandbox(sandbox, BUDGET))
            if not namespace_first:
                self.node.links.remove_namespace(sandbox.netns_path)

    @rule(name=claims)
    def unprepare(self, name):
        async def call():
            self.prepared.discard(name)
            await self.node.unprepare(self.claims[name])

        if all(claim != name for claim, _ in self.running):
            self.kubelet(name, call)

    @rule(device=st.sampled_from(["dummy0", "dummy1", "dummy2"]))
    def delete_link(self, device):
        async def delete():
            self.node.links.take_out(f"tag:{device}")

        if self.held:  # the worker may be unable to react
            self.deleted.add(device)
        self.spawn(delete())

    @rule(hook=hooks, after=st.booleans())
    def fail(self, hook, after):
        self.node.hooks.fail(hook, DeviceError("injected"), after=after)

    @rule(hook=hooks)
    def hold(self, hook):
        self.held.append(self.node.hooks.hold(hook))
        self.held[-1].clear()

    def release_hooks(self):
        while self.held:
            self.held.pop().set()
        self.deleted.clear()

    @rule()
    def kill(self):
        for task in asyncio.all_tasks(self.runner.get_loop()):
            task.cancel()
        self.node = self.node.restart()
        self.release_hooks()
        self.start()

    def has(self, path, device):
        return device in self.deleted or device in self.node.links.namespaces[path]

    @invariant()
    def no_container_starts_without_its_device(self):
        for spec in self.node.folder.glob("cdi/*-guard_*"):
            (guard,) = json.loads(spec.read_text())["devices"]
            path = guard["containerEdits"]["mounts"][0]["hostPath"]
            assert path not in self.node.links.namespaces or self.has(path, guard["name"].rpartition(".")[2])
        for (name, _), sandbox in self.running.items():
            if self.runner.run(gate(self.node, sandbox)) is None:
                assert all(self.has(sandbox.netns_path, device) for device in DEVICES[name])

    @invariant()
    def every_side_effect_has_a_row(self):
        ledger, world = self.node.ledger, self.node.hooks
        assert {device for _, device, _ in world.set_up} <= {row.key.device for row in ledger.allocations()}
        assert {device for _, device, _ in world.attached} <= {
            row.key.allocation.device for row in ledger.attachments()
        }

    @rule()
    def converge(self):
        """Once the faults are over, one pod of each claim has the devices and the status says so."""
        self.release_hooks()
        self.runner.run(self.node.clock.advance(100))
        for name in self.prepared:
            users = [sandbox for (claim, _), sandbox in self.running.items() if claim == name]
            served = [sandbox for sandbox in users if self.runner.run(gate(self.node, sandbox)) is None]
            assert len(served) == min(1, len(users))
            assert len(list(self.node.folder.glob(f"cdi/*-guard_uid-{name}_*"))) == len(served) * len(DEVICES[name])
            status = self.node.status.last(f"uid-{name}")
            assert {device.conditions[1].status for device in status.devices} == {str(bool(served))}
        assert (self.node.lost, self.node.engine.problems()) == ({}, {})

    def teardown(self):
        try:
            self.converge()
            for name, pod in list(self.running):
                self.stop_pod(name, pod, namespace_first=False)
            for name in DEVICES:
                self.unprepare(name)
            self.converge()
            assert not any(self.runner.run(self.node.left()).values())
            assert not self.node.engine.workers
            assert not [task for task in self.tasks if task.done() and not task.cancelled() and task.exception()]
        finally:
            self.runner.close()
            self.node.close()
            shutil.rmtree(self.node.folder)


TestPromises = Promises.TestCase
TestPromises.settings = settings(
    derandomize=True, max_examples=20, stateful_step_count=40, deadline=None, suppress_health_check=list(HealthCheck)
)
