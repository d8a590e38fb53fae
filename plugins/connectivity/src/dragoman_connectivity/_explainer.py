"""Adds a line to ``dragoman explain`` for a running pod with a link.

The line says that ``explain`` has sent no packet, and suggests ``dragoman connectivity``, which does send some.
"""

import shlex
from collections.abc import Iterator

from dragoman_connectivity._definition import class_name
from dragoman_hookspecs import ExplainSubject, Fact
from dragoman_kit.claims import reported_devices


def suggest_test(request: ExplainSubject) -> Iterator[Fact]:
    """Yield the command that tests the pod's first network. It is left out in ``dragoman sandbox``, where it fails."""
    if request.subject["kind"] != "Pod" or request.stuck:
        return

    devices = (device for claim in request.claims for device in reported_devices(claim, request.driver))
    device = next((device for device in devices if device.interface and device.ips), None)
    if device and request.is_sandbox:
        yield Fact(text="no packet was sent")
    elif device:
        # ``report_as`` is the network's name. The class of a Multus definition is named after it.
        is_definition = device.device_class == class_name(device.report_as)
        kind = "network" if device.network else "deviceclass"
        network = device.report_as if is_definition else f"{kind}/{device.device_class}"
        command = shlex.join(["dragoman", "connectivity", network])
        yield Fact(text=f"no packet was sent; '{command}' tests switches, gateway and MTU")
