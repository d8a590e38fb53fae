"""The sandbox node on which the rows run. It has the product's default intervals, so that the times are real."""

import signal
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any

import yaml

from dragoman_hookspecs import JsonObject
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from dragoman_testkit.sandbox.kubelet import Timings
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from dragoman_testkit.sandbox.runtime import NriOptions
from plugins.addresses.tests.integration.whereabouts import KINDS
from tests.e2e.harness import LIMITS, UPLINK, Harness
from tests.e2e.workplace import private_host
from tests.faults.processes import Daemon
from tests.faults.signals import CONTROLLER_PORT
from tests.policy.sites import KINDS as POLICY_KINDS
from tests.support.iproute import ip

API_BACKEND = "198.51.100.10"
"""What the cluster lists as the API server's endpoint. The agent only looks up the route to it."""
_ENDPOINT_SLICES = Resource(group="discovery.k8s.io", plural="endpointslices", kind="EndpointSlice")
_DEFINITIONS = Resource(
    group="k8s.cni.cncf.io", plural="network-attachment-definitions", kind="NetworkAttachmentDefinition"
)
(_NETWORKS,) = (resource for resource in EXTRA_KINDS if resource.kind == "Network")
_TIMINGS = Timings(reconcile=0.2, dial=60, get_info=60, notify=60, wipe=600)


def add_nics(*names: str) -> None:
    """Create links that are up. The other end of ``NAME`` is ``NAME-wire``."""
    for name in names:
        ip(f"link add {name} up type veth peer name {name}-wire", f"link set {name}-wire up")


