"""Sets of addresses or ports. Pure."""

from __future__ import annotations

import bisect
import hashlib
import json
import socket
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Final, NamedTuple

Span = tuple[int, int]
"""The first and the last of some consecutive addresses or ports."""

PORT_TYPE: Final = "inet_service"
ADDRESS_TYPES: Final = {4: "ipv4_addr", 6: "ipv6_addr"}


class NftSet(NamedTuple):
    """It is named after its content, so it never changes while rules use it. ``elements`` is a list in JSON."""

    name: str
    elements: bytes


@dataclass(frozen=True)
class Ranges:
    """``type`` is that of an nftables set. ``spans`` are sorted, and neither overlap nor touch."""

    type: str
    spans: tuple[Span, ...]

    def __contains__(self, number: int) -> bool:
        index = bisect.bisect(self.spans, number, key=lambda span: span[0])
        return index > 0 and number <= self.spans[index - 1][1]

    @cached_property
    def nft_set(self) -> NftSet:
        """Computed once, because every link that a policy selects needs it."""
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
    """Return the same numbers as few sorted spans. A span that ends before it begins is empty."""
    found: list[Span] = []
    for first, last in sorted(each for each in spans if each[0] <= each[1]):
        if found and first <= found[-1][1] + 1:
            found[-1] = (found[-1][0], max(last, found[-1][1]))
        else:
            found.append((first, last))
    return tuple(found)
