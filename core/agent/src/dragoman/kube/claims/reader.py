"""Reads single ResourceClaims from the API server."""

from collections.abc import Mapping

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.kube.claims.decoding import ClaimObject, to_model
from dragoman.kube.client.errors import ApiError, ServerUnavailable
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.client.retry import with_retries
from dragoman.kube.client.versions import DRA_ROOT
from dragoman.kube.conditions import TransitionTimes
from dragoman.model.claims.claim import Claim, ClaimRef
from dragoman.model.errors import ClaimNotFound, ClaimReplaced, Unavailable
from dragoman_hookspecs import JsonObject, api_path, field_selector
from dragoman_kit.json_access import list_at, object_at, objects_at


class ClaimReader:
    """Reads a claim by its name, and retries transient errors. Implements ``ClaimSource``.

    Each read also records the claim's conditions in ``times``, which saves a read before the first status write.
    """

    def __init__(self, client: KubeClient, clock: Clock, times: TransitionTimes) -> None:
        self._client = client
        self._clock = clock
        self._times = times

    async def read(self, ref: ClaimRef) -> Claim:
        """Read the claim and check its UID.

        Transient errors are retried for about two seconds, because the kubelet retries only after a minute. A 403 is
        retried too, because the API server's node authorizer learns of new pods with a delay.
        Raises ``ClaimNotFound``, ``ClaimReplaced`` or ``Unavailable``.
        """
        claim = await self.find(ref.namespace, ref.name)
        if claim.uid != ref.uid:
            raise ClaimReplaced(f"{ref} has UID {claim.uid} now, {ref.uid} was asked for: it was deleted and recreated")
        return claim

    async def find(self, namespace: str, name: str) -> Claim:
        """Like ``read``, for whichever claim has this name. Raises ``ClaimNotFound`` or ``Unavailable``."""
        ref = ClaimRef(uid="", namespace=namespace, name=name)
        try:
            claim_object = await with_retries(self._clock, lambda: get_claim(self._client, ref), retry_statuses=(403,))
        except ApiError as error:
            raise _read_error(ref, error) from error

        entries = claim_object.status.devices if claim_object.status else None
        self._times.learn(claim_object.metadata.uid, entries or [])
        return to_model(claim_object)

    async def has_driver(self, name: str) -> bool:
        """Return whether a driver of this name has a ResourceSlice in the cluster. Raises ``Unavailable``."""
        path = api_path(DRA_ROOT, "resourceslices")
        query = {"fieldSelector": field_selector({"spec.driver": name}), "limit": "1"}
        try:
            body = await with_retries(self._clock, lambda: self._client.get(path, query))
        except ApiError as error:
            raise ServerUnavailable(f"driver {name} cannot be looked up: {error}", status=error.status) from error
        return bool(list_at(decode(path, body, dict), "items"))

    async def namespace_labels(self, name: str) -> Mapping[str, str]:
        """Read the labels of a claim's namespace. Raises ``Unavailable``."""
        path = api_path("/api/v1/namespaces", name)
        try:
            body = await with_retries(self._clock, lambda: self._client.get(path))
        except ApiError as error:
            if error.status == 404:  # In the sandbox, a pod needs no Namespace.
                return {}
            need = "; allow get on namespaces to the agent's account" if error.status == 403 else ""
            message = f"namespace {name} cannot be read to check a namespaceSelector: {error}{need}"
            raise ServerUnavailable(message, status=error.status) from error
        return object_at(decode(path, body, dict), "metadata", "labels")

    async def class_parameters(self, name: str, driver: str) -> list[JsonObject]:
        """Read a DeviceClass's entries for a driver; none if it is missing or forbidden. Raises ``Unavailable``."""
        path = api_path(DRA_ROOT, "deviceclasses", name)
        try:
            body = await with_retries(self._clock, lambda: self._client.get(path))
        except ApiError as error:
            if error.status == 403:
                logger.warning(
                    "the namespaces of class {} are not checked; allow get on deviceclasses to the agent's account",
                    name,
                )
            elif error.status != 404:
                raise ServerUnavailable(f"class {name} cannot be read: {error}", status=error.status) from error
            return []
        entries = (object_at(entry, "opaque") for entry in objects_at(decode(path, body, dict), "spec", "config"))
        return [object_at(entry, "parameters") for entry in entries if entry.get("driver") == driver]


async def get_claim(client: KubeClient, ref: ClaimRef) -> ClaimObject:
    """GET a claim by name."""
    path = claim_path(ref)
    return decode(path, await client.get(path), ClaimObject)


def claim_path(ref: ClaimRef) -> str:
    """Return the API path of a claim."""
    return api_path(DRA_ROOT, "namespaces", ref.namespace, "resourceclaims", ref.name)


def _read_error(ref: ClaimRef, error: ApiError) -> ClaimNotFound | Unavailable:
    if error.status == 404 and not error.not_served:  # ``not_served``: the whole API version is unknown
        return ClaimNotFound(f"{ref} does not exist")
    if error.status == 403:
        need = "allow get on resourceclaims (resource.k8s.io) to the agent's account"
        return ServerUnavailable(f"{ref} may not be read: {error.message}; {need}", status=403)
    return ServerUnavailable(f"{ref} cannot be read: {error}", status=error.status)
