"""Shows which policies hold back new pods on Networks, for ``dragoman explain`` and ``dragoman config diff``.

``Policy.holds_back`` has the rule, which the nodes apply.
"""

from collections.abc import Iterator, Sequence
from functools import partial

from dragoman_hookspecs import Cause, Consequence, ExplainSubject, ObjectKind, ObjectReader, PreviewChange
from dragoman_kit.claims import reported_devices
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at
from dragoman_policy import _bypass, _findings
from dragoman_policy._classes import read_class
from dragoman_policy._commands.new_pods import limited_classes, requested_classes
from dragoman_policy._names import KIND, is_definition, is_network_object, network_object, short_name
from dragoman_policy._policy import Policy, read_policy


def may_exist(objects: ObjectReader, driver: str, network: str) -> bool:
    """Return False only for a network that is known to be missing."""
    served = _served(objects, driver)
    if network in (served or ()):
        return True
    if is_definition(network):
        names = _names(objects, kinds.NETWORK_DEFINITIONS, network.partition("/")[0])
        return names is None or short_name(network) in names
    # A user who may not list Networks still sees the classes of the valid ones.
    return served is None or short_name(network) in (_names(objects, kinds.NETWORKS, "") or ())


@once_per_reader
def _served(objects: ObjectReader, driver: str) -> set[str] | None:
    """Return the networks that the classes provide, or None if those are unknown."""
    classes = objects.list(kinds.DEVICE_CLASSES)
    return None if classes is None else {network for body in classes for network in read_class(body, driver)}


@once_per_reader
def _names(objects: ObjectReader, kind: ObjectKind, namespace: str) -> set[str] | None:
    bodies = objects.list(kind, namespace)
    return None if bodies is None else {body["metadata"]["name"] for body in bodies}


def explain_held_pod(request: ExplainSubject, policies: Sequence[Policy]) -> Iterator[Cause]:
    """Yield a cause for each policy that holds back a pod that has not started."""
    labels = object_at(request.subject, "metadata", "labels")
    selecting = [policy for policy in policies if policy.selector.matches(labels)]
    if not selecting or _bypass.is_migration_target(labels):
        return

    served = _served(request.objects, request.driver) or ()
    if any(network_object(name) in served for name in _unprepared_classes(request)):
        for policy in selecting:
            if policy.holds_back(partial(may_exist, request.objects, request.driver)):
                yield Cause(text=_findings.held_pod(policy), advice=_findings.release_advice(policy))


def _unprepared_classes(request: ExplainSubject) -> Iterator[str]:
    if not request.claims:
        yield from limited_classes(request.subject)
    for claim in request.claims:
        if not reported_devices(claim, request.driver):
            yield from (name for _, name in requested_classes(object_at(claim, "spec", "devices")))


def preview(request: PreviewChange) -> Iterator[Consequence]:
    """Yield the policies that would begin to hold back pods, as after the deletion of their Network."""
    if not (holding := _holding(request.objects_after, request.driver)):
        return
    for key in sorted(holding.keys() - _holding(request.objects_before, request.driver).keys()):
        policy = holding[key]
        yield Consequence(
            text=f"new pods that {KIND} {key} selects could not start on any Network: {_findings.why_held(policy)}; "
            f"{_findings.release_advice(policy)}"
        )


def _holding(objects: ObjectReader, driver: str) -> dict[str, Policy]:
    """Return the policies that hold back pods, by key. Without a Network there are no such pods."""
    if not any(map(is_network_object, _served(objects, driver) or ())):
        return {}
    policies = map(read_policy, objects.list(kinds.NETWORK_POLICIES) or ())
    return {policy.key: policy for policy in policies if policy.holds_back(partial(may_exist, objects, driver))}
