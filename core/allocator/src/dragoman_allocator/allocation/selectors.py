"""Evaluate the CEL selectors of classes and requests on devices.

Each expression is compiled on first use, and its result is cached per device for the lifetime of the allocator.
"""

from collections.abc import Sequence

import msgspec

from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.cel import CompileError, Environment, EvaluationError, Program
from dragoman_allocator.cel.errors import NoSuchKey
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import Device
from dragoman_allocator.phrases import Phrase

_MISSING_KEY_HINT = (
    ". consider using CEL optional chaining (.? followed by orValue())"
    " or guarding the check with has() for optional fields"
)


type Expressions = tuple[str | None, ...]
"""Expressions of selectors in their order; None for one of a kind that this library does not know."""


class SelectorFailed(AllocatorError):
    """A selector does not compile or fails on a device; the text begins with ``selector #i``."""

    def __init__(self, text: str, *, of_class: bool) -> None:
        """``of_class`` is true if the selector belongs to the class, and false if it belongs to the request."""
        super().__init__(text)
        self.text = text
        self.of_class = of_class


class Selector:
    """One CEL expression, with a cache of whether each device matches it."""

    __slots__ = ("_environment", "_hide_sharing", "_program", "expression", "verdicts")

    def __init__(self, expression: str, environment: Environment, *, hide_sharing: bool) -> None:
        """With ``hide_sharing``, the expression sees ``device.allowMultipleAllocations`` as false on every device.

        That is how the oldest of Kubernetes' three allocators behaves.
        """
        self.expression = expression
        self.verdicts: dict[DeviceRecord, bool] = {}
        self._environment = environment
        self._hide_sharing = hide_sharing
        self._program: Program | None = None

    def matches(self, device: DeviceRecord) -> bool:
        """Return the verdict, cached per device. Raises ``CompileError`` or ``EvaluationError``."""
        verdict = self.verdicts.get(device)
        if verdict is None:
            if self._program is None:
                self._program = self._environment.compile(self.expression)
            driver = device.id[0]
            verdict = self._program.evaluate(driver, self._view(device.spec))
            self.verdicts[device] = verdict
        return verdict

    def _view(self, device: Device) -> Device:
        if self._hide_sharing and device.allow_multiple_allocations:
            return msgspec.structs.replace(device, allow_multiple_allocations=None)
        return device


class Chain:
    """The selectors that a device must pass for a request, in order: those of the class, then those of the request."""

    def __init__(self, of_class: Sequence[Selector | None], of_request: Sequence[Selector | None]) -> None:
        self._steps = [(True, index, selector) for index, selector in enumerate(of_class)]
        self._steps += [(False, index, selector) for index, selector in enumerate(of_request)]
        """For each selector: whether it is the class's, its index in the class or request, and the selector itself."""

    def first_false(self, device: DeviceRecord) -> tuple[bool, int] | None:
        """Return the first selector that rejects the device: whether it is the class's, and its index.

        None if all match. Raises ``SelectorFailed``.
        """
        for of_class, index, selector in self._steps:
            if selector is None:
                text = f"selector #{index}: CEL expression empty (unsupported selector type?)"
                raise SelectorFailed(text, of_class=of_class)
            try:
                if not selector.matches(device):
                    return of_class, index
            except CompileError as problem:
                raise SelectorFailed(f"selector #{index}: CEL compile error: {problem}", of_class=of_class) from problem
            except EvaluationError as problem:
                hint = _MISSING_KEY_HINT if isinstance(problem, NoSuchKey) else ""
                text = Phrase(f"selector #{index} on device ", device.path, f": CEL runtime error: {problem}{hint}")
                raise SelectorFailed(text, of_class=of_class) from problem
        return None


class SelectorCache:
    """A cache of an allocator's selectors and chains, by their expressions."""

    def __init__(self, environment: Environment, *, hide_sharing: bool) -> None:
        self._environment = environment
        self._hide_sharing = hide_sharing
        self._selectors: dict[str, Selector] = {}
        self._chains: dict[tuple[Expressions, Expressions], Chain] = {}

    def chain(self, of_class: Expressions, of_request: Expressions) -> Chain:
        """Return the chain of these expressions; nothing is compiled yet."""
        key = (of_class, of_request)
        chain = self._chains.get(key)
        if chain is None:
            chain = self._chains[key] = Chain(
                [self._get(expression) for expression in of_class], [self._get(expression) for expression in of_request]
            )
        return chain

    def _get(self, expression: str | None) -> Selector | None:
        if expression is None:
            return None
        selector = self._selectors.get(expression)
        if selector is None:
            selector = Selector(expression, self._environment, hide_sharing=self._hide_sharing)
            self._selectors[expression] = selector
        return selector
