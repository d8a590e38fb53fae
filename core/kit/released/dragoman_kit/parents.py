"""A released path. New code uses ``dragoman_kit.host.parents``."""

from dragoman_kit.host.parents import (
    Choice,
    Chosen,
    DefaultRoute,
    Resolution,
    Resolver,
    below,
    check_choices,
    choice_faults,
    find,
    label,
    locality,
    stable_name,
)

__all__ = [
    "Choice",
    "Chosen",
    "DefaultRoute",
    "Resolution",
    "Resolver",
    "below",
    "check_choices",
    "choice_faults",
    "find",
    "label",
    "locality",
    "stable_name",
]
