"""Supplies a Network's nodes, pods and free capacity to ``dragoman explain network``.

All of it is about the version in force, which after a refused edit is not the written one.
"""

import contextlib
from collections import Counter
from collections.abc import Iterator, Sequence, Set
from dataclasses import replace
from operator import itemgetter
from typing import Final

from dragoman_allocator import quantity
from dragoman_hookspecs import ExplainNetwork, InvalidConfig, JsonObject, ObjectKind, Section
from dragoman_kit import entries
from dragoman_kit.annotations import FragmentAnnotations
from dragoman_kit.claims import allocated_devices, device_classes, reported_devices
from dragoman_kit.commands import kinds
from dragoman_kit.commands.offers import Survey
from dragoman_kit.controllers import ClaimedDevice
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.nodes import NodeState
from dragoman_kit.offers import Need, usable_offers
from dragoman_kit.reports import NodeReport
from dragoman_kit.wording import some
from dragoman_network._commands import _fixed, _witness
from dragoman_network._commands._in_force import translate_as_stored, versions_in_force
from dragoman_network._state import _needs
from dragoman_network._state._status import in_own_words
from dragoman_network._state._stored import Stored, by_key
from dragoman_network.spec import NetworkSpec
from dragoman_network.translate import Translation

_BY_POD: Final = itemgetter("namespace", "pod")


def describe(request: ExplainNetwork) -> Iterator[Section]:
    """Yield ``nodes``, ``pods`` and ``free``, and where they apply ``waiting``, ``fixed`` and ``witness``."""
    name = request.network["metadata"]["name"]
    stored = versions_in_force(request.objects, request.driver).get(name) or Stored(name, {})
    listed = request.objects.list(kinds.CONFIG_FRAGMENTS) or ()
    fragments = by_key(*(body for body in listed if FragmentAnnotations(body).network == name))
    stored = Stored(name, {**stored.objects, **fragments}).in_force()

    written = None
    with contextlib.suppress(InvalidConfig):
        written = translate_as_stored(request.network, request.objects, request.driver, stored.entries)
    # A user who may not read fragments still gets an answer if the class selects the written version's entries.
    if written and set(written.entries) == set(stored.entries):
        needs = _needs.in_force(stored) or [_needs.of_link(link).need for link in written.links]
    else:
        written, needs = None, _needs.in_force(stored)

    survey = Survey(request.objects, request.driver)
    yield _nodes(request, survey, needs, written)
    yield from _pods(request, name, stored.pool or {}, written.spec if written else None)
    yield _free(request, survey, needs, stored)


def _nodes(request: ExplainNetwork, survey: Survey, needs: Sequence[Need], written: Translation | None) -> Section:
    if unknown := _unknown(request, "nodes", kinds.DEVICE_CLASSES, kinds.RESOURCE_SLICES, kinds.NODE_REPORTS):
        return unknown
    if not needs:
        return Section(key="nodes", summary="none, because no version of it is in force")

    links = {link.entry: link for link in written.links} if written else {}
    causes: dict[str, str] = {}
    parents: dict[str, set[str]] = {}
    for need in needs:
        diagnosis = survey.diagnose(need)
        for absence in diagnosis.absences:
            worded = in_own_words(links[need.entry], absence) if links else absence
            causes |= dict.fromkeys(absence.nodes, "; ".join(filter(None, (worded.why, worded.advice))))
        for offer in survey.usable(need):
            parents.setdefault(offer.node, set()).add(offer.parent)
    if written and written.spec.groups:
        ungrouped = survey.nodes.selected(written.spec.node_selector) - causes.keys() - parents.keys()
        causes |= dict.fromkeys(ungrouped, f"the label {written.spec.group_by} is in none of the groups")

    for node in map(NodeState.of, request.objects.list(kinds.NODES) or ()):
        if node.is_down and node.name in parents:
            del parents[node.name]
            causes[node.name] = f"it is {node.summary}"

    rows: list[JsonObject] = [
        {"node": node, "offered": False, "links": [], "cause": why} for node, why in sorted(causes.items())
    ]
    rows += (
        {"node": node, "offered": True, "links": sorted(own), "cause": ""} for node, own in sorted(parents.items())
    )
    return Section(key="nodes", summary=f"{len(parents)}/{len(rows)} offer it", rows=rows)


