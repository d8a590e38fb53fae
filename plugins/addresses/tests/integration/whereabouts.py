"""A small allocator that reads and writes the objects of whereabouts as that does. Paths are in its repository."""

import contextlib
import ipaddress

from dragoman_hookspecs import ApiRefused
from dragoman_testkit.sandbox.apiserver.resources import Resource

GROUP = "whereabouts.cni.cncf.io"
API_VERSION = f"{GROUP}/v1alpha1"
KINDS = [
    Resource(group=GROUP, plural=f"{kind.lower()}s", kind=kind, version="v1alpha1")
    for kind in ("IPPool", "OverlappingRangeIPReservation")
]
IP_POOLS, RESERVATIONS = (f"/apis/{API_VERSION}/namespaces/kube-system/{each.plural}" for each in KINDS)


class Whereabouts:
    """``network`` is its ``network_name``."""

    def __init__(self, api, network=""):
        self._api, self._network = api, network

    def add(self, pod, subnet, node="", *, overlapping=True):
        """Return the lowest free address, or None (pkg/storage/kubernetes/ipam.go). A node's subnet is a slice."""
        path = f"{IP_POOLS}/{self._name(node, subnet)}"
        if self._get(path) is None:
            self.create(subnet, node)
        hosts = ipaddress.ip_network(subnet)
        while True:
            body = self._api.get(path)
            free = (each for each in hosts.hosts() if self._offset(each, hosts) not in body["spec"]["allocations"])
            address = next((each for each in free if not (overlapping and self.is_reserved(each))), None)
            if address is None:
                return None
            body["spec"]["allocations"][self._offset(address, hosts)] = {"id": pod, "podref": f"shop/{pod}"}
            with contextlib.suppress(ApiRefused):
                self._api.update(path, body)
                break
        if overlapping:
            self.reserve(address, pod)
        return str(address)

    def create(self, subnet, node=""):
        """The first pod of a range or slice creates its IPPool, empty."""
        spec = {"range": subnet, "allocations": {}}
        self._api.create(IP_POOLS, {"metadata": {"name": self._name(node, subnet)}, "spec": spec})

    def reserve(self, address, pod):
        self._api.create(RESERVATIONS, {"metadata": {"name": self._name(address)}, "spec": {"podref": f"shop/{pod}"}})

    def is_reserved(self, address):
        return self._get(f"{RESERVATIONS}/{self._name(address)}") is not None

    def delete(self, pod):
        self._free(lambda reference: reference == f"shop/{pod}")

    def clean_up(self, *running):
        """Free what no running pod has. Of what names no pod, it keeps only entries (pkg/reconciler/iploop.go)."""
        self._free(lambda reference: reference.removeprefix("shop/") not in running)

    def entries(self):
        """Return the holder of each address, by IPPool."""
        return {
            body["metadata"]["name"]: {
                str(ipaddress.ip_network(body["spec"]["range"])[int(offset)]): entry["id"].rpartition("/")[2]
                for offset, entry in body["spec"]["allocations"].items()
            }
            for body in self._api.list(IP_POOLS)
            if body["spec"]["allocations"]
        }

    def reservations(self):
        return {each["metadata"]["name"] for each in self._api.list(RESERVATIONS)}

    def _free(self, is_stale):
        for name in self.entries():
            while True:
                body = self._api.get(f"{IP_POOLS}/{name}")
                entries = body["spec"]["allocations"].items()
                kept = {key: each for key, each in entries if not (each["podref"] and is_stale(each["podref"]))}
                with contextlib.suppress(ApiRefused):
                    self._api.update(f"{IP_POOLS}/{name}", body | {"spec": body["spec"] | {"allocations": kept}})
                    break
        for each in self._api.list(RESERVATIONS):
            if is_stale(each["spec"]["podref"]):
                self._api.delete(f"{RESERVATIONS}/{each['metadata']['name']}")

    def _name(self, *parts):
        return "-".join(filter(None, (self._network, *map(str, parts)))).replace(":", "-").replace("/", "-")

    def _offset(self, address, hosts):
        return str(int(address) - int(hosts[0]))

    def _get(self, path):
        with contextlib.suppress(ApiRefused):
            return self._api.get(path)
