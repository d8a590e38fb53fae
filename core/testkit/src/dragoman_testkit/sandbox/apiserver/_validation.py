"""Validates the objects that are written to the fake API server.

Slices and claims are checked by the allocator library, which is tested against Kubernetes' own code.
"""

from collections.abc import Collection

from dragoman_allocator import validation
from dragoman_allocator.features import Features
from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver._config_maps import CONFIG_MAPS, check_config_map
from dragoman_testkit.sandbox.apiserver._pool_status import POOL_STATUS_REQUESTS, check_request
from dragoman_testkit.sandbox.apiserver.errors import Cause, bad_request
from dragoman_testkit.sandbox.apiserver.gates import GATED_FIELDS
from dragoman_testkit.sandbox.apiserver.resources import CLAIMS, SLICES, Resource


def causes(resource: Resource, new: JsonObject, old: JsonObject | None, gates_off: Collection[str]) -> list[Cause]:
    """Return the reasons to refuse a write. Raises ``StatusError`` for an object that cannot be decoded."""
    if resource.full_name in (request_kind.full_name for request_kind in POOL_STATUS_REQUESTS):
        return list(check_request(new, old))
    if resource == CONFIG_MAPS:
        return list(check_config_map(new, old))
    if resource not in (SLICES, CLAIMS):
        return []

    features = Features.of({gate: gate not in gates_off for gate in GATED_FIELDS})
    writes_status = resource.status and old is not None and new.get("status") != old.get("status")
    subresource = "status" if writes_status else None
    try:
        # Namespaces need not exist here, so each counts as labelled for admin access.
        report = validation.check(new, old, subresource, features, admin=True)
    except validation.DecodeError as error:
        raise bad_request(str(error)) from error
    return [Cause(violation.field, violation.type, violation.message) for violation in report.errors]
