"""The base class of the API structs, and the parts that several kinds share: metadata, conditions, node selectors."""

from typing import TYPE_CHECKING, Annotated, Any, dataclass_transform

import msgspec

if TYPE_CHECKING:
    from dragoman_allocator.quantity import Quantity

    type RawQuantity = str | int | float | Quantity
    """A quantity as written in JSON. ``quantity.parse`` accepts a string or a number."""
else:
    # msgspec passes a number's text only to fields of type Any, and 1e3 and 1000.0 are different quantities.
    RawQuantity = Any

type Int64 = Annotated[int, msgspec.Meta(ge=-(2**63), le=2**63 - 1)]
type Int32 = Annotated[int, msgspec.Meta(ge=-(2**31), le=2**31 - 1)]

type JsonObject = dict[str, Any]


@dataclass_transform(frozen_default=True, kw_only_default=True, field_specifiers=(msgspec.field,))
class Struct(msgspec.Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True, gc=False):
    """Base of all API structs: immutable, unknown members are ignored, absent ones are left out when written."""


class OwnerReference(Struct):
    """An object's owner (``metadata.ownerReferences[]``)."""

    api_version: str = ""
    kind: str = ""
    name: str = ""
    uid: str = ""
    controller: bool | None = None


class Metadata(Struct):
    """An object's ``metadata``. Timestamps stay text (RFC 3339)."""

    name: str = ""
    generate_name: str = ""
    namespace: str = ""
    uid: str = ""
    generation: Int64 = 0
    resource_version: str = ""
    creation_timestamp: str | None = None
    deletion_timestamp: str | None = None
    labels: dict[str, str] | None = None
    annotations: dict[str, str] | None = None
    finalizers: list[str] | None = None
    owner_references: list[OwnerReference] | None = None


class Condition(Struct, omit_defaults=False):
    """A status condition (``Condition`` of meta/v1)."""

    type: str = ""
    status: str = ""
    # Omitted from JSON if unset, whereas the other fields are written even if they are empty.
    observed_generation: Int64 | msgspec.UnsetType | None = msgspec.UNSET
    last_transition_time: str | None = None
    reason: str = ""
    message: str = ""


class NodeSelectorRequirement(Struct):
    """One requirement on a label or on ``metadata.name``; operators In, NotIn, Exists, DoesNotExist, Gt, Lt."""

    key: str = ""
    operator: str = ""
    values: list[str] | None = None


class NodeSelectorTerm(Struct):
    """Requirements that must all hold; a term without any matches nothing."""

    match_expressions: list[NodeSelectorRequirement] | None = None
    match_fields: list[NodeSelectorRequirement] | None = None


class NodeSelector(Struct):
    """A selection of nodes: those that match at least one of the terms."""

    node_selector_terms: list[NodeSelectorTerm] = []
