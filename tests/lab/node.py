"""The sandbox node of the lab: one agent for the whole session, on the guest's own links."""

import asyncio
import inspect
import json
import shutil
import signal
import sqlite3
import tempfile
import time
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager, closing, suppress
from dataclasses import fields
from pathlib import Path
from typing import Any

import yaml

from dragoman.settings.model import Limits
from dragoman_hookspecs import JsonObject, json_key
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.cdi import Edits, Unresolvable
from dragoman_testkit.sandbox.kubelet import Timings
from dragoman_testkit.sandbox.node import SandboxNode
from dragoman_testkit.sandbox.pods import Pauses
from dragoman_testkit.sandbox.runtime import NriOptions
from dragoman_testkit.waiting import Condition
from tests.e2e.harness import Harness
from tests.lab import hardware
from tests.policy.sites import KINDS as POLICY_KINDS
from tests.support import forks
from tests.support.forks import Output

TIMEOUT = 120.0
"""Seconds that a test waits for any one state."""
_FOLDER = Path("/dev/shm")
"""In memory, and not below /run, which the sandbox hides from its containers."""
USER = 1000
"""The user and group of ``start_unprivileged_pod``."""
_METADATA = f"/var/run/kubernetes.io/dra-device-attributes/*/*/net/{DRIVER}-metadata.json"
_SETTINGS = {
    "deviceManagerConfigs": {},
    "draRegistrationTimeout": TIMEOUT,
    "inventory": {"settle": 0.3},
    "limits": {json_key(hook.name): TIMEOUT for hook in fields(Limits) if hook.name != "register_commands"},
}


class LabAgent(forks.ForkedAgent):
    """The agent, with time to start under emulation."""

    async def start(self, limit: float = TIMEOUT) -> JsonObject:
        return await super().start(limit)


