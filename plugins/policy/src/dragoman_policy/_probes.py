"""Finds out what the kernel lacks by loading rules into an empty network namespace.

The kernel's configuration is often unreadable, and does not show whether a module can be loaded. nftables does not say
what it misses either, so each probe adds one thing to what has already worked.
"""

import contextlib
import os
from collections.abc import Iterator

from dragoman_hookspecs import JsonObject, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import step
from dragoman_policy._nftables import Nftables, Unsupported


@contextlib.contextmanager
def empty_namespace() -> Iterator[Netns]:
    """Yield a new network namespace that ends with the ``with`` block. Raises ``DeviceError``."""
    with step("try the kernel's features in a new network namespace"):
        handle = netns.fresh()
        try:
            yield netns.identify(f"/proc/self/fd/{handle}")
        finally:
            os.close(handle)


def accepts(nftables: Nftables, family: str, *expressions: JsonObject) -> bool:
    """Return whether the kernel takes a base chain of that family, with this rule. Raises ``DeviceError``."""
    place = {"family": family, "table": "probe"}
    hook = {"hook": "ingress", "dev": "lo"} if family == "netdev" else {"hook": "input"}
    objects: list[JsonObject] = [
        {"table": {"family": family, "name": "probe"}},
        {"chain": {**place, **hook, "name": "probe", "type": "filter", "prio": 0}},
    ]
    objects += ({"counter": {**place, "name": part["counter"]}} for part in expressions if "counter" in part)
    if expressions:
        objects.append({"rule": {**place, "chain": "probe", "expr": expressions}})

    with empty_namespace() as namespace:
        try:
            nftables.run(namespace, [{"add": object_} for object_ in objects])
        except Unsupported:
            return False
    return True


def lacks(option: str) -> str:
    """Return the clause that every message about a missing kernel option has."""
    return f"this node's kernel lacks CONFIG_{option}"
