"""``Explainer``, the entry point that allocates claims on a node or explains why they do not fit.

If the allocator's search fails, the explainer goes through these steps:

1. ``Survey`` checks every device for every request on its own. Each check that a device fails is a *finding*.
2. ``faults`` lists the node's unusable pools.
3. ``Core``, as in "unsatisfiable core", narrows the claims down to a *conflict*: a minimal set of requests and
   constraints that does not fit. No part of it can be left out, but a smaller set may exist.
4. One more search for the conflict records the *refusals*: the checks for which the search rejects each device.
5. ``Remedies``, if asked for, tries single changes that would make the claims fit, such as releasing another claim.

The last three steps run *trials*: further searches with changed claims, which share a budget of search steps.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import Final

from dragoman_allocator.allocation import Allocator, Check, DeviceId
from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.allocation.view import NodeView
from dragoman_allocator.errors import AllocationFailed, FailedOnNode, TooManySteps
from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, Node, ResourceClaim, ResourceSlice
from dragoman_allocator.reasons.conflict import Core, Refusals, describe
from dragoman_allocator.reasons.facts import Facts
from dragoman_allocator.reasons.model import Conflict, DeviceReasons, NodeReasons, Remedy, RequestReasons
from dragoman_allocator.reasons.pools import faults
from dragoman_allocator.reasons.remedies import Remedies
from dragoman_allocator.reasons.survey import Survey
from dragoman_allocator.reasons.trials import Trials
from dragoman_allocator.reasons.values import Values

SEARCH_STEPS: Final = 1_000_000
"""The main search's step limit. By then the scheduler would have timed out (DRASchedulerFilterTimeout, 10 s)."""
TRIAL_STEPS: Final = 10_000
"""The step limit of one trial search, for a conflict or a remedy."""
ALL_TRIALS: Final = 100_000
"""The step limit of all trial searches on one node together."""


class Explainer:
    """Explains an allocator's results. Pass the objects that the allocator was built from. Not thread-safe.

    ``nearest`` is how many of the devices that do not fit are listed per request, starting with those that fail the
    fewest checks. None lists all.
    """

    def __init__(
        self,
        allocator: Allocator,
        slices: Sequence[ResourceSlice],
        taint_rules: Sequence[DeviceTaintRule],
        claims: Iterable[ResourceClaim],
        features: Features,
        *,
        nearest: int | None = None,
    ) -> None:
        """``claims`` must include the allocated claims. Raises ``InvalidInput`` for an invalid quantity."""
        claims = list(claims)
        self._allocator = allocator
        self._facts = Facts(slices, taint_rules, claims, Rules.of(features))
        self._allocated = {claim_name(claim): claim for claim in claims if claim.status.allocation is not None}
        self._nearest = nearest

    def assume(self, claim: ResourceClaim) -> None:
        """Learn of a claim that has been allocated since. Call ``Allocator.assume`` for it too."""
        self._facts.add([claim])
        self._allocated[claim_name(claim)] = claim

    def explain(
        self,
        claims: Sequence[ResourceClaim],
        node: Node,
        *,
        steps: int | None = SEARCH_STEPS,
        give_up: Callable[[], bool] | None = None,
        remedies: bool = False,
    ) -> NodeReasons:
        """Allocate the claims together on the node, or explain why they do not fit.

        ``steps`` limits the search; None means no limit. ``give_up`` is as for ``Allocator.allocate``. With
        ``remedies``, single changes that might make them fit are tried. Raises ``InvalidInput`` for an invalid
        quantity.
        """
        reasons = NodeReasons(node=node.metadata.name)
        try:
            outcome = self._allocator.allocate(claims, node, steps_limit=steps, give_up=give_up)
        except TooManySteps as given_up:
            reasons = replace(reasons, undecided=True, steps=given_up.steps)
            return self._with_findings(reasons, claims, node)
        except FailedOnNode as failure:  # an error that rules out only this node
            reasons = replace(reasons, error=failure.reason.phrase(), failure=failure.reason)
            return self._with_conflict(reasons, claims, node, remedies=remedies)
        except AllocationFailed as failure:  # an error that aborts scheduling on every node
            reasons = replace(reasons, error=failure.reason.phrase(), failure=failure.reason, everywhere=True)
            return self._with_findings(reasons, claims, node)

        reasons = replace(reasons, results=outcome.results, steps=outcome.steps)
        if reasons.results is not None:
            return reasons
        return self._with_conflict(reasons, claims, node, remedies=remedies)

    def _with_findings(self, reasons: NodeReasons, claims: Sequence[ResourceClaim], node: Node) -> NodeReasons:
        """Add the findings for every request and device, and the unusable pools."""
        requests = Survey(self._allocator, self._facts, node, self._nearest).of(claims)
        view = self._view(node)
        pools = faults(self._facts, node, view.pools) if view is not None else []
        return replace(reasons, requests=requests, pools=pools)

    def _with_conflict(
        self, reasons: NodeReasons, claims: Sequence[ResourceClaim], node: Node, *, remedies: bool
    ) -> NodeReasons:
        """Explain claims that certainly do not fit: add the findings, the conflict and, if asked for, remedies."""
        reasons = self._with_findings(reasons, claims, node)

        trials = Trials(self._allocator, node, limit=TRIAL_STEPS, total=ALL_TRIALS)
        core = Core(trials, claims)
        core.shrink()

        refusals = self._refusals(core, trials)
        requests = [_refused(request, refusals) for request in reasons.requests]
        values = Values(self._allocator.library, self._view(node))  # looks up the attributes that constraints compare
        conflict = describe(core, requests, refusals, values) if core.requests else None
        reasons = replace(reasons, requests=requests, conflict=conflict)
        return replace(reasons, remedies=self._remedies(trials, claims, requests, conflict)) if remedies else reasons

    def _remedies(
        self,
        trials: Trials,
        claims: Sequence[ResourceClaim],
        requests: Sequence[RequestReasons],
        conflict: Conflict | None,
    ) -> Sequence[Remedy]:
        return Remedies(self._allocator, trials, claims, self._allocated).found(requests, conflict)

    def _refusals(self, core: Core, trials: Trials) -> Refusals:
        """Search once more for the conflict's requests, and record why each device is rejected."""
        kept = core.kept()
        # By claim and request, and then by device: how often each check has refused the device.
        refusals: defaultdict[tuple[str, str], defaultdict[DeviceId, Counter[Check]]]
        refusals = defaultdict(lambda: defaultdict(Counter))

        def observe(claim: int, request: str, device: DeviceId, check: Check) -> None:
            refusals[claim_name(kept[claim]), request][device][check] += 1

        trials.verdict(kept, observe)  # Only the calls of ``observe`` matter, not the verdict.
        return refusals

    def _view(self, node: Node) -> NodeView | None:
        """Return the node's pools and devices, which planning for no claims gathers."""
        try:
            view, _ = self._allocator.plan([], node)
        except AllocationFailed:
            return None  # a slice's node selector is invalid, which has already been reported as the error
        return view


def _refused(request: RequestReasons, refusals: Refusals) -> RequestReasons:
    """Return the request with the search's refusals added to those of its devices that fit on their own."""
    by_device = refusals.get((request.claim, request.request), {})
    return replace(
        request, devices=[_refused_device(device, by_device.get(device.device, {})) for device in request.devices]
    )


def _refused_device(device: DeviceReasons, checks: Iterable[Check]) -> DeviceReasons:
    if device.findings:
        return device
    in_schedulers_order = sorted(checks, key=list(Check).index)
    return replace(device, refused=tuple(in_schedulers_order))
