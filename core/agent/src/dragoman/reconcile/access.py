"""Keeps a class or a Network from the pods of namespaces that it does not admit.

A new claim is checked against its own copy of the class. ``model.claims.policy`` does that for a list of namespaces,
and this module for a selector. The Namespace is read when it is needed, so a new one can be used at once.

That copy stays as it is while a named claim passes from pod to pod. So each further pod is checked against the present
access. That of a Network is in its fragment's record, and any other class is read from the API server. The kubelet
does not prepare a claim again that another pod still uses, and so the check is repeated at the attach. A pod that has
had the device is never checked, not even after a reboot.

The errors become events of the pod, so they name neither the admitted namespaces nor their labels.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from loguru import logger

from dragoman.aio.clock import wait_for
from dragoman.model.allocations import admitted_pods
from dragoman.model.allocations.admitted_pods import AccessCache, AdmittedPods, guest_of
from dragoman.model.allocations.placement import RunningSandbox
from dragoman.model.allocations.plan import UnusableClaim
from dragoman.model.allocations.records import AllocationRow, AttachmentRow, are_prepared
from dragoman.model.allocations.states import AttachmentState
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.parameters import class_entries
from dragoman.reconcile.links import returning
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import DragomanError
from dragoman_kit.namespace_access import NamespaceAccess

TIMEOUT: Final = 1.0
"""Seconds that a further pod of a claim waits for the access and the labels. It then starts without them."""


class _Source(NamedTuple):
    """The Network or the class that decides who may have a device."""

    name: str
    is_network: bool
    own_keys: frozenset[str]
    """The parameters of the device's manager. One with the name of a rule is no rule."""


async def check_prepare(context: EngineContext, claim: Claim) -> None:
    """Raise ``UnusableClaim`` if the claim's pods may not have its devices, or ``Unavailable``."""
    rows = context.ledger.of_claim(claim.uid)
    if claim.was_prepared(context.driver):
        await _check_prepared_claim(context, claim, rows)
    elif not (are_prepared(rows) and rows[0].reserved_for == claim.reserved_for):
        await _check_new_claim(context, claim)


async def _check_new_claim(context: EngineContext, claim: Claim) -> None:
    namespace = claim.namespace
    undecided = [
        (result.device_class, access)
        for result in claim.results_of(context.driver)
        if not (result.admin_access or "namespaceSelector" in _own_keys(context, result.device))
        for entry in class_entries(claim.config, context.driver, result.request)
        if (access := NamespaceAccess.of(entry)) and access.needs_labels(namespace)
    ]
    if not undecided:
        return

    labels = await context.claims.namespace_labels(namespace)
    for device_class, access in undecided:
        if not access.admits(namespace, labels):
            raise UnusableClaim(
                f"namespace {namespace} may not use {device_class}; "
                "the pod starts once an administrator gives the namespace access by a label"
            )


def _own_keys(context: EngineContext, device: str) -> frozenset[str]:
    known = context.agent.advertised.find(device)
    return known.kind.keys if known else frozenset()


def _source(context: EngineContext, network: str, device_class: str, device: str) -> _Source:
    return _Source(network or device_class, bool(network), _own_keys(context, device))


async def _check_prepared_claim(context: EngineContext, claim: Claim, rows: Sequence[AllocationRow]) -> None:
    """Check a claim none of whose pods has had its devices. In doubt, the check of each sandbox decides."""
    of_rows = (with_consumers(row, claim).admitted for row in rows)
    known = filter(None, (admitted_pods.reported(claim, context.driver), *of_rows))
    pods = {consumer.uid for consumer in claim.reserved_for}
    is_for_group = any(consumer.resource != "pods" for consumer in claim.reserved_for)
    may_be_admitted = any(admitted.guest is not None or pods.intersection(admitted.uids) for admitted in known)
    if is_for_group or may_be_admitted:
        return
    sources = {
        _source(context, result.network_name, result.device_class, result.device)
        for result in claim.results_of(context.driver)
        if result.network_name or (result.device_class and not result.admin_access)
    }
    await _check(context, sources, claim.namespace, TIMEOUT, AccessCache())


def with_consumers(row: AllocationRow, claim: Claim) -> AllocationRow:
    """Return the row with the pods that its claim is reserved for now. That admits only pods that may have run."""
    if row.has_access_rules and not row.admitted_pods and claim.reserved_for != row.reserved_for:
        in_doubt = AdmittedPods.of(claim.reserved_for) if row.has_unrecorded_pods else row.admitted
        row = replace(row, admitted_pods=admitted_pods.reported(claim, row.key.driver) or in_doubt)
    return replace(row, reserved_for=claim.reserved_for)


