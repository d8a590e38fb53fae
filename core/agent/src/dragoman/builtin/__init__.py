"""Built-in plugins: optional features. ``dragoman.builtin_registry`` finds them.

Each package is one built-in, except those whose name starts with ``_``. Its ``__init__`` is imported by every command
and only declares commands. Its ``agent`` module, if any, implements ``dragoman.app.hookspecs``.
"""
