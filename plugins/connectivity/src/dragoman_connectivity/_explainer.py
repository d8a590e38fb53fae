"""Adds to ``dragoman explain`` what it cannot know about a running pod, and how to find out."""

from __future__ import annotations

from collections.abc import Iterator

from dragoman_connectivity._definition import class_name
from dragoman_hookspecs import ExplainSubject, Fact
from dragoman_kit.claims import reported_devices


def suggest_test(request: ExplainSubject) -> Iterator[Fact]:
    """Yield the command that tests the pod's first network, unless it would refuse to run."""
    if request.subject["kind"] != "Pod" or request.stuck:
        return
    devices = (each for claim in request.claims for each in reported_devices(claim, request.driver))
    device = next((each for each in devices if each.interface and each.ips), None)
    if device and request.is_sandbox:
        yield Fact(text="no packet was sent")
    elif device:
        is_definition = device.device_class == class_name(device.report_as)
        network = device.report_as if is_definition else f"deviceclass/{device.device_class}"
        yield Fact(text=f"no packet was sent; 'dragoman connectivity {network}' tests switches, gateway and MTU")
