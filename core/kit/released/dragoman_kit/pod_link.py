"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod._pod_link import PodLink

__all__ = ["PodLink"]
