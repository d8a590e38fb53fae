"""Adds to ``dragoman explain`` which links have the source check, and to ``status`` the pods that still lack it.

The *source check* is a link plugin that lets a pod send only with its own MAC and addresses. A class *demands* it in
its parameters. A claim keeps the parameters from its allocation, so a pod that is older than that demand is unchecked.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from dragoman_hookspecs import ExplainStatus, ExplainSubject, Fact, JsonObject, Problem, merge_parameters
from dragoman_kit.claims import ReportedDevice, reported_devices
from dragoman_kit.commands.kinds import DEVICE_CLASSES, RESOURCE_CLAIMS
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.wording import some
from dragoman_policy._source_check.parameters import TYPE

_PODS_SHOWN: Final = 10


def explain_checked_links(request: ExplainSubject) -> Iterator[Fact]:
    """Yield a line for each link that the agent reports as checked, or that is older than its class's check."""
    uid = text_at(request.subject, "metadata", "uid")
    for claim in request.claims:
        for device in reported_devices(claim, request.driver):
            is_own = request.subject["kind"] != "Pod" or device.pod_uid == uid
            if is_own and TYPE in device.status.link_plugins:
                yield Fact(interface=device.interface, text=f"source check: {_effect(device)}")
            elif is_own and not _was_demanded(device) and _is_demanded_now(request, device):
                yield Fact(interface=device.interface, text="source check: none, because it was demanded only later")


def _effect(device: ReportedDevice) -> str:
    """Describe what the source check does on a checked link."""
    # ``drift`` is the agent's message about a failed repair.
    if device.drift and TYPE in (device.status.unrepaired_link_plugins or ()):
        return "demanded, but it may not be in force while the link is not repaired"

    allowed = object_at(device.parameters, "linkPlugins", TYPE)
    keys = [key for key in ("addresses", "routed", "macs") if allowed.get(key)]
    further = f", and those under {' and '.join(keys)} of {TYPE}" if keys else ""
    return (
        f"it sends only with its own MAC and addresses{further}; "
        f"a reply from another link's address is dropped if its route leads over {device.interface}"
    )


def unchecked_pods(request: ExplainStatus) -> Iterator[Problem]:
    """Yield one problem for the pods that got a device before its class demanded the check."""
    if request.is_local:
        return
    demanding = _demanding_classes(request)
    if not demanding:
        return

    pods = set[str]()
    networks = set[str]()
    for claim in request.objects.list(RESOURCE_CLAIMS) or ():
        # A DRA pool is named after its node.
        nodes = {entry["pool"] for entry in objects_at(claim, "status", "devices")}
        if request.node and request.node not in nodes:
            continue
        for device in reported_devices(claim, request.driver):
            if device.device_class in demanding and not _was_demanded(device):
                pods.update(_holders(claim))
                network = device.network_name or device.report_as
                networks.add(f"network {network}" if network else f"class {device.device_class}")

    if pods:
        yield Problem(
            reason="PodsWithoutSourceCheck",
            message=f"pod {some(sorted(pods), _PODS_SHOWN)}: the source check was added to {some(sorted(networks))} "
            "later, so such a pod can still send from any address",
            advice="recreate one such pod, and the others once it runs: a pod waits if its check cannot be enforced",
        )


def _demanding_classes(request: ExplainStatus) -> set[str]:
    classes = request.objects.list(DEVICE_CLASSES) or ()
    return {body["metadata"]["name"] for body in classes if _demands(body, request.driver)}


def _is_demanded_now(request: ExplainSubject, device: ReportedDevice) -> bool:
    classes = request.objects.list(DEVICE_CLASSES) or ()
    return any(_demands(body, request.driver) for body in classes if body["metadata"]["name"] == device.device_class)


def _demands(device_class: JsonObject, driver: str) -> bool:
    entries = objects_at(device_class, "spec", "config")
    ours = [entry for entry in entries if text_at(entry, "opaque", "driver") == driver]
    return _has_check(object_at(entry, "opaque", "parameters") for entry in ours)


def _was_demanded(device: ReportedDevice) -> bool:
    """Return whether the check was demanded at allocation. That is known also for a link that is not in its pod yet."""
    return _has_check(device.class_parameters) or _has_check(device.claim_parameters)


def _has_check(parameters: Iterable[JsonObject]) -> bool:
    return object_at(merge_parameters(parameters), "linkPlugins").get(TYPE) is not None


def _holders(claim: JsonObject) -> Iterator[str]:
    for consumer in objects_at(claim, "status", "reservedFor"):
        yield f"{claim['metadata']['namespace']}/{consumer['name']}"
