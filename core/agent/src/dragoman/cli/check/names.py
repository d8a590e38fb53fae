"""Finds misspelt names of the driver and of device managers, which Kubernetes takes for those of someone else."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman.cli.check.parameters import Plugins
from dragoman.config.spelling import misspelt_manager
from dragoman.model.installed import Installed
from dragoman.model.spelling import near_miss
from dragoman_allocator.objects import DeviceSelector
from dragoman_hookspecs import ConfigWarning, Fault

_DRIVER: Final = re.compile(r"""device\.driver\s*[=!]=\s*["']([^"']*)["']""")
_DOMAIN: Final = re.compile(r"""device\.(?:attributes|capacity)\[\??\s*["']([^"']*)["']""")
_MANAGER: Final = re.compile(r"""attributes\[["']([^"']*)["']\]\.deviceManager\s*[=!]=\s*["']([^"']*)["']""")


def misspelt_driver(name: str, drivers: Sequence[str]) -> str | None:
    """Return an error message if the name is a near miss of a driver that is checked."""
    meant = near_miss(name, drivers)
    return meant and f"{name!r} is not the driver's name; did you mean {meant}? (If it is, pass it as --driver.)"


def selector_errors(selectors: Sequence[DeviceSelector], drivers: Sequence[str], plugins: Plugins) -> Iterator[Fault]:
    """Yield a fault for each near miss of the driver or of a manager's type."""
    installed = Installed(list(plugins.managers.values()))
    for index, selector in enumerate(selectors):
        text = selector.cel.expression if selector.cel else ""
        messages = [misspelt_driver(name, drivers) for name in _DRIVER.findall(text)]
        messages += [misspelt_manager(name, installed) for domain, name in _MANAGER.findall(text) if domain in drivers]
        path = f"selectors[{index}].cel.expression"
        yield from (Fault(path, message) for message in messages if message)
        # Only a warning, because a device may have attributes in any domain.
        for domain in sorted(set(_DOMAIN.findall(text)) - set(_DRIVER.findall(text))):
            if message := misspelt_driver(domain, drivers):
                yield ConfigWarning(path, message)
