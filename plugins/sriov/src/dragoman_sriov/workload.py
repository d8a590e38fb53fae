"""What a container learns of its VFs: device nodes, the SR-IOV device plugin's variables, and metadata."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from pathlib import PurePosixPath

from dragoman_hookspecs import (
    AttributeValue,
    ContainerEdits,
    Context,
    DeviceNode,
    JsonObject,
    Link,
    Metadata,
    NetworkData,
)
from dragoman_kit import pci, rdma
from dragoman_kit.pci_drivers import VFIO_CONTAINER
from dragoman_sriov import parameters
from dragoman_sriov.holdings import Holding

_NO_MAC = "00:00:00:00:00:00"


def container_edits(context: Context, held: Holding, others: Iterable[Holding]) -> ContainerEdits:
    """Return the edits for one VF. CDI does not merge variables, so each lists all the claim's VFs of that name."""
    name = _variable(context, held)
    claim = (each for each in (*others, held) if each.allocation.claim_uid == held.allocation.claim_uid)
    info = {
        each.plan.address: {"generic": {"deviceID": each.plan.address}, **_nodes(context, each)}
        for each in sorted(claim, key=lambda each: (each.allocation.request, each.plan.address))
        if _variable(context, each) == name
    }
    paths = (path for group in _nodes(context, held).values() for path in group.values())
    return ContainerEdits(
        env={name: ",".join(info), f"{name}_INFO": json.dumps(info, separators=(",", ":"))},
        device_nodes=tuple(DeviceNode(path=path, permissions="rw") for path in paths),
    )


def metadata(held: Holding) -> Metadata:
    """Return what differs from the published device: which VF a share got, and the driver that the claim chose."""
    plan, common = held.plan, held.allocation.parameters
    attributes: dict[str, AttributeValue] = {pci.PCI_BUS_ID: plan.address, "vfID": plan.index}
    if held.prepared:
        attributes["driver"] = held.prepared.state["driver"]
    if not plan.vfio:
        return Metadata(attributes=attributes)
    mac = (common.mac or plan.settings.mac or _NO_MAC).lower()
    network = NetworkData(
        interface_name=common.pod_if_name, hardware_address=None if mac == _NO_MAC else mac, ips=common.addresses
    )
    return Metadata(attributes=attributes | {"kernelIfName": "", "rdma": False}, network_data=network)


def _variable(context: Context, held: Holding) -> str:
    request = held.allocation.request.partition("/")[0]
    resource = parameters.own(held.allocation.parameters).resource_name or f"{context.driver_name}/{request}"
    return "PCIDEVICE_" + re.sub("[^A-Z0-9]", "_", resource.upper())


def _nodes(context: Context, held: Holding) -> JsonObject:
    """Return the VF's device nodes under the keys that the device plugin uses in its ``_INFO`` variable."""
    if held.prepared is None:
        return {}
    if not isinstance(target := held.prepared.target, Link):
        return {"vfio": {"mount": VFIO_CONTAINER, "dev-mount": held.prepared.state["vfioGroup"]}}
    paths = [path for each in target.companions for path in rdma.character_devices(context.host.sys, each.name)]
    return {"rdma": {PurePosixPath(path).name.rstrip("0123456789"): path for path in paths}} if paths else {}
