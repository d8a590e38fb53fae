"""A Network on which a pod waits for an address, and a user who does what Dragoman advises, word for word."""

import asyncio
import http.client
import json
import re
import shlex
import socket
from urllib.parse import urlencode

from dragoman.control.sandboxes import API_SOCKET
from dragoman_addresses.model import _fixed
from dragoman_addresses.model._reservations import RESERVATIONS, Holder, Reservation
from dragoman_addresses.model.blocks import HOLDER_LABEL, SEGMENT_LABEL, holder_label, segment_label
from dragoman_addresses.model.spec import BLOCKS, POOLS, read_pool
from dragoman_kit.pools import ipset
from dragoman_testkit import objects
from dragoman_testkit.sandbox import samples
from tests.objects.addresses import NODES, node_object
from tests.support import forks

_LIMIT = "deviceclass.resource.kubernetes.io/"


def dragoman(node, *words):
    run = forks.run(words, {"DRAGOMAN_CONFIG": str(node.options.config)})
    return asyncio.run(run, loop_factory=asyncio.new_event_loop).out


def request(node, method, path, body=None, content="application/json"):
    """Return the status and the body of the API server's answer."""
    connection = http.client.HTTPConnection("sandbox")
    with socket.socket(socket.AF_UNIX) as connection.sock:
        connection.sock.connect(str(node.options.config.parent / API_SOCKET))
        connection.request(method, path, body and json.dumps(body), {"Content-Type": content})
        with connection.getresponse() as answer:
            return answer.status, json.load(answer)


def kubectl(node, command):
    """Send the request that kubectl sends for an advised command, and return whether it succeeded."""
    match shlex.split(command):
        case ["kubectl", "patch", "addressreservation", name, "--type=json", "-p", patch]:
            status, _ = request(
                node, "PATCH", f"{RESERVATIONS}/{name}", json.loads(patch), "application/json-patch+json"
            )
        case ["kubectl", "delete", "addressblocks", "-l", labels, "--field-selector", fields]:
            query = urlencode({"labelSelector": labels, "fieldSelector": fields})
            status, deleted = request(node, "DELETE", f"{BLOCKS}?{query}")
            return bool(deleted["items"])
        case ["kubectl", "taint", "node", name, taint]:
            patch = {"spec": {"taints": [dict(zip(("key", "value", "effect"), re.split("[=:]", taint), strict=True))]}}
            status, _ = request(node, "PATCH", f"{NODES}/{name}", patch, "application/merge-patch+json")
        case _:
            raise AssertionError(f"unknown command: {command}")
    return status == 200


