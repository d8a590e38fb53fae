"""The earlier name of ``sandbox.samples``."""

from dragoman_testkit.sandbox.samples import ANY, UPLINKS, device_class, pod, settings, template

__all__ = ["ANY", "UPLINKS", "device_class", "pod", "settings", "template"]
