"""Keeps a class or a Network from the pods of namespaces that it does not admit.

A new claim is checked against its own copy of the class. ``model.claims.policy`` does that for a list of namespaces,
and this module for a selector. The Namespace is read when it is needed, so a new one can be used at once.

That copy stays as it is while a named claim passes from pod to pod. So each further pod is checked against the
Network's present access, which its fragment's record has. The kubelet does not prepare a claim again that another pod
still uses, and so the check is repeated at the attach. A pod that has had the device is never checked, not even after a
reboot.

The errors become events of the pod, so they name neither the admitted namespaces nor their labels.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final

from loguru import logger

from dragoman.aio.clock import wait_for
from dragoman.model.allocations import admitted_pods
from dragoman.model.allocations.admitted_pods import AdmittedPods, guest_of
from dragoman.model.allocations.placement import RunningSandbox
from dragoman.model.allocations.plan import UnusableClaim
from dragoman.model.allocations.records import AllocationRow, AttachmentRow, are_prepared
from dragoman.model.allocations.states import AttachmentState
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.parameters import class_entries
from dragoman.reconcile import returning
from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import DragomanError
from dragoman_kit.namespace_access import NamespaceAccess

TIMEOUT: Final = 1.0
"""Seconds that a further pod of a claim waits for the record and the labels. It then starts without them."""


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
        if not (result.admin_access or _is_own_parameter(context, result.device))
        for entry in class_entries(claim.config, context.driver, result.request)
        if (access := NamespaceAccess.of(entry)) and access.needs_labels(namespace)
    ]
    if not undecided:
        return

    labels = await context.claims.namespace_labels(namespace)
    for device_class, access in undecided:
        if not access.admits(namespace, labels):
            raise _refusal(namespace, device_class, "gives the namespace access by a label")


def _is_own_parameter(context: EngineContext, device: str) -> bool:
    """Return whether the device's manager has a parameter ``namespaceSelector``, which is then no rule."""
    known = context.agent.advertised.find(device)
    return known is not None and "namespaceSelector" in known.kind.keys


async def _check_prepared_claim(context: EngineContext, claim: Claim, rows: Sequence[AllocationRow]) -> None:
    """Check a claim none of whose pods has had its devices. In doubt, the check of each sandbox decides."""
    known = filter(None, (admitted_pods.reported(claim, context.driver), *(row.admitted for row in rows)))
    pods = {consumer.uid for consumer in claim.reserved_for}
    is_for_group = any(consumer.resource != "pods" for consumer in claim.reserved_for)
    may_be_admitted = any(admitted.guest is not None or pods.intersection(admitted.uids) for admitted in known)
    if is_for_group or may_be_admitted:
        return
    networks = {result.network_name for result in claim.results_of(context.driver)}
    await _check_networks(context, networks - {""}, claim.namespace, TIMEOUT, {})


def with_consumers(row: AllocationRow, claim: Claim) -> AllocationRow:
    """Return the row with the pods that its claim is reserved for now. That admits none of them."""
    if row.network and not row.admitted_pods:
        row = replace(row, admitted_pods=admitted_pods.reported(claim, row.key.driver) or row.admitted)
    return replace(row, reserved_for=claim.reserved_for)


async def admit(
    context: EngineContext, rows: Sequence[AllocationRow], running: RunningSandbox, seconds: float = TIMEOUT
) -> None:
    """Store that a sandbox's pod gets these devices. Raises ``UnusableClaim`` if it may not have one of them."""
    sandbox = running.sandbox
    rows = [row for row in rows if row.network]
    unchecked = {row.network_name for row in rows if not _is_exempt(context, row, running)}
    await _check_networks(context, unchecked, sandbox.pod_namespace, seconds, running.last_namespace_labels)

    # Read again, because a row may have changed during the check.
    current = list(filter(None, (context.ledger.allocation(row.key) for row in rows)))
    admitted = [_with_admitted(context, row, sandbox.pod_uid, sandbox.labels) for row in current]
    if admitted != current:
        context.ledger.put_allocations(admitted)


def remember(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> AllocationRow:
    """Admit the pod that has a link, which release 0.1.9 has not stored. Returns the row as it is then."""
    row = context.ledger.latest(row)
    if not (row.network and row.serves_pods and attachment.state is AttachmentState.ATTACHED):
        return row
    admitted = _with_admitted(context, row, attachment.pod_uid, attachment.pod_labels)
    if admitted is not row:
        context.ledger.put_allocations([admitted])
    return admitted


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

    guest = guest_of(labels)
    if uids == set(row.admitted.uids) and guest in (None, row.admitted.guest):
        return row
    return replace(row, admitted_pods=AdmittedPods(uids=tuple(sorted(uids)), guest=guest))


async def _check_networks(
    context: EngineContext,
    networks: Collection[str],
    namespace: str,
    seconds: float,
    last_labels: dict[str, Mapping[str, str]],
) -> None:
    """Raise ``UnusableClaim`` if a Network is known not to admit the namespace.

    ``last_labels`` keeps the labels between the attempts of one pod, so that a refused one does not start at the first
    slow answer.
    """
    if not networks:
        return
    rules: dict[str, NamespaceAccess] = {}

    async def read() -> None:
        for network in sorted(networks):
            if access := await context.agent.networks.access(network):
                rules[network] = access
        if any(access.needs_labels(namespace) for access in rules.values()):
            last_labels[namespace] = await context.claims.namespace_labels(namespace)

    try:
        await wait_for(context.clock, seconds, read())
    except (TimeoutError, DragomanError) as error:
        logger.warning("cannot check whether namespace {} may still use its Networks: {}", namespace, error)

    for network, access in rules.items():
        is_known = namespace in last_labels or not access.needs_labels(namespace)
        if is_known and not access.admits(namespace, last_labels.get(namespace, {})):
            raise _refusal(namespace, network, "admits the namespace")


def _refusal(namespace: str, device_class: str, remedy: str) -> UnusableClaim:
    refusal = f"namespace {namespace} may not use {device_class}"
    return UnusableClaim(f"{refusal}; the pod starts once an administrator {remedy}")
