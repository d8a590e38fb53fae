"""Builds nftables rules and their expressions in the JSON format of ``nft --json``. Does no I/O.

nft gives a meaning to many strings, such as ``@x``, ``x*`` and ``sctp``. So never pass text that a user has chosen.
"""

import hashlib
import json
from collections.abc import Sequence
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject

ACCEPT: Final[JsonObject] = {"accept": None}
DROP: Final[JsonObject] = {"drop": None}

# Numbers, because nft looks names up in /etc/protocols, which a small image lacks.
PROTOCOLS: Final = {"ICMP": 1, "IGMP": 2, "TCP": 6, "UDP": 17, "ICMPv6": 58, "SCTP": 132}


class NftRule(NamedTuple):
    """An nftables rule."""

    comment: str
    """A label and a digest of ``expressions``. The rule is recognised by this in a listing of the table."""
    expressions: Sequence[JsonObject]

    @property
    def label(self) -> str:
        """The comment without the digest."""
        return self.comment.rpartition(" #")[0]


def rule(label: str, *expressions: JsonObject) -> NftRule:
    """Return a rule whose comment is ``label`` and the digest of its expressions."""
    return NftRule(f"{label} #{digest(expressions)}", expressions)


def digest(value: object) -> str:
    """Return a hash of a JSON value, as 20 hexadecimal digits."""
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()[:20]


def match(left: JsonObject, right: object, operator: str = "==") -> JsonObject:
    """Return a statement that compares two expressions."""
    return {"match": {"op": operator, "left": left, "right": right}}


def meta(key: str) -> JsonObject:
    """Return the expression for a packet's metadata, such as ``l4proto``."""
    return {"meta": {"key": key}}


def header(protocol: str, name: str) -> JsonObject:
    """Return the expression for a field of one of the packet's headers."""
    return {"payload": {"protocol": protocol, "field": name}}
