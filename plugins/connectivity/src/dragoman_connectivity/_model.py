"""The nodes and paths of a test, and its report."""

from __future__ import annotations

import enum
import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from dragoman_connectivity._messages import Link, Result, Target

_WORKS, _FAULT, _INCOMPLETE = 0, 3, 4
PROBE_LABEL: Final = ("app.kubernetes.io/name", "dragoman-connectivity")


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """A node with its probe's link, or with the ``problem`` that kept it from being tested.

    ``parent`` is the node's link that carries the network, and ``vlan`` 0 if that is untagged or not known.
    ``is_bridge``: the parent is a bridge, which with ``lacks_uplink`` has no port out of the node.
    """

    name: str
    pod: str = ""
    link: Link | None = None
    parent: str = ""
    is_bridge: bool = False
    lacks_uplink: bool = False
    vlan: int = 0
    problem: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Path:
    """One direction between two nodes in one IP family. Without a ``destination`` it leads to a gateway."""

    source: str
    destination: str | None
    target: Target
    result: Result = Result()  # noqa: RUF009 - frozen

    @property
    def key(self) -> tuple[str, str]:
        """What identifies the path from round to round."""
        return self.source, self.target.address

    @property
    def ends(self) -> tuple[str, str]:
        """The source, and the destination or else the gateway's address."""
        return self.source, self.destination or self.target.address

    @property
    def family(self) -> str:
        """``IPv4`` or ``IPv6``."""
        return "IPv6" if ":" in self.target.address else "IPv4"

    @property
    def is_small(self) -> bool:
        """Whether small packets pass and full ones do not."""
        return self.result.largest is not None and self.result.largest < self.target.mtu

    @property
    def works(self) -> bool:
        """Whether nothing is wrong. A gateway need not answer pings."""
        if self.destination is None:
            return self.result.neighbour is True and not self.is_small
        return not self.result.failed and not self.is_small


class Cause(enum.StrEnum):
    """The kinds of fault, the gravest first."""

    CUT_OFF = "NodeCutOff"
    SPLIT = "NetworkSplit"
    DUPLICATE = "DuplicateAddress"
    GATEWAY = "GatewayDead"
    MTU = "MtuTooSmall"
    FILTER = "Filtered"
    POLICY = "DeniedByPolicy"


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """A fault. ``groups`` are the nodes that it concerns; it lies between them if there are several."""

    cause: Cause
    message: str
    advice: str
    groups: tuple[tuple[str, ...], ...]
    families: tuple[str, ...]
    largest: int | None = None
    policies: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """The outcome. ``gaps`` says what could not be tested, apart from the nodes that have a problem."""

    network: str
    namespace: str
    nodes: Sequence[Node]
    paths: Sequence[Path]
    findings: Sequence[Finding]
    gaps: Sequence[str] = ()

    @property
    def exit_code(self) -> int:
        """0 only if everything was tested and works."""
        if self.findings:
            return _FAULT
        return _INCOMPLETE if self.gaps or any(each.problem for each in self.nodes) else _WORKS


def natural(name: str) -> list[tuple[int, str]]:
    """The sort key that puts node-2 before node-10."""
    return [(int(digits or -1), text) for digits, text in re.findall(r"([0-9]+)|([^0-9]+)", name)]
