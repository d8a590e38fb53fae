"""The earlier name of ``sandbox.command._admission``."""

from dragoman_testkit.sandbox.command._admission import as_stored
from dragoman_testkit.sandbox.command._admission import describe as named
from dragoman_testkit.sandbox.command._admission import errors as faults

__all__ = ["as_stored", "faults", "named"]
