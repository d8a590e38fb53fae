"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink._ebpf import Program, bpf, detach_programs, programs, restore_programs

__all__ = ["Program", "bpf", "detach_programs", "programs", "restore_programs"]
