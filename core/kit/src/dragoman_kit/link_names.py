"""Chooses the names of a pod's links when several have the same ``podIfName``.

The links of one request count up: three named ``net1`` become ``net1``, ``net2`` and ``net3``. A name with ``{n}``
takes the lowest number that is free in the pod.
"""

import itertools
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

__all__ = ["NUMBER", "ONE_LINK_ANNOTATION", "may_become", "resolve", "series", "split_vlan_link"]

NUMBER = "{n}"
"""In a name: the lowest number from 1 that gives a name which the pod does not have yet."""
ONE_LINK_ANNOTATION = "network.dragoman.dev/one-link-per-pod"
"""On a Network's class, for commands: the containers of a pod that have its limit share one link."""


def split_vlan_link(link: str) -> tuple[str, int]:
    """Return the trunk and the VLAN that a name such as ``bond0.100`` stands for, or else the name and 0."""
    named = re.fullmatch(r"([^:]+)\.([1-9][0-9]{0,3})", link)  # a PCI address has colons
    return (named[1], int(named[2])) if named else (link, 0)


def series(name: str, count: int) -> list[str]:
    """Return the names of the ``count`` links of one request. They count up from the number that ends the name, or 1.

    A single link keeps the name, and a name with ``{n}`` is left to ``resolve``.
    """
    if count == 1 or NUMBER in name:
        return [name] * count

    stem = name.rstrip("0123456789")
    first = name.removeprefix(stem) or "1"
    width = len(first)  # leading zeros stay: net01, net02
    return [f"{stem}{int(first) + offset:0{width}}" for offset in range(count)]


def resolve(links: Sequence[tuple[str, str]], taken: Iterable[str]) -> list[str]:
    """Return the final name of each link. ``links`` has a pair of request and ``podIfName`` for each.

    ``taken`` has the names of the pod's other links.
    """
    # First number the links of each request.
    series_by_link = {}
    for (request, name), count in Counter(links).items():
        series_by_link[request, name] = iter(series(name, count))
    names = [next(series_by_link[link]) for link in links]

    # Then fill in each ``{n}``.
    used = {*taken, *names}
    for index, name in enumerate(names):
        if NUMBER in name:
            names[index] = next(candidate for candidate in _numbered(name) if candidate not in used)
            used.add(names[index])
    return names


def may_become(pattern: str, name: str) -> bool:
    """Return whether ``resolve`` can turn a name with ``{n}`` into this one."""
    if NUMBER not in pattern:
        return False
    fixed_parts = map(re.escape, pattern.split(NUMBER))
    return bool(re.fullmatch("[1-9][0-9]*".join(fixed_parts), name))


def _numbered(pattern: str) -> Iterator[str]:
    return (pattern.replace(NUMBER, str(number)) for number in itertools.count(1))
