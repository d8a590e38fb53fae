"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink import NLM_F_CREATE, NLM_F_EXCL, NLM_F_REPLACE, Rtnl
from dragoman_kit.netlink._rtnl import NLM_F_DUMP_INTR, DumpInterrupted

__all__ = ["NLM_F_CREATE", "NLM_F_DUMP_INTR", "NLM_F_EXCL", "NLM_F_REPLACE", "DumpInterrupted", "Rtnl"]
