"""Runs the lazy imports of plugins, so that a missing library shows before their code first needs it.

Only commands do this. In the agent or the controller, it would take the memory that these imports are there to save.

An unresolved ``lazy import`` is a placeholder among its module's globals. Resolving one imports further modules, whose
placeholders are resolved in turn. That covers the plugin's own packages. The lazy imports within a library are left
alone, because they are often optional.
"""

import contextlib
import importlib
import sys
from collections.abc import Callable, Collection, Iterator
from functools import partial
from importlib.abc import InspectLoader
from importlib.metadata import Distribution, EntryPoint
from types import LazyImportType, ModuleType

from packaging.requirements import Requirement

from dragoman.model.spelling import letters
from dragoman.plugins.importing import Rejected, run_with_timeout
from dragoman_kit.redaction import described

_OWN_PACKAGES = ("dragoman", "dragoman_kit")
_OWN_PROGRAMS = ("dragoman.app.startup", "dragoman.cli.commands.controller")


def plugin_error(entry: EntryPoint, seconds: float) -> str:
    """Import a plugin and all that it imports lazily. Return the first failure, or ""."""

    def check() -> str:
        entry.load()
        packages = _packages(entry)
        return _first_failure(packages, lambda package: package not in packages and _is_optional(entry.dist, package))

    try:
        with contextlib.redirect_stdout(sys.stderr):  # What a module prints must not spoil the command's JSON.
            return run_with_timeout(f"import of {entry.value} and its lazy imports", check, seconds)
    except Rejected as error:
        return str(error)


def own_error() -> str:
    """Import the agent, the controller and all that they import lazily. Return the first failure, or ""."""
    try:
        for name in _OWN_PROGRAMS:
            importlib.import_module(name)
    except ImportError as error:
        return f"import of {name} raised {described(error)}"
    return _first_failure(_OWN_PACKAGES, is_optional=lambda _: False)


def _packages(entry: EntryPoint) -> set[str]:
    """Return the top-level packages and modules of a plugin. An editable installation does not list its files."""
    files = (entry.dist.files if entry.dist else None) or ()
    listed = {file.parts[0].removesuffix(".py") for file in files if file.suffix == ".py"}
    return {entry.module.partition(".")[0], *listed}


def _first_failure(packages: Collection[str], is_optional: Callable[[str], bool]) -> str:
    """Resolve the lazy imports of these packages' modules. ``is_optional`` says whether a package may be missing."""
    seen: set[str] = set()
    while pending := sorted({name for name in list(sys.modules) if name.partition(".")[0] in packages} - seen):
        seen.update(pending)
        for name in pending:
            for imported, resolve in _lazy_imports(sys.modules.get(name)):
                try:
                    resolve()
                except Exception as error:  # noqa: BLE001 - a module's code may raise anything
                    missing = error.name if isinstance(error, ModuleNotFoundError) else None
                    if not (missing and is_optional(missing.partition(".")[0])):
                        return f"the lazy import of {imported} in {name} raised {described(error)}"
    return ""


def _lazy_imports(module: object) -> Iterator[tuple[str, Callable[[], object]]]:
    """Yield the name of each unresolved import of a module, with a function that resolves it."""
    if not isinstance(module, ModuleType):
        return
    for name, value in list(vars(module).items()):
        if isinstance(value, LazyImportType):
            yield name, value.resolve

    # For ``lazy import a.b``, the placeholder imports only ``a``. The module's code has the full name.
    spec = module.__spec__
    if spec and isinstance(spec.loader, InspectLoader) and (code := spec.loader.get_code(spec.name)):
        for name in code.co_names:
            if "." in name and name in sys.lazy_modules:
                yield name, partial(importlib.import_module, name)


def _is_optional(distribution: Distribution | None, package: str) -> bool:
    """Return whether a missing package belongs to a requirement that applies only with an extra, or elsewhere.

    Only an installed distribution lists its packages. So the name must be a part of the requirement's, as ``yaml``
    is of ``PyYAML``, or else be the name of an extra.
    """
    if distribution is None:
        return False
    name = letters(package)
    requirements = [each for each in map(Requirement, distribution.requires or ()) if name in letters(each.name)]
    if requirements:
        return not any(each.marker is None or each.marker.evaluate({"extra": ""}) for each in requirements)
    return name in map(letters, distribution.metadata.get_all("Provides-Extra") or ())
