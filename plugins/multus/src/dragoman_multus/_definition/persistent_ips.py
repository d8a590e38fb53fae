"""Translates ``allowPersistentIPs`` and ``ipam-claim-reference``, by which a virtual machine keeps its addresses.

A Multus definition allows this with the first key. KubeVirt's ipam-extensions then creates an IPAMClaim for the virtual
machine, and its webhook adds the second key to the pod's networks annotation.

That fails while Multus may still run in the cluster. Dragoman's admission policy then renames the annotation to hide it
from Multus, and the webhook, which runs later, no longer finds it. The last two functions explain this to the user.
"""

from dataclasses import dataclass, replace
from typing import ClassVar, Final

from dragoman_hookspecs import Fault
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._json.go_json import Fields

KEY: Final = "allowPersistentIPs"
REFERENCE: Final = "ipam-claim-reference"


@dataclass(frozen=True, slots=True)
class NotPersistent(Fault):
    """A note that a virtual machine would lose its addresses. ``reason`` is that of its event."""

    reason: ClassVar[str] = "AddressNotPersistent"


def read(config: Fields, main: Fields, network: Network) -> Network:
    """Return the network with persistent addresses, if its definition allows them and its IPAM plugin can keep them.

    ``config`` is the whole CNI configuration, and ``main`` its first plugin; the key may be in either. ipam-extensions
    writes the configuration's ``name`` into IPAMClaims, so the parameter ``ipamClaim.network`` has that name.
    """
    places = [section for section in (config, main) if section.flag(KEY)]
    if not places:
        return network
    if not network.ipam.ranges:
        message = "ignored, because only the addresses of whereabouts and host-local can be kept"
        if network.ipam.plugin == "dhcp":
            places[0].warn(KEY, f"{message}; with dhcp, give the virtual machine a fixed MAC and reserve its lease")
        else:
            places[0].note(KEY, message)
        return network

    if not config.flag(KEY):
        message = "KubeVirt's ipam-extensions does not read it here, so virtual machines get no IPAMClaim"
        main.warn(KEY, f"{message}; move it to the top of the configuration, beside plugins")
    name = config.text("name") or network.name.name
    parameters = network.parameters | {"ipamClaim": {"network": name}}
    return replace(network, parameters=parameters, accepts=network.accepts | {REFERENCE})


def beside_multus(network: Network) -> Network:
    """Return the network with the note for a cluster in which Multus may still run."""
    if REFERENCE not in network.accepts:
        return network
    message = f"virtual machines wait, because {why_hidden(network.name)}"
    return replace(network, notes=(*network.notes, NotPersistent(KEY, message)))


def why_hidden(network: NetworkName) -> str:
    """Return why pods get no reference while Multus may still run, and what to do."""
    return (
        "KubeVirt's webhook cannot add the IPAMClaim to a pod while the chart value multus.coexist is true. List "
        f"{network.name} in multus.leftToMultus, or set multus.coexist=false once Multus is gone, and restart the "
        "virtual machine"
    )
