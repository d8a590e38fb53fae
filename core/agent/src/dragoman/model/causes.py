"""Machine-readable facts that accompany a problem's message, such as its reason and the links that it concerns.

They travel from a plugin or a check to the agent's status and the NodeReport, so that commands such as
``dragoman explain`` need not parse the message. A *cause* is the ``Problem`` with which a plugin reports such facts.
"""

from collections.abc import Sequence

from dragoman_hookspecs import Device, Inventory, Problem
from dragoman_kit._problems import NO_FACTS, OptionalFacts
from dragoman_kit.redaction import redact_text
from dragoman_kit.reports import Facts, ReportedProblem

_MAX_NAMES, _MAX_NAME, _MAX_TEXT = 16, 128, 512
_MAX_PODS = 256


def facts_of(cause: Problem, secrets: Sequence[str] = ()) -> Facts:
    """Return the facts of a cause, bounded and without secrets. This is the only conversion of a plugin's record."""
    return Facts(
        reason=cause.reason,
        links=tuple(link[:_MAX_NAME] for link in cause.links[:_MAX_NAMES]),
        entries=tuple(entry[:_MAX_NAME] for entry in cause.entries[:_MAX_NAMES]),
        pod_uids=tuple(uid[:_MAX_NAME] for uid in cause.pod_uids[:_MAX_PODS]),
        addresses=tuple(address[:_MAX_NAME] for address in cause.addresses[:_MAX_NAMES]),
        evidence=redact_text(cause.evidence, secrets)[:_MAX_TEXT],
        advice=redact_text(cause.advice, secrets)[:_MAX_TEXT],
    )


def note_on_cut(cause: Problem) -> str:
    """Return a remark for the cause's message if ``facts_of`` has had to shorten one of its lists, or ""."""
    lists = (
        (cause.links, _MAX_NAMES, "links"),
        (cause.entries, _MAX_NAMES, "entries"),
        (cause.pod_uids, _MAX_PODS, "pods"),
        (cause.addresses, _MAX_NAMES, "addresses"),
    )
    cut = [f"{limit} of its {len(names)} {noun}" for names, limit, noun in lists if len(names) > limit]
    return f" (explain shows this for only {' and '.join(cut)})" if cut else ""


def devices_not_offered(message: str, facts: OptionalFacts = NO_FACTS) -> ReportedProblem:
    """Return the problem that something is configured, but cannot be offered."""
    advice = "check the node's links with ip link, or correct the network's definition or deviceManagerConfigs"
    if facts and facts.advice:
        advice = facts.advice
    return ReportedProblem(reason="DevicesNotOffered", message=message, advice=advice, facts=facts)


def current_cause(device: Device) -> Problem | None:
    """Return the cause of an unhealthy device, if it still matches the text ``device.unhealthy``.

    A subclass of a manager may replace that text and leave the cause, which is then out of date.
    """
    return device.cause if device.cause and device.cause.message == device.unhealthy else None


def text_only_warnings(listing: Inventory) -> tuple[str, ...]:
    """Return the warnings in a manager's list of devices that are only text, without a cause."""
    explained = {cause.message for cause in listing.causes}
    return tuple(warning for warning in listing.warnings if warning not in explained)


def warnings_of(listing: Inventory) -> list[ReportedProblem]:
    """Return all of a manager's warnings."""
    with_facts = [devices_not_offered(cause.message + note_on_cut(cause), facts_of(cause)) for cause in listing.causes]
    return [*with_facts, *map(devices_not_offered, text_only_warnings(listing))]
