"""What ``dragoman --help`` shows below its options: the commands by task, and where to start."""

from collections.abc import Collection, Mapping

import click

_SECTIONS = {
    "Try": ("sandbox",),
    "Inspect": (
        "status",
        "explain",
        "connectivity",
        "devices",
        "pools",
        "allocations",
        "addresses",
        "policy",
        "gather",
    ),
    "Configure": ("config", "multus"),
    "Run": ("agent", "controller", "uninstall"),
    "Extend": ("plugins", "new-plugin"),
}
"""Dragoman's own commands and those of the standard plugins. Within a section, the most used come first."""


def write_commands(formatter: click.HelpFormatter, help_lines: Mapping[str, str]) -> None:
    """Write each command with its line of help. Third parties' commands get a last section of their own."""
    standard = {name for names in _SECTIONS.values() for name in names}
    sections = {**_SECTIONS, "From other plugins": tuple(sorted(help_lines.keys() - standard))}

    # click aligns each section by itself, so the names are padded to one width.
    width = max(map(len, standard))
    for title, names in sections.items():
        if rows := [(name.ljust(width), help_lines[name]) for name in names if name in help_lines]:
            with formatter.section(title):
                formatter.write_dl(rows)


def write_where_to_start(formatter: click.HelpFormatter, commands: Collection[str]) -> None:
    """Write the end of the help, which advises only these ``commands``, the installed ones."""
    formatter.write_paragraph()
    with formatter.indentation():
        if "sandbox" in commands:
            formatter.write_text('New here? Run "dragoman sandbox". It needs no cluster.')
        if "explain" in commands:
            formatter.write_text('Something wrong? Run "dragoman status", or "dragoman explain pod NAME".')
        else:
            formatter.write_text('Something wrong? Run "dragoman status".')
