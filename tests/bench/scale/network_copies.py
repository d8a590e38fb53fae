"""The Networks of the shape ``networks``, their generated objects, and copies of a running pod on them."""

import functools
import ipaddress
import itertools
import re
import time
import uuid
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from dragoman_addresses.model.blocks import HOLDER_LABEL, SEGMENT_LABEL, holder_label, segment_label
from dragoman_kit import generated
from dragoman_kit.pools import ipset
from dragoman_network._controller import _edits, _precedence
from dragoman_network._state._stored import Stored
from dragoman_network.translate import translate
from tests.bench.scale import copies
from tests.bench.scale.site import Site
from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.nodes import files

PARENT, ORIGINAL = "bond0", "original-pod"
RACK_LABEL = "example.com/rack"
RACKS = [f"rack-{letter}" for letter in "abcdefgh"]
"""The groups of nodes. Each has its own range, and two have the same parent. The real node is in the first."""
_FIRST_VLAN = 100


@dataclass(frozen=True)
class Network:
    """A macvlan Network on a VLAN. The first has none, so that its pod runs on a kernel without VLAN links."""

    number: int
    subnet: ipaddress.IPv4Network
    has_groups: bool

    @classmethod
    def all(cls, count: int, *, with_groups: bool) -> list[Network]:
        subnets = ipaddress.IPv4Network("100.64.0.0/10").subnets(prefixlen_diff=max(6, count.bit_length()))
        return [cls(number, next(subnets), has_groups=with_groups and number > 0) for number in range(count)]

    @property
    def vlan(self) -> int:
        return _FIRST_VLAN + self.number

    @property
    def name(self) -> str:
        return f"vlan{self.vlan}"

    def range_on(self, node: int) -> ipaddress.IPv4Network:
        """Return the range of the copied node with this number."""
        if not self.has_groups:
            return self.subnet
        return list(self.subnet.subnets(prefixlen_diff=(len(RACKS) - 1).bit_length()))[node % len(RACKS)]

    def manifest(self) -> Object:
        spec = {"type": "macvlan", "parent": PARENT, "ranges": [str(self.subnet)]}
        if self.has_groups:
            groups = [
                {"values": [rack], "parent": f"bond{_parent_of(node)}", "ranges": [str(self.range_on(node))]}
                for node, rack in enumerate(RACKS)
            ]
            spec = {"type": "macvlan", "groupBy": RACK_LABEL, "groups": groups}
        head = {"apiVersion": generated.API_VERSION, "kind": "Network", "metadata": {"name": self.name}}
        return head | {"spec": spec | ({"vlan": self.vlan} if self.number else {})}

    def pod_with_limit(self, name: str) -> Object:
        pod = objects.pod(name)
        pod["spec"]["containers"][0]["resources"] = {"limits": {f"deviceclass.resource.kubernetes.io/{self.name}": 1}}
        return pod

    def template(self, name: str) -> Object:
        return objects.template(name, {"name": "link", "exactly": {"deviceClassName": self.name}})


def stored(site: Site, networks: Sequence[Network], like: Network) -> Iterator[Object]:
    """Yield Networks for ``store``. For this checkout, also yield what its controller would take minutes to write.

    The statuses are those of the Network ``like``. The controller corrects whatever differs from its own result.
    """
    real, real_pool = site.api.get("Network", like.name), site.api.get("AddressPool", like.name)

    def as_stored(body: Object) -> Object:
        created = real["metadata"]["creationTimestamp"]
        added = {"uid": str(uuid.uuid4()), "generation": 1, "creationTimestamp": created}
        annotations = {key: value for key, value in body["metadata"].get("annotations", {}).items() if value}
        return body | {"metadata": body["metadata"] | added | {"annotations": annotations}}

    for network in networks:
        body = as_stored(network.manifest())
        if site.is_other_release:
            yield body
            continue
        yield body | {"status": real["status"]}
        translation, nothing = translate(body, DRIVER), Stored(network.name, {})
        ranks = [_precedence.rank(body, link, nothing, time.time) for link in translation.links]
        wanted = _edits._annotated(body, translation, nothing, ranks, set())
        for (kind, _), manifest in wanted.items():
            is_pool = kind == "AddressPool"
            yield as_stored(generated.with_digest(manifest) | {"status": real_pool["status"]} if is_pool else manifest)


