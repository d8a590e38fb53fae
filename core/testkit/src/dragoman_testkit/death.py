"""The earlier name of ``crashes``."""

from dragoman_testkit.crashes import SimulatedCrash as Died
from dragoman_testkit.crashes import crash_after as dies
from dragoman_testkit.crashes import crash_point as change
from dragoman_testkit.crashes import exempt, is_exempt

__all__ = ["Died", "change", "dies", "exempt", "is_exempt"]
