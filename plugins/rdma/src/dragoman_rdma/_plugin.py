"""The hooks of the RDMA link plugin.

They set the traffic class of a link's RDMA device while the link is in a pod, and restore it afterwards. They also tell
containers which RDMA devices they have, and export those devices' counters.

The *traffic class* is the QoS marking of a device's RoCE packets. It has two settings, ``trafficClass`` and ``tos``.
A link's *plan* has their values ``before`` the pod, and the ``obstacles`` to setting them. *Leftovers* are stored notes
of those values, by which they are restored even if a link's detach could not do it. In *exclusive mode*, the kernel's
RDMA devices belong to one network namespace each, and move into the pod with their link.
"""

from collections.abc import Sequence

import msgspec

from dragoman_hookspecs import (
    AdmitDevice,
    AttachLink,
    Attachment,
    CheckLink,
    Context,
    DescribeClaim,
    DetachLink,
    DeviceDescription,
    DeviceError,
    Fault,
    HeldDevice,
    InvalidConfig,
    JsonObject,
    Link,
    SweepLinks,
    VerifyLinks,
    hookimpl,
)
from dragoman_kit.hardware import TrafficClasses, rdma
from dragoman_kit.netlink import step
from dragoman_rdma import _plan, _workload
from dragoman_rdma._leftovers import Leftovers
from dragoman_rdma._parameters import TYPE, RdmaSettings
from dragoman_rdma._plan import Plan
lazy from dragoman_rdma._counters import Scrape

_NOT_SET = "cannot set the RDMA traffic class"


class Rdma:
    """The RDMA link plugin. It looks up RDMA devices by their hardware each time, because their names change."""

    def __init__(self, context: Context, settings: RdmaSettings) -> None:
        self._context = context
        self._sys = context.host.sys
        self._classes = TrafficClasses(self._sys)
        self._leftovers = Leftovers(context, self._classes)
        if settings.counters:
            context.device_metrics(self._metrics)

    @hookimpl
    def check_link(self, request: CheckLink) -> InvalidConfig | None:
        """Refuse a traffic class for an RDMA device that the pod shares."""
        if not (request.parameters.classes and request.allocation.parameters.enables("parent_rdma")):
            return None
        message = "would change the parent's RDMA device for all who share it; set the class on the node, or use a VF"
        return InvalidConfig(Fault(f"linkPlugins.{TYPE}.{key}", message) for key in request.parameters.classes)

    @hookimpl
    def admit_device(self, request: AdmitDevice) -> None:
        """Refuse a traffic class for a device without a link, because the plugin's steps run only for links."""
        prepared = request.record.prepared
        if request.parameters.classes and prepared and not isinstance(prepared.target, Link):
            raise DeviceError(
                f"{_NOT_SET}: device {request.record.allocation.device.name} has no link; select devices with a link, "
                "or remove the traffic class; then recreate the pod"
            )

    @hookimpl
    def describe_claim(self, request: DescribeClaim) -> Sequence[DeviceDescription]:
        """Return what tells the containers their RDMA devices and GID indexes (which select a source address)."""
        with step("read the claim's RDMA devices"):
            return _workload.describe(self._sys, request.devices)

    @hookimpl
    def plan_link(self, request: AttachLink) -> JsonObject:
        """Record the traffic class that the device has on the host, and refuse a new link that would lack its own."""
        [device] = self._own_devices([request.link])
        with step(f"read the traffic class of RDMA device {device}"):
            plan = _plan.create(self._classes, device, request.link.parameters)
            if device:
                # Values that an earlier pod left on the device are not the host's, so prefer the noted originals.
                plan = Plan(plan.before | self._leftovers.unrestored(request.link, device), plan.obstacles)

        if plan.obstacles:
            if request.is_new:
                raise DeviceError(f"{_NOT_SET}: {plan.why_not_set}")
            pod = request.link.pod
            self._context.logger.warning("%s of pod %s/%s: %s", _NOT_SET, pod.namespace, pod.name, plan.why_not_set)
        stored: JsonObject = msgspec.json.decode(msgspec.json.encode(plan))
        return stored

    @hookimpl
    def before_attach(self, request: AttachLink) -> None:
        """Set the traffic class."""
        link = request.link
        [device] = self._own_devices([link])
        if device:
            with step(f"record the traffic class of RDMA device {device}"):
                self._leftovers.record(link, device)
            self._write(device, Plan.of(link).wanted(link.parameters))

    # The same runs again after the move into the pod, because in exclusive mode the move resets tos. trafficClass
    # cannot be reached from the host by then, so it has to be set before the move.
    after_attach = before_attach

    @hookimpl
    def after_detach(self, request: DetachLink) -> None:
        """Restore the traffic class."""
        link = request.link
        [device] = self._own_devices([link])
        before = Plan.of(link).before if device else {}
        if device and before:
            if not rdma.RdmaMover(self._sys).is_on_host(device):
                raise DeviceError(f"RDMA device {device} is not back on the host yet")
            self._write(device, before)
            with step(f"forget the traffic class of RDMA device {device}"):
                self._leftovers.forget(link)

    @hookimpl
    def verify_links(self, request: VerifyLinks) -> list[str]:
        """Report a traffic class that has changed. The manager reports a device that is gone."""
        devices = zip(request.links, self._own_devices(request.links), strict=True)
        return [self._difference(link, device) if device else "" for link, device in devices]

    @hookimpl
    def sweep_links(self, request: SweepLinks) -> None:
        """Restore the traffic classes that ended links have left."""
        with step("restore the traffic classes that ended pods have left"):
            self._leftovers.sweep(request.links)

    def _own_devices(self, links: Sequence[Attachment]) -> list[str | None]:
        """Return the name of each link's RDMA device, or None if the link has none or shares it with others."""
        accesses = rdma.access_of(self._sys, (link.record for link in links))
        return [None if access.shared else min(access.names, default=None) for access in accesses]

    def _write(self, device: str, values: dict[str, int]) -> None:
        for key, value in values.items():
            with step(f"set {key} of RDMA device {device}"):
                self._classes.write(device, key, value)

    def _difference(self, link: Attachment, device: str) -> str:
        """Return how the device's traffic class differs from the link's parameters, or ""."""
        requested = link.parameters.classes
        for key in sorted(requested.keys() & Plan.of(link).before.keys()):
            try:
                if self._classes.read(device, key) not in (None, requested[key]):
                    return f"{key} of RDMA device {device} is no longer {requested[key]}"
            except OSError as error:
                return f"{key} of RDMA device {device} cannot be read: {error}"
        return ""

    def _metrics(self, devices: Sequence[HeldDevice]) -> str:
        return Scrape(self._sys, devices).text()
