"""The agent's CPU time for one pod on a busy node, against that on an empty one."""

import asyncio
import contextlib
import itertools
import subprocess
import time
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from functools import partial

from dragoman_hookspecs import JsonObject
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox import kernel, samples
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from tests.bench.figures import Figure, middle, spread

GOAL = 1.5
PODS, ROUTES, ADDRESSES = 250, 100_000, 20_000

_ROUNDS = 7
_SCAN_SECONDS = 1.0
"""Time after which a change of links has caused its scans."""
_MANAGERS = {
    "netdev": {"selectors": [{"ifNames": ["nic"], "drivers": ["veth"]}]},
    "macvlan": {"ifaces": [{"parentIfName": "parent", "count": 64, "shared": True}]},
    "bridge": {"bridges": [{"name": "lan0", "create": True}]},
}
_CLAIMS: dict[str, tuple[str, JsonObject]] = {
    "netdev": ("a NIC", {"addresses": ["203.0.113.2/24"]}),
    "macvlan": ("a pooled macvlan", {"addressFrom": {"pool": "lan"}}),
    "bridge": ("a bridge's gateway", {"addresses": ["172.30.0.2/24"], "gatewayAddresses": ["172.30.0.1/24"]}),
}
_POOL = {
    "apiVersion": "dragoman.dev/v1alpha1",
    "kind": "AddressPool",
    "metadata": {"name": "lan"},
    "spec": {"ranges": [{"cidr": "198.51.100.0/24"}]},
}


async def busy() -> list[Figure]:
    """Start and end pods with each kind of claim, and one without any, beside each kind of load."""
    kernel.create_uplinks(["primary", "nic", "parent"])
    await _ip(["address add 192.0.2.2/24 dev primary", "route add default via 192.0.2.1"])
    await _ip(["address add 192.168.7.2/24 dev nic"])
    folder = make_folder()
    try:
        async with SandboxNode(folder, settings={"deviceManagerConfigs": _MANAGERS}) as node:
            status = {"addresses": [{"type": "InternalIP", "address": "192.0.2.2"}]}
            node.api.update_status({**node.api.get("nodes", node.name), "status": status})
            await node.agent.start()
            return await _Trial(node).figures()
    finally:
        remove_folder(folder)


class _Trial:
    def __init__(self, node: SandboxNode) -> None:
        self._node = node
        self._names = (f"pod-{number}" for number in itertools.count())
        node.api.create(_POOL)
        for manager, (_, parameters) in _CLAIMS.items():
            selector = {"cel": {"expression": f'device.attributes["{DRIVER}"].deviceManager == "{manager}"'}}
            device_class = samples.device_class(manager, parameters)
            device_class["spec"]["selectors"] = [selector]
            node.api.create(device_class)
            node.api.create(samples.template(manager, manager, {"podIfName": "net1"}))

    async def figures(self) -> list[Figure]:
        pods = {"plain": ("no claim", self._plain_pod)}
        pods |= {manager: (what, partial(self._claiming_pod, manager)) for manager, (what, _) in _CLAIMS.items()}
        loads = {"routes": (ROUTES, _routes), "addresses": (ADDRESSES, _addresses), "pods": (PODS, self._pods)}
        empty = {key: await self._costs(pod) for key, (_, pod) in pods.items()}
        loaded = {}
        for name, (_, load) in loads.items():
            async with load():
                loaded |= {(name, key): await self._costs(pod) for key, (_, pod) in pods.items()}
        for key, (_, pod) in pods.items():  # again, which cancels a steady drift of the machine
            empty[key] += await self._costs(pod)
        return [
            Figure(
                key=f"busy.{name}.{key}",
                name=f"CPU for a pod with {pods[key][0]}, beside {loads[name][0]:,} {name}",
                value=middle(costs) / middle(empty[key]),  # the median leaves out a periodic scan
                unit="x",
                goal=GOAL,
                note=" against ".join(spread(each, "ms", 0) for each in (costs, empty[key])),
            )
            for (name, key), costs in loaded.items()
        ]

    async def _costs(self, pod: Callable[[], Awaitable[None]]) -> list[float]:
        """Return milliseconds. The first pod is left out, because it pays for imports and loading the view."""
        await pod()
        costs = []
        for _ in range(_ROUNDS):
            before = self._cpu()
            await pod()
            costs.append(1000 * (self._cpu() - before))
        return costs

    async def _plain_pod(self) -> None:
        sandbox = await self._node.runtime.run_sandbox(uid=str(uuid.uuid4()), namespace="other", name=next(self._names))
        await self._quiet()
        await self._node.runtime.remove_sandbox(sandbox)
        await self._quiet()

    async def _claiming_pod(self, template: str) -> None:
        api, name = self._node.api, next(self._names)
        api.create(samples.pod(name, template))
        await self._node.until(
            lambda: api.get("pods", name, "default").get("status", {}).get("phase") == "Running", f"{name} runs", 60
        )
        await self._quiet()
        await self._node.drain(60)
        await self._quiet()

    @contextlib.asynccontextmanager
    async def _pods(self) -> AsyncIterator[None]:
        runtime = self._node.runtime
        names = itertools.islice(self._names, PODS)
        sandboxes = [await runtime.run_sandbox(uid=str(uuid.uuid4()), namespace="other", name=name) for name in names]
        yield
        for sandbox in sandboxes:
            await runtime.remove_sandbox(sandbox)

    async def _quiet(self) -> None:
        await asyncio.sleep(_SCAN_SECONDS)
        for _ in range(40):
            before = self._cpu()
            await asyncio.sleep(0.25)
            if self._cpu() - before < 0.003:
                return

    def _cpu(self) -> float:
        """Read the clock that clock_getcpuclockid(3) names: /proc counts only hundredths of a second."""
        assert self._node.agent.pid is not None, "the agent does not run"
        return time.clock_gettime(~self._node.agent.pid << 3 | 2)


@contextlib.asynccontextmanager
async def _routes() -> AsyncIterator[None]:
    """As from a BGP peer."""
    routes = [f"{11 + (n >> 16)}.{n >> 8 & 255}.{n & 255}.0/24 via 192.0.2.1" for n in range(ROUTES)]
    await _ip(f"route add {route}" for route in routes)
    yield
    await _ip(f"route del {route}" for route in routes)


@contextlib.asynccontextmanager
async def _addresses() -> AsyncIterator[None]:
    """As from kube-proxy's IPVS mode."""
    await _ip(["link add kube-ipvs0 type bridge"])
    await _ip(f"address add 10.96.{n >> 8}.{n & 255}/32 dev kube-ipvs0" for n in range(ADDRESSES))
    yield
    await _ip(["link del kube-ipvs0"])


async def _ip(commands: Iterable[str]) -> None:
    await asyncio.to_thread(subprocess.run, ["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)
