"""Builds what a container learns of its VFs: device nodes, the SR-IOV device plugin's variables, and metadata.

A ``Holding`` is a VF that a claim holds. Its ``plan`` says which VF that is. ``prepared`` is the result of the VF's
setup, and ``state`` is what the manager has noted in that result, such as the driver and the MAC.
"""

from collections.abc import Iterable, Sequence

from dragoman_hookspecs import AttributeValue, ContainerEdits, Context, Link, Metadata, NetworkData
from dragoman_kit.hardware import pci, rdma, vfio
from dragoman_sriov import _groups, parameters
from dragoman_sriov.holdings import Holding


def container_edits(context: Context, held: Holding, others: Iterable[Holding]) -> ContainerEdits:
    """Return the device nodes and variables for the claimed VF ``held``.

    ``others`` are the node's claimed VFs, with or without ``held``. The variables list ``held`` and the other VFs of
    its claim.
    """
    of_claim = [other for other in others if other.allocation.claim_uid == held.allocation.claim_uid]
    needs_rdma = any(holding.has_rdma for holding in (held, *of_claim))
    rdma_devices = rdma.instances(context.host.sys) if needs_rdma else []
    # Despite its module's name, this serves any PCI function, whether under vfio or not.
    return vfio.container_edits(
        context, _pci_function(held, rdma_devices), [_pci_function(holding, rdma_devices) for holding in of_claim]
    )


def metadata(context: Context, held: Holding) -> Metadata:
    """Return the VF's present attributes, which replace the published ones in the container's metadata.

    The published attributes may be out of date, because the claim's parameters, a reboot or a rebind can change them.
    And a shared device does not publish which of its VFs a claim gets.
    """
    plan, state, common = held.plan, held.state, held.allocation.parameters
    target = held.prepared.target if held.prepared else None
    names = rdma.names_of(context.host.sys, plan.address) if held.has_rdma else []
    values: dict[str, AttributeValue | None] = {
        pci.PCI_BUS_ID: plan.address,
        "vfID": plan.index,
        "pfName": state.pf_name,
        "driver": state.driver,
        "kernelIfName": target.name if isinstance(target, Link) else "",
        "rdma": bool(names),
        "rdmaDevice": min(names, default=None),
        "guid": state.guid,
    }
    attributes = {name: value for name, value in values.items() if value is not None}

    if not plan.vfio:
        return Metadata(attributes=attributes)

    # The agent cannot configure a VF under vfio, so the workload is told which name, MAC and addresses to use.
    mac = common.mac.lower() if common.mac else state.mac
    network = NetworkData(interface_name=common.pod_if_name, hardware_address=mac, ips=common.addresses)
    return Metadata(attributes=attributes, network_data=network)


def _pci_function(held: Holding, known: Sequence[rdma.Instance]) -> vfio.Function:
    """Describe a claimed VF for the kit, which builds the edits. ``known`` are the node's RDMA devices."""
    sriov_parameters = parameters.own(held.allocation.parameters)
    vhost_net = sriov_parameters.need_vhost_net
    if vhost_net is None:  # Use the default of the VF's group in the setting ``groups``.
        vhost_net = _groups.defaults(held.allocation).get("needVhostNet")
    return vfio.Function(
        allocation=held.allocation,
        address=held.plan.address,
        resource_name=sriov_parameters.resource_name,
        group_node=held.state.vfio_group,
        rdma_devices=tuple(device.name for device in known if held.has_rdma and device.parent == held.plan.address),
        vhost_net=bool(vhost_net),
    )
