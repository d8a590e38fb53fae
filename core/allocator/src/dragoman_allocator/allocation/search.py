"""The backtracking search that chooses devices for claims, in the same order as the scheduler.

It goes depth first through the claims, their requests and each request's devices. The first complete solution wins.
Kubernetes' own allocator (*upstream*) recurses. Here the stack is an explicit list of frames, with no limit on depth:

- a ``Choice`` is one device of a request, which is replaced by the next candidate on backtracking;
- a ``_Preference`` is a request with subrequests, which are tried in order;
- a ``_ClaimEnd`` marks where the search moved on to the next claim.

One *step* corresponds to one call of upstream's recursion. A *target* is a request, or one of its subrequests.

The search has to keep these things within their limits. It takes them with a device, and gives them back on release:

- A device that is not shareable is taken as a whole. The search *marks* it with the index of the claim.
- A shareable device has capacities, such as bandwidth. ``Amounts`` say how much of each one a target's share takes.
- Devices that overlap, such as the partitions of one card, draw from *counters* of their pool. To *charge* a device is
  to subtract what it draws. Such devices may also declare *compatibility groups*, and must then have one in common.
- A claim's *constraints* demand that its devices have equal, or distinct, values of an attribute.

``device.use`` says who uses a device. ``held``, ``shared`` and ``recorded`` are about allocations that existed before
the search: one has the whole device, one has a share, one has a share that records its consumed capacity. ``marks``,
``admin_marks`` and ``attempt_shares`` are about what this search has taken.

An ``admin`` target asks for admin access, and may get devices that other claims use. From Kubernetes 1.38 on, such a
target is also ``passive``: it takes no capacity or counters, and its marks (``admin_marks``) block only its own claim.
A ``Check`` names the reason for which a device is rejected. ``Rules`` has the switches that follow from the cluster's
Kubernetes release and feature gates.
"""

import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from dragoman_allocator.allocation.capacity import Amounts
from dragoman_allocator.allocation.checks import Check
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.groups import Saved
from dragoman_allocator.allocation.pools import Pool
from dragoman_allocator.allocation.rules import RESULTS_LIMIT, Implementation, Rules
from dragoman_allocator.allocation.taints import untolerated
from dragoman_allocator.allocation.target import ClaimPlan, RequestPlan, Target
from dragoman_allocator.errors import AllocationFailed, TooManySteps
from dragoman_allocator.objects import Node
from dragoman_allocator.phrases import Phrase

_NODE_OPERATIONS = "DRAOptionalNodeOperations"
_STEPS_BETWEEN_POLLS = 2000
"""How often ``give_up`` is called: every few milliseconds, so that it is neither costly nor late."""


class _Outcome(Enum):
    """What the last step led to, which decides whether the search goes deeper or backtracks."""

    CALL = auto()
    """Go one step deeper."""
    DONE = auto()
    """Every claim has its devices."""
    FAILED = auto()
    """There is no solution below this point."""
    EXCEEDED = auto()
    """The claim would exceed its limit of devices, which choosing other devices cannot change."""


