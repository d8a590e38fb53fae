"""The running agent names plugins only in its package ``standard``, which holds nothing but data.

It does know of Networks and address pools, but only in the modules that are listed here.

The checks read the agent's code. Docstrings and comments may use a plugin as an example.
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

ADDRESS_PACKAGE = "reconcile/addresses/"
KNOW_OF_NETWORKS_OR_POOLS = {
    "app": "components",
    "kube/claims": "decoding status_json",
    "model": "causes",
    "model/allocations": "descriptions envelope hook_records plan reallocation rebuild records safeguards",
    "model/claims": "addresses binding claim static_addresses",
    "model/conflicts": "contest refusals reserved",
    "plugins": "blocked catalog hookcheck importing",
    "plugins/hooks": "addresses calls facade results values",
    "reconcile": "access allocation_steps attachment_steps engine report worker",
    "reconcile/kubelet_calls": "claims leftovers",
    "reconcile/ledger_check": "check pods rows runner",
    "reconcile/links": "carrier_wait link_steps pod_forwarding tag_filters",
    "reconcile/periodic": "verifier",
    "reconcile/recovery": "rebuild restart",
    "reconcile/shared": "agent_parts",
    "reload": "closed_networks fragment_watcher",
    "reload/fragments": "client composition fragment placement",
    "settings": "losses",
    "status": "claim_problems diagnosis inspector rows usage views",
    "status/monitoring": "traffic",
    "status/node_report": "causes",
}
"""The modules outside ``ADDRESS_PACKAGE``, by package. Before adding one, see whether a plugin can do the work."""
MEAN_OTHER_NETWORKS = {
    "kube": "cluster_networks",
    "linux": "forwarding links",
    "model/claims": "policy",
    "nri": "session",
    "reconcile": "decide pod_reports",
    "reconcile/shared": "ports",
    "upgrade": "namespace_check succession",
}
"""Where a network is a range of addresses, a kind of namespace, or the wire."""

NETWORK_OR_POOL = re.compile(
    r"(?i)network|address_?(from|pool|provider|role|lease)|assigned_?addresses"
    r"|dragoman_kit(\.| import .*\b)pools|(hooks|reconcile|row)\.addresses"
)
COMMON_TERMS = re.compile(
    r"(?i)network[ _]?(namespace|data|devicedata|ready|polic)|(cluster|host|ip|configure)_?network|networking"
)


def agent_modules():
    """Yield the path and the source of each module that the running agent may import."""
    for path in AGENT.rglob("*.py"):
        module = path.relative_to(AGENT)
        if module.parts[0] not in {*ABOVE_THE_CORE, "standard"} and "_proto" not in module.parts:
            yield str(module), path.read_text()


def knows_of_networks_or_pools(source):
    tree = ast.parse(source)
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            node.value.value = ""
    return bool(NETWORK_OR_POOL.search(COMMON_TERMS.sub("", ast.unparse(tree))))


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
    found = {(module, name) for module, source in agent_modules() for name in named_plugins(source)}

    assert found == {*OTHER_MEANINGS, *FOR_GENERATED_FRAGMENTS}


def test_only_the_listed_modules_know_of_networks_or_address_pools():
    listed = {
        f"{package}/{name}.py"
        for table in (KNOW_OF_NETWORKS_OR_POOLS, MEAN_OTHER_NETWORKS)
        for package, names in table.items()
        for name in names.split()
    }
    outside = {module: source for module, source in agent_modules() if not module.startswith(ADDRESS_PACKAGE)}

    assert {module for module, source in outside.items() if knows_of_networks_or_pools(source)} == listed


def test_the_package_of_data_has_no_logic():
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


@pytest.mark.parametrize(
    ("source", "knows"),
    [
        ("if row.network: pass", True),
        ('advice = "edit the Network"', True),
        ('source = parameters["addressFrom"]', True),
        ("from dragoman_kit.pools import kinds", True),
        ("from dragoman_kit import files, pools", True),
        ("from dragoman.reconcile.addresses import attaching", True),
        ('"""A link of a Network."""  # or of an AddressPool', False),
        ('error = f"no network namespace for {ip_network(text)}"', False),
    ],
)
def test_what_counts_as_knowing_of_networks_or_pools(source, knows):
    assert knows_of_networks_or_pools(source) is knows
