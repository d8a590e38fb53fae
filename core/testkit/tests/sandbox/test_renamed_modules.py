"""Modules that have moved can still be imported under their released names."""

import importlib
from pathlib import Path

import dragoman_testkit
from dragoman_testkit.sandbox.pods import Pods


def test_every_earlier_module_imports_and_has_its_names() -> None:
    files = sorted(Path(dragoman_testkit.__file__).parent.glob("*/_renamed/*.py"))
    modules = [importlib.import_module(f"dragoman_testkit.{file.parts[-3]}.{file.stem}") for file in files]
    assert "dragoman_testkit.sandbox.pod_life" in [module.__name__ for module in modules]
    assert [name for module in modules for name in module.__all__ if not hasattr(module, name)] == []


def test_the_earlier_keyword_and_attribute_of_the_pod_manager_work() -> None:
    components = object()
    assert Pods(leaders=components).leaders is components