class Choice:
    """The choice of one device for a target, with the state that is needed to undo it.

    ``index`` says which of the target's devices this is: 0 for the first. ``position`` is the index of the next
    candidate device to try. ``take`` sets ``device``, ``pool`` and ``amounts`` to those of the current candidate.
    """

    __slots__ = ("_charged", "_groups", "_pushed", "_taken", "amounts", "device", "index", "pool", "position", "target")

    def __init__(self, target: Target, index: int, position: int) -> None:
        self.target = target
        self.index = index
        self.position = position
        self._charged = self._taken = False
        self._groups: Saved | None = None
        """How to restore the pool's compatibility groups on release, or None if this choice did not change them."""
        self._pushed = 0
        """How many of the target's constraints have accepted the device, and must be popped on release."""

    def take(self, device: DeviceRecord, pool: Pool, amounts: Amounts, rules: Rules) -> Check | None:
        """Run the checks that depend on other devices and take the device. Return the failed check, if any.

        A rejected device leaves nothing taken. If this raises ``AllocationFailed``, the caller must call ``release``.
        """
        self.device, self.pool, self.amounts = device, pool, amounts
        takes_whole_device = not (device.shareable or self.target.admin)
        if rules.since_1_38 and takes_whole_device and device.use.shared:
            return Check.IN_USE  # no longer shareable, but other claims still hold shares from when it was

        # ``consumes``: the device draws from counters. ``blocking``: its taints that a request must tolerate.
        failed = self._charge(rules) if device.consumes else None
        if failed is None and device.blocking and untolerated(device.blocking, self.target.tolerations):
            failed = Check.TAINT
        if failed is None and self.target.constraints and not self._constrain():
            failed = Check.CONSTRAINT
        # For a target with a count, ``Search._pick`` has checked the free capacity already.
        if failed is None and self.target.takes_all and not amounts.fit(device.use):
            failed = Check.CAPACITY_USED
        if failed is not None:
            self.release()
            return failed

        self._taken = True
        if not device.shareable:
            self._marks().append(self.target.claim)
        elif not self.target.passive:
            device.use.share(amounts.taken, sign=1)
        return None

    def release(self) -> None:
        """Give back all that ``take`` took. For a rejected device, that is what it took before the failed check."""
        if self._taken:
            self._taken = False
            if not self.device.shareable:
                self._marks().pop()
            elif not self.target.passive:
                self.device.use.share(self.amounts.taken, sign=-1)
        while self._pushed:
            self._pushed -= 1
            constraint, _ = self.target.constraints[self._pushed]
            constraint.pop()
        if self._groups is not None and self.pool.groups is not None:
            self.pool.groups.give(self._groups)
            self._groups = None
        if self._charged and self.pool.counters is not None:
            self.pool.counters.give(self.device)
            self._charged = False

    def _marks(self) -> list[int]:
        return self.device.use.admin_marks if self.target.passive else self.device.use.marks

    def _charge(self, rules: Rules) -> Check | None:
        """Check the device's compatibility groups and take its counters. Return the failed check, if any."""
        if not rules.partitionable:
            return Check.COUNTERS_OFF
        if self.target.passive:
            return None

        # A shared device consumes its counters only once, for its first share. ``rules.fixed`` means Kubernetes 1.37 or
        # later. Earlier releases overlook an existing share unless it records a consumed capacity.
        if self.device.shareable:
            use = self.device.use
            has_existing_share = use.shared if rules.fixed else use.recorded
            if use.attempt_shares or has_existing_share:
                return None

        if self.pool.groups is not None:
            self._groups = self.pool.groups.take(self.device)
            if self._groups is None:
                return Check.GROUPS
        self._charged = self.pool.counters is not None and self.pool.counters.take(self.device)
        return None if self._charged else Check.COUNTERS

    def _constrain(self) -> bool:
        """Add the device's attribute value to each constraint. Return False if it lacks one or violates one."""
        for constraint, lookup in self.target.constraints:
            value = lookup(self.device)
            if value is None or not constraint.push(value):
                return False
            self._pushed += 1
        return True


@dataclass(frozen=True, slots=True)
class Solution:
    """What the search found for one claim: the chosen target of every request, and the devices in their order."""

    targets: list[Target]
    choices: list[Choice]


class _Preference:
    """A stack frame for a request with subrequests. ``index`` is the subrequest that is being tried."""

    __slots__ = ("all_exceeded", "index", "plan")

    def __init__(self, plan: RequestPlan) -> None:
        self.plan = plan
        self.index = 0
        self.all_exceeded = True
        """Whether every subrequest so far failed only because the claim would have too many devices."""


class _ClaimEnd:
    """A stack frame that marks where the search went on to the next claim."""

    __slots__ = ()


