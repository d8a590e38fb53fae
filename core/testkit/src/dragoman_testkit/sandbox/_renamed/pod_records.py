"""The earlier name of ``sandbox.pods._status``."""

from dragoman_testkit.sandbox.pods._status import IDLE, command, pod_spec
from dragoman_testkit.sandbox.pods._status import PodStatusWriter as PodRecords

__all__ = ["IDLE", "PodRecords", "command", "pod_spec"]
