"""Builds the objects of a running pod and of its network, and reads what ``status`` reports about them."""

from dragoman_explain._outdated.findings import problems
from dragoman_hookspecs import ExplainStatus
from plugins.explain.tests.cluster_folder import DRIVER, device, device_class, held, slice_

POOL = {"addressFrom": {"pool": "lan"}}
TAINT = {"key": "k", "effect": "NoSchedule"}
SMALL = {"cidr": "192.0.2.0/29", "gateway": "192.0.2.1"}


class Listed:
    def __init__(self, objects):
        self._objects = objects

    def list(self, kind, _namespace=""):
        return [body for body in self._objects if body["kind"] == kind.kind]


def typed(attributes):
    return {name: {"int" if isinstance(value, int) else "string": value} for name, value in attributes.items()}


def config(parameters, **fields):
    return {"opaque": {"driver": DRIVER, "parameters": parameters}, **fields}


def running(
    parameters, *, pod="old", address="192.0.2.2/29", gateway="192.0.2.1", own=None, had=None, mtu=None, **data
):
    """Return the claim of a pod whose class had these parameters, and whose device ``had`` those attributes."""
    claim = held(pod, "link")
    claim["metadata"]["creationTimestamp"] = f"2026-01-0{1 if pod == 'old' else 2}T00:00:00Z"
    configs = [config(parameters, source="FromClass"), config(own or {}, source="FromClaim")]
    claim["status"]["allocation"]["devices"]["config"] = configs
    data = {"addresses": {"addresses": [address], "gateways": [gateway]}, "target": {"link": "link"}} | data
    data |= {"apiVersion": "status.dragoman.dev/v1", "attachment": {"podName": pod, "attached": {"mtu": mtu}}}
    data["advertised"] = {"attributes": typed(had or {})}
    entry = {"driver": DRIVER, "pool": "p", "device": "link", "data": data, "networkData": {"ips": [address]}}
    claim["status"]["devices"] = [entry]
    return claim


def nic(parameters, *selectors):
    body = device_class("nic", *selectors)
    body["spec"]["config"] = [config(parameters)]
    return body


def pool(*ranges, **spec):
    return {"kind": "AddressPool", "metadata": {"name": "lan"}, "spec": {"ranges": ranges, **spec}}


def reported(*objects, node="", **request):
    if not any(body["kind"] == "ResourceSlice" for body in objects):
        objects += (slice_(device("link")),)
    return list(problems(ExplainStatus(objects=Listed(objects), driver=DRIVER, node=node, **request)))


def on_parent(mtu, node="p", **fields):
    body = slice_(device("link", attributes=typed({"parentIfName": "eth1", "parentMtu": mtu}), **fields))
    body["spec"]["pool"]["name"] = node
    return body
