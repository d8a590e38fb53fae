"""Words the advice in a refusal: how to change the chart value ``multus.rules`` so that a definition is allowed.

A namespace's *rule* has lists of what its Multus definitions may use, such as parents and VLANs.
"""

import json
import shlex
from collections.abc import Mapping, Sequence
from typing import Final

from dragoman_hookspecs import JsonObject, json_key
from dragoman_kit import schema
from dragoman_multus._controller.settings import MultusSettings, NamespaceRule

_MAX_OPTION: Final = 600
"""The most characters of an option in the advice. A status or an event is cut at 1,000, and starts with the cause."""


def rule_option(settings: MultusSettings, namespace: str, additions: Mapping[str, Sequence[int | str]]) -> str:
    """Return the argument of ``--set-json`` that extends a rule. The keys of ``additions`` are the rule's fields.

    The argument has the whole rule, because a rule with only the added keys would replace the rule that applies now:
    the built-in one, or that for ``*``.
    """
    rule = extended_rule(settings, namespace, additions)
    return shlex.quote(f"multus.rules.{namespace}={json.dumps(rule, separators=(',', ':'))}")


def extended_rule(settings: MultusSettings, namespace: str, additions: Mapping[str, Sequence[int | str]]) -> JsonObject:
    """Return the chart value of the rule that applies to a namespace, with these additions."""
    rule = settings.rule(namespace) or NamespaceRule()
    extended = {}
    for field, entries in additions.items():
        extended[json_key(field)] = list(dict.fromkeys([*getattr(rule, field), *entries]))
    return {**schema.encode(rule), **extended}


def how_to_allow(settings: MultusSettings, namespace: str, additions: Mapping[str, Sequence[int | str]]) -> str:
    """Return advice to extend the namespace's rule, short enough for an event."""
    option = rule_option(settings, namespace, additions)
    if len(option) <= _MAX_OPTION:
        return f"to allow that, set the whole rule as a chart value: --set-json {option}"
    value, keys = f"multus.rules.{namespace}", " and ".join(map(json_key, additions))
    return f"to allow that, set the chart value {value} to the whole rule that applies now, and extend its {keys}"


def how_to_share(settings: MultusSettings, owner: str, user: str) -> str:
    """Return advice to let namespace ``user`` use the networks of the namespace ``owner``."""
    # The advice goes to ``user``, who must not see the rule that the administrator wrote for ``owner``.
    if owner in settings.rules:
        return f"to allow that, add {user} to the list in the chart value multus.rules.{owner}.usableBy"
    return how_to_allow(settings, owner, {"usable_by": [user]})
