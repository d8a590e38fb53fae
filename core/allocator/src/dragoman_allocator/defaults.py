"""Fill in the defaults that the API server applies, such as a request's count of 1. ``decode`` calls this.

A taint's ``timeAdded`` is not filled in, because that needs a clock.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Final

from msgspec.structs import force_setattr

from dragoman_allocator.objects import (
    ClaimSpec,
    DeviceSubRequest,
    DeviceToleration,
    ExactRequest,
    PoolStatusRequest,
    ResourceClaim,
    ResourceClaimTemplate,
    Struct,
)

POOL_STATUS_LIMIT: Final = 100


def fill(kind: type[Struct], decoded: Iterable[Any]) -> None:
    """Apply defaults in place. Only for freshly decoded objects, because shared structs must not change."""
    apply = _DEFAULTS.get(kind)
    if apply is not None:
        for struct in decoded:
            apply(struct)


def _claim(claim: ResourceClaim) -> None:
    _requests(claim.spec)
    if claim.status.allocation is not None:
        for result in claim.status.allocation.devices.results or ():
            _tolerations(result.tolerations)


def _template(template: ResourceClaimTemplate) -> None:
    _requests(template.spec.spec)


def _requests(spec: ClaimSpec) -> None:
    for request in spec.devices.requests or ():
        if request.exactly is not None:
            _request(request.exactly)
        for subrequest in request.first_available or ():
            _request(subrequest)


def _request(request: ExactRequest | DeviceSubRequest) -> None:
    if not request.allocation_mode:
        force_setattr(request, "allocation_mode", "ExactCount")
    if request.allocation_mode == "ExactCount" and request.count == 0:
        force_setattr(request, "count", 1)
    _tolerations(request.tolerations)


def _tolerations(tolerations: Iterable[DeviceToleration] | None) -> None:
    for toleration in tolerations or ():
        if not toleration.operator:
            force_setattr(toleration, "operator", "Equal")


def _pool_status_request(request: PoolStatusRequest) -> None:
    # A spec that was absent is the struct's shared default, which must not change.
    if request.spec.limit is None and request.spec.driver:
        force_setattr(request.spec, "limit", POOL_STATUS_LIMIT)


_DEFAULTS: Final[Mapping[type[Struct], Callable[[Any], None]]] = {
    ResourceClaim: _claim,
    ResourceClaimTemplate: _template,
    PoolStatusRequest: _pool_status_request,
}
