"""Checks the IPAMClaims that a virtual machine's pod names in its annotation, to keep its addresses over restarts.

A Multus definition allows this with ``allowPersistentIPs`` (``KEY``). KubeVirt's webhook should then add the key
``ipam-claim-reference`` (``REFERENCE``) to each *attachment*, which is an entry of the pod's networks annotation.
A translated network lists that key in ``accepts`` if it supports it.
"""

from collections.abc import Iterator, Mapping, Sequence

from dragoman_hookspecs import Fault, JsonObject
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._definition.persistent_ips import KEY, REFERENCE, NotPersistent, why_hidden
from dragoman_multus._pod.annotation import Attachment


def unreferenced(attachments: Sequence[Attachment], networks: Mapping[NetworkName, Network]) -> list[NetworkName]:
    """Return the networks that allow an ``ipam-claim-reference``, and are attached without one."""
    plain = (attachment.network for attachment in attachments if not attachment.ipam_claim)
    return [name for name in plain if REFERENCE in networks[name].accepts]


def repeated_references(attachments: Sequence[Attachment], networks: Mapping[NetworkName, Network]) -> Iterator[Fault]:
    """Yield an error for each entry that names the IPAMClaim of an earlier one."""
    users: dict[str, Attachment] = {}
    for index, attachment in enumerate(attachments):
        network = networks.get(attachment.network)
        if not (attachment.ipam_claim and network and REFERENCE in network.accepts):
            continue
        first = users.setdefault(attachment.ipam_claim, attachment)
        if first is attachment:
            continue

        advice = "give each its own IPAMClaim"
        if first.network == attachment.network:
            advice = (
                "KubeVirt's ipam-extensions gives all interfaces on one definition the same reference, so give each "
                "interface of a virtual machine its own definition"
            )
        message = f"the interfaces {first.interface} and {attachment.interface} both name IPAMClaim {first.ipam_claim}"
        yield Fault(f"networks[{index}].{REFERENCE}", f"{message}, which keeps the addresses of one; {advice}")


def refusal(network: NetworkName) -> str:
    """Return why a virtual machine without the reference waits while Multus may still run."""
    return f"{network} has {KEY}, but this pod has no {REFERENCE}: {why_hidden(network)}"


def warning(network: NetworkName) -> Fault:
    """Return the note for a virtual machine without the reference, in a cluster where the webhook could add one."""
    return NotPersistent(
        "networks",
        f"{network} has {KEY}, but this pod was created without {REFERENCE}, so it loses its address at a restart; "
        f"check that KubeVirt's ipam-extensions runs and that {KEY} is at the top of the definition's configuration, "
        "then restart the virtual machine",
    )


def is_virtual_machine(pod: JsonObject) -> bool:
    """Return whether KubeVirt runs a guest in the pod."""
    metadata = pod["metadata"]
    is_launcher = (metadata.get("labels") or {}).get("kubevirt.io") == "virt-launcher"
    return is_launcher or "kubevirt.io/domain" in (metadata.get("annotations") or {})
