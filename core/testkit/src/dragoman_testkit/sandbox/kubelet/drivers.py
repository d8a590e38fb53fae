"""The DRA drivers that are registered with the fake kubelet.

A driver can have several instances at once, each with one long-lived connection. If none is connected for a while, the
kubelet *wipes* the driver: it deletes the driver's ResourceSlices.
"""

import asyncio
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Final

import grpc

from dragoman.aio.clock import Clock
from dragoman.aio.observed import Observed
from dragoman.kubelet._proto import dra_v1_pb2, health_v1_pb2, health_v1alpha1_pb2
from dragoman.kubelet.dra import DRA_VERSION
from dragoman.kubelet.rpc import call
from dragoman_testkit.sandbox.kubelet.connection import dra_channel
from dragoman_testkit.sandbox.kubelet.health import HealthCache
from dragoman_testkit.sandbox.kubelet.pods import Timings, Wipe

HEALTH_MESSAGES: Final[dict[str, Any]] = {
    "v1.DRAResourceHealth": health_v1_pb2,
    "v1alpha1.DRAResourceHealth": health_v1alpha1_pb2,
}
"""In the kubelet's order of preference."""


class InvalidPlugin(Exception):
    """The kubelet refuses the plugin, and sends it this message."""


class Instance:
    """One endpoint of a driver. ``messages`` and ``health`` are the protobuf modules of the negotiated API versions."""

    def __init__(self, driver: str, endpoint: Path, versions: Sequence[str]) -> None:
        self.driver = driver
        self.endpoint = endpoint
        if DRA_VERSION not in versions:
            raise InvalidPlugin(f"driver {driver} does not offer {DRA_VERSION}: {', '.join(versions)}")
        self.health = next((HEALTH_MESSAGES[name] for name in HEALTH_MESSAGES if name in versions), None)
        self.channel = dra_channel(endpoint)
        self.connected = False
        self.tasks: list[asyncio.Task[None]] = []

    async def call(self, method: str, request: Any, seconds: float) -> Any:
        """Call a method of ``DRAPlugin``. Raises ``grpc.aio.AioRpcError``."""
        return await call(self.channel, dra_v1_pb2.DESCRIPTOR, f"DRAPlugin.{method}")(request, timeout=seconds)

    async def close(self) -> None:
        """Cancel its tasks and close its connection."""
        for task in self.tasks:
            task.cancel()
        try:
            await asyncio.gather(*self.tasks, return_exceptions=True)
        finally:
            await self.channel.close(0)


class Drivers:
    """All registered instances, in the order of registration."""

    def __init__(self, health: HealthCache, clock: Clock, timings: Timings, wipe: Wipe | None) -> None:
        self.connected = Observed[frozenset[tuple[str, Path]]](frozenset())
        """The driver and endpoint of each instance that has a connection."""
        self._health = health
        self._clock = clock
        self._timings = timings
        self._wipe = wipe
        self._instances: list[Instance] = []
        self._wipes: dict[str, asyncio.Task[None]] = {}

    def add(self, driver: str, endpoint: Path, versions: Sequence[str]) -> Instance:
        """Register an instance and begin to connect. Raises ``InvalidPlugin``."""
        if any((other.driver, other.endpoint) == (driver, endpoint) for other in self._instances):
            raise InvalidPlugin(f"driver {driver} is already registered with endpoint {endpoint}")

        instance = Instance(driver, endpoint, versions)
        self._instances.append(instance)
        self._connections_changed(driver)
        instance.tasks.append(asyncio.create_task(self._follow(instance)))
        if instance.health is not None:
            instance.tasks.append(asyncio.create_task(self._watch_health(instance, instance.health)))
        return instance

    async def remove(self, instance: Instance) -> None:
        """Deregister an instance."""
        self._instances.remove(instance)
        await instance.close()
        self._health.clear(instance.driver)
        self._connections_changed(instance.driver)

    def pick(self, driver: str) -> Instance | None:
        """Return the instance to call: the latest that is connected, else the latest."""
        instances = [instance for instance in self._instances if instance.driver == driver]
        if connected := [instance for instance in instances if instance.connected]:
            return connected[-1]
        return instances[-1] if instances else None

    async def close(self) -> None:
        """Drop everything, as a kubelet does when it exits: nothing is wiped."""
        for timer in self._wipes.values():
            timer.cancel()
        await asyncio.gather(*self._wipes.values(), return_exceptions=True)
        self._wipes.clear()
        while self._instances:
            await self._instances.pop().close()
        self.connected.set(frozenset())

    async def _follow(self, instance: Instance) -> None:
        """Keep the instance connected, even while idle, and record each change of the connection's state."""
        while True:
            state = instance.channel.get_state(try_to_connect=True)
            instance.connected = state is grpc.ChannelConnectivity.READY
            self._connections_changed(instance.driver)
            await instance.channel.wait_for_state_change(state)

    async def _watch_health(self, instance: Instance, messages: Any) -> None:
        """Keep the driver's stream of device health open. When any stream ends, all its devices become unknown."""
        watch = call(instance.channel, messages.DESCRIPTOR, "DRAResourceHealth.NodeWatchResources")
        while True:
            try:
                async for response in watch(messages.NodeWatchResourcesRequest(), wait_for_ready=True):
                    self._health.update(instance.driver, response)
            except grpc.aio.AioRpcError as error:
                if error.code() is grpc.StatusCode.UNIMPLEMENTED:
                    return
            finally:
                self._health.clear(instance.driver)
            await self._clock.sleep(self._timings.health_retry)

    def _connections_changed(self, driver: str) -> None:
        """Update ``connected``, and start or cancel the timer that wipes the driver's slices."""
        connected = frozenset(
            (instance.driver, instance.endpoint) for instance in self._instances if instance.connected
        )
        self.connected.set(connected)
        if any(name == driver for name, _ in connected):
            if timer := self._wipes.pop(driver, None):
                timer.cancel()
        elif driver not in self._wipes:
            self._wipes[driver] = asyncio.create_task(self._wipe_later(driver))

    async def _wipe_later(self, driver: str) -> None:
        await self._clock.sleep(self._timings.wipe)
        if self._wipe:
            await self._wipe(driver)
