"""Warns a new pod, with an event, if it will not get the device nodes (files in ``/dev``) of its claims as intended.

That happens if no container references the claim, or if two claims set the same environment variable. Each pod is
checked once, when it has its devices. Only a pod with device nodes costs a request to the API server.
"""

import asyncio
from collections.abc import Sequence
from http import HTTPStatus
from typing import NamedTuple

from loguru import logger

from dragoman.aio.backoff import Backoff, jittered
from dragoman.aio.clock import Clock
from dragoman.aio.retries import caller_retries
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.linux.cdi import CdiFolder
from dragoman.model.allocations.descriptions import is_available
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.reconcile.engine import CurrentEngine
from dragoman.reconcile.links import link_steps
from dragoman.status.overwritten_variables import RequestVariables, overwritten
from dragoman_hookspecs import DragomanError, JsonObject, api_path
from dragoman_kit import device_nodes


class _Device(NamedTuple):
    claim: str
    request: str
    paths: Sequence[str]


class DeviceNodeWarnings:
    """Starts one check for each new pod that has device nodes."""

    def __init__(self, engine: CurrentEngine, cdi: CdiFolder, client: KubeClient, clock: Clock) -> None:
        self._engine = engine
        self._cdi = cdi
        self._client = client
        self._clock = clock
        self._seen: dict[str, asyncio.Task[None] | None] = {}
        """The check of each pod sandbox that was looked at, by its id. None if the pod has no device nodes."""

    def claim_reconciled(self, uid: str) -> None:
        """Start a check for each new pod of this claim that has all its devices, and drop those of stopped pods."""
        context = self._engine().context
        for sandbox_id in self._seen.keys() - context.sandboxes.running.keys():
            if task := self._seen.pop(sandbox_id):
                task.cancel()

        for running in context.sandboxes.users(context.ledger.of_claim(uid)):
            sandbox = running.sandbox
            # A pod that already had containers when this agent learnt of it was checked by the previous agent.
            if sandbox.id in self._seen or sandbox.has_containers:
                continue
            devices = self._devices(sandbox)
            if devices is None:
                continue
            self._seen[sandbox.id] = asyncio.create_task(self._warn(sandbox, devices)) if devices else None

    def cancel(self) -> None:
        """Cancel the running checks."""
        for task in filter(None, self._seen.values()):
            task.cancel()

    def _devices(self, sandbox: Sandbox) -> list[_Device] | None:
        """Return the pod's devices that have device nodes, or None while one of its devices is not ready yet."""
        engine = self._engine()
        devices = []
        for row in engine.sandboxes.rows(sandbox):
            if row.admin_access:
                continue
            if not is_available(row, engine.context.ledger.attached(row.key)):
                return None
            paths = self._cdi.device_nodes(row)  # from the device's CDI spec
            if paths is None:
                return None
            if paths:
                devices.append(_Device(row.claim.name, row.key.request, paths))
        return devices

    async def _warn(self, sandbox: Sandbox, devices: Sequence[_Device]) -> None:
        pod = await self._read_pod(sandbox)
        if pod is None:
            return

        nodes = [
            device_nodes.RequestNodes(names=_names_in(pod, device.claim), request=device.request, paths=device.paths)
            for device in devices
        ]
        variables = await self._variables(sandbox, pod)
        unused = device_nodes.unused(pod["spec"], nodes)
        conflicting = overwritten(pod["spec"], variables)
        for problem in filter(None, (unused, conflicting)):
            message = f"{problem.message}; {problem.advice}, and recreate the pod"
            self._engine().context.events.enqueue(Event.on_pod(sandbox, problem.reason, message))

    async def _variables(self, sandbox: Sandbox, pod: JsonObject) -> list[RequestVariables]:
        """Return the environment variables that the link plugins set, if the pod has several claims."""
        engine = self._engine()
        claims: dict[str, list[AllocationRow]] = {}
        for row in engine.sandboxes.rows(sandbox):
            if not (row.admin_access or row.failure):
                claims.setdefault(row.claim.name, []).append(row)
        if len(claims) < 2:
            return []

        variables: list[RequestVariables] = []
        for claim, rows in claims.items():
            try:
                descriptions = await link_steps.describe(engine.context, rows)
            except DragomanError as error:
                logger.warning("cannot compare the variables of claim {} with others of {}: {}", claim, sandbox, error)
                continue
            for name in _names_in(pod, claim):
                variables += (
                    RequestVariables(name, key.request, description.env) for key, description in descriptions.items()
                )
        return variables

    async def _read_pod(self, sandbox: Sandbox) -> JsonObject | None:
        """Return the sandbox's pod, or None if it is gone. Retries until the API server answers."""
        path = api_path("/api/v1/namespaces", sandbox.pod_namespace, "pods", sandbox.pod_name)
        backoff = Backoff(1.0, 300.0)
        while True:
            try:
                with caller_retries():  # this loop retries, so the API client need not
                    pod: JsonObject = decode(path, await self._client.get(path), dict)
            except DragomanError as error:
                if isinstance(error, ApiError) and error.status == HTTPStatus.NOT_FOUND:
                    return None
                logger.debug("cannot read the containers of {}, will retry: {}", sandbox, error)
                await self._clock.sleep(jittered(backoff.next()))
            else:
                return pod if pod["metadata"]["uid"] == sandbox.pod_uid else None


def _names_in(pod: JsonObject, claim: str) -> list[str]:
    """Return the names under which the pod's ``spec.resourceClaims`` refers to the ResourceClaim ``claim``."""
    generated = (pod.get("status") or {}).get("resourceClaimStatuses") or ()
    entries = (*(pod["spec"].get("resourceClaims") or ()), *generated)
    return [entry["name"] for entry in entries if entry.get("resourceClaimName") == claim]
