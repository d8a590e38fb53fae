"""An object's record: one JSON annotation for the facts that would make older agents refuse its spec.

A reader ignores unknown fields, and takes a malformed record for an empty one. A writer drops unknown fields, so a
rollback leaves nothing stale.

Release 0.1.10 ignores a record unless its key ``retired`` equals the annotation ``dragoman.dev/retired``, which must
be present even if it is empty. So a writer stores both, as in this pool. Readers here ignore that key::

    dragoman.dev/record: '{"failoverSeconds":3,"retired":""}'
    dragoman.dev/retired: ""
"""

import functools
import json
from collections.abc import Iterable
from typing import Annotated, Any, Final

import msgspec

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.generated import RETIRED_ANNOTATION, annotated
from dragoman_kit.json_access import text_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import MAX_FAILOVER_SECONDS, FixedItem
from dragoman_kit.pools.ipset import IpSet

RECORD_ANNOTATION: Final = "dragoman.dev/record"
"""On a fragment or pool: its ``FragmentRecord`` or ``PoolRecord`` as JSON."""
_RETIRED: Final = "retired"
"""The key under which a stored record repeats ``RETIRED_ANNOTATION``."""
_FROM_SPEC: Final = frozenset({"failoverSeconds", "itemFailoverSeconds"})
"""The fields that repeat a Network's spec, so that an edit without them removes them."""
type _FailoverSeconds = Annotated[int, msgspec.Meta(ge=0, le=MAX_FAILOVER_SECONDS)]


class ClosedWire(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """Where the pods of a closed Network are connected."""

    parent: str = ""
    """The node's link. It is empty if selectors choose it."""
    vlans: tuple[int, ...] = ()


class FragmentRecord(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """Facts beside a ConfigFragment's spec. The default of each field is what holds without a record."""

    own_device_version: str = ""
    """The UID and generation of a VLAN Network that has left its shared device, because a node refused it there."""
    access: NamespaceAccess | None = None
    """The namespaces that its Network admits now. None if that is open or deleted."""
    closed_wire: ClosedWire | None = None
    """Set if its Network is closed, or was when it was deleted."""


class PoolRecord(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """Facts beside an AddressPool's spec. The default of each field is what holds without a record."""

    service_addresses: IpSet = IpSet()
    """The addresses in its ranges that LoadBalancer Services have, without the name of the pool's layer 2 network."""
    failover_seconds: _FailoverSeconds = 0
    """Its Network's ``failoverSeconds``, which is the default for the items of ``fixed``."""
    item_failover_seconds: dict[str, _FailoverSeconds] = msgspec.field(default_factory=dict)
    """The ``failoverSeconds`` of the items that have their own, by ``FixedSpec.key``."""

    def with_failover(self, items: Iterable[FixedItem]) -> tuple[FixedItem, ...]:
        """Return the items of the pool's spec, each with the ``failoverSeconds`` that applies to it."""
        own, default = self.item_failover_seconds, self.failover_seconds
        return tuple(item._replace(failover_seconds=own.get(item.spec.key, default)) for item in items)


def read_record[R: (FragmentRecord, PoolRecord)](body: JsonObject, record_type: type[R]) -> R:
    """Return an object's record, or an empty one if it is missing or malformed."""
    record = _decode(text_at(body, "metadata", "annotations", RECORD_ANNOTATION), record_type)
    assert isinstance(record, record_type)
    return record


def with_record(body: JsonObject, record: FragmentRecord | PoolRecord) -> JsonObject:
    """Return a copy of an object with this record. An empty record takes no annotation."""
    fields = msgspec.to_builtins(record, enc_hook=_encode_addresses)
    defaults = msgspec.to_builtins(type(record)(), enc_hook=_encode_addresses)
    return _with_fields(body, {key: value for key, value in fields.items() if value != defaults[key]})


def with_retired(body: JsonObject, *, is_retired: bool) -> JsonObject:
    """Return a copy of a pool that is retired or in use. Its record stays."""
    return _with_fields(annotated(body, RETIRED_ANNOTATION, "true" if is_retired else ""), _fields_of(body))


def with_fields_of(body: JsonObject, source: JsonObject) -> JsonObject:
    """Return an object with the record of ``source`` merged into its own.

    A field that ``source`` lacks stays, unless it repeats a Network's spec.
    """
    stored, added = _fields_of(body), _fields_of(source)
    kept = {key: value for key, value in stored.items() if key not in _FROM_SPEC}
    if not added and kept == stored:
        return body
    return _with_fields(body, kept | added)


def _with_fields(body: JsonObject, fields: JsonObject) -> JsonObject:
    retired = text_at(body, "metadata", "annotations", RETIRED_ANNOTATION)
    annotations = dict(body["metadata"].get("annotations") or {})
    annotations.pop(RETIRED_ANNOTATION, None)
    annotations.pop(RECORD_ANNOTATION, None)

    if fields or retired:
        annotations[RETIRED_ANNOTATION] = retired
    if fields:
        annotations[RECORD_ANNOTATION] = json.dumps(fields | {_RETIRED: retired}, separators=(",", ":"), sort_keys=True)
    return body | {"metadata": body["metadata"] | {"annotations": annotations}}


def _fields_of(body: JsonObject) -> JsonObject:
    return _fields(text_at(body, "metadata", "annotations", RECORD_ANNOTATION))


def _fields(text: str) -> JsonObject:
    """Return the fields of a stored record. One that is no JSON object has none."""
    try:
        fields = msgspec.json.decode(text, type=dict[str, Any])
    except msgspec.DecodeError, ValueError, RecursionError:
        return {}
    fields.pop(_RETIRED, None)
    return fields


@functools.lru_cache(maxsize=256)  # A pool's status changes far more often than its record.
def _decode(text: str, record_type: type[msgspec.Struct]) -> msgspec.Struct:
    try:
        return msgspec.convert(_fields(text), record_type, dec_hook=_decode_addresses)
    except msgspec.ValidationError, DragomanError:  # A field's own class may validate it, as a label selector does.
        return record_type()


def _encode_addresses(addresses: IpSet) -> list[str]:
    """Encode addresses as in ``["192.0.2.7", "192.0.2.10-192.0.2.19"]``."""
    return [ipset.span_text(span) for span in addresses.intervals]


def _decode_addresses(_type: type, spans: object) -> IpSet:
    return IpSet(map(ipset.parse, msgspec.convert(spans, list[str])))
