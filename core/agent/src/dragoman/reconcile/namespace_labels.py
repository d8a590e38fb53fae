"""The step of a prepare that enforces the ``namespaceSelector`` of a claim's classes.

The Namespace is read when it is needed, and never cached. So a new namespace can be used at once, and a removed label
stops the next pod. A claim that was prepared before is not checked: a running pod keeps its links, also after a reboot.
"""

from dragoman.model.allocations.plan import UnusableClaim
from dragoman.model.allocations.records import are_prepared
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.parameters import class_entries
from dragoman.reconcile.context import EngineContext
from dragoman_kit.namespace_access import NamespaceAccess


async def check(context: EngineContext, claim: Claim) -> None:
    """Raise ``UnusableClaim`` if a class does not select the claim's namespace, or ``Unavailable``."""
    rows = context.ledger.of_claim(claim.uid)
    if claim.was_prepared(context.driver) or (are_prepared(rows) and rows[0].reserved_for == claim.reserved_for):
        return

    namespace = claim.namespace
    undecided = [
        (result.device_class, access)
        for result in claim.results_of(context.driver)
        if not (result.admin_access or _is_own_parameter(context, result.device))
        for entry in class_entries(claim.config, context.driver, result.request)
        if (access := NamespaceAccess.of(entry)) and access.needs_labels(namespace)
    ]
    if not undecided:
        return

    labels = await context.claims.namespace_labels(namespace)
    for device_class, access in undecided:
        if not access.admits(namespace, labels):
            raise UnusableClaim(
                f"namespace {namespace} may not use {device_class}, whose namespaces are: {access}; "
                "the pod starts once its namespace has those labels"
            )


def _is_own_parameter(context: EngineContext, device: str) -> bool:
    """Return whether the device's manager has a parameter ``namespaceSelector``, which is then no rule."""
    known = context.agent.advertised.find(device)
    return known is not None and "namespaceSelector" in known.kind.keys
