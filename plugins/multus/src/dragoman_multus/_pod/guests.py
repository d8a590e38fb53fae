"""Warns of what a virtual machine would lose in a live migration, which KubeVirt starts by itself at every drain."""

from collections.abc import Iterator, Mapping, Sequence

from dragoman_hookspecs import Fault
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._definition.persistent_ips import NotPersistent
from dragoman_multus._pod.annotation import Attachment


def migration_warnings(attachments: Sequence[Attachment], networks: Mapping[NetworkName, Network]) -> Iterator[Fault]:
    """Yield the warnings that follow from the Multus definitions of the entries in a pod's networks annotation.

    Addresses from a pool or from other IPAM plugins are not covered here, because their address provider warns.
    """
    for index, attachment in enumerate(attachments):
        network = networks[attachment.network]
        checks_mac = network.link.plugin == "bridge" and network.parameters.get("spoofCheck")
        if checks_mac and not (attachment.mac or network.parameters.get("mac")):
            yield NotPersistent(
                f"networks[{index}]",
                f"{network.name} has macspoofchk, which cuts the guest off after a migration, because its new pod has "
                "another MAC; set macAddress on the virtual machine's interface, then restart it",
            )
        if network.ipam.plugin == "dhcp":
            yield NotPersistent(
                f"networks[{index}]",
                f"the DHCP lease on {network.name} belongs to this pod, so the guest may lose it in a migration; let "
                "the guest ask for itself, on a definition with disableContainerInterface in place of ipam",
            )
