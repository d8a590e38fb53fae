"""Imports the installed plugins for their descriptors, without starting them.

A *descriptor* is what a plugin's entry point exports: its kind, settings key and schemas. That is all that a command
needs in order to check settings or parameters.
"""

from collections.abc import Collection, Iterable
from importlib.metadata import EntryPoint

from dragoman.plugins.catalog import Catalog
from dragoman.settings.installed import Installed
from dragoman_hookspecs import (
    Descriptor,
)

TIMEOUT = 20.0
"""Seconds that the registration of one plugin's commands may take."""


def find(entries: Iterable[EntryPoint] | None = None, *, blocked: Collection[str] = ()) -> Installed:
    """Import the plugins as the agent does, without creating them."""
    catalog = Catalog(blocked=blocked)
    catalog.scan(entries)
    return catalog.installed()


def installed(entries: Iterable[EntryPoint] | None = None, *, blocked: Collection[str] = ()) -> list[Descriptor]:
    """Return the descriptors that can be imported; ``dragoman plugins`` shows what is wrong with the others."""
    return list(find(entries, blocked=blocked).descriptors)
