"""Lists the policies of one Network, for ``dragoman explain network``."""

from collections.abc import Iterator

from dragoman_hookspecs import ExplainNetwork, JsonObject, Section
from dragoman_kit.commands.kinds import NETWORK_POLICIES
from dragoman_kit.labels import LabelSelector
from dragoman_policy._names import covers, networks_of
from dragoman_policy._policy import Direction, Policy, read_policy


def policies_of_network(request: ExplainNetwork) -> Iterator[Section]:
    """Yield the section ``policies``."""
    if (bodies := request.objects.list(NETWORK_POLICIES)) is None:
        yield Section(key="policies", summary="unknown; you may not list multi-networkpolicies, or the files have none")
        return

    names = networks_of(request.network["metadata"]["name"], "", is_of_network=True)
    own = (each for each in map(read_policy, bodies) if each.has_malformed_network or covers(each.networks, names))
    rows = [_row(policy) for policy in sorted(own, key=lambda policy: policy.key)]
    summary = (
        f"{len(rows)}; dragoman policy check tests a connection" if rows else "none, so no policy limits its traffic"
    )
    yield Section(key="policies", summary=summary, rows=rows)


def _row(policy: Policy) -> JsonObject:
    row = {"namespace": policy.namespace, "policy": policy.name, "pods": _selected(policy.selector)}
    for direction, key in ((Direction.INGRESS, "incoming"), (Direction.EGRESS, "outgoing")):
        rules = policy.rules.get(direction)
        row[key] = "" if rules is None else f"allowed by {len(rules)} of its rules" if rules else "denied"
    return row | {"mistake": str(policy.faults[0]) if policy.faults else ""}


def _selected(selector: LabelSelector) -> str:
    terms = [f"{key}={value}" for key, value in selector.match_labels.items()]
    terms += (f"{each.key} {each.operator} {'|'.join(each.values)}".rstrip() for each in selector.match_expressions)
    return ",".join(terms) or "all"
