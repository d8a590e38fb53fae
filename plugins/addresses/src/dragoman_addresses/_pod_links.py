"""Finds in manifests from which pools a pod's links get addresses, and whether the pod could stand by for them.

``config check``, ``config diff`` and ``explain`` need no node for this. The objects need not be valid.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from dragoman_addresses.model import _standby_rules
from dragoman_addresses.model._pod import Pod
from dragoman_hookspecs import JsonObject, ObjectReader, values
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.pools.fixed import FixedItem

KINDS: Final = (kinds.DEVICE_CLASSES, kinds.NETWORKS, kinds.CLAIM_TEMPLATES)
"""What ``Sources`` reads."""
_LIMIT_PREFIX: Final = "deviceclass.resource.kubernetes.io/"
_IPVLAN: Final = re.compile(r"""== *["']ipvlan["']|["']network-ipvlan-""")
"""A selector for that manager, or for the entry of a Network of that type."""


class PodLink(NamedTuple):
    """A link that gets its addresses from a pool."""

    pool: str
    obstacle: str
    """Why its parameters keep it from being a standby, or ""."""
    is_ipvlan: bool
    """Whether it is an ipvlan link, of which only one on a parent can have an address."""
    parameters: Mapping[str, object] = frozendict()
    """Those of its class and claim, as written."""


class Sources:
    """The classes, Networks and claim templates, which show what links a pod gets."""

    def __init__(self) -> None:
        self._specs: dict[tuple[str, str, str], JsonObject] = {}
        """By kind, namespace and name."""

    def add(self, bodies: Iterable[JsonObject]) -> None:
        """Remember objects of the ``KINDS``."""
        for body in bodies:
            kind = str(body.get("kind"))
            namespace = text_at(body, "metadata", "namespace") if kind == kinds.CLAIM_TEMPLATES.kind else ""
            self._specs[kind, namespace, text_at(body, "metadata", "name")] = object_at(body, "spec")

    def links(self, pod: Pod, namespace: str) -> dict[str, PodLink]:
        """Return the first link from each pool that a pod uses through its limits and templates, by the pool's name."""
        links: dict[str, PodLink] = {}
        for link in (*self._of_limits(pod), *self._of_templates(pod, namespace)):
            if link.pool:
                links.setdefault(link.pool, link)
        return links

    def _of_limits(self, pod: Pod) -> Iterator[PodLink]:
        for container in pod.containers:
            for resource in container.resources:
                if resource.startswith(_LIMIT_PREFIX):
                    yield self.link(resource.removeprefix(_LIMIT_PREFIX))

    def _of_templates(self, pod: Pod, namespace: str) -> Iterator[PodLink]:
        for claim in pod.claims:
            key = kinds.CLAIM_TEMPLATES.kind, namespace, claim.template_name
            devices = object_at(self._specs.get(key), "spec", "devices")
            for request in objects_at(devices, "requests"):
                config = [
                    entry
                    for entry in objects_at(devices, "config")
                    if not entry.get("requests") or request.get("name") in list_at(entry, "requests")
                ]
                yield self.link(text_at(object_at(request, "exactly") or request, "deviceClassName"), config)

    def link(self, class_name: str, claim_config: Sequence[JsonObject] = ()) -> PodLink:
        """Return the link that a request for a class gets. Its ``pool`` is empty if it has none."""
        device_class = self._specs.get((kinds.DEVICE_CLASSES.kind, "", class_name))
        parameters: JsonObject = {}
        for entry in (*objects_at(device_class, "config"), *claim_config):
            parameters |= object_at(entry, "opaque", "parameters")

        # A Network may set the driver in its manager's settings, which its class does not show.
        network = self._specs.get((kinds.NETWORKS.kind, "", class_name))
        if "vfio-pci" in (parameters.get("driver"), text_at(network, "entry", "driver")):
            obstacle = "a device under vfio cannot be muted"
        elif values.BOOLEAN.normalise(parameters.get("dhcp")) is True:
            obstacle = "a link with DHCP cannot be muted"
        else:
            has_mac, requests_addresses = bool(parameters.get("mac")), bool(parameters.get("requestedAddresses"))
            obstacle = _standby_rules.parameter_obstacle(has_mac=has_mac, requests_addresses=requests_addresses)

        selectors = (text_at(selector, "cel", "expression") for selector in objects_at(device_class, "selectors"))
        is_ipvlan = any(map(_IPVLAN.search, selectors))
        return PodLink(text_at(parameters, "addressFrom", "pool"), obstacle, is_ipvlan, parameters)


@once_per_reader
def read_sources(objects: ObjectReader, namespace: str) -> Sources:
    """Return the sources for the pods of one namespace."""
    sources = Sources()
    for kind in KINDS:
        bodies = objects.list(kind, namespace if kind.namespaced else "") or ()
        sources.add({"kind": kind.kind} | body for body in bodies)
    return sources


def standby_obstacle(pod: Pod, link: PodLink, items: Mapping[str, FixedItem]) -> str:
    """Return why a pod cannot stand by on a link with one pod's fixed addresses on any node, or "".

    ``items`` has the item that the pod matches in each of its pools.
    """
    if len(items) > 1:
        return _standby_rules.SEVERAL_LINKS
    return _standby_rules.pod_obstacle(pod, items[link.pool].slots[0]) or link.obstacle
