"""Finds the classes that have changed since a claim was allocated.

The scheduler copies a class's parameters into the allocation, and the node reads only that copy. So a correction of the
class reaches a pod only with a new allocation. To learn whether a change is such a correction, the agent's rules check
the claim twice: with the copy, and with the class as it is now.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from dragoman_allocator.decode import to_json
from dragoman_allocator.objects import DeviceResult, ResourceClaim
from dragoman_allocator.reasons.survey import parts
from dragoman_explain._causes.brief import class_title
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Report, State
from dragoman_explain._waiting.parameter_check import managers_by_request
from dragoman_explain._waiting.start_failures import NodeFailure
from dragoman_hookspecs import Cause, CheckParameters, JsonObject, merge_parameters, select_parameters

_RESTRICTIONS = ("locked", "allowed", "namespaces", "namespaceSelector")
"""Parameters that only decide whether a claim may be prepared. Once it is prepared, a change of them has no effect."""


def with_changed_classes(cluster: ClusterState, report: Report, check: CheckParameters, driver: str) -> Report:
    """Add a cause for each class that has changed since a stuck subject was allocated.

    If the change removes the error for which the node refuses the claim, it becomes the main cause.
    """
    if report.state is not State.STUCK:
        return report

    corrections, other_changes = [], []
    for claim in report.claims:
        for name, keys in _changed_classes(cluster, claim, driver):
            change = f"{class_title(report, name)} has changed since the device was allocated ({', '.join(keys)})"
            if _is_refusal_lifted(cluster, report, claim, check, driver):
                text = f"{change}, and the node still applies the old parameters"
                corrections.append(Cause(text=text, advice=f"{_reallocate(claim)}: only then does the change apply"))
            else:
                advice = f"{_reallocate(claim)}: until then the node retries the old parameters"
                other_changes.append(Cause(text=change, advice=f"if that change is the fix, {advice}"))

    report = replace(report, causes=[*report.causes, *dict.fromkeys([*corrections, *other_changes])])
    if corrections and not report.main_cause:
        return replace(report, text=f"stuck because {corrections[0].text}", main_cause=corrections[0])
    return report


def _reallocate(claim: ResourceClaim) -> str:
    """Return how the claim gets a new allocation."""
    if len(claim.status.reserved_for or ()) > 1:
        return f"delete all pods that share claim {claim.metadata.name}, and then recreate them"
    return "recreate the pod"


def _is_prepared(claim: ResourceClaim, driver: str) -> bool:
    return any(device.driver == driver for device in claim.status.devices or ())


def _is_refusal_lifted(
    cluster: ClusterState, report: Report, claim: ResourceClaim, check: CheckParameters, driver: str
) -> bool:
    """Return whether the node refuses the claim for an error that a new allocation would not have."""
    if claim.status.allocation is None or _is_prepared(claim, driver):
        return False

    managers = managers_by_request(cluster, claim.status.allocation)
    # Check twice. Without its status, the claim is checked with the parameters of the classes as they are now.
    allocated = to_json(claim)
    classes = [to_json(device_class) for device_class in cluster.classes]
    old_errors = check(allocated, classes, driver=driver, managers=managers).errors
    if not old_errors:
        return False
    new_errors = check(allocated | {"status": {}}, classes, driver=driver, managers=managers).errors
    if new_errors:
        return False

    # The node may have other plugins than this command, so its own verdict counts where it has given one.
    failures = [reason for reason in report.blocked if isinstance(reason, NodeFailure)]
    messages = [error.message for error in old_errors]
    return not failures or any(failure.quotes_any(messages) for failure in failures)


def _changed_classes(cluster: ClusterState, claim: ResourceClaim, driver: str) -> Iterator[tuple[str, list[str]]]:
    """Yield the name of each changed class of the claim, with the parameter keys that differ."""
    if claim.status.allocation is None:
        return

    requests = dict(part for whole in claim.spec.devices.requests or () for part in parts(whole))
    configs = to_json(claim.status.allocation.devices).get("config") or ()
    for result in claim.status.allocation.devices.results or ():
        if result.driver == driver and result.request in requests:
            name = requests[result.request].device_class_name
            if keys := changed_parameters(cluster, name, configs, result, is_prepared=_is_prepared(claim, driver)):
                yield name, keys


def changed_parameters(
    cluster: ClusterState,
    device_class: str,
    allocated: Sequence[JsonObject],
    result: DeviceResult,
    *,
    is_prepared: bool = True,
    mtu: int = 0,
) -> list[str]:
    """Return the keys in which the class now differs from the ``allocated`` configuration.

    ``mtu`` is that of the running link, or 0. A class that has merely pinned this value does not differ.
    """
    class_ = next((candidate for candidate in cluster.classes if candidate.metadata.name == device_class), None)
    if class_ is None:
        return []

    current = [{"source": "FromClass", **to_json(entry)} for entry in class_.spec.config or ()]
    old, new = _class_parameters(allocated, result), _class_parameters(current, result)
    if old is None or new is None:
        return []
    if mtu and "mtu" in new:
        old = {"mtu": mtu} | old
    ignored = _RESTRICTIONS if is_prepared else ()
    return sorted(key for key in {*old, *new}.difference(ignored) if old.get(key) != new.get(key))


def _class_parameters(config: Sequence[JsonObject], result: DeviceResult) -> JsonObject | None:
    """Return the class's merged parameters, or None if they are malformed, as they can be in a file."""
    try:
        layers, _ = select_parameters(config, result.driver, result.request)
    except KeyError:
        return None
    return merge_parameters(layers) if all(isinstance(layer, dict) for layer in layers) else None
