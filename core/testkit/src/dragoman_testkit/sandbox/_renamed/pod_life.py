"""The earlier name of ``sandbox.pods._worker``."""

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.pods._worker import BeforeSandbox, Pauses, PodWorker
from dragoman_testkit.sandbox.pods._worker import Components as Leaders
from dragoman_testkit.sandbox.pods._worker import no_delay as at_once

__all__ = ["BeforeSandbox", "Leaders", "Pauses", "PodLife", "at_once"]


class PodLife(PodWorker):
    """The earlier name of ``PodWorker``."""

    def __init__(self, pod: JsonObject, leaders: Leaders) -> None:
        super().__init__(pod, leaders)
