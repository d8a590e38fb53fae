"""Sets of addresses or ports, held as ranges of integers, and their form as nftables sets. Does no I/O."""

import bisect
import hashlib
import json
import socket
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Final, NamedTuple

type Span = tuple[int, int]
"""The first and the last of some consecutive addresses or ports."""

PORT_TYPE: Final = "inet_service"
ADDRESS_TYPES: Final = {4: "ipv4_addr", 6: "ipv6_addr"}
"""The nftables types of addresses, by IP version."""


class NftSet(NamedTuple):
    """An nftables set with constant content."""

    name: str
    """Has a hash of the content. Other content gets another name, so a set never changes while rules use it."""
    elements: bytes
    """A list in JSON."""


@dataclass(frozen=True)
class Ranges:
    """A set of ports, or of addresses of one IP version."""

    type: str
    """The nftables type of its elements: ``PORT_TYPE``, or one of ``ADDRESS_TYPES``."""
    spans: tuple[Span, ...]
    """They are sorted, and neither overlap nor touch."""

    def __contains__(self, number: int) -> bool:
        index = bisect.bisect(self.spans, number, key=lambda span: span[0])
        return index > 0 and number <= self.spans[index - 1][1]

    @cached_property
    def nft_set(self) -> NftSet:
        """The same set for nftables. It is computed once, because every link that a policy selects needs it."""
        elements = [
            self._element(first) if first == last else {"range": [self._element(first), self._element(last)]}
            for first, last in self.spans
        ]
        text = json.dumps(elements).encode()
        return NftSet(f"{self.type}_{hashlib.sha256(text).hexdigest()[:20]}", text)

    def _element(self, number: int) -> int | str:
        if self.type == PORT_TYPE:
            return number
        if self.type == ADDRESS_TYPES[4]:
            return socket.inet_ntop(socket.AF_INET, number.to_bytes(4))
        return socket.inet_ntop(socket.AF_INET6, number.to_bytes(16))


def merged(spans: Iterable[Span]) -> tuple[Span, ...]:
    """Sort spans, and join those that overlap or touch. A span that ends before it begins is empty, and is dropped."""
    joined: list[Span] = []
    for first, last in sorted(span for span in spans if span[0] <= span[1]):
        if joined and first <= joined[-1][1] + 1:
            joined[-1] = (joined[-1][0], max(last, joined[-1][1]))
        else:
            joined.append((first, last))
    return tuple(joined)
