"""Adds to ``dragoman explain`` that a pod's sandbox fails on the sysctl of a link which arrives later."""

from collections.abc import Iterator
from typing import Final

from dragoman_hookspecs import Cause, ExplainSubject
from dragoman_kit.json_access import object_at
from dragoman_multus._explain.events import own_events
from dragoman_multus._explain.origins import template_of
from dragoman_multus._pod import link_sysctls

_IN_DEFINITION: Final = "the definition's tuning plugin"


def explain_sysctls(request: ExplainSubject) -> Iterator[Cause]:
    """Yield a cause for each sysctl of an extra link that is still in the pod's ``securityContext``.

    Admission moves such sysctls into the claim when it converts a pod with Multus's annotation. They stay in a pod
    with a hand-written claim.
    """
    early = [entry for entry in link_sysctls.of_pod(object_at(request.subject, "spec")) if entry.is_of_extra_link]
    if not (early and request.stuck and request.claims and _sandbox_failed(request)):
        return
    place = _IN_DEFINITION if template_of(request.subject) else link_sysctls.IN_CLAIM
    for sysctl in early:
        yield Cause(
            text=f"the runtime writes its sysctl {sysctl.name} before any link of a claim exists",
            advice=f"remove it from securityContext, set it in {place}, and recreate the pod",
        )


def _sandbox_failed(request: ExplainSubject) -> bool:
    return any(event.get("reason") == "FailedCreatePodSandBox" for event in own_events(request))
