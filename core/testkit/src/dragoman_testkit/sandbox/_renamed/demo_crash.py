"""The earlier name of ``sandbox.demo._crash``."""

from dragoman_testkit.sandbox.demo._crash import crash

__all__ = ["crash"]
