"""Says which NICs and PFs a Network leaves alone, because their nodes use them. The managers decide that."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from dragoman_hookspecs import Cause, ExplainSubject, Fact, Problem
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands.kinds import NODE_REPORTS
from dragoman_kit.generated import fragment_entries
from dragoman_kit.wording import some
from dragoman_network._entries import skips_addressed_nics
from dragoman_network._links import Link
from dragoman_network.translate import Translation


class SparedLinks(NamedTuple):
    """The nodes on which a Network skips a NIC or does not raise a PF, and the cause on the first of them."""

    nodes: list[str]
    cause: Problem

    def __str__(self) -> str:
        first, *others = self.nodes
        likewise = f" (likewise on {some(others)})" if others else ""
        return f"on node {first}, {self.cause.evidence or self.cause.message}{likewise}"


def may_spare_links(network: Translation | Link) -> bool:
    """Return whether ``spared_links`` can find anything for the Network."""
    return skips_addressed_nics(network.spec) or (network.spec.type == "sriov" and bool(network.spec.mtu))


def spared_links(link: Link, reports: Iterable[NodeCauses]) -> SparedLinks | None:
    """Return what the nodes report about the Network's entries, or None."""
    if not may_spare_links(link):
        return None
    # The last entry of a Network of VFs is the one that asks for its MTU.
    entry = fragment_entries(link.fragment)[link.spec.type][-1]["name"]
    causes = {report.name: report.left_to_host[entry] for report in reports if entry in report.left_to_host}
    return SparedLinks(sorted(causes), causes[min(causes)]) if causes else None


def explain(request: ExplainSubject, network: Translation, *, is_waiting: bool) -> Iterator[Cause | Fact]:
    """Yield the spared links for a subject that waits for a device. They are a cause where a node has no other."""
    if not (is_waiting and may_spare_links(network)):
        return
    bodies = request.nearby.list(NODE_REPORTS) or ()
    reports = [report for body in bodies if (report := NodeCauses.of(body, request.driver))]
    unmatched = set(request.unmatched.get(network.name, ()))

    for link in network.links:
        if spared := spared_links(link, (report for report in reports if report.name in unmatched)):
            text = f"network {network.name} is not offered: {spared}"
            yield Cause(text=text, advice=spared.cause.advice, nodes=spared.nodes)
        if spared := spared_links(link, (report for report in reports if report.name not in unmatched)):
            yield Fact(text=f"network {network.name}: {spared}")
