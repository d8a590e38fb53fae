"""Structs for the objects that an administrator writes: DeviceClass and DeviceTaintRule."""

from dragoman_allocator.objects.claims import ClaimConfig, DeviceSelector
from dragoman_allocator.objects.meta import Metadata, Struct
from dragoman_allocator.objects.slices import DeviceTaint


class ClassSpec(Struct):
    """The ``spec`` of a class."""

    selectors: list[DeviceSelector] | None = None
    config: list[ClaimConfig] | None = None
    extended_resource_name: str | None = None


class DeviceClass(Struct):
    """A DeviceClass: selectors and configuration that requests refer to by name."""

    metadata: Metadata = Metadata()
    spec: ClassSpec = ClassSpec()


class TaintSelector(Struct):
    """The devices that a rule taints (``spec.deviceSelector``): those that match every field that is set."""

    driver: str | None = None
    pool: str | None = None
    device: str | None = None


class TaintRuleSpec(Struct):
    """The ``spec`` of a rule. Without a selector it taints nothing; up to 1.37.0 it tainted every device."""

    device_selector: TaintSelector | None = None
    taint: DeviceTaint = DeviceTaint()


class DeviceTaintRule(Struct):
    """A taint put on devices by an administrator."""

    metadata: Metadata = Metadata()
    spec: TaintRuleSpec = TaintRuleSpec()
