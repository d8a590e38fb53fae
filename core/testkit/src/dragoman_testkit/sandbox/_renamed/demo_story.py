"""The earlier name of ``sandbox.demo._story``."""

from dragoman_testkit.sandbox.demo._story import CheckFailed as Differs
from dragoman_testkit.sandbox.demo._story import Story

__all__ = ["Differs", "Story"]
