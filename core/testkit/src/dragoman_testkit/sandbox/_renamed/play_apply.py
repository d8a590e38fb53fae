"""The earlier name of ``sandbox.command._apply``."""

from dragoman_testkit.sandbox.command._apply import Applier as Applying

__all__ = ["Applying"]
