"""Checks that the objects generated from a Multus definition fit the API server's limits, which CNI lacks.

The errors name the definition's keys, so that its author sees what to change.
"""

import json
from collections.abc import Iterator
from typing import Final

from dragoman_hookspecs import Fault, JsonObject
from dragoman_multus._definition import generated
from dragoman_multus._definition.network import Network

_MAX_EXCLUSIONS: Final = 256
_MAX_POOL_ROUTES: Final = 32
_MAX_PARAMETER_BYTES: Final = 10 * 1024


def of_network(network: Network, ipam_path: str) -> Iterator[Fault]:
    """Yield what does not fit into the network's class or pool."""
    if message := too_large(generated.class_config(network)):
        yield Fault("spec.config", message)
    if (pool := generated.pool(network)) is None:
        return

    for pool_range in pool["spec"]["ranges"]:
        if (count := len(pool_range.get("exclude", ()))) > _MAX_EXCLUSIONS:
            cause = f"has {count} exclusions in {pool_range['cidr']}, counting routers and static addresses"
            yield Fault(ipam_path, f"{cause}; the limit is {_MAX_EXCLUSIONS}, so exclude fewer and wider subnets")
    if (count := len(pool["spec"].get("routes", ()))) > _MAX_POOL_ROUTES:
        cause = f"has {count} routes whose gateway depends on the range"
        yield Fault(f"{ipam_path}.routes", f"{cause}; the limit is {_MAX_POOL_ROUTES}, so combine them")


def too_large(parameters: JsonObject) -> str:
    """Return why the parameters do not fit into a class or claim, or ""."""
    if (size := _size(parameters)) <= _MAX_PARAMETER_BYTES:
        return ""
    largest = max(parameters, key=lambda key: _size(parameters[key]))
    return f"gives {size} bytes of parameters, and Kubernetes accepts {_MAX_PARAMETER_BYTES}; most are in {largest}"


def _size(value: object) -> int:
    """Return the size as JSON. Go writes each of ``<``, ``>`` and ``&`` as an escape, which is five bytes longer."""
    text = json.dumps(value, separators=(",", ":"))
    escapes = sum(text.count(character) for character in "<>&")
    return len(text) + 5 * escapes
