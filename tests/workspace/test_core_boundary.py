"""The running agent names plugins only in its package ``standard``, which holds nothing but data.

The check reads the agent's strings and imports. Docstrings and comments may use a plugin as an example.
"""

import ast
import re
from pathlib import Path

import pytest

from dragoman.standard.plugins import PACKAGES

AGENT = Path(__file__).parents[2] / "core/agent/src/dragoman"
ABOVE_THE_CORE = {"cli", "controller"}

COMMON_WORDS = {"addresses", "check", "cni", "endpoints", "metadata", "network", "policy", "pool", "pools", "sandbox"}
"""Names of plugins that are also words of Kubernetes or of the core's own records."""
NAMES = {place.partition(".")[2] for place in PACKAGES if not place.startswith("commands.")}.union(
    PACKAGES.values()
) - COMMON_WORDS
NAME = re.compile(rf"(?<![\w-])(?:(?i:multus)|{'|'.join(map(re.escape, sorted(NAMES)))})(?![\w-])")
KIT_MODULE_FOR_MULTUS = "dragoman_kit.networks"

OTHER_MEANINGS = {
    ("settings/kinds.py", "cluster-config"): "the annotation that names a NodeConfig's ClusterConfig",
    ("linux/topology.py", "bridge"): "the kernel's kind of link",
    ("model/causes.py", "explain"): "the command, in a message",
    ("model/claims/binding.py", "vlan"): "the common parameter",
    ("model/claims/static_addresses.py", "vlan"): "the attribute",
    ("model/claims/unenforced.py", "vlan"): "the common parameter",
    ("plugins/importing.py", "vlan"): "the common parameter",
    ("reconcile/addresses/early_probes.py", "vlan"): "the common parameter, and the attribute",
    ("reconcile/links/tag_filters.py", "vlan"): "the common parameter, and the attribute",
    ("reload/fragments/fragment.py", "vlan"): "the common parameter",
    ("reload/fragments/placement.py", "vlan"): "the common parameter",
}
"""Where a plugin's name stands for something else, by module and name."""

FOR_GENERATED_FRAGMENTS = {
    ("plugins/blocked.py", "Multus"),
    ("reconcile/report.py", KIT_MODULE_FOR_MULTUS),
    ("reload/fragments/fragment.py", KIT_MODULE_FOR_MULTUS),
    ("reload/fragments/placement.py", KIT_MODULE_FOR_MULTUS),
    ("reload/fragments/placement.py", "Multus"),
}
"""The exception: the agent knows the devices of generated ConfigFragments. It keeps other classes from them, and
decides between rival Networks."""


def named_plugins(source):
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    names = set()
    for node in nodes:
        match node:
            case ast.Constant(str(text)) if node not in docstrings:
                names.update(NAME.findall(text))
            case ast.ImportFrom(str(module), aliases):
                names.update({module, *(f"{module}.{alias.name}" for alias in aliases)} & {KIT_MODULE_FOR_MULTUS})
    return names


def test_the_core_names_plugins_only_in_its_package_of_data():
    found = set()
    for path in AGENT.rglob("*.py"):
        module = path.relative_to(AGENT)
        if module.parts[0] not in {*ABOVE_THE_CORE, "standard"} and "_proto" not in module.parts:
            found.update((str(module), name) for name in named_plugins(path.read_text()))

    assert found == {*OTHER_MEANINGS, *FOR_GENERATED_FRAGMENTS}


def test_that_package_has_no_logic():
    nodes = [node for path in AGENT.glob("standard/*.py") for node in ast.walk(ast.parse(path.read_text()))]

    assert nodes
    assert not [node for node in nodes if isinstance(node, ast.FunctionDef | ast.ClassDef | ast.Lambda | ast.If)]


@pytest.mark.parametrize(
    ("source", "names"),
    [
        ('if manager.type == "sr-iov": pass', {"sr-iov"}),
        ('KEYS = {"rxQueue": 1}', {"rxQueue"}),
        ('advice = f"install dragoman-policy on {node}"', {"dragoman-policy"}),
        ('note = "for Multus networks"', {"Multus"}),
        ("from dragoman_kit.networks import VfCount", {"dragoman_kit.networks"}),
        ("from dragoman_kit import networks", {"dragoman_kit.networks"}),
        ('"""A link, such as a macvlan."""  # or a bond', set()),
        ('key = "vagabond"', set()),
    ],
)
def test_what_counts_as_naming_a_plugin(source, names):
    assert named_plugins(source) == names
