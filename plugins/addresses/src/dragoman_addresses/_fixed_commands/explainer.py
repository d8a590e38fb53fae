"""Adds to ``dragoman explain`` which fixed address a pod has, lacks or stands by for.

``_waiting_pods`` finds out why a pod waits for one.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_addresses import _waiting_pods
from dragoman_addresses._lookups import down_nodes, pod_of, pooled_by_address, usages_of
from dragoman_addresses.model import _jobs, _missed_addresses, _stalled_updates
from dragoman_addresses.model._diagnosis import WaitState
from dragoman_addresses.model._failover import UNREADY_SECONDS
from dragoman_addresses.model._fixed import item_of, slots_of
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._readiness import Readiness
from dragoman_addresses.model._reservations import Reservation
from dragoman_addresses.model._stalled_updates import Standby
from dragoman_addresses.model.claims import Usage, named_pools
from dragoman_addresses.model.spec import Pool, valid_pool
from dragoman_hookspecs import AddressRole, Cause, ExplainSubject, Fact, ObjectReader
from dragoman_kit.commands.kinds import ADDRESS_POOLS, EVENTS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.holders import ADDRESS_RESERVATIONS
from dragoman_kit.wording import some

_CONTAINER_FAILS: Final = ("Unhealthy", "BackOff", "Failed")
"""The reasons of the kubelet's events about a failed probe, a crash loop, and a container that cannot be created."""


