"""The earlier name of ``contract._describe``."""

from dragoman_testkit.contract._describe import DescribeTests as Describing

__all__ = ["Describing"]
