"""Find and describe a minimal set of requests and constraints that cannot be satisfied together.

``Core`` starts with everything that the claims ask for. It drops one *part*, a request or a constraint, at a time, as
long as a trial allocation of the rest still fails. ``describe`` turns what remains into a ``Conflict``.

The name is that of an "unsatisfiable core" in constraint solving. A ``Part`` is a pair of a claim's index and the
part's index in that claim. ``RequestReasons`` is the result of checking one request or subrequest on its own: how many
devices it wants (``wanted``, None for all), how many fit, how many are ``missing``, and each device's ``findings``,
the checks that the device fails. ``Values`` looks up the attributes of the devices that fit.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from dragoman_allocator.allocation import Check, DeviceId
from dragoman_allocator.allocation.rules import RESULTS_LIMIT
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.objects import DeviceConstraint, DeviceRequest, ResourceClaim
from dragoman_allocator.phrases import joined
from dragoman_allocator.reasons import words
from dragoman_allocator.reasons.model import Conflict, ConstraintName, RequestName, RequestReasons
from dragoman_allocator.reasons.trials import Part, Trials, Verdict, reduced
from dragoman_allocator.reasons.values import Values

type Refusals = Mapping[tuple[str, str], Mapping[DeviceId, Counter[Check]]]
"""For each claim and request: the checks for which a search rejected each device, and how often."""


class Core:
    """An unsatisfiable set of requests and constraints, which ``shrink`` minimises."""

    def __init__(self, trials: Trials, claims: Sequence[ResourceClaim]) -> None:
        self._trials = trials
        self.claims = claims
        self.minimal = True
        """False if a trial was undecided, so that the set may have parts that the conflict does not need."""
        self.requests = [
            (claim_index, index) for claim_index, claim in enumerate(claims) for index in range(len(_requests(claim)))
        ]
        self.constraints = [
            (claim_index, index)
            for claim_index, claim in enumerate(claims)
            for index in range(len(_constraints(claim)))
        ]

    def shrink(self) -> None:
        """Remove what the conflict does not need. Try each request alone first, then remove parts one at a time."""
        # Try requests for capacity last. Such a request may exist only to count the devices that other requests take.
        # If it fails, it is more helpful to report that one of those other requests lacks devices.
        for part in sorted(self.requests, key=self._asks_for_capacity):
            if self._misfits(requests=[part], constraints=[]):
                self.requests = [part]
                self.constraints = []
                self.minimal = True
                return

        for part in list(self.constraints):
            rest = [other for other in self.constraints if other != part]
            if self._misfits(self.requests, rest):
                self.constraints = rest

        for part in list(self.requests):
            rest = [other for other in self.requests if other != part]
            if rest and self._misfits(rest, self.constraints):
                self.requests = rest

        # Drop the constraints that apply to none of the remaining requests.
        names = {(claim_index, _requests(self.claims[claim_index])[index].name) for claim_index, index in self.requests}
        self.constraints = [part for part in self.constraints if self._binds(part, names)]

    def kept(self) -> list[ResourceClaim]:
        """Return the claims with only the remaining requests and constraints."""
        return reduced(self.claims, self.requests, self.constraints)

    def administers(self) -> bool:
        """Return whether a remaining request asks for admin access."""
        requests = (_requests(self.claims[claim_index])[index].exactly for claim_index, index in self.requests)
        return any(request is not None and request.admin_access for request in requests)

    def _asks_for_capacity(self, part: Part) -> bool:
        claim_index, index = part
        exactly = _requests(self.claims[claim_index])[index].exactly
        return exactly is not None and exactly.capacity is not None

    def _binds(self, part: Part, names: set[tuple[int, str]]) -> bool:
        """Return whether a constraint applies to one of the requests in ``names``: (claim index, request name)."""
        claim_index, index = part
        constrained = _constraints(self.claims[claim_index])[index].requests
        if not constrained:
            return any(other_index == claim_index for other_index, _ in names)
        return any((claim_index, name.partition("/")[0]) in names for name in constrained)

    def _misfits(self, requests: Sequence[Part], constraints: Sequence[Part]) -> bool:
        """Return whether these parts certainly do not fit. An undecided trial clears ``minimal``."""
        verdict = self._trials.verdict(reduced(self.claims, requests, constraints))
        self.minimal = self.minimal and verdict is not Verdict.UNKNOWN
        return verdict is Verdict.MISFITS


def describe(core: Core, surveyed: Sequence[RequestReasons], refusals: Refusals, values: Values) -> Conflict:
    """Return the conflict that remains in ``core``, with the sentence that suits its cause.

    ``surveyed`` has the result for every request and subrequest on its own, including those that ``core`` dropped.
    The functions of ``words`` build the sentences.
    """
    names = [
        RequestName(claim=claim_name(core.claims[claim_index]), request=_requests(core.claims[claim_index])[index].name)
        for claim_index, index in core.requests
    ]
    reasons = [
        request for request in surveyed if RequestName(claim=request.claim, request=_parent(request.request)) in names
    ]
    constraints = [
        _constraint(core.claims[claim_index], index, reasons, values) for claim_index, index in core.constraints
    ]

    # The cause is a constraint if one remains. Otherwise it is a single request that fails even on its own, with each
    # of its subrequests, or else several requests that compete.
    shortfalls: tuple[RequestReasons, ...] = ()
    if constraints:
        text = words.unsatisfied(names, constraints)
    elif len(names) == 1 and all(request.missing or request.error for request in reasons):
        shortfalls = tuple(reasons)
        text = joined("; ", map(words.shortfall, shortfalls))
    else:
        # A device that is shared, or taken for admin access, may serve several requests.
        shares_devices = core.administers() or any(map(values.shareable, reasons))
        text = _cause(names, reasons, _refused(reasons, refusals), exclusive=not shares_devices)
    return Conflict(
        requests=tuple(names), constraints=tuple(constraints), minimal=core.minimal, text=text, shortfalls=shortfalls
    )


def _cause(
    names: Sequence[RequestName], reasons: Sequence[RequestReasons], refused: Mapping[Check, int], *, exclusive: bool
) -> str:
    """Say why requests do not fit together. ``exclusive`` means that each device can serve only one of them."""
    least = _least(reasons)
    of_one_claim = len({name.claim for name in names}) == 1
    if of_one_claim and least > RESULTS_LIMIT:  # more devices than a claim can hold
        return words.over_limit(names, least)

    fitting = {device.device for request in reasons for device in request.devices if not device.findings}
    # The counts can be added up only if no request has subrequests, and none asks for all devices.
    counts_add_up = len(reasons) == len(names) and all(request.wanted for request in reasons)
    wanted = sum(request.wanted or 0 for request in reasons)
    if exclusive and counts_add_up and wanted > len(fitting):
        return words.scarce(names, wanted, fitting)
    return words.clash(names, refused)


def _least(reasons: Iterable[RequestReasons]) -> int:
    """Return the fewest devices that the requests need, each with its smallest subrequest that fits on its own."""
    least: dict[tuple[str, str], int] = {}
    for request in reasons:
        if not request.missing and request.error is None:
            count = request.fits if request.wanted is None else request.wanted
            key = request.claim, _parent(request.request)
            least[key] = min(least.get(key, count), count)
    return sum(least.values())


def _refused(reasons: Iterable[RequestReasons], refusals: Refusals) -> Counter[Check]:
    """Count the devices that fit on their own, by the checks for which the search rejected them."""
    counts: Counter[Check] = Counter()
    for request in reasons:
        by_device = refusals.get((request.claim, request.request), {})
        for device in request.devices:
            if not device.findings:
                counts.update(set(by_device.get(device.device, ())))

    if len(counts) > 1:
        del counts[Check.IN_USE]  # these devices were taken by the conflict's own requests; other checks say more
    return counts


def _constraint(claim: ResourceClaim, index: int, reasons: Iterable[RequestReasons], values: Values) -> ConstraintName:
    """Describe the claim's constraint number ``index``, with the attribute's values for each request that it binds."""
    spec = _constraints(claim)[index]
    if spec.match_attribute is not None:
        kind, attribute = "matchAttribute", spec.match_attribute
    else:
        kind, attribute = "distinctAttribute", spec.distinct_attribute or ""
    values_by_request = {
        request.request: values.of(claim, request, attribute)
        for request in reasons
        if request.claim == claim_name(claim) and _applies(spec, request.request)
    }
    return ConstraintName(
        claim=claim_name(claim), index=index, kind=kind, attribute=attribute, values=values_by_request
    )


def _applies(spec: DeviceConstraint, request: str) -> bool:
    return not spec.requests or request in spec.requests or _parent(request) in spec.requests


def _parent(request: str) -> str:
    """Return the request's name from ``request`` or ``request/subrequest``."""
    return request.partition("/")[0]


def _requests(claim: ResourceClaim) -> Sequence[DeviceRequest]:
    return claim.spec.devices.requests or ()


def _constraints(claim: ResourceClaim) -> Sequence[DeviceConstraint]:
    return claim.spec.devices.constraints or ()
