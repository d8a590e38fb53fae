"""Says why a limit of several devices does not fit a shared one that has room for many links."""

from collections import defaultdict
from dataclasses import replace

from dragoman_allocator.allocation import DeviceId
from dragoman_allocator.allocation.target import claim_name
from dragoman_explain._causes.brief import class_title
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Report, State
from dragoman_hookspecs import Cause

_ADVICE = "set the limit to 1; for several links on one parent, write a request for each, and {n} in podIfName"


def with_shared_devices(cluster: ClusterState, report: Report, driver: str) -> Report:
    """Add a cause for each limit that is above the number of shared devices that a node has for it."""
    if report.state is not State.STUCK:
        return report
    candidates = [
        (node.node, request)
        for node in report.nodes
        for request in node.unsatisfied_requests
        # If a device of the class fails a check, that check is the cause.
        if 0 < request.fits < (request.wanted or 0) and all(each.foreign for each in request.devices if each.findings)
    ]
    if not candidates:
        return report

    shared = _shared_devices(cluster, driver)
    own_claims = set(map(claim_name, report.claims))  # The claim for a pod's limits does not exist yet.
    nodes_by_cause: defaultdict[Cause, list[str]] = defaultdict(list)
    for node, request in candidates:
        fitting = {each.device for each in request.devices if not each.findings}
        if fitting and fitting <= shared and request.claim not in own_claims:
            has = "one shared device" if request.fits == 1 else f"{request.fits} shared devices"
            title = class_title(report, request.device_class)
            text = f"a limit of {request.wanted} asks for {request.wanted} different devices, and {title} has {has}"
            cause = Cause(text=f"{text} on a node, however many links fit on it", advice=_ADVICE)
            nodes_by_cause[cause].append(node)

    causes = (replace(cause, nodes=nodes) for cause, nodes in nodes_by_cause.items())
    return replace(report, causes=[*report.causes, *causes])


def _shared_devices(cluster: ClusterState, driver: str) -> set[DeviceId]:
    specs = (published.spec for published in cluster.slices if published.spec.driver == driver)
    return {
        (driver, spec.pool.name, device.name)
        for spec in specs
        for device in spec.devices or ()
        if device.allow_multiple_allocations
    }
