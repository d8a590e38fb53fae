"""The kind ResourcePoolStatusRequest for the fake API server, both as Kubernetes' alpha API and as Dragoman's CRD.

It is served only if a test passes ``POOL_STATUS_REQUESTS`` to ``ApiServer`` as ``extra``.
"""

from collections.abc import Iterator

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver.errors import Cause
from dragoman_testkit.sandbox.apiserver.resources import RESOURCE_GROUP, Resource

POOL_STATUS_REQUESTS = tuple(
    Resource(
        group=group,
        version=version,
        plural="resourcepoolstatusrequests",
        kind="ResourcePoolStatusRequest",
        namespaced=False,
        status=True,
    )
    for group, version in ((RESOURCE_GROUP, "v1alpha3"), ("resource.dragoman.dev", "v1alpha1"))
)
_MAX_LIMIT = 1000


def check_request(new: JsonObject, old: JsonObject | None) -> Iterator[Cause]:
    """Yield the reasons to refuse a write."""
    spec = new.get("spec") or {}
    if not spec.get("driver"):
        yield Cause("spec.driver", "FieldValueRequired", "Required value")
    if spec.get("limit") is not None and not 1 <= spec["limit"] <= _MAX_LIMIT:
        yield Cause("spec.limit", "FieldValueInvalid", f"must be between 1 and {_MAX_LIMIT}")
    if old is not None and old["spec"] != spec:
        yield Cause("spec", "FieldValueInvalid", "field is immutable; delete the request and create it again")
