"""A released path. New code uses ``dragoman_kit.commands.terminal``."""

from dragoman_kit.commands.terminal import printable, status_line, table

__all__ = ["printable", "status_line", "table"]
