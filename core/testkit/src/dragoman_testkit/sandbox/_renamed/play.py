"""The earlier name of ``sandbox.command._serve``."""

from dragoman_testkit.sandbox.command._kinds import KINDS
from dragoman_testkit.sandbox.command._kinds import RequestFailed as NotThere
from dragoman_testkit.sandbox.command._requests import Requests
from dragoman_testkit.sandbox.command._serve import keep, read_settings

__all__ = ["KINDS", "NotThere", "Requests", "keep", "read_settings"]
