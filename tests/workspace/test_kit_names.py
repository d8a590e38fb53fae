"""Our own code uses only the kit's public names. import-linter checks modules, but no names, tools or examples."""

import ast
import importlib
import pkgutil

import dragoman_kit
from tools import distributions
from tools.distributions import WORKSPACE

KIT = [each.name for each in pkgutil.walk_packages(dragoman_kit.__path__, "dragoman_kit.") if "._" not in each.name]


def kit_names_in(source):
    """Yield each module and name that a source file imports from the kit, or reads from one of its modules."""
    text = source.read_text("utf-8")
    if "dragoman_kit" not in text:
        return
    nodes, modules = list(ast.walk(ast.parse(text))), {}
    for node in (each for each in nodes if isinstance(each, ast.ImportFrom) and each.module):
        for alias in node.names:
            if f"{node.module}.{alias.name}" in KIT:
                modules[alias.asname or alias.name] = f"{node.module}.{alias.name}"
            elif node.module.startswith("dragoman_kit"):
                yield node.module, alias.name
    for node in nodes:
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name) and node.value.id in modules:
            yield modules[node.value.id], node.attr


def test_our_own_code_uses_only_the_public_names_of_the_kit():
    folders = [WORKSPACE / each.folder / "src" for each in distributions.members() if each.name != "dragoman-kit"]
    folders += [WORKSPACE / "tools", WORKSPACE / "docs" / "examples"]
    used = {name for folder in folders for source in folder.rglob("*.py") for name in kit_names_in(source)}
    used = {(module, name) for module, name in used if "._" not in module}

    assert ("dragoman_kit.managers", "NetdevManager") in used
    assert {(module, name) for module, name in used if name not in importlib.import_module(module).__all__} == set()
