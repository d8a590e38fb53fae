"""The exceptions of the CEL package: an expression does not compile, or its evaluation ends in an error."""

from dragoman_allocator.errors import AllocatorError, InvalidInput


class CompileError(InvalidInput):
    """The expression is rejected before any device is evaluated. The message names the position in the expression."""


class RefusedError(CompileError):
    """Kubernetes accepts the expression, but this library does not support it.

    The table in README.md of this package says what and why.
    """


class ProgramError(CompileError):
    """The expression compiles, but evaluating its constants fails. Kubernetes calls that an internal error.

    The text begins with "program instantiation failed".
    """


class EvaluationError(AllocatorError):
    """The expression has no value for this device, for instance because an attribute is missing."""


class NoSuchKey(EvaluationError):
    """A map, such as the attributes of a domain, lacks a key."""


class Aborted(EvaluationError):
    """The evaluation was aborted: it cost too much, its values were too large, or Kubernetes has an internal error."""


class Abort(Exception):
    """The internal form of ``Aborted``. It is no ``EvaluationError``, so ``&&``, ``||`` and macros cannot ignore it."""


class BudgetExceeded(Abort):
    """The evaluation cost more than its limit."""

    def __init__(self) -> None:
        super().__init__("operation cancelled: actual cost limit exceeded")


def no_such_overload(function: str = "") -> EvaluationError:
    """Return the error for an operator or function that is not defined for the types of its arguments."""
    return EvaluationError(f"no such overload: {function}" if function else "no such overload")
