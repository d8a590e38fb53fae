"""The hook of a built-in's module ``program``, which is imported for ``--help`` and for an undeclared command."""

from __future__ import annotations

from collections.abc import Collection, Mapping

import click

from dragoman.builtin_registry import hookspec


@hookspec
def discover_commands(ctx: click.Context, taken: Collection[str]) -> Mapping[str, click.Command] | None:
    """Return top-level commands whose names are known only at run time. The names in ``taken`` are in use."""
