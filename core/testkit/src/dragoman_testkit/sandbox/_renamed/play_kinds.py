"""The earlier name of ``sandbox.command._kinds``."""

from dragoman_testkit.sandbox.command._kinds import KINDS, by_name, of_object
from dragoman_testkit.sandbox.command._kinds import RequestFailed as NotThere

__all__ = ["KINDS", "NotThere", "by_name", "of_object"]
