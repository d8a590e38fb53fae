"""``dragoman config check``, which knows every manager, accepts what a Network of each type yields."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main

ADDRESSES = {"ranges": ["192.0.2.0/24", "2001:db8::/64"], "gateways": ["192.0.2.1"], "stable": True}
ROUTED = ADDRESSES | {"routes": [{"destination": "default"}], "namespaces": ["a"], "mtu": 9000}
SPECS = [
    {"type": "macvlan", "parent": "eth1", "vlan": 7, **ROUTED},
    {"type": "macvlan", "selectors": [{"defaultRoute": True}], "dhcp": True, "ranges": ["2001:db8::/64"]},
    {"type": "macvlan", "parent": "eth1", "entry": {"mode": "passthru"}},
    {"type": "macvlan", "parent": "eth1", "entry": {"shared": False, "count": 4}, "allowed": {"mac": {}}},
    {"type": "ipvlan", "parent": "eth1", "entry": {"mode": "l3"}, **ADDRESSES},
    {"type": "vlan", "parent": "eth1", "vlan": 7, **ROUTED},
    {"type": "bridge", "parent": "br0", "vlan": 7, "nodeSelector": {"matchLabels": {"rack": "a"}}, **ROUTED},
    {"type": "sriov", "parent": "ens1f0", "vfCount": 8, "vlan": 7, **ROUTED},
    {"type": "sriov", "parent": "ens1f0", "parameters": {"driver": "vfio-pci"}, **ADDRESSES},
    {"type": "netdev", "parent": "eth2", **ROUTED},
    {"type": "netdev", "selectors": [{"drivers": ["mlx5_core"]}]},
]


@pytest.mark.parametrize("spec", SPECS, ids=lambda spec: spec["type"])
def test_the_generated_objects_are_valid(spec, tmp_path):
    file = tmp_path / "network.json"
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}}
    file.write_text(json.dumps(head | {"spec": spec}))
    result = CliRunner().invoke(main, ["config", "check", str(file)])
    assert result.exit_code == 0, result.output
    assert "warning" not in result.output.lower()