def _pods(request: ExplainNetwork, name: str, pool: JsonObject, spec: NetworkSpec | None) -> Iterator[Section]:
    if unknown := _unknown(request, "pods", kinds.RESOURCE_CLAIMS):
        yield unknown
        yield from _fixed.sections(request.objects, pool, devices=None)
        yield from _witness.sections(spec, pool, devices=())
        return
    has_fixed = bool(object_at(pool, "spec").get("fixed"))
    pod_devices: list[_fixed.PodDevice] = []
    rows: list[JsonObject] = []
    waiting: list[JsonObject] = []
    for claim in request.objects.list(kinds.RESOURCE_CLAIMS) or ():
        if name not in device_classes(claim):
            continue
        namespace = text_at(claim, "metadata", "namespace")
        pods = {text_at(each, "uid"): text_at(each, "name") for each in objects_at(claim, "status", "reservedFor")}
        nodes = {device.name: device.pool for device in allocated_devices(claim)}
        devices = [device for device in reported_devices(claim, request.driver) if device.device_class == name]
        if pods and not devices and _is_to_get_link(claim, name, request.driver):
            waiting.append(claim)
        for device in devices:
            pod = pods.get(device.pod_uid) or next(iter(pods.values()), "")
            node = nodes.get(device.name, "")
            place = {"namespace": namespace, "pod": pod, "node": node}
            rows.append(place | {"interface": device.interface, "addresses": list(device.ips)})
            if has_fixed:
                pod_devices.append(_fixed.PodDevice(namespace, pod, node, device))

    count = len({(row["namespace"], row["pod"]) for row in rows})
    summary = f"{count} with a link, and {len(waiting)} without" if waiting else str(count or "none")
    yield Section(key="pods", summary=summary, rows=sorted(rows, key=_BY_POD))
    yield from _fixed.sections(request.objects, pool, pod_devices)
    yield from _witness.sections(spec, pool, pod_devices)
    if waiting:
        yield _waiting(request, waiting)


def _is_to_get_link(claim: JsonObject, name: str, driver: str) -> bool:
    """Return False if the claim has got an alternative of another class, or only admin access."""
    return any(device.device_class == name and not device.is_admin for device in allocated_devices(claim, driver))


def _waiting(request: ExplainNetwork, claims: Sequence[JsonObject]) -> Section:
    """List the pods of claims that are not prepared, with the causes that their nodes report."""
    reports = NodeReport.all_in(request.objects.list(kinds.NODE_REPORTS) or (), request.driver)
    problems = (problem for report in reports for problem in report.problems)
    causes = {problem.claim_uid: problem.message for problem in problems if problem.claim_uid}
    rows: list[JsonObject] = [
        {
            "namespace": text_at(claim, "metadata", "namespace"),
            "pod": text_at(pod, "name"),
            "cause": causes.get(text_at(claim, "metadata", "uid"), ""),
        }
        for claim in claims
        for pod in objects_at(claim, "status", "reservedFor")
    ]
    return Section(key="waiting", summary="dragoman explain pod NAME says what helps", rows=sorted(rows, key=_BY_POD))


def _free(request: ExplainNetwork, survey: Survey, needs: Sequence[Need], stored: Stored) -> Section:
    rows = []
    if "free" in (pool := object_at(stored.pool, "status")):
        rows.append({"resource": "addresses", "free": pool["free"], "total": pool.get("size")})
    if not _unknown(request, "free", kinds.RESOURCE_SLICES, kinds.RESOURCE_CLAIMS):
        free = _free_links(request, {(offer.node, offer.entry) for need in needs for offer in survey.usable(need)})
        # As in ``status``, the total has the links of unhealthy devices, but not those of other Networks.
        if_healthy = (
            usable_offers(
                need, [replace(offer, is_tainted=False) for offer in survey.offers.get(need.entry, ())], survey.nodes
            )
            for need in needs
        )
        unused = _free_links(request, {(offer.node, offer.entry) for offers in if_healthy for offer in offers})
        claims = request.objects.list(kinds.RESOURCE_CLAIMS) or ()
        devices = (device for claim in claims for device in ClaimedDevice.all_in(claim, request.driver))
        own = sum(device.device_class == stored.name for device in devices)
        rows.append({"resource": "links", "free": free, "total": unused + own})
    counts = ", ".join(f"{row['free']} of {row['total']} {row['resource']}" for row in rows)
    return Section(key="free", summary=counts or "unknown")


def _free_links(request: ExplainNetwork, usable: Set[tuple[str, str]]) -> int:
    """Count the links that the devices of these pairs of node and entry can still give."""
    claims = request.objects.list(kinds.RESOURCE_CLAIMS) or ()
    allocated = (device for claim in claims for device in allocated_devices(claim, request.driver))
    taken = Counter((device.pool, device.name) for device in allocated if not device.is_admin)
    free = 0
    for body in request.objects.list(kinds.RESOURCE_SLICES) or ():
        node = text_at(body, "spec", "nodeName")
        for device in objects_at(body, "spec", "devices") if text_at(body, "spec", "driver") == request.driver else ():
            if (node, text_at(device, "attributes", entries.ATTRIBUTE, "string")) in usable:
                free += max(0, _size(device) - taken[node, text_at(device, "name")])
    return free


def _size(device: JsonObject) -> int:
    """Return how many pods a device can serve. Of a shared one's capacities, the smallest counts links."""
    capacities = object_at(device, "capacity").values() if device.get("allowMultipleAllocations") else ()
    return min((quantity.parse(capacity["value"]).units for capacity in capacities), default=1)


def _unknown(request: ExplainNetwork, key: str, *needed: ObjectKind) -> Section | None:
    if unread := [kind.plural for kind in needed if request.objects.list(kind) is None]:
        return Section(key=key, summary=f"unknown; you may not list {some(unread)}, or the files have none")
    return None
