"""The claims of the writers' contract suite, one for each kind of device, as the agent describes them."""

import uuid
from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from dragoman_hookspecs import JsonObject, MetadataClaim, MetadataDevice, WriteMetadata
from dragoman_testkit.bench import CLAIMS, SHARES

DRIVER: Final = "net.example.com"
NODE: Final = "node-1"
ADDRESS: Final = "192.0.2.10"
"""The address that each link gets when it is attached."""

_MAC: Final = "02:00:00:00:00:10"
_CLAIM: Final = MetadataClaim(uid=CLAIMS[0], namespace="default", name="web-nic-x7k2p", pod_claim_name="nic")
_PCI: Final = {"resource.kubernetes.io/pciBusID": {"string": "0000:3b:02.0"}, "numaNode": {"int": 0}}


def _device(manager: str, name: str, attributes: JsonObject | None = None) -> MetadataDevice:
    """Return a device without an interface."""
    published = {"deviceManager": {"string": manager}, "pool": {"string": "lab"}, **(attributes or {})}
    return MetadataDevice(request="net", driver=DRIVER, pool=NODE, device=name, share_id=None, attributes=published)


def _link(
    manager: str, name: str, attributes: JsonObject | None = None, *, request: str = "net", interface: str = "net1"
) -> MetadataDevice:
    """Return a link that is in its pod."""
    network = {"interfaceName": interface, "hardwareAddress": _MAC, "ips": [f"{ADDRESS}/24", "2001:db8::10/64"]}
    device = _device(manager, name, {"ifName": {"string": name}, **(attributes or {})})
    return replace(device, request=request, network_data=network)


def _request(*devices: MetadataDevice, plain_links: bool = False, claim: MetadataClaim = _CLAIM) -> WriteMetadata:
    return WriteMetadata(claim=claim, devices=devices, accepts_edits=plain_links)


_MACVLAN: Final = _link("macvlan", "eth1-mv0")
REQUESTS: Final[Mapping[str, WriteMetadata]] = {
    "link": _request(_MACVLAN, plain_links=True),
    "link-with-two-specs": _request(_MACVLAN),
    "share": _request(replace(_link("macvlan", "eth1-mv"), share_id=SHARES[0]), plain_links=True),
    "link-without-addresses": _request(
        replace(_MACVLAN, network_data={"interfaceName": "net1", "hardwareAddress": _MAC}), plain_links=True
    ),
    "rdma": _request(_link("sriov", "0000-3b-02-0", _PCI | {"rdma": {"bool": True}})),
    "vfio": _request(_device("sriov", "0000-3b-02-0", _PCI)),
    "device-file": _request(_device("serial", "ttyusb0")),
    "queue": _request(replace(_device("rxqueue", "eth1-queue4"), network_data={"interfaceName": "eth0"})),
    "admin-access": _request(_device("macvlan", "eth1-mv0")),
    "subrequest": _request(replace(_MACVLAN, request="net/fast"), plain_links=True),
    "bond": _request(
        _link("bond", "bond0"),
        _link("netdev", "eth1", _PCI, request="members", interface="net2"),
        _link("netdev", "eth2", _PCI, request="members", interface="net3"),
    ),
    "link-and-device-file": _request(_MACVLAN, replace(_device("serial", "ttyusb0"), request="console")),
    "claim-of-several-pods": _request(
        _device("serial", "ttyusb0"),
        # The longest name that Kubernetes allows, which with a suffix is too long for a file.
        claim=replace(_CLAIM, name="lab." * 63 + "x", pod_claim_name=None, shared=True),
    ),
}
"""The argument of ``write_metadata`` once the devices are in their pod, by kind."""


def before_attach(request: WriteMetadata) -> WriteMetadata:
    """Return the request as it is at prepare, when a link has neither a MAC nor addresses, nor always a name."""
    return replace(request, devices=tuple(replace(device, network_data=None) for device in request.devices))


def another(request: WriteMetadata, *, namespace: str = "", name: str = "") -> WriteMetadata:
    """Return the request for a claim with another UID, by default of the same name."""
    claim = request.claim
    uid = str(uuid.uuid5(uuid.NAMESPACE_OID, f"{claim.uid}/{namespace}/{name}"))
    other = replace(claim, uid=uid, namespace=namespace or claim.namespace, name=name or claim.name)
    return replace(request, claim=other)
