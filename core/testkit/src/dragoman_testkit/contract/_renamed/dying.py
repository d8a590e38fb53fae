"""The earlier name of ``contract._crashes``."""

from dragoman_testkit.contract._crashes import CrashTests as Dying

__all__ = ["Dying"]