class Lab(Harness):
    """The end-to-end tests' ``Harness`` with live settings, longer timeouts, and commands in pods."""

    def __init__(self, node: SandboxNode) -> None:
        super().__init__(node, "dummy")
        self._initial_settings = self.settings()

    async def offer(self, *devices: str, **settings: Any) -> None:
        """Replace top-level settings of the running agent, and wait until it publishes at least these devices."""
        self._reload(self.settings() | settings)
        await self.until(lambda: set(devices) <= set(self.published()), f"{', '.join(devices)} are published")

    async def until(self, condition: Callable[[], bool], what: str, limit: float = TIMEOUT) -> None:
        await self.node.until(condition, what, limit)

    async def sh(self, script: str, pod: str | None = None) -> str:
        """Run shell commands that must succeed, on the node or in a pod's network namespace."""
        return await asyncio.to_thread(hardware.sh, script, self.node.pods.netns(pod) if pod else None)

    async def ip(self, arguments: str, pod: str | None = None) -> Any:
        """Return the parsed output of ``ip -json -details ARGUMENTS``, on the node or in a pod."""
        return await asyncio.to_thread(hardware.ip, arguments, self.node.pods.netns(pod) if pod else None)

    async def pings(self, pod: str | None, address: str) -> bool:
        """Return whether an address answers a pod, or the node, within two seconds."""
        return "bytes from" in await self.sh(f"ping -n -c 1 -i 0.3 -w 2 {address} || true", pod)

    def start_unprivileged_pod(
        self, name: str, parameters: JsonObject, request: JsonObject, *, command: str, capabilities: Sequence[str] = ()
    ) -> None:
        """Like ``start_pod``, but the container runs a shell command as ``USER`` and sees only its own device nodes."""
        pod = objects.pod(name, templates={"nic": name})
        context = {"runAsUser": USER, "runAsGroup": USER, "capabilities": {"drop": ["ALL"], "add": list(capabilities)}}
        pod["spec"]["containers"][0] |= {"command": ["sh", "-c", command], "securityContext": context}
        self.apply(objects.template(name, objects.devices([request], [objects.config(parameters)])), pod)

    async def end(self, *pods: str) -> None:
        """Delete pods and wait until they are gone."""
        for pod in pods:
            self.delete_pod(pod)
        await self.ended(*pods)

    async def visible_nodes(self, pod: str) -> set[str]:
        """Return the device nodes in the folders of /dev that the process of an unprivileged pod sees."""
        process = Path(f"/proc/{self.node.pods.container(pod).pid}")
        await eventually(lambda: f"Uid:\t{USER}\t" in (process / "status").read_text(), "the process is confined")
        root = process / "root"
        return {f"/{node.relative_to(root)}" for node in root.glob("dev/*/*")}

    async def metadata(self, pod: str) -> JsonObject:
        """Return the entry of a pod's device in the metadata file, as its container reads it."""
        document, _ = json.JSONDecoder().raw_decode(
            await self.node.pods.container(pod).exec("sh", "-c", f"cat {_METADATA}")
        )
        return document["requests"][0]["devices"][0]

    async def reports_mac(self, pod: str, mac: str) -> None:
        """Check that a pod's metadata has this MAC, and wait until the status of its claim has it too."""

        def in_status() -> str | None:
            [device] = self.claim_of(pod)["status"].get("devices") or [{}]
            return (device.get("networkData") or {}).get("hardwareAddress")

        assert (await self.metadata(pod))["networkData"]["hardwareAddress"] == mac
        await self.until(lambda: in_status() == mac, f"the claim of pod {pod} reports {mac}")

    def next_container(self, pod: str) -> Edits | None:
        """Return what a pod's container would get if it were created again now; None if it is held back."""
        kubelet, sandbox = self.node.kubelet, self.node.pods.sandbox(pod)
        devices = kubelet.cdi_devices(kubelet.pods[sandbox.uid], "app")
        try:
            return self.node.runtime.cdi.resolve(devices)
        except Unresolvable:
            return None

    @asynccontextmanager
    async def reboot(self, *, keep_cdi: bool = False) -> AsyncIterator[None]:
        """Cut the power and boot again. The block runs in the new boot, before the kubelet and the agent start."""
        async with self.node.powered_off(keep_cdi=keep_cdi):
            await asyncio.to_thread(hardware.boot)
            yield
        await self.agent.start()

    async def run(self, *arguments: str, **environ: str) -> Output:
        return await forks.run(arguments, {"DRAGOMAN_CONFIG": str(self.node.settings_file), **environ}, 2 * TIMEOUT)

    async def clean(self) -> None:
        """Delete what a test created, check that the agent freed everything, and reset settings and hardware."""
        self.api.faults.clear()
        if self.agent.pid and (self.agent.prelude or self.agent.environ):
            await self.agent.kill()
        self.agent.prelude, self.agent.environ = "", {}
        if self.agent.pid is None:
            await self.agent.start()
        try:
            await self.node.drain(TIMEOUT)
            assert await self.agent.ask("allocations") == []
            assert list(self.node.cdi_dir.rglob("*.json")) == []
        finally:
            # A pool that stayed would refuse the static addresses of later tests.
            pools = ("addresspools", "addressblocks", "addressreservations")
            claims = ("resourceclaims", "resourceclaimtemplates")
            for plural in (*claims, "deviceclasses", "configfragments", *pools, "events"):
                for each in self.api.list(plural):
                    self.api.delete(plural, each["metadata"]["name"], each["metadata"].get("namespace", ""))
            self.apply(objects.device_class())
            self._reload(self._initial_settings)
            await self.until(lambda: not self.published(), "the test's settings are withdrawn")
            await asyncio.to_thread(hardware.reset)
        await self._forget_flapping()

    async def _forget_flapping(self) -> None:
        """Devices that tests broke in turn count as flapping, and would stay tainted for minutes of later tests."""
        with tempfile.TemporaryDirectory() as folder:  # The running agent locks the ledger.
            for name in ("ledger.db-wal", "ledger.db"):
                with suppress(FileNotFoundError):
                    shutil.copy(self.node.state_dir / name, folder)
            with closing(sqlite3.connect(f"{folder}/ledger.db")) as ledger:
                saved = ledger.execute("SELECT value FROM meta WHERE key = 'unhealthy devices'").fetchone()
        if saved and any(not entry["manager"] for entry in json.loads(saved[0])):
            await self.agent.kill()
            for file in self.node.state_dir.glob("ledger.db*"):
                file.unlink()
            await self.agent.start()

    def _reload(self, settings: JsonObject) -> None:
        self.write_settings(yaml.safe_dump(settings))
        self.agent.send(signal.SIGHUP)


@asynccontextmanager
async def running_lab() -> AsyncIterator[Lab]:
    """Yield the node with a ready agent that publishes nothing, and the class ``devices`` of all its devices."""
    async with lab_node("sandbox", ApiServer(extra=POLICY_KINDS)) as lab:
        lab.apply(objects.device_class())
        await lab.agent.start()
        yield lab


@asynccontextmanager
async def lab_node(name: str, api: ApiServer, **settings: Any) -> AsyncIterator[Lab]:
    """Yield a node whose agent is not started. The node starts and stops the API server."""
    timings = Timings(
        reconcile=0.5, longest_backoff=2, dial=TIMEOUT, get_info=TIMEOUT, notify=TIMEOUT, call=TIMEOUT, wipe=3600
    )
    node = SandboxNode(
        _FOLDER / name,
        name=name,
        settings=_SETTINGS | settings,
        pauses=Pauses(prepare=2, container=1),
        timings=timings,
        nri=NriOptions(request_timeout=TIMEOUT, registration_timeout=TIMEOUT),
        api=api,
    )
    node.agent = LabAgent.of(node)
    node.runtime.confines = True
    async with node:
        yield Lab(node)


async def eventually(condition: Condition, what: str) -> None:
    """Poll a plain or async condition, slowly enough to leave the guest's only CPU to the agent."""
    deadline = time.monotonic() + TIMEOUT
    while not (await result if inspect.isawaitable(result := condition()) else result):
        assert time.monotonic() < deadline, f"not within {TIMEOUT:g} s: {what}"
        await asyncio.sleep(0.3)
