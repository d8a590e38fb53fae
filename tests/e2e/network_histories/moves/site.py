"""Two nodes with a network namespace each, a controller, a switch, a router and a client, and their faults."""

import asyncio
import contextlib
import socket
from pathlib import Path
from urllib.parse import urlsplit

from dragoman_testkit import netns
from tests.e2e.network_histories.moves import kills
from tests.e2e.setups.boots import new_boot
from tests.support import forks
from tests.support.iproute import ip

CLIENT = "198.51.100.2"
"""The address of the client behind the router."""
_DOWN_SECONDS = 0.5
"""For how long a killed program stays away, so that the checker sees what it has left."""
_OUTAGE_SECONDS = 3.0


class Program:
    """An agent or the controller, which is restarted whenever it is killed."""

    def __init__(self, name, folder):
        self.name = name
        self.kills = []
        """The steps after which it has been killed."""
        self._folder = folder / f"kills-{name}"
        self._folder.mkdir()
        self._armed = set()
        self._environ = {kills.FOLDER: str(self._folder)}

    def kill_after(self, *steps):
        """Have it killed once after each of these steps, and after no other."""
        for step in self._armed:
            (self._folder / step).unlink(missing_ok=True)
        self._armed = set(steps)
        for step in steps:
            (self._folder / step).touch()

    async def run(self):
        while True:
            await self._start()
            code = await self._wait()
            assert code == -9, f"{self.name} has exited with {code}"
            reached = {step for step in self._armed if not (self._folder / step).exists()}
            self._armed -= reached
            self.kills += reached
            await asyncio.sleep(_DOWN_SECONDS)

    async def _start(self):
        raise NotImplementedError

    async def _wait(self):
        raise NotImplementedError


class Node(Program):
    """A node, whose agent reaches the API server through a relay that can be cut."""

    def __init__(self, harness, namespace):
        super().__init__(harness.node.name, harness.node.folder)
        self.harness = harness
        self.namespace = namespace
        self.is_ready = True
        self.loses_ledger = False
        """Whether each kill also deletes the ledger."""
        self._is_cut_off = False
        self._power = asyncio.Event()
        self._power.set()
        self._relayed = set()
        harness.agent.prelude = kills.PRELUDE
        harness.agent.environ |= self._environ | {kills.NETNS: namespace.netns.path}

    async def run(self):
        server = urlsplit(self.harness.api.url)
        with self.namespace.entered():
            ip("link set lo up")
            listener = socket.create_server((server.hostname, server.port))
        relay = await asyncio.start_server(self._relay, sock=listener)
        try:
            await super().run()
        finally:
            relay.close()
            self._close_connections()

    async def raise_sandbox_errors(self):
        """An error in the sandbox stops all its pods. Unless it is raised, it looks like a pod that hangs."""
        while await self._power.wait():
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self.harness.node.run())  # A power cut cancels this.

    @property
    def has_power(self):
        return self._power.is_set()

    @property
    def reaches_api_server(self):
        return self.has_power and not self._is_cut_off

    @contextlib.asynccontextmanager
    async def powered_off(self):
        """Cut the power. Its Node stays ready, as it does for most of a minute in a cluster."""
        self._power.clear()
        async with self.harness.node.powered_off():
            yield
        new_boot(self.harness)
        self._power.set()

    def set_api_access(self, *, works):
        self._is_cut_off = not works
        if not works:
            self._close_connections()

    async def cut_off(self):
        """Cut the node off from the API server for a while. Its pods and their LAN work on."""
        self.set_api_access(works=False)
        self._set_ready("Unknown")
        await asyncio.sleep(_OUTAGE_SECONDS)
        self.set_api_access(works=True)
        self._set_ready("True")

    def _set_ready(self, status):
        self.is_ready = status == "True"
        body = self.harness.api.get("nodes", self.name)
        self.harness.api.update_status(body | {"status": {"conditions": [{"type": "Ready", "status": status}]}})

    async def _start(self):
        await self._power.wait()
        await self.harness.agent.launch()

    async def _wait(self):
        code = await self.harness.agent.wait()
        if self.loses_ledger:
            for file in self.harness.node.state_dir.rglob("ledger.db*"):
                file.unlink()
        return code

    def _close_connections(self):
        for writer in self._relayed:
            writer.transport.abort()

    async def _relay(self, agent_reader, agent_writer):
        server = urlsplit(self.harness.api.url)
        with contextlib.closing(agent_writer), contextlib.suppress(OSError):
            server_reader, server_writer = await asyncio.open_connection(server.hostname, server.port)
            self._relayed.add(agent_writer)
            with contextlib.closing(server_writer):
                if not self._is_cut_off:
                    await asyncio.gather(_copy(agent_reader, server_writer), _copy(server_reader, agent_writer))
        self._relayed.discard(agent_writer)


async def _copy(reader, writer):
    with contextlib.closing(writer), contextlib.suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)


class Controller(Program):
    def __init__(self, harness):
        super().__init__("controller", harness.node.folder)
        self.log = harness.node.folder / "controller.log"
        self._harness = harness
        self._process = None

    async def run(self):
        try:
            await super().run()
        finally:
            if self._process and self._process.returncode is None:
                self._process.kill()
                await self._process.wait()

    async def _start(self):
        api, settings = self._harness.api, self._harness.node.settings_file
        # The next one would wait for the Lease to expire.
        for metadata in (lease["metadata"] for lease in api.list("leases")):
            api.delete("leases", metadata["name"], metadata["namespace"])
        arguments = ["--config", settings, "controller", "--listen=off"]
        self._process = await forks.spawn(arguments, self.log, self.log, self._environ, kills.PRELUDE)

    async def _wait(self):
        code = await self._process.wait()
        # A controller that cannot renew its Lease exits, and its pod is restarted.
        return -9 if code == 1 else code


class Site:
    """What the histories of one test share."""

    def __init__(self, harnesses, stack):
        self.api = harnesses[0].api
        self.switch, self.router, self.client = (stack.enter_context(netns.pod()) for _ in range(3))
        self.nodes = [Node(harness, stack.enter_context(netns.pod())) for harness in harnesses]
        self.controller = Controller(harnesses[0])
        self.programs = [*self.nodes, self.controller]

        with self.router.entered():
            ip(f"link add client up type veth peer name eth0 netns {self.client.netns.path}")
            ip("address add 198.51.100.1/24 dev client")
            Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        with self.client.entered():
            ip("link set eth0 up", f"address add {CLIENT}/24 dev eth0", "route add default via 198.51.100.1")

    async def stop_api_server(self):
        await self.api.stop(for_now=True)
        await asyncio.sleep(_OUTAGE_SECONDS)
        await self.api.start()
