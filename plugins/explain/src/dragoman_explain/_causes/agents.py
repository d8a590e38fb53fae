"""Finds the causes that lie with Dragoman's agents: they were stopped for an uninstall, or are still attaching.

Until a pod's devices are attached, its containers need a CDI device that does not exist yet, the *guard*.

A *subject* is the pod, claim or template that ``dragoman explain`` was asked about. In its report, ``blocked`` lists
what stops it, and ``allocated_claims`` what it has. ``request.unmatched`` names its classes that match no device.
"""

import shlex
from collections.abc import Iterator
from dataclasses import replace

from dragoman_allocator.cel.reads import Selection
from dragoman_explain._model.report import Report
from dragoman_explain._waiting.start_failures import NodeFailure
from dragoman_hookspecs import Cause, DragomanError, ExplainSubject, JsonObject
from dragoman_kit.commands.kinds import DAEMON_SETS, DEVICE_CLASSES


def with_agents(report: Report, request: ExplainSubject) -> Report:
    """Add such a cause to a stuck subject. Stopped agents replace the other causes, which would blame the nodes."""
    if not request.stuck:
        return report
    if stopped := next(_stopped_agents(report, request), None):
        return replace(report, causes=[stopped])
    if report.causes or not _only_guarded(report, request.driver):
        return report

    guard = Cause(
        text="containers are held back until the agent has attached the pod's devices; the kubelet calls that "
        '"unresolvable CDI devices"',
        advice="wait: on a busy node this passes by itself. If it lasts for more than a minute, see the pod's "
        "DeviceNotAttached event and dragoman status --cluster",
    )
    return replace(report, causes=[guard])


def _only_guarded(report: Report, driver: str) -> bool:
    """Return whether the runtime lacks only the driver's guards, and nothing else has failed."""
    for reason in report.blocked:
        devices = reason.missing_cdi_devices if isinstance(reason, NodeFailure) else []
        if not devices or not all(device.startswith(f"{driver}/guard=") for device in devices):
            return False
    return bool(report.blocked)


def _stopped_agents(report: Report, request: ExplainSubject) -> Iterator[Cause]:
    try:
        daemon_sets = request.objects.list(DAEMON_SETS) if _needs_agents(report, request) else ()
    except DragomanError:
        return  # the answer is useful without this

    for body in daemon_sets or ():
        if _is_stopped(body, request.driver):
            namespace, name = body["metadata"]["namespace"], body["metadata"]["name"]
            options = shlex.join(["--namespace", namespace, "--daemonset", name])
            yield Cause(
                text=f"the agents of DaemonSet {namespace}/{name} were stopped for an uninstall",
                advice="finish it with helm uninstall or by deleting the manifests, or undo it with: "
                f"dragoman uninstall cluster --undo {options}",
            )


def _needs_agents(report: Report, request: ExplainSubject) -> bool:
    """Return whether the subject has a device of the driver, or finds none of a class that names the driver."""
    for allocated in report.allocated_claims:
        if any(result.driver == request.driver for result in allocated.allocation.devices.results or ()):
            return True

    classes = request.objects.list(DEVICE_CLASSES) if request.unmatched else ()
    unmatched = [class_ for class_ in classes or () if class_["metadata"]["name"] in request.unmatched]
    return any(_selects_driver(class_, request.driver) for class_ in unmatched)


def _selects_driver(device_class: JsonObject, driver: str) -> bool:
    selectors = (device_class.get("spec") or {}).get("selectors") or ()
    expressions = ((selector.get("cel") or {}).get("expression") or "" for selector in selectors)
    return Selection(expressions, driver).names_driver


def _is_stopped(daemon_set: JsonObject, driver: str) -> bool:
    """Return whether these are the driver's agents, and ``dragoman uninstall`` has left its annotation on them."""
    match daemon_set.get("spec"):
        case {
            "template": {
                "metadata": {"annotations": {"dragoman.dev/spec-before-uninstall": _}},
                "spec": {"containers": [{"env": list(variables)}]},
            }
        }:
            return {"name": "DRAGOMAN_DRIVER_NAME", "value": driver} in variables
    return False
