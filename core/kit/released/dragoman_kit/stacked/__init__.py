"""A released path. New code uses ``dragoman_kit.managers``."""

from dragoman_kit.managers import NamedParent, Parent, StackedManager, StackedParameters, check_distinct

__all__ = ["NamedParent", "Parent", "StackedManager", "StackedParameters", "check_distinct"]
