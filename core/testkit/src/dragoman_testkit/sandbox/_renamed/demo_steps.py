"""The earlier name of ``sandbox.demo._steps``."""

from dragoman_testkit.sandbox.demo._steps import attach, describe, end, publish, refuse, share

__all__ = ["attach", "describe", "end", "publish", "refuse", "share"]
