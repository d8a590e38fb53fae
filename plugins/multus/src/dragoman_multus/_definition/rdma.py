"""Translates the keys that NVIDIA's build of the rdma CNI plugin adds, such as traffic classes.

A traffic class that cannot be honoured is an error, because the pod's packets would miss the lossless queue.
"""

from dragoman_hookspecs import JsonObject
from dragoman_multus._json.go_json import Fields, shown

_PARAMETER_OF_KEY = {"tos": "tos", "tc": "trafficClass"}


def link_plugins(plugin: Fields) -> JsonObject:
    """Return the entries of ``linkPlugins``, and report what has no translation."""
    arguments = plugin.section("args").section("cni")
    check_arguments(arguments)
    classes = _traffic_classes(plugin)
    return {"rdma": classes} if classes else {}


def check_arguments(arguments: Fields) -> None:
    """Report the keys in a definition's ``args.cni`` or a pod's ``cni-args``."""
    if arguments.raw("rdmaDeviceName"):
        advice = "read its name from network-status or the device metadata"
        arguments.warn("rdmaDeviceName", f"Dragoman does not rename the RDMA device, as NVIDIA's plugin does; {advice}")
    arguments.refuse('cannot be set here; move the key beside "type": "rdma" in the definition', "rdmaQoS")


def _traffic_classes(plugin: Fields) -> dict[str, int]:
    if not isinstance(written := plugin.raw("rdmaQoS"), dict):
        if written is not None:
            plugin.error("rdmaQoS", f"must be an object with tos and tc, not {shown(written)}")
        return {}

    section, classes = plugin.section("rdmaQoS"), {}
    for key, parameter in _PARAMETER_OF_KEY.items():
        value = section.raw(key)
        is_byte = type(value) is int and 0 <= value <= 255
        if value is not None and not is_byte:
            section.error(key, f"must be a number from 0 to 255, not {shown(value)}")
        elif value:  # to NVIDIA's plugin, 0 means the node's value
            classes[parameter] = value
    return classes
