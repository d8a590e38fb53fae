"""Random sequences of events, faults and kills never break the README's promises."""

import asyncio
import json
import shutil
import tempfile
from pathlib import Path

from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

from dragoman.model.claims.sandboxes import Container
from dragoman_hookspecs import AttachPending, DeviceError, InPlace, Link
from tests.fakes.node import FakeNode

from .cardworld import TARGETS, Card, specs
from .sandboxworld import BUDGET

DEVICES = {"a": ("vf0", "queue0", "vfio0"), "b": ("vfio1",), "c": ("rdma0",)}
claims, pods, devices = st.sampled_from("abc"), st.sampled_from(["pod", "later"]), st.sampled_from(list(TARGETS))
hooks = st.sampled_from(
    [
        *("setup_device", "attach_device", "detach_device", "free_device", "recover_devices", "verify_devices"),
        *("write_metadata", "remove_metadata"),
    ]
)


class Promises(RuleBasedStateMachine):
    """Plays kubelet, runtime and kernel. A hook that is held makes later events and kills land inside a step."""

    def __init__(self):
        super().__init__()
        self.runner = asyncio.Runner()
        self.card, self.boot = Card(), 1
        self.node = FakeNode(Path(tempfile.mkdtemp()), self.card.manager)
        self.claims = {name: self.node.claim(name, *devices, pod_claim_name=None) for name, devices in DEVICES.items()}
        self.node.source.pods = {f"{name}-later": {name} for name in DEVICES}
        self.prepared = set()
        self.unnoticed = set()
        """Devices that are broken, and that the agent has had no chance to notice yet."""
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

    @rule()
    def delete_link(self):
        async def delete():
            self.node.links.take_out("tag:vf0")

        if self.held:  # the worker may be unable to react
            self.unnoticed.add("vf0")
        self.spawn(delete())

    @rule(device=devices, lease_only=st.booleans())
    def lose(self, device, lease_only):
        """No event announces this. A container's device nodes are checked before it starts, the rest periodically."""
        (self.card.leases if lease_only else self.card.groups).pop(device, None)
        if TARGETS[device] is not None:
            self.unnoticed.add(device)

    @rule(device=devices)
    def clear_vlan(self, device):
        if device in self.card.groups:
            self.card.drift[device] = ("vlan is 0, not 100",)

    @rule()
    def wait_for_dhcp(self):
        self.node.hooks.fail("attach_device", AttachPending("no offer"), times=3, after=True)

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

    @rule()
    def kill(self):
        for task in asyncio.all_tasks(self.runner.get_loop()):
            task.cancel()
        self.node = self.node.restart(f"b{self.boot}")
        self.release_hooks()
        self.start()

    @rule(specs_survive=st.booleans())
    def reboot(self, specs_survive):
        """The kubelet forgets what it prepared, and starts the pods again."""
        pods, self.running = self.running, {}
        for sandbox in pods.values():
            self.node.links.remove_namespace(sandbox.netns_path)
        for spec in () if specs_survive else self.node.folder.glob("cdi/*"):
            spec.unlink()
        for each in (self.node.hooks.set_up, self.node.hooks.attached, self.prepared, self.unnoticed, self.calls):
            each.clear()
        self.card.reset()
        self.boot += 1
        self.kill()
        for name, pod in reversed(pods):
            self.start_pod(name, pod)

    def has(self, path, device):
        if device in self.unnoticed or TARGETS[device] is None:
            return True
        if isinstance(TARGETS[device], InPlace):
            return self.card.leases.get(device) == path
        assert isinstance(TARGETS[device], Link)
        return device in self.node.links.namespaces[path]

    def start_container(self, name, sandbox):
        """Do what the runtime does: read the specs, then ask the agent. Return the groups, or None if refused."""
        groups = {device: group for device, group in specs(self.node).items() if device in DEVICES[name]}
        call = self.spawn(self.node.sandboxes.create_container(sandbox, Container(id="c", sandbox_id="", name="app")))
        if not call.done():
            self.runner.run(self.node.clock.advance(BUDGET))
        return groups if call.result() is None and len(groups) == len(DEVICES[name]) else None

    @invariant()
    def no_container_starts_without_its_device(self):
        for spec in self.node.folder.glob("cdi/*-guard_*"):
            (guard,) = json.loads(spec.read_text())["devices"]
            path = guard["containerEdits"]["mounts"][0]["hostPath"]
            assert path not in self.node.links.namespaces or self.has(path, guard["name"].rpartition(".")[2])
        for (name, _), sandbox in list(self.running.items()):
            for device, group in (self.start_container(name, sandbox) or {}).items():
                assert self.has(sandbox.netns_path, device)
                assert device in self.unnoticed or self.card.groups.get(device) == group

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
        self.unnoticed.clear()
        for name in self.prepared:
            attachable = [device for device in DEVICES[name] if TARGETS[device]]
            users = [sandbox for (claim, _), sandbox in self.running.items() if claim == name]
            served = [sandbox for sandbox in users if self.start_container(name, sandbox)]
            assert len(served) == (min(1, len(users)) if attachable else len(users))
            assert len(list(self.node.folder.glob(f"cdi/*-guard_uid-{name}_*"))) == len(served) * len(attachable)
            for each in self.node.status.last(f"uid-{name}").devices:
                ready = bool(served) or each.device not in attachable
                assert [condition.status for condition in each.conditions] == ["True", str(ready)]
                assert (specs(self.node)[each.device], self.card.drift.get(each.device, ())) == (
                    self.card.groups[each.device],
                    (),
                )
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
