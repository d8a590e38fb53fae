"""The networks of the shape ``vlans``, and copies of a running pod on all of them."""

import ipaddress
import uuid
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from dragoman_addresses.model.blocks import HOLDER_LABEL, SEGMENT_LABEL, holder_label, segment_label
from dragoman_kit.pools import ipset
from tests.bench.scale import copies
from tests.bench.scale.site import Site
from tests.cluster.harness.api import Object
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.nodes import files
from tests.cluster.harness.projects import multus

TRUNK, ORIGINAL = "bond0", "original-pod"
WHEREABOUTS = "whereabouts.cni.cncf.io"
IP_POOLS = f"/apis/{WHEREABOUTS}/v1alpha1/namespaces/kube-system/ippools"
_RESERVATIONS = f"/apis/{WHEREABOUTS}/v1alpha1/overlappingrangeipreservations"
_DEFINITION = "multus.dragoman.dev/definition"


@dataclass(frozen=True)
class Network:
    """A macvlan definition on a parent of its own, with a whereabouts range."""

    vlan: int
    subnet: ipaddress.IPv4Network

    @property
    def name(self) -> str:
        return f"vlan{self.vlan}"

    @property
    def parent(self) -> str:
        return f"{TRUNK}.{self.vlan}"

    def definition(self) -> Object:
        ipam = {"type": "whereabouts", "range": str(self.subnet)}
        return multus.definition(self.name, {"type": "macvlan", "master": self.parent, "ipam": ipam})

    def ip_pool(self) -> Object:
        head = {"apiVersion": f"{WHEREABOUTS}/v1alpha1", "kind": "IPPool", "metadata": {"name": _name(self.subnet)}}
        return head | {"spec": {"range": str(self.subnet), "allocations": {}}}

    def pod(self, name: str) -> Object:
        return multus.annotated(name, self.name, labels={"app": self.name})


def generated(site: Site, kind: str) -> dict[str, str]:
    """Return the names of the controller's objects of a kind, by their definition's name."""
    names = {}
    for body in site.api.list(kind):
        if definition := body["metadata"].get("annotations", {}).get(_DEFINITION):
            names[definition.removeprefix("default/")] = body["metadata"]["name"]
    return names


class PodCopier:
    """Copies the only pod, which runs on the first network. Each copy has a claim, an address and a block."""

    def __init__(self, site: Site, networks: Sequence[Network], nodes: int) -> None:
        api = site.api
        (pod,), (claim,), (block,) = (
            copies.read(api, api.path(kind)) for kind in ("Pod", "ResourceClaim", "AddressBlock")
        )
        (device,) = claim["status"]["devices"]
        self._nodes, self._count = nodes, 0
        self._words = _words_of_networks(site, networks)
        self._free = {network: _free_blocks(network, block["spec"]["cidr"]) for network in networks}
        self._ip_pools = {body["spec"]["range"]: body for body in copies.read(api, IP_POOLS)}
        (self._entry,) = self._ip_pools[str(networks[0].subnet)]["spec"]["allocations"].values()
        words = {
            "pod": ORIGINAL,
            "node": files.NODE,
            "share": device["shareID"],
            "mac": device["networkData"]["hardwareAddress"],
            "address": device["networkData"]["ips"][0].partition("/")[0],
            "block": block["metadata"]["name"],
            "cidr": block["spec"]["cidr"],
            "holder": block["metadata"]["labels"][HOLDER_LABEL],
            "segment": f'"{block["metadata"]["labels"][SEGMENT_LABEL]}"',
        }
        objects = [block, *copies.read(api, _RESERVATIONS), claim, pod]
        self._original = copies.Original(objects, words | self._words[networks[0]])

    def copy(self, network: Network) -> list[Object]:
        """Return the objects of one more pod, on the next node. Its address is added to ``ip_pool``."""
        self._count += 1
        node, block = copies.node_name(self._count % self._nodes), next(self._free[network])
        offset = int(block[0]) - int(network.subnet[0])
        entry = self._entry | {"id": self._entry["id"].replace(files.NODE, node)}
        self.ip_pool(network)["spec"]["allocations"][str(offset)] = entry
        words = {
            "pod": f"pod-{self._count}",
            "node": node,
            "share": str(uuid.uuid4()),
            "mac": f"02:00:{block[0].packed.hex(':')}",
            "address": str(block[0]),
            "block": _name(block),
            "cidr": str(block),
            "holder": holder_label(DRIVER, node),
            "segment": f'"{segment_label(ipset.parse(str(block)).start)}"',
        }
        return self._original.copy(words | self._words[network])

    def ip_pool(self, network: Network) -> Object:
        return self._ip_pools[str(network.subnet)]


def _words_of_networks(site: Site, networks: Sequence[Network]) -> dict[Network, dict[str, str]]:
    classes, pools = generated(site, "DeviceClass"), generated(site, "AddressPool")
    devices = {device["attributes"].get("parentIfName", {}).get("string"): device["name"] for device in site.devices()}
    words = {}
    for network in networks:
        admitted = site.api.request("POST", site.api.path("Pod"), network.pod("probe"), query={"dryRun": "All"})
        words[network] = {
            "network": network.name,
            "parent": network.parent,
            "class": classes[network.name],
            "pool": pools[network.name],
            "device": devices.get(network.parent) or devices[TRUNK],
            "template": admitted["spec"]["resourceClaims"][0]["resourceClaimTemplateName"],
        }
    return words


def _free_blocks(network: Network, taken: str) -> Iterator[ipaddress.IPv4Network]:
    _, *blocks, _ = network.subnet.subnets(new_prefix=30)
    return (block for block in blocks if not block.overlaps(ipaddress.ip_network(taken)))


def _name(subnet: ipaddress.IPv4Network) -> str:
    return str(subnet).replace("/", "-")