class Search:
    """One search for devices on one node, for the claims in ``plans``.

    It raises ``TooManySteps`` after ``limit`` steps, or when ``give_up``, which it calls now and then, returns True.
    """

    def __init__(
        self,
        node: Node,
        plans: Sequence[ClaimPlan],
        rules: Rules,
        *,
        limit: int | None = None,
        give_up: Callable[[], bool] | None = None,
    ) -> None:
        self.steps = 0
        self._limit = sys.maxsize if limit is None else limit
        self._give_up = give_up
        self._next_poll = self._limit if give_up is None else 0
        """The step at which ``_check_limits`` runs next."""
        self._plans = plans
        self._rules = rules
        self._permute = rules.stable
        """Whether the search for each device starts at the first candidate again, and so tries every order.

        Upstream has three implementations, named stable, incubating and experimental. Only the stable one does this.
        """
        can_skip = rules.node_operations and _NODE_OPERATIONS in (node.status.declared_features or ())
        self._refuse_skips = rules.implementation is Implementation.EXPERIMENTAL and not can_skip
        """Whether to reject devices with ``skipNodeOperations``, because the cluster or node lacks that feature."""

        self._stack: list[Choice | _Preference | _ClaimEnd] = []
        self._device_counts = [0] * len(plans)
        """How many devices each claim has so far."""
        self._go_to(claim=0, request=0)

    def run(self) -> list[Solution] | None:
        """Return the choices for each claim, or None if there is no solution.

        All devices are released again afterwards. Raises ``AllocationFailed`` or ``TooManySteps``.
        """
        try:
            return self._solutions() if self._solve() else None
        finally:
            for frame in reversed(self._stack):
                if isinstance(frame, Choice):
                    frame.release()

    def _solve(self) -> bool:
        outcome = _Outcome.CALL
        while outcome is not _Outcome.DONE:
            if outcome is _Outcome.CALL:
                if self.steps >= self._next_poll:
                    self._check_limits()
                self.steps += 1
                outcome = self._enter()
            elif self._stack:
                outcome = self._go_back(outcome)
            else:
                return False
        return True

    def _check_limits(self) -> None:
        if self.steps >= self._limit or (self._give_up is not None and self._give_up()):
            raise TooManySteps(self.steps)
        self._next_poll = min(self._limit, self.steps + _STEPS_BETWEEN_POLLS)

    def _go_to(self, claim: int, request: int, target: Target | None = None, index: int = 0, start: int = 0) -> None:
        """Set where the next step begins: at the target's device number ``index``, with candidates from ``start``."""
        self._claim = claim
        self._request = request
        self._target = target
        self._index = index
        self._start = start

    def _enter(self) -> _Outcome:
        """Take one step forward from the current position."""
        if self._claim == len(self._plans):
            return _Outcome.DONE

        requests = self._plans[self._claim].requests
        if self._request == len(requests):
            self._stack.append(_ClaimEnd())
            self._go_to(self._claim + 1, request=0)
            return _Outcome.CALL

        plan = requests[self._request]
        if self._target is None and plan.prioritized:
            self._stack.append(_Preference(plan))
            self._target = plan.targets[0]
            return _Outcome.CALL
        return self._enter_target(self._target or plan.targets[0])

    def _enter_target(self, target: Target) -> _Outcome:
        """Begin to choose the target's next device, or go on to the next request if the target has enough."""
        if target.takes_all and not target.all_devices:
            return _Outcome.FAILED
        if self._index >= target.needed:
            self._go_to(self._claim, self._request + 1)
            return _Outcome.CALL
        still_needed = target.needed - self._index
        if self._device_counts[self._claim] + still_needed > RESULTS_LIMIT:
            return _Outcome.EXCEEDED

        choice = Choice(target, self._index, self._start)
        self._stack.append(choice)
        return self._advance(choice)

    def _advance(self, choice: Choice) -> _Outcome:
        """Take the next candidate for the choice on top of the stack. If there is none, pop the choice."""
        target = choice.target
        found = self._pick_all(choice) if target.takes_all else self._pick(choice)
        if not found:
            self._stack.pop()
            return _Outcome.FAILED

        self._device_counts[target.claim] += 1
        next_start = 0 if self._permute else choice.position
        self._go_to(target.claim, target.request, target, choice.index + 1, next_start)
        return _Outcome.CALL

    def _go_back(self, outcome: _Outcome) -> _Outcome:
        """Backtrack by one frame: try its next alternative, or pop it and pass the failure on."""
        frame = self._stack[-1]
        if isinstance(frame, Choice):
            frame.release()
            self._device_counts[frame.target.claim] -= 1
            if outcome is _Outcome.FAILED and not frame.target.takes_all:
                return self._advance(frame)
        elif isinstance(frame, _Preference):
            return self._next_preference(frame, outcome)
        else:
            # This claim failed or exceeded its device limit. Either way, the previous claim tries other devices.
            outcome = _Outcome.FAILED
        self._stack.pop()
        return outcome

    def _next_preference(self, frame: _Preference, outcome: _Outcome) -> _Outcome:
        """Move on to a request's next subrequest, or fail if that was the last."""
        frame.all_exceeded = frame.all_exceeded and outcome is _Outcome.EXCEEDED
        frame.index += 1
        if frame.index == len(frame.plan.targets):
            self._stack.pop()
            return _Outcome.EXCEEDED if frame.all_exceeded else _Outcome.FAILED

        target = frame.plan.targets[frame.index]
        self._go_to(target.claim, target.request, target)
        return _Outcome.CALL

    def _pick(self, choice: Choice) -> bool:
        """Take the next candidate that passes all checks, and return whether there was one. This is the hot loop.

        The candidates, ``selection.members``, are the node's devices that match the target. That list is built lazily:
        ``extend`` appends one more, or returns False at the end. A device that is in use at that moment is appended
        unexamined, without amounts. ``settle`` examines it later, and replaces it with None if it does not match.
        """
        target = choice.target
        selection = target.selection
        assert selection is not None
        members = selection.members
        position = choice.position
        admin = target.admin

        while position < len(members) or selection.extend(target):
            member = members[position]
            position += 1
            if member is None:
                continue
            device, pool, amounts = member
            use = device.use

            # Is the whole device taken? For admin access, only a use by the target's own claim counts.
            # This is ``target.blocked(use)``, inlined to save a call, because most devices are rejected here.
            taken = (target.claim in use.marks) if admin else (use.held or use.marks)
            if taken or target.claim in use.admin_marks:
                if target.observer is not None:
                    target.report(device.id, Check.IN_USE)
                continue

            # A candidate has no amounts yet if it was in use when it was listed. It is examined only now.
            amounts = amounts or selection.settle(position - 1, target)
            if amounts is None:
                continue

            failed: Check | None
            if not amounts.fit(use):
                # Either others use too much of the capacity, or the device would be too small even without them.
                failed = Check.CAPACITY_USED if amounts.fit_alone() else Check.CAPACITY_UNFIT
            elif device.skips and self._refuse_skips:
                failed = Check.NODE_OPERATIONS
            else:
                failed = choice.take(device, pool, amounts, self._rules)
                if failed is None:
                    choice.position = position
                    return True

            if target.observer is not None:
                target.report(device.id, failed)
        return False

    def _pick_all(self, choice: Choice) -> bool:
        """Take the next device of a request for all devices, which has no alternatives. Return whether it passes."""
        target = choice.target
        device, pool, amounts = target.all_devices[choice.index]
        if target.blocked(device.use):
            failed: Check | None = Check.IN_USE
        elif device.skips and self._refuse_skips:
            failed = Check.NODE_OPERATIONS
        else:
            failed = choice.take(device, pool, amounts, self._rules)
        if failed is None:
            return True

        target.report(device.id, failed)
        # As upstream does, treat a violated constraint as an error here, and not as a reason to backtrack.
        if failed is Check.CONSTRAINT:
            text = Phrase("cannot add device ", device.path, " because a claim constraint would not be satisfied")
            raise AllocationFailed(text, *target.where)
        return False

    def _solutions(self) -> list[Solution]:
        """Read each claim's solution off the stack of a successful search."""
        # Each request starts with its first target. A ``_Preference`` frame replaces that with the chosen subrequest.
        solutions = [
            Solution(targets=[plan.targets[0] for plan in claim.requests], choices=[]) for claim in self._plans
        ]
        for frame in self._stack:
            if isinstance(frame, Choice):
                solutions[frame.target.claim].choices.append(frame)
            elif isinstance(frame, _Preference):
                target = frame.plan.targets[frame.index]
                solutions[target.claim].targets[target.request] = target
        return solutions
