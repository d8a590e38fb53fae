"""The policy rules from single addresses in the *host view*. Most nodes have none, and AWS's have one for each pod."""

from collections.abc import Sequence

from dragoman_kit.host._view.part import Part
from dragoman_kit.netlink import Entry, Netlink
from dragoman_kit.netlink import _subscription as events
from dragoman_kit.netlink._prefilters import is_rule_from_one_address
from dragoman_kit.netlink._subscription import Event, Subscription


class SourceRules(Part):
    """The rules whose source is one address. A change of one causes a new dump."""

    _rules: list[Entry]

    def read(self, netlink: Netlink) -> Sequence[Entry]:
        """Return the rules, which the caller must not change."""
        with self._current(netlink):
            return self._rules

    def _subscribe(self) -> Subscription:
        return Subscription(events.RULES)

    def _load(self, netlink: Netlink) -> None:
        self._rules = netlink.rules(where=is_rule_from_one_address)

    def _apply(self, event: Event) -> bool:
        return not is_rule_from_one_address(event.message)
