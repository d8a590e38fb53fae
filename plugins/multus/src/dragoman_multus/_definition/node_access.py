"""Translates a Multus definition's annotation ``node-access`` into the link plugin nodeAccess.

The kernel passes no traffic between a parent and its macvlan or ipvlan links, so a node cannot reach its own pods
there. The link plugin gives the node a way to them.
"""

from dataclasses import replace

from dragoman_hookspecs import InvalidConfig
from dragoman_multus._definition.network import Network

ANNOTATION = "multus.dragoman.dev/node-access"
PLUGIN = "nodeAccess"

_MODES = {"macvlan": "bridge", "ipvlan": "l2"}
"""The one mode of each kind of link that the link plugin supports."""


def enabled(network: Network) -> Network:
    """Return the network with the link plugin. Raises ``InvalidConfig`` for one that no node could serve."""
    kind = network.link.plugin
    if kind not in _MODES:
        raise InvalidConfig.at(ANNOTATION, f"serves macvlan and ipvlan, not {kind}; remove the annotation")
    if (mode := network.link.settings[kind]["ifaces"][0]["mode"]) != _MODES[kind]:
        raise InvalidConfig.at(ANNOTATION, f"needs {kind} mode {_MODES[kind]}, not {mode}")
    if not network.ipam.plugin:
        raise InvalidConfig.at(ANNOTATION, "needs the pods' addresses; add an ipam section")
    plugins = network.parameters.get("linkPlugins", {}) | {PLUGIN: {"enabled": True}}
    return replace(network, parameters=network.parameters | {"linkPlugins": plugins})
