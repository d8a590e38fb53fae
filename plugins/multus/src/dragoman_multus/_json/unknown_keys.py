"""Decides whether a key that nothing reads is probably a mistake.

CNI plugins ignore unknown keys, so working definitions have many: comments, log settings, and leftovers of other tools.
A key is suspect only if it resembles one that is read in its place, or names something that a link has, as ``vlan``
does for macvlan. Then its author has probably asked for something that the pod does not get.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import ConfigWarning

_WORD: Final = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
"""One word of a key in camelCase, snake_case or capitals."""
_NO_EFFECT_ON_LINKS: Final = re.compile(
    r"log(ging|level|file)?|debug|verbose|comments?|description|notes?|owner|version|kubeconfig|dir|socket"
)
_ABOUT_LINKS: Final = re.compile(
    r"master|parent|link|interface|iface|ifname|device|bridge|resource|mode|type|plugin|capabilit"
    r"|vlan|trunk|mtu|mac|promisc|hairpin|isolat|spoof|trust|rate|bandwidth|sysctl|rdma|vrf"
    r"|ip|addr|subnet|cidr|netmask|prefix|range|exclude|pool|dhcp|route|gateway|gw|via|nexthop|metric|table|dns|nameserver"
)
"""The beginnings of the words that name something which a link has."""


@dataclass(frozen=True, slots=True)
class HarmlessKey(ConfigWarning):
    """A note about an ignored key, with no sign that a pod lacks anything for it."""


def is_suspect(key: str, similar: Sequence[str]) -> bool:
    """Return whether an ignored key was probably meant to change the link. ``similar`` are known keys like it."""
    words = [word.lower() for word in _WORD.findall(key)]
    if any(_NO_EFFECT_ON_LINKS.fullmatch(word) for word in words):
        return False
    return bool(similar) or any(_ABOUT_LINKS.match(word) for word in words)
