"""A released path. New code uses ``dragoman_kit.host.identity``."""

from dragoman_kit.host.identity import (
    ALIAS_PREFIX,
    alias_of,
    candidates,
    find,
    hangs_on_mac,
    identify,
    is_surely,
    matches,
    of_tag,
    require,
    tag_of,
)

__all__ = [
    "ALIAS_PREFIX",
    "alias_of",
    "candidates",
    "find",
    "hangs_on_mac",
    "identify",
    "is_surely",
    "matches",
    "of_tag",
    "require",
    "tag_of",
]
