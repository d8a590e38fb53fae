"""``config check`` warns of more than 4,096 devices of a manager, and refuses more than 65,536."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main


def check(sections, kind=None):
    document = {"deviceManagerConfigs": sections}
    if kind:
        spec = {"spec": document} if kind == "ClusterConfig" else document
        document = {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": "x"}, "spec": spec}
    result = CliRunner().invoke(main, ["config", "check", "-"], input=yaml.safe_dump(document))
    return result.exit_code, [line for line in result.output.splitlines() if "gives this manager" in line]


def ifaces(*counts, **keys):
    return {"ifaces": [{"parentIfName": f"eth{index}", "count": count, **keys} for index, count in enumerate(counts)]}


@pytest.mark.parametrize("kind", [None, "NodeConfig", "ClusterConfig"])
@pytest.mark.parametrize(("count", "code", "lines"), [(4096, 0, 0), (4097, 0, 1), (65536, 0, 1), (65537, 1, 1)])
def test_the_limits_hold_in_every_kind_of_settings(kind, count, code, lines):
    exit_code, found = check({"macvlan": ifaces(count)}, kind)
    assert (exit_code, len(found)) == (code, lines)


@pytest.mark.parametrize(
    ("sections", "path"),
    [
        ({"dummy": {"count": 10**15}}, "dummy.count"),
        ({"ipvlan": ifaces(40000, 40000, 1)}, "ipvlan.ifaces[1].count"),
        ({"vlan": {"ifaces": [{"parentIfName": f"e{n}", "vlans": ["1-4000"]} for n in range(17)]}}, "vlan.ifaces[16]"),
        ({"bond": {"bonds": [{"name": f"b{n}", "count": 4000, "shared": False} for n in range(17)]}}, "bonds[16]"),
    ],
)
def test_the_entries_of_any_manager_add_up(sections, path):
    code, (line,) = check(sections)
    assert code == 1
    assert path in line


@pytest.mark.variation
@pytest.mark.parametrize(
    "sections",
    [
        {"macvlan": ifaces(200000, 200000, shared=True)},
        {"bond": {"bonds": [{"name": f"b{n}", "count": 4000} for n in range(17)]}},
        {"bridge": {"bridges": [{"name": f"b{n}"} for n in range(70)]}},
        {"rxQueue": {"ifaces": [{"ifName": "eth0", "count": 5000}]}},
    ],
)
def test_a_shared_entry_is_one_device(sections):
    assert check(sections) == (0, [])