class Node(Harness):
    """Has the managers ``dummy`` and ``odd`` (scripted), and a device class for each manager.

    ``resources`` are released after the row.
    """

    def __init__(self, node: SandboxNode, link_kind: str) -> None:
        node.agent = Daemon(node.folder, "agent")
        super().__init__(node, link_kind)
        self.resources = AsyncExitStack()
        self.daemons = [self.agent]
        self.configure(deviceManagerConfigs={"dummy": self.dummies(2)})
        self.script("odd")
        self.agent.environ.update(self.environ)
        managers = ("dummy", "macvlan", "netdev", "sr-iov")
        self.apply(*(objects.device_class(name, objects.manager_is(name)) for name in managers))
        self._initial = self.settings()
        self._first_pid: int | None = None

    async def start(self) -> JsonObject:
        status = await super().start()
        self._first_pid = self._first_pid or self.agent.pid
        await self._reported()
        return status

    def configure(self, **changes: Any) -> None:
        """Replace top-level settings; None removes one. The agent has to notice that by itself."""
        settings = {key: value for key, value in (self.settings() | changes).items() if value is not None}
        self.write_settings(yaml.safe_dump(settings))

    def managers(self, **sections: JsonObject | None) -> None:
        """Replace sections of ``deviceManagerConfigs``; None removes one."""
        merged = self.settings()["deviceManagerConfigs"] | sections
        self.configure(deviceManagerConfigs={key: value for key, value in merged.items() if value is not None})

    def paths(self, **paths: Path) -> JsonObject:
        """Return the setting ``paths`` with these changes."""
        return self._initial["paths"] | {key: str(path) for key, path in paths.items()}

    async def offer(self, device: str, **sections: JsonObject) -> None:
        """Configure managers, and wait until this device is published."""
        self.managers(**sections)
        self.agent.send(signal.SIGHUP)
        await self.until(lambda: device in self.published(), f"{device} is published")

    async def offer_nic(self, name: str) -> None:
        """Create a link and offer it whole."""
        add_nics(name)
        await self.offer(f"nic-{name}", netdev={"selectors": [{"ifNames": [name]}]})

    async def restart(self, **changes: Any) -> None:
        """Start the agent anew with changed settings, without waiting for it."""
        await self.agent.close()
        self.configure(**changes)
        await self.agent.launch()

    async def restart_healthy(self, **changes: Any) -> None:
        """Restart the agent, and wait until it is ready and has written a NodeReport of its own."""
        await self.agent.close()
        self.delete_all("nodereports")
        await self.restart(**changes)
        await self.agent.ready()
        await self._reported()

    def second_agent(self, **changes: Any) -> Daemon:
        """Return the agent of an update, not started."""
        return self._daemon("new", ("agent",), self.settings() | changes)

    def controller(self, **settings: Any) -> Daemon:
        """Return a controller, not started."""
        arguments = ("controller", "--listen", f"127.0.0.1:{CONTROLLER_PORT}")
        return self._daemon("controller", arguments, {"kubernetes": {"server": self.api.url}} | settings)

    def forbid(self, plural: str) -> None:
        """Deny the agent and the controller all requests for a kind. Unlike the operator, they send no token."""
        self.api.faults.forbid(plural, caller="")

    def pod(self, name: str, device_class: str, **parameters: Any) -> None:
        """Create a pod with one device."""
        self.start_pod(name, parameters, objects.request("net", device_class))

    async def running_pod(self, name: str, device_class: str, **parameters: Any) -> None:
        """Create a pod with one device, and wait until it runs and its claim says so."""
        self.pod(name, device_class, **parameters)
        await self.running(name)
        await self.attached(name)

    async def recreate(self, pod: str, device_class: str, **parameters: Any) -> None:
        """Replace a pod and its claim, and wait until the new one runs."""
        self.delete_pod(pod)
        await self.ended(pod)
        self.pod(f"{pod}-2", device_class, **parameters)
        await self.running(f"{pod}-2")

    @property
    def is_reusable(self) -> bool:
        """Whether ``reset`` can undo the row: only the first agent has run, and with the same plugins."""
        return self.daemons == [self.agent] and self.agent.pid == self._first_pid and len(self.scripts) == 1

    async def reset(self) -> None:
        """Remove a row's pods, objects, settings and links."""
        self.api.faults.clear()
        self.odd.play()
        await self.node.drain()
        await self.resources.aclose()
        for plural in (
            *("resourceclaims", "resourceclaimtemplates", "nodeconfigs", "configfragments"),
            *("ipamclaims", "addressreservations", "addresspools", "ippools", "multi-networkpolicies"),
        ):
            self.delete_all(plural)
        self.configure(**dict.fromkeys(self.settings()) | self._initial)
        self.agent.send(signal.SIGHUP)
        await self.until(lambda: self.published().keys() == {"dummy0", "dummy1", "odd0", "odd1"}, "the node is reset")
        while extra := self.host_links() - {"lo", UPLINK, f"{UPLINK}-wire"}:
            ip(f"link delete {extra.pop()}")

    def delete_all(self, plural: str) -> None:
        """Delete the objects of a kind."""
        for each in self.api.list(plural):
            self.api.delete(plural, each["metadata"]["name"], each["metadata"].get("namespace", ""))

    async def close(self) -> None:
        self.odd.play()
        for daemon in self.daemons:
            if daemon.pid:
                await daemon.kill()
        await self.resources.aclose()

    async def _reported(self) -> None:
        """The first report comes a second after readiness. Until then, the agent looks like one that writes none."""

        def is_written() -> bool:
            return any("renewTime" in each["status"] for each in self.api.list("nodereports"))

        await self.until(is_written, "the agent has written its NodeReport")

    def _daemon(self, name: str, arguments: tuple[str, ...], settings: JsonObject) -> Daemon:
        daemon = Daemon(self.node.folder, name, arguments)
        daemon.environ.update(self.environ)
        daemon.settings_file.parent.mkdir()
        daemon.settings_file.write_text(yaml.safe_dump(settings))
        self.daemons.append(daemon)
        return daemon


@asynccontextmanager
async def running_node() -> AsyncIterator[Node]:
    """Yield a node with a ready agent and without a NodeConfig, in a network namespace of its own."""
    async with private_host() as link_kind, AsyncExitStack() as stack:
        stack.callback(remove_folder, folder := make_folder())
        api, nri = (
            ApiServer(extra=[_ENDPOINT_SLICES, _DEFINITIONS, _NETWORKS, *KINDS, *POLICY_KINDS]),
            NriOptions(request_timeout=10.0),
        )
        sandbox = SandboxNode(folder, settings={"limits": LIMITS}, timings=_TIMINGS, nri=nri, api=api)
        node = Node(await stack.enter_async_context(sandbox), link_kind)
        stack.push_async_callback(node.close)
        kind = {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice"}
        metadata = {"name": "kubernetes", "namespace": "default"}
        node.apply({**kind, "metadata": metadata, "endpoints": [{"addresses": [API_BACKEND]}]})
        await node.start()
        yield node
