"""Ends the old agent's standby when Kubernetes misses the moment to delete its pod.

During an upgrade, the old and the new agent's pods run side by side, and the *handover* passes the node to the new one.
The agent that serves the node is *active*, and one that has handed it over is *passive*. After the handover the old
agent *stands by*: it stays ready, so that it can take the node back if the new one fails.

The DaemonSet controller has one timer for each DaemonSet, and keeps the earliest (``updatePod`` in Kubernetes'
pkg/controller/daemon/daemon_controller.go). So if several new pods turn ready seconds apart, the controller notices
only the first one become available, and the rollout stalls until some pod changes. Ending the standby makes the old pod
unready, which is such a change and needs no permission to write. Both the old and the new agent watch for that moment,
because the other one may be of a release that lacks this module.
"""

from collections.abc import Callable
from http import HTTPStatus
from typing import Final

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.retries import caller_retries
from dragoman.aio.wakeup import LogOnce, Wakeup
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.pages import Page
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.model.handover import State
from dragoman.status.api_objects import Pod, condition
from dragoman.status.views import Record
from dragoman_hookspecs import DragomanError, api_path, field_selector
from dragoman_kit.timestamps import parse_time

_GRACE: Final = 3.0
"""Seconds that Kubernetes gets to delete the old pod by itself. Its timer is set one second late."""
_POLL: Final = 10.0
"""Seconds between two looks at the pods."""
_LONGEST_WAIT: Final = 6 * _POLL
"""Seconds after which the pods are read again, however long ``minReadySeconds`` is."""


class _Pod(Pod, frozen=True, kw_only=True):
    @property
    def daemon_set(self) -> str:
        """The API path of its DaemonSet, or ""."""
        name = self.daemon_set_name
        if not name:
            return ""
        return api_path("/apis/apps/v1/namespaces", self.metadata.namespace, "daemonsets", name)


class _Spec(Record, frozen=True, kw_only=True):
    min_ready_seconds: int = 0


class _DaemonSet(Record, frozen=True, kw_only=True):
    spec: _Spec


class Standby:
    """Calls ``end`` once the new pod is available as Kubernetes defines it, if the old one is still there.

    The new agent's own opinion would not do: its pod can be unready for reasons that it does not see.
    """

    def __init__(
        self,
        client: KubeClient,
        clock: Clock,
        *,
        node: str,
        pod_uid: str,
        state: Callable[[], State],
        end: Callable[[], None],
    ) -> None:
        self._client = client
        self._clock = clock
        self._node = node
        self._pod_uid = pod_uid
        self._state = state
        self._end = end
        self._min_ready: int | None = None
        self._warn = LogOnce(logger.warning)
        self.role_changed = Wakeup()
        """To be set when this agent's state in the handover changes."""

    async def run(self) -> None:
        """Follow the node's two pods after each handover, until cancelled."""
        while True:
            await self.role_changed.wait(self._clock)
            while (delay := await self.check()) is not None:
                await self._clock.sleep(delay)

    async def check(self) -> float | None:
        """End the standby if that is due. Return the seconds until the next check, or None if none is needed."""
        try:
            with caller_retries():
                return await self._check()
        except DragomanError as error:
            self._warn.update([f"cannot read the agent's pods and DaemonSet, so a rollout may stall here: {error}"])
            return None if _is_denied(error) else _POLL

    async def _check(self) -> float | None:
        pods = await self._pods()
        if not pods:
            return None

        min_ready = await self._read_min_ready(pods[0].daemon_set)
        *old, new = pods
        state = self._state()
        is_new_agent = new.metadata.uid == self._pod_uid
        old_agent_serves = state is State.PASSIVE if is_new_agent else state is State.ACTIVE
        if not old or old_agent_serves:
            return None

        # A pod is available once it has been ready for ``minReadySeconds``. The kubelet sets the time at which it
        # turned ready, so that time is by this node's clock.
        ready_since = parse_time(condition(new.status.conditions, "Ready").last_transition_time)
        is_changing_roles = state not in {State.ACTIVE, State.PASSIVE}
        if is_changing_roles or not new.ready or ready_since is None:
            return _POLL
        remaining = ready_since + min_ready + _GRACE - self._clock.now()
        if remaining > 0:
            return min(remaining, _LONGEST_WAIT)

        logger.info("pod {} is available, so the old agent turns unready for Kubernetes to delete", new.metadata.name)
        self._end()
        return None

    async def _pods(self) -> list[_Pod]:
        """Return the pods of this agent's DaemonSet that remain on this node, the oldest first."""
        query = {
            "fieldSelector": field_selector({"spec.nodeName": self._node}),
            "labelSelector": "app.kubernetes.io/name=dragoman",
        }
        page = decode("the agent's pods", await self._client.get("/api/v1/pods", query), Page[_Pod])
        pods = [pod for pod in page.items or () if not pod.metadata.deletion_timestamp]
        own_daemon_set = next((pod.daemon_set for pod in pods if pod.metadata.uid == self._pod_uid), "")
        siblings = (pod for pod in pods if own_daemon_set and pod.daemon_set == own_daemon_set)
        return sorted(siblings, key=lambda pod: pod.metadata.creation_timestamp)

    async def _read_min_ready(self, path: str) -> int:
        """Return the DaemonSet's ``minReadySeconds``.

        If the DaemonSet cannot be read, the value from this agent's start applies.
        """
        try:
            self._min_ready = decode("the DaemonSet", await self._client.get(path), _DaemonSet).spec.min_ready_seconds
        except ApiError as error:
            if self._min_ready is None or not _is_denied(error):
                raise
        return self._min_ready


def _is_denied(error: DragomanError) -> bool:
    return isinstance(error, ApiError) and error.status in {HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND}