class Site:
    """One Network with its own subnet. Its pod ``waiter`` needs the address ``wanted``."""

    def __init__(self, node, number):
        self.node = node
        self.name = f"lan{number}"
        self.subnet = f"10.77.{number}"
        self.wanted = f"{self.subnet}.50"
        self.waiter = f"{self.name}-new"
        self.holder = f"{self.name}-old"
        self.remote = f"node-{number}"
        self.pods = {}
        """The manifests, by name."""
        self.spec = {"type": "macvlan", "parent": "eth1", "ranges": [f"{self.subnet}.200-{self.subnet}.250/24"]}

    # --- causing a state ------------------------------------------------------------------------------------------

    def network(self, **changes):
        self.spec |= changes
        head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": self.name}}
        self.node.apply(head | {"spec": self.spec})

        def is_in_force():
            status, pool = request(self.node, "GET", f"{POOLS}/{self.name}")
            return status == 200 and _fixed_pairs(pool["spec"]) == _fixed_pairs(self.spec)

        self.node.until(is_in_force)

    def fix(self, app="new", namespace="default", **changes):
        self.network(fixed=[{"namespace": namespace, "podLabels": {"app": app}, "addresses": [self.wanted]}], **changes)

    def allow_requests(self):
        self.wanted = f"{self.subnet}.240"
        self.network(allowed={"requestedAddresses": {"within": [f"{self.subnet}.0/24"]}})

    def create(self, name, app="new", *, namespace="default", revision="", also=None, requested=None, **container):
        labels = {"app": app} | container.pop("labels", {})
        pod = objects.pod(name)
        if requested:
            self.node.apply(samples.template(f"{name}-{requested}", self.name, {"requestedAddresses": [requested]}))
            pod = samples.pod(name, f"{name}-{requested}")
        else:
            limits = {_LIMIT + site.name: 1 for site in (self, also) if site}
            pod["spec"]["containers"][0] |= {"resources": {"limits": limits}, **container}
        pod["metadata"] |= {"namespace": namespace, "labels": labels}
        if revision:
            pod["metadata"]["labels"]["pod-template-hash"] = revision
            owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"hub-{revision}", "uid": revision}
            pod["metadata"]["ownerReferences"] = [owner]
        self.pods[name] = pod
        self.node.apply(pod)

    def start(self, name, *arguments, **details):
        self.create(name, *arguments, **details)
        self.node.until(lambda: self.address_of(name))

    def remove(self, name):
        self.node.run("delete", "pod", name, "-n", self.pods[name]["metadata"]["namespace"])

    def address_of(self, name):
        """Return the address for which a running pod answers, or ""."""
        for claim in request(self.node, "GET", "/apis/resource.k8s.io/v1/resourceclaims")[1]["items"]:
            status = claim.get("status", {})
            if name not in (user["name"] for user in status.get("reservedFor", ())):
                continue
            for device in status.get("devices", ()):
                ips = device.get("networkData", {}).get("ips", ())
                is_muted = device["data"].get("addresses", {}).get("role") in ("standby", "unconfirmed")
                if not is_muted and (own := [each for each in ips if each.startswith(f"{self.subnet}.")]):
                    return own[0].partition("/")[0]
        return ""

    def make_unreachable(self):
        _, body = request(self.node, "POST", NODES, node_object(self.remote))
        request(self.node, "PUT", f"{NODES}/{self.remote}/status", body | node_object(self.remote, "Unknown"))

    def leave_on_remote_node(self, reservation=None):
        """Store the holder that a node leaves behind when it dies, by default for the fixed address."""
        if reservation is None:
            pool = read_pool(request(self.node, "GET", f"{POOLS}/{self.name}")[1])
            reservation = _fixed.blank_of(objects.DRIVER, pool, "default", pool.fixed[0].slots[0])
            body = reservation.body | {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressReservation"}
            reservation = Reservation(request(self.node, "POST", RESERVATIONS, body)[1])
            reservation = reservation.with_addresses((ipset.number(self.wanted),))
        label = holder_label(objects.DRIVER, self.remote)
        holder = Holder(node=self.remote, lease="lost", pod=self.holder, pod_uid="lost", label=label)
        status, _ = request(
            self.node, "PUT", f"{RESERVATIONS}/{reservation.name}", reservation.with_holders([holder]).body
        )
        assert status == 200

    def leave_block_on_remote_node(self):
        labels = {HOLDER_LABEL: holder_label(objects.DRIVER, self.remote)}
        labels[SEGMENT_LABEL] = segment_label(ipset.number(self.wanted))
        head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressBlock"}
        spec = {"cidr": f"{self.wanted}/32", "nodeName": self.remote}
        self.node.apply(head | {"metadata": {"name": f"{self.wanted}-32", "labels": labels}, "spec": spec})

    def reservations(self):
        return [each for each in map(Reservation, self.node.items("addressreservations")) if each.pool == self.name]

    # --- reading and following the advice -------------------------------------------------------------------------

    def events(self):
        events = request(self.node, "GET", "/api/v1/events")[1]["items"]
        return "\n".join(each["message"] for each in events if each["involvedObject"]["name"] == self.waiter)

    def follow(self, advice):
        """Do the first thing that the advice says. Returns the pod that it says to end, if any."""
        spare = f"{self.subnet}.51"
        if found := re.search("machine is off, and only then run: (kubectl .*)", advice):
            assert kubectl(self.node, found[1]), advice
        elif found := re.match(r"recreate pod [\w-]+/([\w-]+); it then gets another address", advice):
            self.remove(found[1])
            self.node.apply(self.pods[found[1]])
            self.node.until(lambda: self.address_of(found[1]) not in ("", self.wanted))
            return found[1]
        elif advice.startswith("set strategy: Recreate"):  # A Deployment then ends its old pod.
            self.remove(self.holder)
            return self.holder
        elif re.match(r"(give this pod|ask for) another address,? and recreate", advice):
            self.remove(self.waiter)
            self.create(self.waiter, requested=f"{self.subnet}.249")
        elif f"change its fixed address in network {self.name}" in advice:
            self.network(fixed=[self.spec["fixed"][0] | {"addresses": [spare]}])
        elif f"add an address to their item of fixed in network {self.name}" in advice:
            self.network(fixed=[self.spec["fixed"][0] | {"addresses": [self.wanted, spare]}])
        else:
            raise AssertionError(f"a user would not know what to do: {advice}")
        return None


def _fixed_pairs(spec):
    return [(item["namespace"], item.get("podLabels"), item["addresses"]) for item in spec.get("fixed", ())]
