import json
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_allocator.decode import decode, decode_list, encode, to_json
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import DeviceClass, Pod, ResourceClaim, ResourceClaimTemplate, ResourceSlice, Struct

pytestmark = pytest.mark.variation

KINDS: list[type[Struct]] = [ResourceSlice, ResourceClaim, ResourceClaimTemplate, DeviceClass, Pod]
NAMES = [
    *(
        "metadata",
        "spec",
        "status",
        "devices",
        "requests",
        "exactly",
        "firstAvailable",
        "basic",
        "pool",
        "name",
        "count",
    ),
    *("allocation", "results", "capacity", "attributes", "value", "int", "deviceClassName", "tolerations", "allNodes"),
]
scalars = (
    st.none()
    | st.booleans()
    | st.integers()
    | st.floats(allow_nan=False, allow_infinity=False)
    | st.sampled_from(["", "a", "1Gi"])
)
values = st.recursive(
    scalars,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(NAMES), inner, max_size=5),
    max_leaves=25,
)
versions = st.sampled_from(
    [None, "resource.k8s.io/v1", "resource.k8s.io/v1beta2", "resource.k8s.io/v1beta1", "resource.k8s.io/v9", "v1", 1]
)
documents = st.builds(
    lambda version, members: members if version is None else {"apiVersion": version, **members},
    versions,
    st.dictionaries(st.sampled_from(NAMES), values, max_size=4),
)


def _outcome(kind: type[Struct], document: Any) -> Struct | None:
    try:
        return decode(kind, document)
    except InvalidInput:
        return None


@pytest.mark.parametrize("kind", KINDS)
@settings(derandomize=True, max_examples=150, deadline=None)
@given(documents)
def test_any_document_decodes_or_is_refused_alike_from_text_and_from_values(kind: type[Struct], document: Any) -> None:
    text = json.dumps(document)
    decoded = _outcome(kind, text)
    assert (decoded is None) == (_outcome(kind, json.loads(text)) is None)
    if decoded is not None:
        assert decode(kind, encode(decoded), defaults=False) == decoded
        assert decode(kind, to_json(decoded), defaults=False) == decoded


@pytest.mark.parametrize("kind", KINDS)
@settings(derandomize=True, max_examples=75, deadline=None)
@given(st.lists(documents, max_size=3))
def test_a_list_decodes_to_what_each_item_decodes_to(kind: type[Struct], items: list[Any]) -> None:
    # An array is not asked for versions, so that one nobody knows passes there.
    known = [item for item in items if str(item.get("apiVersion", "v1")).endswith(("v1", "v1beta1", "v1beta2"))]
    one_by_one = [_outcome(kind, json.dumps(item)) for item in known]
    if None in one_by_one:
        with pytest.raises(InvalidInput):
            decode_list(kind, json.dumps(known))
    else:
        assert decode_list(kind, json.dumps(known)) == one_by_one
