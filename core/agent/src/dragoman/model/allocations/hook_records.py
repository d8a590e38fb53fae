"""Turns ledger rows into the ``Record`` and ``Attachment`` objects that plugins get in their hooks.

Plugins get copies, so nothing that they change in place reaches the ledger or another claim.

``own`` is the class of the parameters that a plugin adds to the common ones.
"""

import hashlib
from collections.abc import Hashable
from copy import deepcopy
from dataclasses import MISSING, fields, replace
from functools import lru_cache
from typing import Any, cast

import msgspec

from dragoman.model.allocations.records import AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.claims import link_plugins, parameters
from dragoman.model.claims.addresses import with_addresses, without_own_hops
from dragoman_hookspecs import (
    Allocation,
    Attachment,
    InvalidConfig,
    JsonObject,
    LinkPlugin,
    Parameters,
    Pod,
    Record,
    Safeguards,
)
from dragoman_hookspecs.descriptors import Schema

_SCALARS = (type(None), str, int, float)


def to_record(row: AllocationRow, attachment: AttachmentRow | None, kind: parameters.Kind | None) -> Record:
    """Return a record with copies of all JSON values, since a plugin may change them in place."""
    attached = attachment.attached if attachment else None
    merged = with_addresses(_parameters(row.parameters, kind.own if kind else None), row.addresses)
    return Record(
        allocation=Allocation(
            claim_uid=row.claim.uid,
            claim_namespace=row.claim.namespace,
            claim_name=row.claim.name,
            request=row.key.request,
            pool=row.key.pool,
            device=row.device,
            share_id=row.key.share_id or None,
            consumed_capacity=dict(row.consumed_capacity),
            parameters=without_own_hops(merged),
            admin_access=row.admin_access,
            device_class=row.device_class,
            network=row.network,
        ),
        plan=_copy(row.plan),
        prepared=replace(row.prepared, state=_copy(row.prepared.state)) if row.prepared else None,
        state_version=row.plugin_version,
        snapshot=_copy(attachment.snapshot) if attachment else None,
        attached=replace(attached, state=_copy(attached.state)) if attached else None,
        addresses=row.addresses,
        netns=attachment.netns if attachment else None,
        safeguards=row.safeguards or Safeguards(),
    )


def to_attachment(row: AllocationRow, attachment: AttachmentRow, record: Record, plugin: LinkPlugin) -> Attachment:
    """Return a link as one link plugin sees it."""
    values = link_plugins.named(row.parameters).get(plugin.type)
    entry = attachment.link_plan(plugin.type)
    return Attachment(
        id=attachment_id(attachment.key),
        pod=Pod(
            namespace=attachment.pod_namespace,
            name=attachment.pod_name,
            uid=attachment.pod_uid,
            labels=dict(attachment.pod_labels),
        ),
        netns=attachment.netns,
        interface=attachment.interface or row.interface,
        manager=row.manager,
        record=record,
        parameters=None if values is None else decode_own(values, plugin.parameters),
        plan=_copy(entry.plan) if entry else {},
    )


def attachment_id(key: AttachmentKey) -> str:
    """Return the id under which link plugins know a device in one sandbox. It stays the same after a restart."""
    text = " ".join((*msgspec.structs.astuple(key.allocation), key.sandbox_id))
    return hashlib.sha256(text.encode()).hexdigest()[:32]


def decode_own(values: JsonObject, own: Schema) -> Any:
    """Return an instance of a plugin's class for parameters that were valid at prepare. Never fails."""
    return _parameters(values, own).own


def _parameters(values: JsonObject, own: Schema | None) -> Parameters:
    decoded, mutable = _cached(msgspec.json.encode(values), cast("Hashable", own))
    # Other claims share the cached object, so what a plugin could change in place is copied. Most such values are
    # empty mappings, for which a new dict is much faster than ``deepcopy``.
    copies: dict[str, Any] = {name: {} if decoded[name] == {} else deepcopy(decoded[name]) for name in mutable}
    return Parameters(**decoded | copies)


@lru_cache(maxsize=128)
def _cached(document: bytes, own: Schema | None) -> tuple[dict[str, Any], list[str]]:
    """Return the decoded fields and the names of the mutable ones. Cached, because decoding costs more than most hooks.

    ``document`` is the parameters as JSON, which unlike a dict can be a key of the cache.
    """
    decoded = _decode(msgspec.json.decode(document), own)
    values = {field.name: getattr(decoded, field.name) for field in fields(decoded)}
    return values, [name for name, value in values.items() if not _is_immutable(value)]


def _is_immutable(value: Any) -> bool:
    """Return whether a value is made only of scalars, tuples and frozen dataclasses."""
    is_frozen_dataclass = getattr(getattr(value, "__dataclass_params__", None), "frozen", False)
    if is_frozen_dataclass:
        return all(_is_immutable(getattr(value, field.name)) for field in fields(value))
    if isinstance(value, tuple):
        return all(map(_is_immutable, value))
    return isinstance(value, _SCALARS)


def _decode(values: JsonObject, own: Schema | None) -> Parameters:
    """Decode parameters that were valid at prepare. Never fails: the device must still be detached and freed.

    After an upgrade of the agent or the manager, keys that are now unknown or invalid take their defaults. If the
    manager's class still cannot be built, all its fields take their defaults, and required ones are None.
    """
    try:
        return parameters.decode(values, own)
    except InvalidConfig as error:
        invalid = set(map(parameters.key_of, error.faults))

    if invalid & values.keys():  # Try again without the keys that have errors.
        return _decode({key: value for key, value in values.items() if key not in invalid}, own)
    if own:  # The errors name no key that is set, so decode the common parameters alone.
        return replace(_decode(values, own=None), own=_defaults(own))
    return Parameters()


def _defaults(own: Any) -> object:
    instance = object.__new__(own)  # skips __init__, because the class's validation has just failed
    for field in fields(own):
        value = field.default if field.default_factory is MISSING else field.default_factory()
        object.__setattr__(instance, field.name, None if value is MISSING else value)
    return instance


def _copy(value: JsonObject | None) -> Any:
    return msgspec.json.decode(msgspec.json.encode(value))
