"""Builds the table rows of ``dragoman plugins``, ``devices`` and ``allocations`` from the state of a running agent.

Such a table row is a *view*. In the code, ``row`` is the ledger's entry for one device of a claim, an *attachment* is
its entry for a device in a pod, and a *decision* says whether a device is published.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from dragoman.devices.publication import Decision, Intended
from dragoman.devices.scanner import Degraded
from dragoman.ledger.ledger import Ledger
from dragoman.model.allocations.descriptions import network_name
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AllocationState
from dragoman.model.causes import facts_of
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.slices.attribute_json import attribute_json
from dragoman.plugins import PluginState, PluginStatus
from dragoman.status.usage import amount
from dragoman.status.views import AllocationView, DeviceView
from dragoman_hookspecs import Device, Health, HealthReport
from dragoman_kit import entries, titles
from dragoman_kit._problems import NO_FACTS, OptionalFacts
from dragoman_kit.redaction import redact
from dragoman_kit.reports import Facts


def plugin_views(statuses: Sequence[PluginStatus], degraded: Mapping[str, Degraded]) -> list[PluginStatus]:
    """List all plugins. A loaded manager whose scans for devices fail is shown as degraded.

    ``degraded`` has those managers, by type.
    """
    return [_with_scan_state(status, degraded.get(status.type)) for status in statuses]


def with_background_failure(status: PluginStatus, failure: str) -> PluginStatus:
    """Return the status of a plugin that serves claims as degraded, if a watch or another of its hooks fails."""
    return status.became(PluginState.DEGRADED, failure) if failure and status.state is PluginState.LOADED else status


def device_views(
    decisions: Iterable[Decision],
    degraded: Mapping[str, Degraded],
    health: Iterable[HealthReport],
    rows_of: Callable[[str], Sequence[AllocationRow]],
) -> list[DeviceView]:
    """List all devices that are known, published or not, with who holds them. ``degraded`` is by type."""
    reports = {report.device: report for report in health}
    return [
        _device(
            decision, reports.get(decision.device.name), degraded.get(decision.manager), rows_of(decision.device.name)
        )
        for decision in decisions
    ]


def allocation_views(ledger: Ledger, problems: Mapping[AllocationKey, str]) -> list[AllocationView]:
    """List everything that is prepared, being prepared or being freed.

    ``problems`` says why devices are not where they should be.
    """
    return [_allocation(row, ledger.attachments_of(row.key), problems) for row in ledger.allocations()]


def failures(ledger: Ledger, problems: Mapping[AllocationKey, str]) -> Iterator[tuple[ClaimRef, str]]:
    """Yield the claim and the failure of each allocation that has one. This is cheaper than building all views."""
    failing = {*problems, *(attachment.key.allocation for attachment in ledger.attachments() if attachment.failure)}
    for row in ledger.allocations():
        if row.failure or (failing and row.key in failing):  # Usually ``failing`` is empty, and no key is hashed.
            attachment = next(iter(ledger.attachments_of(row.key)), None)
            if failure := _failure(row, attachment, problems.get(row.key, "")):
                yield row.claim, failure


def pod_names(row: AllocationRow, attachment: AttachmentRow | None) -> tuple[str, ...]:
    """Return the name of the pod that has the device, or else of those for which its claim is reserved."""
    return (attachment.pod_name,) if attachment else tuple(consumer.name for consumer in row.reserved_for)


def _parent(device: Device) -> str:
    return titles.parent(lambda key: str(device.attributes.get(key) or ""))


def _with_scan_state(status: PluginStatus, degraded: Degraded | None) -> PluginStatus:
    if degraded is None or status.state is not PluginState.LOADED:
        return status
    return status.became(PluginState.DEGRADED, degraded.reason)


def _note(decision: Decision, report: HealthReport, degraded: Degraded | None) -> tuple[str, OptionalFacts]:
    """Return the note and facts of a device's row: why it is not published, or else what is known of its health."""
    of_health = report.message, facts_of(report.cause) if report.cause else NO_FACTS
    if decision.intended is Intended.DRAINING and report.health is Health.UNHEALTHY:
        return of_health  # the device is no longer offered, but the claims that still use it are affected
    if decision.refusal:
        return decision.refusal, Facts(reason=decision.intended.value) if decision.intended else NO_FACTS
    return (degraded.reason, NO_FACTS) if degraded else of_health


def _device(
    decision: Decision, report: HealthReport | None, degraded: Degraded | None, rows: Sequence[AllocationRow]
) -> DeviceView:
    device = decision.device
    report = report or HealthReport(device=device.name, health=Health.UNKNOWN)
    # The names of the attributes that the device's pool has added. Only a published device has them.
    of_pool = () if decision.refusal else device.pool_attributes
    holders = [row for row in rows if not row.admin_access]
    shares = [row.consumed_capacity for row in holders]
    driver = holders[0].key.driver if holders else ""
    note, facts = _note(decision, report, degraded)

    return DeviceView(
        device=device.name,
        manager=decision.manager,
        pool=decision.pool,
        published=not decision.refusal,
        shareable=device.allow_multiple_allocations,
        capacity={name: amount(name, capacity.value, shares, driver) for name, capacity in device.capacity.items()},
        pool_attributes={name: attribute_json(device.attributes[name]) for name in of_pool},
        health=report.health,
        holders=tuple(row.claim.path for row in holders),
        note=note,
        facts=facts,
        entry=str(device.attributes.get(entries.ATTRIBUTE, "")),
        parent=_parent(device),
    )


def _allocation(
    row: AllocationRow, attachments: Sequence[AttachmentRow], problems: Mapping[AllocationKey, str]
) -> AllocationView:
    attachment = attachments[0] if attachments else None
    assigned = row.addresses.addresses if row.addresses else ()
    return AllocationView(
        network=network_name(row),
        parent=_parent(row.device),
        addresses=tuple(attachment.attached.ips if attachment and attachment.attached else assigned),
        claim=row.claim.path,
        uid=row.claim.uid,
        pods=pod_names(row, attachment),
        pod_uids=(attachment.pod_uid,) if attachment else tuple(consumer.uid for consumer in row.reserved_for),
        request=row.key.request,
        device=row.key.device,
        pool=row.logical_pool,
        manager=row.manager,
        share=row.share_id or None,
        capacity=dict(row.consumed_capacity),
        state=row.state,
        attachment=attachment.state if attachment else None,
        interface=attachment.interface if attachment else None,
        parameters=redact(row.parameters),
        prepared=redact(row.prepared.state) if row.prepared else None,
        admin_access=row.admin_access,
        failure=_failure(row, attachment, problems.get(row.key, "")) or None,
    )


def _failure(row: AllocationRow, attachment: AttachmentRow | None, problem: str) -> str:
    """Return the failure to show: the recorded one first while the device is being freed, else the current problem."""
    recorded = row.failure or (attachment.failure if attachment else "")
    if row.state is AllocationState.FREEING:
        return recorded or problem
    return problem or recorded
