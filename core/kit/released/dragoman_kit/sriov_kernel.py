"""A released path. New code uses ``dragoman_kit.hardware``."""

from dragoman_kit.hardware import LinuxKernel, SriovKernel

__all__ = ["LinuxKernel", "SriovKernel"]
