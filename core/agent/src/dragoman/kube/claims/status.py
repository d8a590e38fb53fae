"""Writes this driver's entries of a ResourceClaim's ``status.devices``: conditions, addresses and device data.

It uses server-side apply, which leaves the entries of other drivers alone. Where the API server fails to apply them,
it falls back to replacing the whole status (``status_protobuf``).

An *epoch* (``Api.epoch``) lasts until the API server's next outage or upgrade. What was learnt about the server, such
as that it drops device status, holds for one epoch.
"""

import re
from http import HTTPStatus

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.kube.claims.decoding import ClaimObject
from dragoman.kube.claims.reader import claim_path, get_claim
from dragoman.kube.claims.status_json import entry_json
from dragoman.kube.claims.status_protobuf import FallbackClaims, is_allocation_change, put_status
from dragoman.kube.client.errors import REPLACED, ApiError, ServerUnavailable, replacement
from dragoman.kube.client.rest import APPLY_PATCH, KubeClient, decode
from dragoman.kube.client.versions import API_VERSION, Api, Versions
from dragoman.kube.conditions import TransitionTimes, entry_key
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.claims.status import ClaimStatus, DeviceStatus, WrittenClaim
from dragoman.model.errors import NotKept, Refused
from dragoman_hookspecs import JsonObject
from dragoman_kit.timestamps import format_time

GATE = "DRAResourceClaimDeviceStatus"
"""The feature gate without which the API server silently drops device status."""
_ENTRY = re.compile(r"status\.devices\[\d+\]")
"""The field path that the server names when it rejects an entry because its device is not allocated. For other errors,
the path goes on to a part of the entry."""

_NODES_OWN = "associated-node:patch and associated-node:update"
_BOUND = "and a token that is bound to the node (arbitrary-node:… without one, or where the device is not local)"
"""Parts of the message about the permissions that writing device status needs."""

_FINAL = (HTTPStatus.BAD_REQUEST, HTTPStatus.REQUEST_ENTITY_TOO_LARGE, HTTPStatus.UNPROCESSABLE_ENTITY)
"""Statuses that reject the content. All others may be transient."""