def explain(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Yield what the fixed addresses of its pools mean for a pod."""
    names = {name for claim in request.claims for name in named_pools(claim)}
    if request.subject["kind"] != "Pod" or not names:
        return

    pod = Pod.of(request.subject)
    own = usages_of(request.nearby, request.claims)
    pools = _pools_with_fixed(request.nearby)
    for name in sorted(names & pools.keys()):
        pool = pools[name]
        assigned = [usage for usage in own if usage.pool == pool.name]
        if why := _why_ordinary(request, pod, pool, assigned):
            yield Fact(text=f"it gets an ordinary address of {pool.object_title}, because {why}")
        elif assigned:
            yield from _explain_role(request, pod, pool, assigned)
            yield from _explain_addresses(request, pod, pool, assigned)


@once_per_reader
def _pools_with_fixed(objects: ObjectReader) -> dict[str, Pool]:
    bodies = (body for body in objects.list(ADDRESS_POOLS) or () if object_at(body, "spec").get("fixed"))
    return {pool.name: pool for pool in map(valid_pool, bodies) if pool}


def _why_ordinary(request: ExplainSubject, pod: Pod, pool: Pool, assigned: Sequence[Usage]) -> str:
    """Return why a Job's or an ownerless pod is not to have the address of the item that matches it, or ""."""
    has_fixed = any(usage.address in pool.fixed_addresses for usage in assigned)
    if has_fixed or not _jobs.may_use_ranges(pool, pod):
        return ""
    if (bodies := request.objects.list(ADDRESS_RESERVATIONS)) is not None:
        reservations = list(map(Reservation, bodies))
        if kept := _jobs.kept_for(pool, pod, reservations):
            return str(kept)
        was_kept = assigned and _missed_addresses.was_kept(pool, pod, reservations)
        return "the fixed one was kept for a workload when this pod started" if was_kept else ""
    # A tenant may not list the reservations.
    return "the fixed one is newer than this pod, or is kept for a workload that has had it last" if assigned else ""


def _explain_role(request: ExplainSubject, pod: Pod, pool: Pool, assigned: Sequence[Usage]) -> Iterator[Cause | Fact]:
    """Yield why a pod's link is muted, or who stands by for its addresses. Such pods are all in one namespace."""
    own = assigned[0]
    if request.stuck or not (own.role or own.address in pool.fixed_addresses):
        return
    addresses = " and ".join(str(ipset.ip(usage.address)) for usage in assigned if usage.interface == own.interface)
    # The old pod of an update has no role. Few such pods have a standby, so that is worth no costly list.
    by_address = pooled_by_address(request.objects if own.role else request.nearby, own.namespace)
    others = [usage for usage in by_address.get(own.address, ()) if usage.pod_uid != own.pod_uid]

    if own.is_displaced:
        yield _displaced(request, own, addresses, others)
    elif own.standby and own.is_holder:
        yield _successor(request, pod, own, addresses, others)
    elif own.role is AddressRole.UNCONFIRMED:
        yield Cause(
            text=f"{own.interface} is muted, because {addresses} may have moved while the link was down",
            advice="it answers again once it has carrier, and the API server or its probe shows that no other pod does",
        )
    elif own.standby:
        yield _standby(request, pod, pool, own, addresses, others)
    elif standbys := sorted(f"{usage.pod} on node {usage.node}" for usage in others if usage.standby):
        yield Fact(text=f"it answers for {addresses}; on standby: {some(standbys)}", interface=own.interface)
    elif own.role and _failover_seconds(pool, pod):
        yield Fact(text=f"it answers for {addresses}; no pod is on standby", interface=own.interface)


def _displaced(request: ExplainSubject, own: Usage, addresses: str, others: Sequence[Usage]) -> Cause:
    """Return the cause for a pod whose claim still reports an address that has failed over."""
    holder = next((f"pod {usage.pod} on node {usage.node}" for usage in others if usage.is_holder), "a standby")
    text = f"{own.interface} has lost {addresses} in a failover to {holder}, and node {own.node} has not reported since"
    if down_nodes(request.nearby)(own.node):
        return Cause(text=text, advice="bring that node back; its agent then mutes the link, and this pod stands by")
    return Cause(text=text, advice="check that its agent runs and reaches the API server; it then mutes the link")


def _successor(request: ExplainSubject, pod: Pod, own: Usage, addresses: str, others: Sequence[Usage]) -> Cause:
    """Return the cause for a standby that has the reservation, and has not unmuted its link."""
    interface = own.interface
    if not (answered := _latest_message(request.nearby, pod, ("AddressStillAnswered",))):
        return Cause(
            text=f"{interface} is to take over {addresses}, and is still muted",
            advice=f"it answers once its probe has ended; if that lasts, check the agent of node {own.node}",
        )
    if old := next((usage for usage in others if usage.is_displaced), None):
        return Cause(
            text=f"{interface} is to take over {addresses}, but stays muted while the old holder, pod {old.pod} on "
            f"node {old.node}, still answers",
            advice=f"let the agent of node {old.node} reach the API server again, or shut that node down",
        )
    return Cause(
        text=f"{interface} is to take over {addresses}, and its agent reports: {answered}",
        advice="stop the machine that has that MAC",
    )


def _standby(
    request: ExplainSubject, pod: Pod, pool: Pool, own: Usage, addresses: str, others: Sequence[Usage]
) -> Cause:
    down = down_nodes(request.nearby)
    answering = (usage for usage in others if usage.live)
    holder = min(answering, key=lambda usage: bool(down(usage.node)), default=None)
    if holder is None:
        advice = "a standby takes over once the address is free and no other machine answers for it; see its events"
        return Cause(text=f"{own.interface} is a standby for {addresses}, and passes no packets", advice=advice)

    seconds = _failover_seconds(pool, pod)
    wait = _waiting_pods.diagnosis(request, pod).of_fixed(pool, slots_of(pool, pod))
    # With failover, the controller moves the address from a node that is down or deleted.
    has_lost_node = wait and wait.state in (WaitState.NODE_DOWN, WaitState.NODE_DELETED)
    if wait and ((has_lost_node and not seconds) or wait.state is WaitState.NOT_ENTITLED):
        return Cause(text=f"{own.interface} is a standby, and passes no packets while {wait.text}", advice=wait.advice)

    role = (
        f"{own.interface} is a standby for {addresses}, and passes no packets while pod "
        f"{holder.namespace}/{holder.pod} on node {holder.node} has that"
    )
    holder_body = pod_of(request.objects, holder)
    standby = Standby(pod, Readiness.of(request.subject), Pod.of(holder_body))
    if standby.readiness.is_unready:
        return _unready_standby(request, standby, role)
    if standby.readiness.is_ready and Readiness.of(holder_body).is_unready and not standby.holder.is_terminating:
        return Cause(text=f"{role}, although that pod is not ready", advice=_advice_for_unready_holder(seconds))
    return Cause(text=role, advice=_advice_for_working_holder(seconds))


def _advice_for_unready_holder(failover_seconds: int) -> str:
    if failover_seconds:
        rule = (
            "the controller moves the address to a ready standby once that pod has been unready for "
            f"{failover_seconds} s"
        )
    else:
        rule = (
            "the controller moves the address to a ready standby once that pod has been unready for "
            f"{UNREADY_SECONDS} s, or longer if it has lost the address before"
        )
    return f"{rule}; if it stays, see that pod's events and 'dragoman status --cluster'"


def _advice_for_working_holder(failover_seconds: int) -> str:
    if failover_seconds:
        return (
            "nothing: a ready standby takes over when that pod has ended, or has been unready or without a working "
            f"link for {failover_seconds} s"
        )
    return f"nothing: a ready standby takes over when that pod has ended, or has been unready for {UNREADY_SECONDS} s"


def _unready_standby(request: ExplainSubject, standby: Standby, role: str) -> Cause:
    """Return the cause for a standby that is not ready. ``role`` says for whom it stands by."""
    state = standby.readiness.container_state
    if message := _latest_message(request.nearby, standby.pod, _CONTAINER_FAILS):
        state += f" (the kubelet reports: {message})"
    if standby.is_of_update:
        advice = f"the old pod ends only once this one is ready, so {_stalled_updates.advice(standby.pod)}"
    else:
        advice = (
            "only a ready standby replaces a holder that is not ready; if this pod needs that network to become ready, "
            "give it a second link there with an ordinary address"
        )
    return Cause(text=f"{state}; {role}", advice=advice)


def _latest_message(objects: ObjectReader, pod: Pod, reasons: Sequence[str]) -> str:
    """Return the message of the pod's latest event with one of these reasons, or ""."""
    events = (event for event in objects.list(EVENTS, pod.namespace) or () if event.get("reason") in reasons)
    own = (event for event in events if text_at(event, "involvedObject", "uid") == pod.uid)
    # The API server writes UTC, so the times sort as text.
    latest = max(own, key=lambda event: text_at(event, "lastTimestamp"), default={})
    return " ".join(text_at(latest, "message").split())


def _failover_seconds(pool: Pool, pod: Pod) -> int:
    item = item_of(pool, pod)
    return item.failover_seconds if item else 0


def _explain_addresses(
    request: ExplainSubject, pod: Pod, pool: Pool, assigned: Sequence[Usage]
) -> Iterator[Cause | Fact]:
    """Yield whether a running pod has the addresses of its item, or those of another pod's item."""
    title, slots = pool.object_title, slots_of(pool, pod)
    interfaces = {usage.address: usage.interface for usage in assigned}
    if slot := next((slot for slot in slots if interfaces.keys() >= set(slot.addresses)), None):
        yield Fact(text=f"{title} fixes {slot} for this pod", interface=interfaces[slot.addresses[0]])
    elif slots:
        # ``_why_ordinary`` has dealt with the rule for Jobs, so the reservations only refine the advice.
        reservations = map(Reservation, request.objects.list(ADDRESS_RESERVATIONS) or ())
        if missed := _missed_addresses.missed_address(pool, pod, assigned, reservations):
            yield Cause(text=missed.text("this pod"), advice=missed.advice, reason=_missed_addresses.REASON)
        elif any(usage.is_requested or usage.ipam_claim for usage in assigned):
            fixed = some([str(slot) for slot in slots])
            yield Fact(text=f"{title} fixes {fixed} for this pod, but requestedAddresses and an IPAMClaim go first")

    for item in pool.fixed:
        for slot in item.slots:
            if slot not in slots and not interfaces.keys().isdisjoint(slot.addresses):
                text = f"{title} now fixes {slot} for {item.user(slot)}, which cannot start while this pod has it"
                yield Cause(text=text, advice="recreate this pod, which then gets another address")