async def admit(
    context: EngineContext, rows: Sequence[AllocationRow], running: RunningSandbox, seconds: float = TIMEOUT
) -> None:
    """Store that a sandbox's pod gets these devices. Raises ``UnusableClaim`` if it may not have one of them."""
    sandbox = running.sandbox
    rows = [row for row in rows if _may_change_pods(row, sandbox.pod_uid)]
    unchecked = {
        _source(context, row.network_name, row.device_class, row.key.device)
        for row in rows
        if not _is_exempt(context, row, running)
    }
    await _check(context, unchecked, sandbox.pod_namespace, seconds, running.access_cache)

    # Read again, because a row may have changed during the check.
    current = list(filter(None, (context.ledger.allocation(row.key) for row in rows)))
    admitted = [_with_admitted(context, row, sandbox.pod_uid, sandbox.labels) for row in current]
    if admitted != current:
        context.ledger.put_allocations(admitted)


def remember(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> AllocationRow:
    """Admit the pod that has a link, which an earlier release may not have stored. Returns the row as it is then."""
    row = context.ledger.latest(row)
    has_link = row.serves_pods and attachment.state is AttachmentState.ATTACHED
    if not (has_link and _may_change_pods(row, attachment.pod_uid)):
        return row
    admitted = _with_admitted(context, row, attachment.pod_uid, attachment.pod_labels)
    if admitted is not row:
        context.ledger.put_allocations([admitted])
    return admitted


def _may_change_pods(row: AllocationRow, uid: str) -> bool:
    """Return False if there is nothing to check or store, as for the pod whose template the claim is from.

    A tenant can make a named claim look like that, so any other pod counts.
    """
    return row.has_access_rules and (row.expects_more_pods or uid not in row.admitted.uids)


def _is_exempt(context: EngineContext, row: AllocationRow, running: RunningSandbox) -> bool:
    sandbox = running.sandbox
    if row.admitted.include(sandbox.pod_uid, sandbox.labels):
        return True
    return running.has_containers if row.device_nodes_only else returning.has_had(context, row, sandbox.id)


def _with_admitted(context: EngineContext, row: AllocationRow, uid: str, labels: Mapping[str, str]) -> AllocationRow:
    """Return the row with this pod admitted. That is the same object if nothing has to be stored."""
    uids = {uid}
    if row.device_nodes_only:  # Several pods can have such a device at once.
        present = {running.sandbox.pod_uid for running in context.sandboxes.running.values()}
        present.update(consumer.uid for consumer in row.reserved_for)
        uids |= present.intersection(row.admitted.uids)
        if row.has_unrecorded_pods:
            uids.update(user.sandbox.pod_uid for user in context.sandboxes.users([row]) if user.has_containers)

    guest = guest_of(labels)
    if uids == set(row.admitted.uids) and guest in (None, row.admitted.guest) and not row.has_unrecorded_pods:
        return row
    return replace(row, admitted_pods=AdmittedPods(uids=tuple(sorted(uids)), guest=guest))


async def _check(
    context: EngineContext, sources: Collection[_Source], namespace: str, seconds: float, cache: AccessCache
) -> None:
    """Raise ``UnusableClaim`` if a Network or a class is known not to admit the namespace."""
    if not sources:
        return

    async def read() -> None:
        for source in sorted(sources):
            cache.rules[source.name] = await _rules(context, source)
        if any(access.needs_labels(namespace) for source in sources for access in cache.rules[source.name]):
            cache.labels = await context.claims.namespace_labels(namespace)

    try:
        await wait_for(context.clock, seconds, read())
    except (TimeoutError, DragomanError) as error:
        logger.warning("cannot check whether namespace {} may still use its Networks and classes: {}", namespace, error)

    for source in sorted(sources):
        for access in cache.rules.get(source.name, ()):
            is_known = cache.labels is not None or not access.needs_labels(namespace)
            if is_known and not access.admits(namespace, cache.labels or {}):
                raise UnusableClaim(
                    f"namespace {namespace} may not use {source.name}; "
                    "the pod starts once an administrator admits the namespace"
                )


async def _rules(context: EngineContext, source: _Source) -> list[NamespaceAccess]:
    """Return the present rules, all of which a namespace must satisfy. Raises ``DragomanError``."""
    if source.is_network:
        return list(filter(None, [await context.agent.networks.access(source.name)]))
    entries = await context.claims.class_parameters(source.name, context.driver)
    rules = ({key: value for key, value in entry.items() if key not in source.own_keys} for entry in entries)
    return list(filter(None, map(NamespaceAccess.of, rules)))
