"""Bridges that an administrator sets up on the nodes."""

import contextlib
import re
from pathlib import Path

_README = Path(__file__).parents[3] / "plugins" / "bridge" / "README.md"


@contextlib.contextmanager
def wired(cluster, bridge):
    """Give each node a bridge whose uplink is uplink1."""
    cluster.on_each_node(lambda node: node.ip(f"link add {bridge} up type bridge", f"link set uplink1 master {bridge}"))
    try:
        yield
    finally:
        cluster.on_each_node(lambda node: node.ip(f"link delete {bridge}"))


@contextlib.contextmanager
def exempted(cluster, bridge):
    """Exempt a bridge from the nodes' masquerade, with the command in the plugin's README."""
    (rule,) = re.findall(r"`iptables -t nat -I (.+?)`", _README.read_text())
    words = rule.replace("br1", bridge).split()
    cluster.on_each_node(lambda node: node.run("iptables", "-t", "nat", "-I", *words))
    try:
        yield
    finally:
        cluster.on_each_node(lambda node: node.run("iptables", "-t", "nat", "-D", *words))
