"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod import FALLBACK_METRIC
from dragoman_kit.pod._routing import (
    CLUSTER_LINK,
    DEMOTION,
    LOCK,
    MAIN_TABLE,
    add_route,
    add_rule,
    add_rule_entry,
    join_vrf,
    remove_rules,
    undo,
)

__all__ = [
    "CLUSTER_LINK",
    "DEMOTION",
    "FALLBACK_METRIC",
    "LOCK",
    "MAIN_TABLE",
    "add_route",
    "add_rule",
    "add_rule_entry",
    "join_vrf",
    "remove_rules",
    "undo",
]
