"""Import parts of a large package without loading all of it."""

from __future__ import annotations

import importlib
import importlib.util
import sys
from typing import Any


def spare(name: str) -> None:
    """Defer a package's ``__init__``, so that importing one submodule does not import all the others.

    The package still looks complete: a missing attribute is imported as a submodule, and if there is none, ``__init__``
    runs. Does nothing if the package is already imported or is not installed.
    """
    if name in sys.modules:
        return
    spec = importlib.util.find_spec(name)
    if spec is None or spec.loader is None:
        return
    loader, package = spec.loader, importlib.util.module_from_spec(spec)

    def find(attribute: str) -> Any:
        try:
            return importlib.import_module(f"{name}.{attribute}")
        except ModuleNotFoundError as error:
            if error.name != f"{name}.{attribute}":
                raise
        package.__dict__.pop("__getattr__", None)
        loader.exec_module(package)
        return getattr(package, attribute)

    package.__dict__["__getattr__"] = find
    sys.modules[name] = package
