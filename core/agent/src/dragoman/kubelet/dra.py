"""The gRPC service through which the kubelet asks the agent to prepare and unprepare claims."""

from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from typing import Any, Final

from loguru import logger

from dragoman.kubelet._proto import dra_v1_pb2
from dragoman.kubelet.calls import Calls
from dragoman.kubelet.rpc import Handler, service
from dragoman.model.claims.claim import ClaimRef, PrepareAnswer, PreparedDevice
from dragoman.model.services import Claims
from dragoman_kit.wording import as_utf8

DRA_VERSION: Final = "v1.DRAPlugin"
"""The service's name at registration."""

NO_ANSWER: Final = "the driver returned no result for it; see the agent's log"


def dra_service(claims: Claims, calls: Calls) -> Handler:
    """Create the service."""
    return _Dra(claims, calls).handler()


class _Dra:
    """Passes the kubelet's calls to the claim service.

    An RPC never fails as a whole: each of its claims gets its own answer, even if the claim service raises.
    """

    def __init__(self, claims: Claims, calls: Calls) -> None:
        self._claims = claims
        self._calls = calls

    def handler(self) -> Handler:
        methods = {"NodePrepareResources": self._prepare, "NodeUnprepareResources": self._unprepare}
        return service(dra_v1_pb2.DESCRIPTOR, "DRAPlugin", methods)

    async def _prepare(self, request: Any, _context: Any) -> Any:
        claims = _refs(request.claims)
        answers, failure = await self._calls.run(
            "prepare", _names(claims), lambda: _guarded(self._claims.prepare, claims)
        )

        response = dra_v1_pb2.NodePrepareResourcesResponse()
        for claim in claims:
            answer = answers.get(claim.uid) or PrepareAnswer(error=f"prepare of {claim}: {failure}")
            if answer.error:
                response.claims[claim.uid].error = as_utf8(answer.error)
            else:
                response.claims[claim.uid].devices.extend(map(self._device, answer.devices))
        return response

    async def _unprepare(self, request: Any, _context: Any) -> Any:
        claims = _refs(request.claims)
        answers, failure = await self._calls.run(
            "unprepare", _names(claims), lambda: _guarded(self._claims.unprepare, claims)
        )

        response = dra_v1_pb2.NodeUnprepareResourcesResponse()
        for claim in claims:
            response.claims[claim.uid].error = as_utf8(answers.get(claim.uid, f"unprepare of {claim}: {failure}"))
        return response

    def _device(self, device: PreparedDevice) -> Any:
        message = dra_v1_pb2.Device(
            request_names=device.requests,
            pool_name=device.pool,
            device_name=device.device,
            cdi_device_ids=device.cdi_device_ids,
        )
        if device.share_id is not None:
            message.share_id = device.share_id
        return message


async def _guarded[Answer](
    work: Callable[[Sequence[ClaimRef]], Awaitable[Mapping[str, Answer]]], claims: Sequence[ClaimRef]
) -> tuple[Mapping[str, Answer], str]:
    """Return the answers, and the error message for a claim that has none."""
    try:
        return await work(claims), NO_ANSWER
    except Exception as error:  # noqa: BLE001 - a gRPC error would discard the answers of the whole batch
        logger.exception("the claim service failed for {} claims", len(claims))
        return {}, f"internal driver error, {type(error).__name__}: {error}; see the agent's log"


def _refs(claims: Iterable[Any]) -> list[ClaimRef]:
    """Read the claims of a request. A pod that lists one claim twice brings its UID twice; it is answered once."""
    refs = (ClaimRef(uid=claim.uid, namespace=claim.namespace, name=claim.name) for claim in claims)
    return list({ref.uid: ref for ref in refs}.values())


def _names(claims: Sequence[ClaimRef]) -> str:
    return ", ".join(map(str, claims)) or "no claims"
