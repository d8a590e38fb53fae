"""Breaks a standard plugin in a forked agent, as a faulty image would."""

import importlib.metadata
import os
import sys
from typing import NamedTuple

from dragoman.plugins.entrypoints import GROUP
from dragoman_hookspecs import Commands, Controller

_VARIABLE = "BROKEN_PLUGIN"
_USE_OF_A_LAZY_IMPORT = "lazy import a_missing_library; a_missing_library.Plugin()"


class Breakage(NamedTuple):
    """``way`` is ``import``, ``create`` or ``lazy``. ``part`` is a settings key, and empty for ``import``."""

    plugin: str
    way: str
    part: str = ""

    def __str__(self):
        return "-".join(filter(None, self))

    def apply_to(self, agent):
        agent.prelude = f"{__name__}:break_plugin"
        agent.environ[_VARIABLE] = ",".join(self)


def table():
    """Yield each breakage of each standard plugin that runs on the node."""
    for entry in sorted(importlib.metadata.entry_points(group=GROUP), key=lambda entry: entry.name):
        if parts := _node_parts(entry):
            yield Breakage(entry.name, "import")
            yield from (Breakage(entry.name, way, key) for key in parts for way in ("create", "lazy"))


def break_plugin():
    """Run in the agent's process, before its command."""
    breakage = Breakage(*os.environ[_VARIABLE].split(","))
    entry = importlib.metadata.entry_points(group=GROUP)[breakage.plugin]
    package = entry.module.partition(".")[0]
    for name in [name for name in sys.modules if name.partition(".")[0] == package]:
        del sys.modules[name]  # A fork has them all.

    missing = _MissingModules(package)
    if breakage.way == "import":
        sys.meta_path.insert(0, missing)
        return

    descriptor = _node_parts(entry)[breakage.part]
    create = descriptor.create

    def crash(*_):
        raise RuntimeError("a bug in its constructor")

    def create_without_lazy_modules(*arguments):
        sys.meta_path.insert(0, missing)
        try:
            create(*arguments)
        finally:
            sys.meta_path.remove(missing)
        exec(_USE_OF_A_LAZY_IMPORT, {})

    object.__setattr__(descriptor, "create", crash if breakage.way == "create" else create_without_lazy_modules)


def _node_parts(entry):
    loaded = entry.load()
    descriptors = loaded if isinstance(loaded, tuple) else (loaded,)
    return {each.settings_key: each for each in descriptors if not isinstance(each, Controller | Commands)}


class _MissingModules:
    """An import hook under which a package's modules do not exist, unless they are imported already."""

    def __init__(self, package):
        self._package = package

    def find_spec(self, name, *_):
        if name.partition(".")[0] == self._package:
            raise ModuleNotFoundError(f"No module named {name!r}", name=name)
