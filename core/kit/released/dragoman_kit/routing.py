"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod import FALLBACK_METRIC
from dragoman_kit.pod._routing.entries import LOCK, add_rule_entry
from dragoman_kit.pod._routing.numbers import CLUSTER_LINK, DEMOTION, MAIN_TABLE
from dragoman_kit.pod._routing.routes import add_route
from dragoman_kit.pod._routing.written import add_rule, join_vrf, remove_rules, undo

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
