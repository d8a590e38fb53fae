"""A node with an address provider, a kernel that remembers addresses, and a state folder that can be replaced."""

import asyncio
import shutil
from dataclasses import replace

from dragoman.plugins import load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.ledger_check.check import LedgerCheck
from dragoman_hookspecs import (
    LINK_PARAMETERS,
    AddressProvider,
    AssignedAddresses,
    Attached,
    Context,
    Inventory,
    hookimpl,
)
from tests.fakes.hooks import FakeManager
from tests.fakes.links import MemoryLinks
from tests.fakes.node import FakeNode, devices, opaque

from .rebuildworld import telling

DEVICES = [f"dummy{number}" for number in range(4)]
POOLED = (opaque({"podIfName": "net1", "addressFrom": {"lowest": "any"}}),)


class Lowest:
    """Assigns the lowest free address, so that one which was wrongly freed is reused at once."""

    def __init__(self):
        self.leases, self.unrecorded = {}, tuple

    @hookimpl
    def recover_addresses(self, request):
        self.leases = {each.id: each.assigned for each in request.leases if each.assigned}
        self.unrecorded = request.unrecorded

    @hookimpl
    def assign_addresses(self, request):
        used = {*self.unrecorded(), *(each.addresses[0].removesuffix("/24") for each in self.leases.values())}
        free = next(each for host in range(1, 255) if (each := f"192.0.2.{host}") not in used)
        self.leases[request.lease.id] = AssignedAddresses(addresses=(f"{free}/24",))
        return self.leases[request.lease.id]

    @hookimpl
    def release_addresses(self, request):
        self.leases.pop(request.lease.id, None)


class Kernel(MemoryLinks):
    def __init__(self):
        super().__init__()
        self.ips = {}

    def attach(self, record, netns):
        identity, ips = record.snapshot["identity"], record.allocation.parameters.addresses
        self.put_inside(netns.path, "net1", identity)
        self.ips[identity] = ips
        return Attached(interface="net1", ips=ips)

    def detach(self, record, netns):
        if netns and self.inside.get(record.snapshot["identity"], [None])[0] == netns.path:
            self.take_out(record.snapshot["identity"])
        return {}

    def addresses(self, path):
        return [ip for identity, (where, _) in self.inside.items() if where == path for ip in self.ips[identity]]

    async def read(self, netns):
        return self.addresses(netns.path)

    async def find_inside(self, link, netns):
        found = await super().find_inside(link, netns)
        return found and (found[0], replace(found[1], ips=self.ips[link.identity]))


class World:
    """Plays the kubelet, the runtime and the scheduler. ``pods`` has the claim and the sandbox of each name."""

    def __init__(self, folder):
        self.kernel, self.pods, self._serial = Kernel(), {}, 0
        answers = {"attach_device": self.kernel.attach, "detach_device": self.kernel.detach}
        manager = FakeManager(inventory=Inventory(devices=devices(*DEVICES)), applies=LINK_PARAMETERS, answers=answers)
        self.node = FakeNode(folder, manager)
        self.node.links = self.kernel
        descriptor = AddressProvider(type="lowest", settings_key="lowest", create=lambda *_: Lowest())
        context = Context(node_name="n", driver_name="d", state_dir=folder, cdi_dir=folder)
        self._hooks = Hooks(load_descriptors([("lowest", descriptor)], None, context=lambda _: context))
        self.node.hooks.addresses = self._hooks.addresses

    async def __aenter__(self):
        await self._hooks.start()
        await self.restart()
        return self

    async def __aexit__(self, *_):
        await self.node.engine.drain()
        await self._hooks.stop()
        self.node.close()

    def back_up(self):
        shutil.rmtree(self.node.folder / "copy", ignore_errors=True)
        shutil.copytree(self.node.folder / "state", self.node.folder / "copy")

    async def restart(self, state="kept", *, checked=True):
        """``state``: kept; emptied, with the CDI folder; or the copy put back."""
        await self.idle()
        folder = self.node.folder
        self.node.ledger.close()
        if state != "kept":
            shutil.rmtree(folder / "state")
            shutil.rmtree(folder / "cdi", ignore_errors=True)
        if state == "copy":
            shutil.copytree(folder / "copy", folder / "state")
        node = self.node = self.node.restart()
        node.hooks.links = None  # ``Kernel`` moves them
        node.hooks.addresses.unrecorded = None
        node.hooks.addresses.forget_releases()
        await node.recover()
        self.check = LedgerCheck(node.engine, self._read_claims, self.kernel.read)
        node.agent.before_prepare = self.check.before_prepare
        await node.sandboxes.synchronize([sandbox for _, sandbox in self.pods.values()])
        await self.idle()
        if checked:
            await self.check.run()
            await self.idle()

    async def _read_claims(self, skip):
        read = await self.node.source.of_node()
        return replace(read, claims=tuple(each for each in read.claims if (each.namespace, each.name) not in skip))

    async def start(self, name, device, *, named=False, reported=True):
        """Start a pod. A ``named`` claim keeps its UID from one pod to the next."""
        self._serial += 1
        pod = f"pod{self._serial}"
        changes = {"pod_claim_name": None} if named else {}
        claim = self.node.claim(
            name if named else f"{name}{self._serial}", device, pods=(pod,), config=POOLED, **changes
        )
        sandbox = self.node.sandbox(claim, pod)
        self.node.source.pods[sandbox.pod_name] = {claim.name}
        if error := (await self.node.prepare(claim)).error:
            self.node.source.delete(claim.ref)
            return error
        self.pods[name] = claim, sandbox
        await self.node.sandboxes.run_sandbox(sandbox, 1)
        if reported:
            await self.report()
        return ""

    async def report(self):
        async with telling(self.node):
            await self.idle()

    async def stop(self, name):
        claim, sandbox = self.pods.pop(name)
        await self.node.sandboxes.stop_sandbox(sandbox, 1)
        self.kernel.remove_namespace(sandbox.netns_path)
        assert await self.node.unprepare(claim) == ""
        self.node.source.delete(claim.ref)

    async def idle(self):
        await self.node.clock.settle()
        while passes := [task for worker in self.node.engine.workers.values() for task in worker.passes]:
            await asyncio.wait(passes)

    def in_pods(self):
        return {name: self.kernel.addresses(sandbox.netns_path) for name, (_, sandbox) in self.pods.items()}

    def in_ledger(self):
        """Return the addresses of all rows, by the name of the pod that they are attached to, or else by claim."""
        ledger, names = self.node.ledger, {sandbox.id: name for name, (_, sandbox) in self.pods.items()}
        holders = {each.key.allocation: names[each.key.sandbox_id] for each in ledger.attachments()}
        return {holders.get(row.key, row.claim): list(row.addresses.addresses) for row in ledger.allocations()}
