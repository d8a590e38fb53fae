"""Keeps the unused parts of kubernetes and pyroute2 from being imported, which saves an agent a tenth of its memory.

Both packages import all their features at once, such as WebSocket streams or a Wi-Fi client. Here those imports become
lazy, so a plugin that uses one still gets it. Python's switch for all imports would also put off a plugin's
ImportError, which must show at the start.
"""

import functools
import importlib
import sys
from collections.abc import Callable, Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType
from typing import Any, Final, override

_LAZY_MODULES: Final = frozendict(
    {
        "kubernetes": ("kubernetes",),  # ``from . import stream``
        "kubernetes.client.api_client": ("dateutil.parser", "multiprocessing.pool"),
        "kubernetes.config.kube_config": ("oauthlib.oauth2", "requests_oauthlib"),
        # Breaks an import cycle, which fails if a plugin imports this module first.
        "pyroute2.netlink.rtnl.iprsocket": ("pyroute2.iproute.ipmock",),
    }
)
"""The ``__lazy_modules__`` that each of these modules gets."""


def import_on_demand() -> None:
    """Have both libraries import their parts at first use. This has no effect on one that is imported already."""
    if _Finder not in sys.meta_path:
        sys.meta_path.insert(0, _Finder)


class _LazyImports(SourceFileLoader):
    @override
    def exec_module(self, module: ModuleType) -> None:
        vars(module)["__lazy_modules__"] = _LAZY_MODULES[self.name]
        super().exec_module(module)


class _LazyInit(SourceFileLoader):
    """Runs a package's ``__init__`` at the first use of a name from it.

    That of pyroute2 puts all that it imports into a list, which would resolve lazy imports at once.
    """

    @override
    def exec_module(self, module: ModuleType) -> None:
        def from_init(name: str) -> Any:
            return getattr(importlib.import_module(f"{self.name}.__init__"), name)

        vars(module)["__getattr__"] = functools.partial(_attribute, module, from_init)


class _LazySubmodules(SourceFileLoader):
    """Lets a subpackage import its modules at first use.

    Programs write ``kubernetes.client.rest.ApiException`` after a mere ``import kubernetes``.
    """

    @override
    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        vars(module)["__getattr__"] = functools.partial(_attribute, module, vars(module).get("__getattr__"))


def _attribute(package: ModuleType, fallback: Callable[[str], Any] | None, name: str) -> Any:
    """Return a package's module of that name, or else ask ``fallback``."""
    if PathFinder.find_spec(f"{package.__name__}.{name}", package.__path__):
        return importlib.import_module(f"{package.__name__}.{name}")
    if fallback:
        return fallback(name)
    raise AttributeError(f"module {package.__name__!r} has no attribute {name!r}")


_LOADERS: Final = frozendict(dict.fromkeys(_LAZY_MODULES, _LazyImports) | {"pyroute2": _LazyInit})


class _Finder:
    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path, target) if name.partition(".")[0] in _LOADERS else None
        if spec and isinstance(spec.loader, SourceFileLoader) and (name in _LOADERS or spec.submodule_search_locations):
            spec.loader = _LOADERS.get(name, _LazySubmodules)(name, spec.loader.path)
        return spec
