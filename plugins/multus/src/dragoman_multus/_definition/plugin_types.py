"""Checks the ``type`` of each CNI plugin in a Multus definition, before the definition is translated.

A plugin has one of three *roles*: the main plugin comes first and creates the link, chained plugins follow it, and the
IPAM plugin assigns addresses. A type that Dragoman cannot translate in its role is either a mistake, such as an IPAM
plugin in the place of the main one, or *foreign*: a plugin for which the network has to stay with Multus.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_kit.wording import similar_names
from dragoman_multus._definition import chained, ipam, main_plugins
from dragoman_multus._definition.network import StaysWithMultus
from dragoman_multus._json.go_json import Fields, shown
from dragoman_multus._json.syntax_faults import SyntaxFault, unrendered

_TRANSLATED: Final[Mapping[str, Collection[str]]] = {
    "main": main_plugins.READERS,
    "chained": chained.READERS,
    "IPAM": ipam.READERS,
}
_OVERLAYS: Final = {
    "ovn-k8s-cni-overlay": "OVN",
    "ovn4nfvk8s-cni": "OVN",
    "kube-ovn": "OVN",
    "flannel": "flannel",
    "ovs": "Open vSwitch",
    "calico": "Calico",
    "cilium-cni": "Cilium",
    "weave-net": "Weave",
    "antrea": "Antrea",
}
_OTHER_IPAM: Final = ("spiderpool", "calico-ipam", "azure-vnet-ipam", "kube-ipam")
_OTHER_PLUGINS: Final = (
    *("ptp", "tap", "dummy", "loopback", "vxlan", "macvtap", "ipvtap", "ipoib", "veth", "sf", "userspace", "vhostuser"),
    *(
        "accelerated-bridge",
        "amd-host-device",
        "win-bridge",
        "route-override",
        "egress-router",
        "coordinator",
        "ifacer",
    ),
    *_OTHER_IPAM,
)
"""Plugins that exist, so their names are no misspellings."""


class _Untranslated(NamedTuple):
    """A plugin whose type has no translation in its role."""

    path: str
    kind: str
    role: str
    """A key of ``_TRANSLATED``."""


def check(main: Fields, later_plugins: Sequence[Fields]) -> None:
    """Raise ``InvalidConfig`` for a mistake, or else ``StaysWithMultus`` for a plugin without a translation."""
    roles = [(main, "main"), *((plugin, "chained") for plugin in later_plugins), (main.section("ipam"), "IPAM")]
    untranslated = []
    for plugin, role in roles:
        kind = plugin.text("type")
        if kind and kind not in _TRANSLATED[role]:
            untranslated.append(_Untranslated(plugin.path("type"), kind, role))

    mistakes = []
    for other in untranslated:
        if message := _mistake(other.kind, other.role):
            mistakes.append(SyntaxFault(other.path, message))
    if mistakes:
        raise InvalidConfig(mistakes)

    foreign = [Fault(other.path, _why_foreign(other.kind, other.role)) for other in untranslated]
    foreign += _bond_of_node(main)
    if foreign:
        raise StaysWithMultus(foreign)


def _mistake(kind: str, role: str) -> str:
    """Return what is wrong if the type is in the wrong role or is a template's unfilled variable, or else ""."""
    if role != "IPAM" and kind in (*ipam.READERS, *_OTHER_IPAM):
        example = f'{{"type": "macvlan", "ipam": {{"type": "{kind}", ...}}}}'
        return f"{kind} assigns addresses and creates no link, so it belongs under ipam: {example}"
    if role == "IPAM" and (kind in main_plugins.READERS or kind in chained.READERS):
        return f"{kind} assigns no addresses; under ipam, use one of {', '.join(ipam.READERS)}"
    return unrendered(kind)


def _why_foreign(kind: str, role: str) -> str:
    if kind in _OVERLAYS:
        return f"{kind} belongs to an overlay ({_OVERLAYS[kind]}) and stays with Multus"
    return f"the {role} plugin {shown(kind)} has no translation and stays with Multus; {_advice(kind, role)}"


def _advice(kind: str, role: str) -> str:
    if kind in chained.READERS:
        return "it creates no link, so list it in plugins after one that does, such as macvlan"
    if kind in main_plugins.READERS:
        return "it is translated only as the first plugin, so give it a definition of its own"
    # The name may be that of a real plugin that is unknown here, so suggest only a name that is very close.
    similar = [name for name in _TRANSLATED[role] if abs(len(name) - len(kind)) <= 1]
    close = similar_names(kind, similar, cutoff=0.8)
    if close and kind.lower() not in _OTHER_PLUGINS:
        return f"did you mean {close[0]}?"
    return f"translated are {', '.join(_TRANSLATED[role])}"


def _bond_of_node(main: Fields) -> Iterator[Fault]:
    if main.text("type") == "bond" and not main.flag("linksInContainer"):
        message = "a bond of the node's own links stays with Multus; attach them with host-device, and set this to true"
        yield Fault(main.path("linksInContainer"), message)
