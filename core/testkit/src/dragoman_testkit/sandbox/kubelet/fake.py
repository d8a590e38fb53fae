"""``FakeKubelet``, which joins the parts of this package: registration, claims, device health and pod resources."""

import asyncio
from pathlib import Path
from typing import Any

from dragoman.aio.clock import Clock
from dragoman.model.claims.claim import PreparedDevice, base_request
from dragoman_testkit.sandbox.kubelet.claims import Claims
from dragoman_testkit.sandbox.kubelet.drivers import Drivers
from dragoman_testkit.sandbox.kubelet.health import Device, HealthCache
from dragoman_testkit.sandbox.kubelet.plugins import Plugins
from dragoman_testkit.sandbox.kubelet.podresources import PodResourcesServer
from dragoman_testkit.sandbox.kubelet.pods import ClaimReader, PodSpec, Timings, Wipe


class FakeKubelet:
    """A kubelet for the pods that are passed to ``prepare_pod``. Its sockets are in ``root``, so keep that path short.

    ``read_claim`` stands for the API server. ``wipe`` is called where a kubelet deletes ResourceSlices: with None at
    the start, and with a driver's name once that driver has had no connection for 30 s.
    """

    def __init__(
        self,
        root: Path,
        node_name: str,
        clock: Clock,
        read_claim: ClaimReader,
        *,
        wipe: Wipe | None = None,
        timings: Timings | None = None,
    ) -> None:
        self.root = root
        self.node_name = node_name
        self.pods: dict[str, PodSpec] = {}
        self._clock = clock
        self._read_claim = read_claim
        self._wipe = wipe
        self._timings = timings or Timings()
        self._tasks: list[asyncio.Task[None]] = []
        self._reset()

    async def start(self) -> None:
        """Start to serve pod resources and to register plugins, and wipe all slices in the background."""
        await self._resources.start()
        self._tasks = [asyncio.create_task(self._plugins.run())]
        if self._wipe:
            self._tasks.append(asyncio.create_task(self._wipe_all(self._wipe)))

    async def stop(self) -> None:
        """Stop without notifying the drivers."""
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        self._tasks = []
        await self._drivers.close()
        await self._resources.stop()

    async def restart(self) -> None:
        """Stop, and start again from the checkpoint."""
        await self.stop()
        self._reset()
        await self.start()

    async def registered(self, driver: str) -> None:
        """Wait until a driver is registered and connected."""
        await self._drivers.connected.wait(lambda instances: any(name == driver for name, _ in instances))

    async def deregistered(self, driver: str) -> None:
        """Wait until a driver has no connection."""
        await self._drivers.connected.wait(lambda instances: all(name != driver for name, _ in instances))

    async def connected(self, endpoint: Path) -> None:
        """Wait until the instance with that DRA socket is registered and connected."""
        await self._drivers.connected.wait(lambda instances: any(path == endpoint for _, path in instances))

    async def disconnected(self, endpoint: Path) -> None:
        """Wait until no instance has that DRA socket and a connection."""
        await self._drivers.connected.wait(lambda instances: all(path != endpoint for _, path in instances))

    async def prepare_pod(self, pod: PodSpec) -> None:
        """Prepare the pod's claims, as before each new pod sandbox. Raises ``PrepareFailed``; the caller retries."""
        self.pods[pod.uid] = pod
        await self._claims.prepare(pod)

    async def unprepare_pod(self, pod: PodSpec) -> None:
        """Unprepare the pod's claims, as after its last sandbox has stopped. Raises ``UnprepareFailed``."""
        await self._claims.unprepare(pod)
        self.pods.pop(pod.uid, None)

    def cdi_devices(self, pod: PodSpec, container: str) -> list[str]:
        """List the CDI ids that a container is created with, in order and with duplicates."""
        spec = next(spec for spec in pod.containers if spec.name == container)
        cdi_ids: list[str] = []
        for claim, request in spec.claims:
            for _driver, device in self._devices(pod, claim):
                # A device that names no requests belongs to all of them.
                if request is None or not device.requests or request in device.requests:
                    cdi_ids += device.cdi_device_ids
        return cdi_ids

    def health(self) -> dict[Device, tuple[str, str]]:
        """Return state and message of each device (driver, pool, name) that was reported."""
        return {device: self._health.read(device) for device in self._health}

    def pod_status(self, pod: PodSpec) -> dict[str, list[dict[str, Any]]]:
        """Return ``allocatedResourcesStatus`` of each container, by its name."""
        return {spec.name: [self._claim_status(pod, *entry) for entry in spec.claims] for spec in pod.containers}

    @property
    def calls(self) -> list[tuple[str, str, tuple[str, ...]]]:
        """The calls since the last start: driver, method, claim UIDs."""
        return self._claims.calls

    @property
    def registration_errors(self) -> dict[Path, str]:
        """Why a socket in ``plugins_registry`` is not registered."""
        return self._plugins.errors

    def _reset(self) -> None:
        self._health = HealthCache(self._clock, self._timings.health_default)
        self._drivers = Drivers(self._health, self._clock, self._timings, self._wipe)
        self._plugins = Plugins(self.root / "plugins_registry", self._drivers, self._clock, self._timings)
        self._claims = Claims(self.root / "dra_manager_state", self._drivers, self._read_claim, self._timings)
        socket = self.root / "pod-resources" / "kubelet.sock"
        self._resources = PodResourcesServer(socket, self.pods, self._claims.cache)

    async def _wipe_all(self, wipe: Wipe) -> None:
        await wipe(None)

    def _devices(self, pod: PodSpec, pod_claim_name: str) -> list[tuple[str, PreparedDevice]]:
        entry = self._claims.cache.get(pod.claim_of(pod_claim_name))
        return list(entry.devices()) if entry else []

    def _claim_status(self, pod: PodSpec, claim: str, request: str | None) -> dict[str, Any]:
        """Return the health of the devices that a container gets from one claim, or from one request of it."""
        resources: dict[str, dict[str, str]] = {}
        for driver, device in self._devices(pod, claim):
            # `base_request` drops the name of a subrequest, as in "net/fast".
            if request is None or not device.requests or request in map(base_request, device.requests):
                resource_id = next(iter(device.cdi_device_ids), f"{driver}/{device.pool}/{device.device}")
                state, message = self._health.read((driver, device.pool, device.device))
                status = {"resourceID": resource_id, "health": state}
                if message:
                    status["message"] = message
                resources.setdefault(resource_id, status)

        name = f"claim:{claim}/{request}" if request else f"claim:{claim}"
        return {"name": name, "resources": list(resources.values())}
