"""What ``dragoman explain`` and ``status`` show about annotations and definitions.

An explainer gets the subject, such as a pod, with access to the cluster's objects. It yields a ``Cause`` for each thing
that is wrong, and a ``Fact`` for what is only worth knowing. Each module here covers one kind of question.

A *converted* pod is one whose networks annotation the chart's admission policy has replaced with a claim.
"""

from dragoman_hookspecs import RegisterExplainers
from dragoman_multus._explain.ineffective import explain_annotation
from dragoman_multus._explain.offers import explain_offers
from dragoman_multus._explain.origins import explain_origins
from dragoman_multus._explain.refusals import explain_refusal
from dragoman_multus._explain.routes import explain_refused_gateways, explain_routes
from dragoman_multus._explain.status import explain_status
from dragoman_multus._explain.sysctls import explain_sysctls
from dragoman_multus._explain.unconverted import explain_unconverted
from dragoman_multus._explain.warnings import ConflictExplainer, explain_events


def register(request: RegisterExplainers) -> None:
    """Add the explainers, the most important causes first."""
    for explainer in (explain_origins, explain_refusal, explain_offers, explain_annotation, explain_routes):
        request.add(explainer)
    request.add(explain_refused_gateways)
    request.add(explain_sysctls)
    request.add(explain_events)
    request.add(ConflictExplainer())
    request.add_status(explain_status)
    request.add_status(explain_unconverted)
