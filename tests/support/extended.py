"""Leaves some cases of a slow test out of CI."""

import pytest


def unless_in(cases, *, ci):
    """Return the cases for ``parametrize``. Those that ``ci`` does not list are marked ``extended``."""
    assert all(case in cases for case in ci), f"not all of {ci} are cases"
    return [pytest.param(case, marks=() if case in ci else pytest.mark.extended) for case in cases]
