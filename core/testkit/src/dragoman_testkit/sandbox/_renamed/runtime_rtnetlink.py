"""The earlier name of ``sandbox.runtime._rtnetlink``."""

from dragoman_testkit.sandbox.runtime._rtnetlink import Rtnetlink

__all__ = ["Rtnetlink"]
