"""Elects one replica of the controller as the leader, on a Kubernetes Lease and by the rules of client-go.

Clocks of different machines are never compared: a lease has expired once this process has seen it unchanged for its
whole duration. The leader stops well before that if it cannot renew.

A controller that has no permission to use Leases runs without an election. The election is then *bypassed*.
"""

import asyncio
import contextlib
import socket
import time
import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from loguru import logger

from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient, decode
from dragoman_hookspecs import DragomanError, JsonObject, api_path
from dragoman_kit.timestamps import format_time


@dataclass(frozen=True, slots=True, kw_only=True)
class Lease:
    """Which Lease to compete for. Times are in seconds, with the defaults of the Kubernetes control plane."""

    namespace: str
    name: str = "dragoman-controller"
    duration: int = 15
    renew_deadline: float = 10
    retry: float = 2


class LeaderElection:
    """This process as a candidate. ``annotations`` is called for each write of the Lease."""

    def __init__(self, client: KubeClient, lease: Lease, annotations: Callable[[], Mapping[str, str]] = dict) -> None:
        self._annotations = annotations
        self._client = client
        self._lease = lease
        self._collection = api_path("/apis/coordination.k8s.io/v1/namespaces", lease.namespace, "leases")
        self._path = api_path(self._collection, lease.name)
        self._identity = f"{socket.gethostname()}_{uuid.uuid4()}"
        self._seen: JsonObject | None = None
        """The Lease's spec as it was last read."""
        self._seen_at = 0.0
        """The monotonic time at which the spec was last seen to change."""
        self._renewed_at = 0.0
        """The monotonic time at which the last successful renewal began."""
        self._has_held = False
        """Whether this process has ever held the lease."""
        self._bypassed = False
        self._denied_since: float | None = None
        """When the present series of 403 answers began."""
        self.error = "the leader election has not begun"
        """Why this process cannot take part at the moment, or ""."""

    @property
    def bypassed(self) -> bool:
        """Whether this process runs without election, because it may not use leases."""
        return self._bypassed

    async def acquire(self) -> None:
        """Return once this process may run the controllers."""
        while not await self._try(self._lease.renew_deadline):  # noqa: ASYNC110 - leases are polled by design
            await asyncio.sleep(self._lease.retry)

    async def hold(self) -> None:
        """Keep renewing; return when another process has the lease or the renew deadline has passed."""
        while True:
            # Losing the lease makes all controllers start from nothing, so repeat a failed renewal sooner.
            await asyncio.sleep(self._lease.retry / 8 if self.error else self._lease.retry)
            left = self._renewed_at + self._lease.renew_deadline - time.monotonic()
            if left <= 0:
                return
            renewed = await self._try(left)
            # An attempt that fails without an ``error`` has found another holder. After an error, keep trying.
            if not renewed and not self.error:
                return

    async def release(self) -> None:
        """Give the lease up, so that another replica can take over at once. Best effort."""
        if not self._has_held:
            return
        with contextlib.suppress(DragomanError, TimeoutError):
            async with asyncio.timeout(self._lease.renew_deadline / 3):
                # Twice: a renewal that was cancelled may still arrive, and make the first write conflict.
                for _ in range(2):
                    current = await self._read()
                    if current and current["spec"].get("holderIdentity") == self._identity:
                        current["spec"]["holderIdentity"] = ""
                        with contextlib.suppress(ApiError):
                            await self._client.request("PUT", self._path, body=current)

    async def _try(self, seconds: float) -> bool:
        """Try to acquire or renew the lease within so many seconds, and return whether this process may lead."""
        started = time.monotonic()
        try:
            async with asyncio.timeout(seconds):
                leading = await self._acquire_or_renew()
        except (DragomanError, TimeoutError) as error:
            # The client's own timeout is much longer, so it has not noticed that its connections may be dead.
            if isinstance(error, TimeoutError):
                self._client.drop_idle_connections()
            return self._failed(error, started)

        self.error = ""
        self._bypassed = False
        self._denied_since = None
        if leading:
            self._has_held = True
            self._renewed_at = started
        return leading

    def _failed(self, error: Exception, started: float) -> bool:
        """Record a failed attempt, and return whether to run without an election."""
        message = f"cannot use Lease {self._lease.namespace}/{self._lease.name}: {str(error) or 'no answer'}"
        if isinstance(error, ApiError) and error.status == HTTPStatus.FORBIDDEN:
            self._denied_since = self._denied_since or started
            denied_for = started - self._denied_since
        else:
            self._denied_since = None
            denied_for = 0.0

        # A service account that was set up for a single replica has no access to leases, and must keep working without
        # an election. But an API server that is starting denies everything too. So go on only after being denied for a
        # whole lease duration. By then, a leader that is denied as well has stopped.
        never_had_access = self._seen is None and not self._has_held
        if never_had_access and denied_for >= self._lease.duration:
            if not self._bypassed:
                logger.warning("{}; running without leader election, so run only one replica", message)
            self.error = ""
            self._bypassed = True
            self._renewed_at = started
            return True

        if not self.error:
            logger.warning("{}", message)
        self.error = message
        return False

    async def _acquire_or_renew(self) -> bool:
        """Write the Lease with this process as its holder. Return False instead if another process holds it."""
        current = await self._read()
        spec = (current or {}).get("spec") or {}
        if current and spec != self._seen:
            self._seen, self._seen_at = spec, time.monotonic()

        # A deleted Lease still counts until it expires: its holder has not noticed yet.
        last = self._seen or {}
        expires = self._seen_at + last.get("leaseDurationSeconds", self._lease.duration)
        if last.get("holderIdentity") not in {None, "", self._identity} and time.monotonic() < expires:
            return False

        now = format_time(time.time(), "microseconds")
        if spec.get("holderIdentity") != self._identity:
            # The default of -1 makes the first holder of a new Lease start at 0 transitions.
            transitions = spec.get("leaseTransitions", -1) + 1
            spec = {"holderIdentity": self._identity, "acquireTime": now, "leaseTransitions": transitions}

        metadata: JsonObject = current["metadata"] if current else {"name": self._lease.name}
        body = {
            "apiVersion": "coordination.k8s.io/v1",
            "kind": "Lease",
            "metadata": {**metadata, "annotations": {**(metadata.get("annotations") or {}), **self._annotations()}},
            "spec": {**spec, "renewTime": now, "leaseDurationSeconds": self._lease.duration},
        }
        method, path = ("PUT", self._path) if current else ("POST", self._collection)
        await self._client.request(method, path, body=body)
        return True

    async def _read(self) -> JsonObject | None:
        try:
            return decode("Lease", await self._client.get(self._path), dict[str, Any])
        except ApiError as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise
            return None