class StatusWriter:
    """Writes the device status of claims (``ClaimStatusSink``). The caller must not write one claim concurrently.

    ``warning`` is set while the server drops device status. In that case nothing is written until the next epoch.
    ``times`` remembers the ``lastTransitionTime`` of each condition.
    """

    def __init__(
        self, client: KubeClient, versions: Versions, clock: Clock, times: TransitionTimes, *, driver: str
    ) -> None:
        self._client = client
        self._versions = versions
        self._clock = clock
        self._times = times
        self._driver = driver
        self._dropping_epoch: int | None = None
        """The ``Api.epoch`` in which the server was seen to drop device status."""
        self._fallback = FallbackClaims()
        """The claims that are written with PUT, because the server took their apply for a change of the allocation."""
        self.warning = ""

    async def write(self, status: ClaimStatus) -> WrittenClaim | None:
        """Replace this driver's entries. Deleted or recreated claims and deallocated devices are skipped.

        Returns None if the claim is gone, or its resourceVersion is not a number.
        Raises ``Refused`` for invalid content, ``NotKept`` if the server drops it, and otherwise ``Unavailable``. That
        includes a 403: RBAC can be fixed, and a server that just started has not loaded it.
        """
        try:
            return await self._write(await self._versions.api(), status)
        except ApiError as error:
            if not self._is_gone(error):
                raise self._converted(status.claim, error) from error
            self._times.forget(status.claim.uid)
            return None

    async def _write(self, api: Api, status: ClaimStatus) -> WrittenClaim | None:
        if self._dropping_epoch == api.epoch:
            raise NotKept(self.warning)

        claim = status.claim
        # Read the conditions that the claim has already, as after a restart, so that unchanged ones keep their times.
        if status.devices and not self._times.knows(claim.uid):
            await self._learn(claim)

        devices = status.devices
        try:
            answer = await self._send(claim, devices)
        except ApiError as error:
            if not any(cause.reason == "FieldValueInvalid" and _ENTRY.fullmatch(cause.field) for cause in error.causes):
                raise
            # A device is no longer allocated to the claim, so leave it out.
            devices = await self._still_allocated(status)
            answer = await self._send(claim, devices)

        self._record_answer(api, claim, devices, answer)
        version = answer.metadata.resource_version
        has_other_drivers = any(result.driver != self._driver for result in answer.allocated() or ())
        return WrittenClaim(revision=int(version), has_other_drivers=has_other_drivers) if version.isdecimal() else None

    async def _send(self, claim: ClaimRef, devices: tuple[DeviceStatus, ...]) -> ClaimObject:
        """Write the entries with server-side apply if possible, and otherwise with PUT. Return the updated claim."""
        entries = [self._entry(claim, device) for device in devices]
        if claim.uid not in self._fallback:
            try:
                return await self._apply(claim, entries)
            except ApiError as error:
                if not is_allocation_change(error):
                    raise
                self._fallback.add(claim.uid)
        return await put_status(self._client, claim, self._driver, entries)

    async def _apply(self, claim: ClaimRef, entries: list[JsonObject]) -> ClaimObject:
        path = f"{claim_path(claim)}/status"
        body = {
            "apiVersion": API_VERSION,
            "kind": "ResourceClaim",
            "metadata": {"name": claim.name, "namespace": claim.namespace, "uid": claim.uid},
            "status": {"devices": entries} if entries else {},
        }
        query = {"fieldManager": self._driver, "force": "true"}

        try:
            raw = await self._client.request("PATCH", path, query=query, body=body, content_type=APPLY_PATCH)
        except ApiError as error:
            if error.status != HTTPStatus.CONFLICT:
                raise
            # Either the claim was recreated with another UID, or the server ran out of retries against other writers.
            # ``_learn`` raises in the first case.
            await self._learn(claim)
            raise ServerUnavailable(f"conflicting writes to {claim}: {error.message}", status=error.status) from error
        return decode(path, raw, ClaimObject)

    def _entry(self, claim: ClaimRef, device: DeviceStatus) -> JsonObject:
        now = format_time(self._clock.now())
        key = _key(device)
        times = {
            condition.type: self._times.time_of(claim.uid, key, condition.type, condition.status, now)
            for condition in device.conditions
        }
        return entry_json(device, times)

    async def _learn(self, claim: ClaimRef) -> None:
        """Read the claim, and record when its conditions last changed. Raises ``ApiError`` if it was recreated."""
        current = await get_claim(self._client, claim)
        if current.metadata.uid != claim.uid:
            raise replacement(claim)
        self._times.learn(claim.uid, (current.status.devices if current.status else None) or ())

    async def _still_allocated(self, status: ClaimStatus) -> tuple[DeviceStatus, ...]:
        """Read the claim, and return the entries whose devices it still has. Raises ``ApiError`` if recreated."""
        current = await get_claim(self._client, status.claim)
        if current.metadata.uid != status.claim.uid:
            raise replacement(status.claim)

        allocated = {
            (result.driver, result.pool, result.device, result.share_id or "") for result in current.allocated() or ()
        }
        return tuple(device for device in status.devices if _key(device) in allocated)

    def _record_answer(self, api: Api, claim: ClaimRef, devices: tuple[DeviceStatus, ...], answer: ClaimObject) -> None:
        """Record what the server has stored. Raises ``NotKept`` if it kept none of the entries that were sent."""
        entries = (answer.status.devices if answer.status else None) or []
        if not devices:
            self._times.forget(claim.uid)
            return
        self._times.learn(claim.uid, entries)

        sent = {_key(device) for device in devices}
        self.warning = ""
        if sent.isdisjoint(map(entry_key, entries)):
            self._dropping_epoch = api.epoch
            self.warning = (
                f"the API server drops the device status of {claim}: feature gate {GATE} is off there; "
                "no device status is written until the API server is restarted or upgraded"
            )
            logger.bind(claim=claim.label).warning(self.warning)
            raise NotKept(self.warning)

    def _is_gone(self, error: ApiError) -> bool:
        """Return whether the error means that the claim was deleted or recreated."""
        has_other_uid = error.status == 422 and any(cause.field == "metadata.uid" for cause in error.causes)
        is_deleted = error.status == 404 and not error.not_served
        return has_other_uid or error.reason == REPLACED or is_deleted

    def _converted(self, claim: ClaimRef, error: ApiError) -> Refused | ServerUnavailable:
        """Convert a rejection: to ``Refused`` if the content is at fault, otherwise to an error that is retried."""
        what = f"the status of {claim} was refused"
        if error.status == 403:
            need = "get on resourceclaims, and patch and update on resourceclaims/status (resource.k8s.io)"
            return ServerUnavailable(f"{what}: {error.message}; the agent's account needs {need}", status=403)

        for cause in error.causes:
            if cause.reason == "FieldValueForbidden" and cause.field == "status.devices":
                need = f"{_NODES_OWN} on resourceclaims/driver (resource.k8s.io) for the resource name {self._driver}"
                text = f"{what}: {cause.message}; the agent's account needs the verbs {need}, {_BOUND}"
                return ServerUnavailable(text, status=error.status)

        if error.status not in _FINAL:
            # A rejected token, or a server of another version behind the same address.
            return ServerUnavailable(f"{what}: {error}", status=error.status)
        causes = ", ".join(map(str, error.causes)) or error.message
        return Refused(f"{what}: {causes}")


def _key(device: DeviceStatus) -> tuple[str, str, str, str]:
    """Return what identifies a device's entry in ``status.devices``."""
    return device.driver, device.pool, device.device, device.share_id or ""