def entries(site: Site) -> dict[str, list[str]]:
    """Return the entries that each Network's class selects, in the order of their parents."""
    selectors = {body["metadata"]["name"]: str(body["spec"].get("selectors")) for body in site.api.list("DeviceClass")}
    selected = {name: re.findall(r'"(network-[-a-z0-9]+-[0-9a-f]{10})"', text) for name, text in selectors.items()}
    # The chart's classes name no entry.
    return {name: names for name, names in selected.items() if names}


def node_copier(site: Site, network: Network) -> copies.NodeCopier:
    """Return a copier that puts the nodes into the racks in turn, with the device that ``network`` has there."""
    selected = entries(site)
    return copies.NodeCopier(
        site.api, lambda node: {"rack": RACKS[node % len(RACKS)], "entry": _entry_on(selected, network, node)}
    )


def _parent_of(node: int) -> int:
    return node % len(RACKS) // 2


def _entry_on(selected: Mapping[str, Sequence[str]], network: Network, node: int) -> str:
    return selected[network.name][_parent_of(node) if network.has_groups else 0]


class PodCopier:
    """Copies the only pod, which runs on the Network ``first``. Each copy has a claim, an address and a block."""

    def __init__(self, site: Site, first: Network) -> None:
        (pod,), (claim,), (block,) = (
            copies.read(site.api, site.api.path(kind)) for kind in ("Pod", "ResourceClaim", "AddressBlock")
        )
        (device,), labels = claim["status"]["devices"], block["metadata"]["labels"]
        self._entries = entries(site)
        self._block_prefix = ipaddress.ip_network(block["spec"]["cidr"]).prefixlen
        words = {
            "pod": ORIGINAL,
            "node": files.NODE,
            "share": device["shareID"],
            "mac": device["networkData"]["hardwareAddress"],
            "address": device["networkData"]["ips"][0].partition("/")[0],
            "block": block["metadata"]["name"],
            "cidr": block["spec"]["cidr"],
            "holder": labels[HOLDER_LABEL],
            "segment": f'"{labels[SEGMENT_LABEL]}"',
            "entry": self._entries[first.name][0],
            "network": first.name,
            "parameters": '"keepClusterRoutes": true',
        }
        self._original = copies.Original([block, claim, pod], words)

    def copy(self, pods: int, networks: Sequence[Network], nodes: Sequence[int]) -> Iterator[Object]:
        """Yield the objects of so many pods, spread evenly over these Networks and these numbers of nodes."""
        free = functools.cache(lambda subnet: itertools.islice(subnet.subnets(new_prefix=self._block_prefix), 1, None))
        for number, network in zip(range(pods), itertools.cycle(networks), strict=False):
            position = nodes[number * len(nodes) // pods]
            node, block = copies.node_name(position), next(free(network.range_on(position)))
            yield from self._original.copy(
                {
                    "pod": f"pod-{number}x",  # a name that ends in a number may be a StatefulSet's
                    "node": node,
                    "share": str(uuid.uuid4()),
                    "mac": f"02:00:{block[0].packed.hex(':')}",
                    "address": str(block[0]),
                    "block": str(block).replace("/", "-"),
                    "cidr": str(block),
                    "holder": holder_label(DRIVER, node),
                    "segment": f'"{segment_label(ipset.parse(str(block)).start)}"',
                    "entry": _entry_on(self._entries, network, position),
                    "network": network.name,
                    "parameters": f'"keepClusterRoutes": true, "vlan": {network.vlan}',
                }
            )
