"""The earlier name of ``sandbox.demo._run``."""

from dragoman_testkit.sandbox.demo._run import STEPS, Step, run

__all__ = ["STEPS", "Step", "run"]
