"""Finds the hand-written ConfigFragments that name a link which no node has, for ``dragoman status --cluster``.

A fragment selects many nodes, so no agent reports that its own node lacks the link. Only the whole cluster shows it.
"""

import fnmatch
from collections.abc import Iterator, Sequence

from dragoman_hookspecs import ExplainStatus, InvalidConfig, JsonObject, Problem, values
from dragoman_kit import entries, schema
from dragoman_kit.causes import NodeCauses, link_hint
from dragoman_kit.commands import kinds
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.labels import LabelSelector


def problems(request: ExplainStatus) -> Iterator[Problem]:
    """Yield a problem for each entry that has no device, and whose links all selected nodes lack."""
    if request.is_local or request.node:
        return
    fragments = [body for body in request.objects.list(kinds.CONFIG_FRAGMENTS) or () if not _is_generated(body)]
    if not fragments or (slices := request.nearby.list(kinds.RESOURCE_SLICES)) is None:
        return
    offered = {
        text_at(device, "attributes", entries.ATTRIBUTE, "string")
        for body in slices
        for device in objects_at(body, "spec", "devices")
    }
    wanted = [(body, links) for body in fragments for name, links in _named_links(body) if name not in offered]
    if not wanted:
        return

    bodies = request.objects.list(kinds.NODE_REPORTS) or ()
    reports = [report for body in bodies if (report := NodeCauses.of(body, request.driver))]
    for fragment, links in wanted:
        selected = _selected(request, fragment, reports)
        if selected and all(_lacks(own, links) for own in {report.links for report in selected}):
            nodes = "no node" if len(selected) == len(reports) else "none of its nodes"
            text = f"ConfigFragment {fragment['metadata']['name']} needs link {' or '.join(links)}, which {nodes} has"
            hint = link_hint(links[0], selected)
            yield Problem(
                reason="FragmentNotOffered",
                message=f"{text} ({hint})" if hint else text,
                advice="correct the name, or set up the link on the nodes",
            )


def _lacks(own: frozenset[str] | None, patterns: Sequence[str]) -> bool:
    """Return whether a node's links are known, and none matches."""
    return own is not None and not any(fnmatch.filter(own, pattern) for pattern in patterns)


def _is_generated(fragment: JsonObject) -> bool:
    """Return whether a controller has written the fragment. It then reports on what the user wrote."""
    return any(key.endswith(".dragoman.dev/driver") for key in object_at(fragment, "metadata", "labels"))


def _named_links(fragment: JsonObject) -> Iterator[tuple[str, list[str]]]:
    """Yield each entry that needs a link of a certain name, with the names or patterns of which any would do."""
    for manager, section in object_at(fragment, "spec", "spec", "deviceManagerConfigs").items():
        for entry in (entry for key in object_at(section) for entry in objects_at(section, key)):
            is_optional = values.BOOLEAN.normalise(entry.get("optional")) is True
            if not is_optional and (links := _links_of(manager, entry)):
                yield text_at(entry, "name"), links


def _links_of(manager: str, entry: JsonObject) -> list[str]:
    if parent := text_at(entry, "parentIfName"):
        return [parent]
    if manager == "bridge":
        is_created = values.BOOLEAN.normalise(entry.get("create")) is True
        return [] if is_created or not text_at(entry, "ifName") else [entry["ifName"]]
    selectors = objects_at(entry, "selectors") or objects_at(entry, "pfs") or [entry]
    names = [list_at(selector, "ifNames") for selector in selectors]
    return [str(name) for group in names for name in group] if all(names) else []


def _selected(request: ExplainStatus, fragment: JsonObject, reports: Sequence[NodeCauses]) -> Sequence[NodeCauses]:
    """Return the reports of the nodes that a fragment selects."""
    if not (written := object_at(fragment, "spec", "nodeSelector")):
        return reports
    try:
        selector = schema.decode(LabelSelector, written)
    except InvalidConfig:
        return ()  # the agents report that
    nodes = request.objects.list(kinds.NODES) or ()
    names = {node["metadata"]["name"] for node in nodes if selector.matches(object_at(node, "metadata", "labels"))}
    return [report for report in reports if report.name in names]
