"""The client of the kubelet's pod-resources socket: which devices belong to a pod."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

import grpc

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.kubelet._proto import podresources_pb2
from dragoman.kubelet.rpc import call
from dragoman.model.claims.claim import PodDevice
from dragoman.model.errors import Unavailable

FIRST_DELAY: Final = 0.02
MAX_DELAY: Final = 0.2
TRANSIENT: Final = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.RESOURCE_EXHAUSTED)
"""Transient errors: a missing socket, a kubelet restart, or its shared limit of 100 calls a second."""


class PodResourcesClient:
    """Asks the kubelet for a pod's devices, and retries transient errors.

    A request takes at most ``timeout`` seconds, because a starting pod may be waiting.
    """

    def __init__(self, socket: Path, clock: Clock, timeout: float = 0.5) -> None:
        self._socket = socket
        self._clock = clock
        self._timeout = timeout

    async def devices_of(self, namespace: str, pod: str) -> list[PodDevice]:
        """List the devices of all claims that the pod's containers name, each once. An unknown pod has none.

        Raises ``Unavailable``.
        """
        return list(dict.fromkeys(_devices(await self._resources(namespace, pod))))

    async def _resources(self, namespace: str, pod: str) -> Any:
        request = podresources_pb2.GetPodResourcesRequest(pod_name=pod, pod_namespace=namespace)
        deadline = self._clock.monotonic() + self._timeout
        backoff = Backoff(FIRST_DELAY, MAX_DELAY)

        while True:
            pause = backoff.next()
            try:
                response = await self._get(request, max(deadline - self._clock.monotonic(), FIRST_DELAY))
            except grpc.aio.AioRpcError as error:
                if _has_no_answer(error):
                    return podresources_pb2.PodResources()
                if error.code() not in TRANSIENT or self._clock.monotonic() + pause >= deadline:
                    raise self._unavailable(namespace, pod, error) from error
            else:
                return response.pod_resources
            await self._clock.sleep(pause)

    async def _get(self, request: Any, seconds: float) -> Any:
        # Use a new channel for each call. A reused one would stay in backoff after a kubelet restart.
        options = [("grpc.use_local_subchannel_pool", 1)]
        async with grpc.aio.insecure_channel(f"unix:{self._socket}", options=options) as channel:
            get = call(channel, podresources_pb2.DESCRIPTOR, "PodResourcesLister.Get")
            return await get(request, timeout=seconds)

    def _unavailable(self, namespace: str, pod: str, error: grpc.aio.AioRpcError) -> Unavailable:
        return Unavailable(
            f"the kubelet did not return the devices of pod {namespace}/{pod} on {self._socket}: "
            f"{error.code().name}, {error.details()}; check that the socket is there and the kubelet runs"
        )


def _has_no_answer(error: grpc.aio.AioRpcError) -> bool:
    """Return whether the error only means that the kubelet has nothing to say about the pod."""
    # The pod is unknown, or the method Get is turned off (the default before Kubernetes 1.34). The kubelet has no
    # status code for either, so only its text tells.
    return error.code() is grpc.StatusCode.UNKNOWN and any(
        text in (error.details() or "") for text in ("not found", "Get method disabled")
    )


def _devices(resources: Any) -> Iterator[PodDevice]:
    for container in resources.containers:
        for claim in container.dynamic_resources:
            for device in claim.claim_resources:
                yield PodDevice(
                    claim_namespace=claim.claim_namespace,
                    claim_name=claim.claim_name,
                    driver=device.driver_name,
                    pool=device.pool_name,
                    device=device.device_name,
                    share_id=device.share_id,
                )
