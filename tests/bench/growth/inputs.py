"""Inputs of any size. Each function returns the objects of one file."""

import ipaddress
import json
import uuid
from collections.abc import Iterator, Mapping

from tests.bench.growth.programs import Sandbox, wait_until

DRIVER = "net.dragoman.dev"
DRA = "resource.k8s.io/v1"
PODS_PER_NODE = 4
type Seed = Mapping[str, list[dict]]
"""The objects of a sandbox with one running pod, by kind. Dumps are copies of them."""


def manifest(api_version, kind, name, **members):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "default"}, **members}


def definition(name, subnet):
    config = {
        "cniVersion": "1.0.0",
        "type": "macvlan",
        "master": "eth1",
        "ipam": {"type": "whereabouts", "range": subnet},
    }
    return manifest("k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", name, spec={"config": json.dumps(config)})


def device_class(name):
    spec = {"selectors": [{"cel": {"expression": f'device.driver == "{DRIVER}"'}}]}
    return {"apiVersion": DRA, "kind": "DeviceClass", "metadata": {"name": name}, "spec": spec}


def devices(class_name, count=1, **parameters):
    config = {"config": [{"opaque": {"driver": DRIVER, "parameters": parameters}}]} if parameters else {}
    return {
        "devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": class_name, "count": count}}], **config}
    }


def template(name, class_name, count=1, **parameters):
    return manifest(DRA, "ResourceClaimTemplate", name, spec={"spec": devices(class_name, count, **parameters)})


def pod(name, template_name=None):
    spec = {"containers": [{"name": "app", "image": "any", "command": ["sleep", "9000"]}]}
    if template_name:
        spec["resourceClaims"] = [{"name": "net", "resourceClaimTemplateName": template_name}]
        spec["containers"][0]["resources"] = {"claims": [{"name": "net"}]}
    return manifest("v1", "Pod", name, spec=spec)


def seed_of(node: Sandbox) -> Seed:
    metadata = {"labels": {"app": "web"}, "annotations": {"k8s.v1.cni.cncf.io/networks": "storage"}}
    spec = {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": metadata, "spec": pod("")["spec"]}}
    node.apply(definition("storage", "198.51.100.0/24"), manifest("apps/v1", "Deployment", "backup", spec=spec))
    node.wait_for_pods(1)
    wait_until(lambda: "hardwareAddress" in json.dumps(node.get("claims")))
    kinds = "nodes", "slices", "pods", "claims", "classes", "templates", "nad", "addresspools"
    seed = {kind: node.get(kind) for kind in kinds}
    del seed["nodes"][0]["metadata"]["annotations"]  # They mark it as a sandbox.
    return seed


def copy(objects, words, number):
    """Return the objects with these words replaced, and with UIDs that depend on the number."""
    uids = {body["metadata"]["uid"]: uid_of(body["metadata"]["uid"], number) for body in objects}
    text = json.dumps(objects).replace("198.51.100.0/24", "10.0.0.0/12")
    for old, new in (words | uids).items():
        text = text.replace(old, new)
    return json.loads(text)


def uid_of(original, number):
    return str(uuid.uuid5(uuid.NAMESPACE_OID, f"{original} {number}"))


def cluster(seed: Seed, nodes: int, *, replicas: int = 1) -> Iterator[dict]:
    """Yield a dump. The first ``replicas`` pods belong to the Deployment backup, and the rest to another."""
    (device,) = seed["claims"][0]["status"]["devices"]
    yield from copy([*seed["classes"], *seed["templates"], *seed["nad"], *seed["addresspools"]], {}, 0)
    for node in range(nodes):
        on_node = {'"sandbox"': f'"node-{node}"', "-sandbox-": f"-node-{node}-"}
        yield from copy([*seed["nodes"], *seed["slices"]], on_node, node)
        for number in range(PODS_PER_NODE * node, PODS_PER_NODE * (node + 1)):
            address = ipaddress.ip_address("10.0.0.10") + number
            words = {
                "backup-0": f"backup-{number}",
                "backup": "backup" if number < replicas else "other",
                device["shareID"]: uid_of("share", number),
                device["networkData"]["ips"][0]: f"{address}/12",
                device["networkData"]["hardwareAddress"]: f"02:00:{address.packed.hex(':')}",
            }
            yield from copy([*seed["pods"], *seed["claims"]], on_node | words, number)


def running(seed: Seed, nodes: int) -> Iterator[dict]:
    """Yield a dump with events, reports and policies, in which a third of the pods are replicas of one Deployment."""
    for number, body in enumerate(cluster(seed, nodes, replicas=PODS_PER_NODE * nodes * 3 // 10)):
        name = body["metadata"]["name"]
        if body["kind"] == "Node":
            address = ipaddress.ip_address("172.16.0.1") + number
            body["status"] = {"addresses": [{"type": "InternalIP", "address": str(address)}]}
            report = {"spec": {"nodeName": name, "driver": DRIVER}, "status": {"problems": []}}
            yield {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": name}, **report}
        elif body["kind"] == "Pod":
            about = {"kind": "Pod", "name": name, "uid": body["metadata"]["uid"]}
            yield manifest("v1", "Event", name, involvedObject=about, reason="Started", message="Started container")
        yield body
    yield from (
        policy(f"rule-{number}", blocks=3, app=f"app-{number}" if number else "web")
        for number in range(1 + nodes // 10)
    )


def waiting(seed: Seed, nodes: int, *, count: int, replicas: int | None = None) -> Iterator[dict]:
    """Yield a dump with waiting pods, by default one for five nodes. Each wants ``count`` of a node's 4 devices."""
    yield from cluster(seed, nodes)
    yield template("lab", "lab", count)
    for number in range(replicas or max(1, nodes // 5)):
        body = pod(f"web-{number}", "lab")
        name, uid = f"web-{number}-net-x7k2p", uid_of("web", number)
        body["metadata"] |= {"uid": uid}
        body["status"] = {"phase": "Pending", "resourceClaimStatuses": [{"name": "net", "resourceClaimName": name}]}
        claim = manifest(DRA, "ResourceClaim", name, spec=devices("lab", count))
        owner = {"apiVersion": "v1", "kind": "Pod", "name": f"web-{number}", "uid": uid, "controller": True}
        claim["metadata"] |= {"uid": uid_of("claim", number), "ownerReferences": [owner]}
        yield from (body, claim)


def policy(name, blocks, app="web", first=0):
    peers = [{"ipBlock": {"cidr": f"{ipaddress.ip_address('11.0.0.0') + 256 * (first + n)}/24"}} for n in range(blocks)]
    spec = {"podSelector": {"matchLabels": {"app": app}}, "ingress": [{"from": peers, "ports": [{"port": 80}]}]}
    body = manifest("k8s.cni.cncf.io/v1beta1", "MultiNetworkPolicy", name, spec=spec)
    body["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/policy-for": "storage"}
    return body


def policies(count: int) -> Iterator[dict]:
    yield definition("storage", "198.51.100.0/24")
    yield from (policy(f"rule-{number}", blocks=450, first=450 * number) for number in range(count))


def applications(count: int) -> Iterator[dict]:
    """Yield a class, a template and a pod for each application."""
    for number in range(count):
        name = f"app-{number}"
        yield from (device_class(name), template(name, name, podIfName="net1", mtu=1400), pod(name, name))


def definitions(count: int) -> Iterator[dict]:
    yield from (definition(f"net-{n}", f"{ipaddress.ip_address('10.0.0.0') + 256 * n}/24") for n in range(count))


def network(number: int, **spec) -> dict:
    subnet = f"{ipaddress.ip_address('100.64.0.0') + 256 * number}/24"
    return {
        "apiVersion": "dragoman.dev/v1alpha1",
        "kind": "Network",
        "metadata": {"name": f"lan-{number}"},
        "spec": {"type": "macvlan", "parent": "eth1", "ranges": [subnet], **spec},
    }


def networks(count: int) -> Iterator[dict]:
    yield from map(network, range(count))


def member(name: str, network_name: str) -> dict:
    """Return a pod that joins a Network with a resource limit."""
    body = pod(name)
    body["spec"]["containers"][0]["resources"] = {"limits": {f"deviceclass.resource.kubernetes.io/{network_name}": 1}}
    return body


def networks_with_pods(count: int) -> Iterator[dict]:
    for number in range(count):
        yield from (network(number), member(f"web-{number}", f"lan-{number}"))


def cluster_with_networks(seed: Seed, count: int) -> Iterator[dict]:
    """Yield a dump of five nodes, with Networks that no controller has seen yet."""
    yield from running(seed, 5)
    for number, body in enumerate(networks(count)):
        body["metadata"] |= {"uid": uid_of("lan", number), "generation": 1, "creationTimestamp": "2020-01-01T00:00:00Z"}
        yield body


def change() -> list[dict]:
    """Return a change for ``config diff``, which gives every node other devices and a new Network."""
    config = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig", "metadata": {"name": "all"}}
    return [config | {"spec": {"spec": settings(3)[0]}}, network(16_000)]


def address_pools(count: int) -> Iterator[dict]:
    for number in range(count):
        spec = {"ranges": [{"cidr": f"{ipaddress.ip_address('10.0.0.0') + 256 * number}/24"}]}
        yield {
            "apiVersion": "dragoman.dev/v1alpha1",
            "kind": "AddressPool",
            "metadata": {"name": f"pool-{number}"},
            "spec": spec,
        }


def routes(count: int) -> Iterator[dict]:
    entries = [{"destination": f"{ipaddress.ip_address('11.0.0.0') + 256 * number}/24"} for number in range(count)]
    yield from (device_class("any"), template("net", "any", addresses=["10.0.0.2/24"], routes=entries))


def templates(count: int) -> Iterator[dict]:
    yield from (template(f"net-{number}", "any", mtu=1400) for number in range(count))


def settings(count: int, *, pool_each: bool = True) -> list[dict]:
    """Return settings with so many shared devices, and a pool for each or one for all."""
    names = [f"net-{number}" for number in range(count)]
    entries = [{"name": name, "parentIfName": "eth1", "shared": True, "count": 10} for name in names]
    pools = [{"name": name, "filter": {"ifNames": [f"{name}-mv"]}} for name in names]
    return [
        {
            "deviceManagerConfigs": {"macvlan": {"ifaces": entries}},
            "pools": pools if pool_each else [{"name": "all", "filter": {}}],
        }
    ]


def unknown_keys(count: int) -> list[dict]:
    return [{"pools": [{"name": "all", "filter": {}}], **{f"misspeltKey{number}": 1 for number in range(count)}}]


def slices(seed: Seed, nodes: int) -> Iterator[dict]:
    for node in range(nodes):
        yield from copy(seed["slices"], {'"sandbox"': f'"node-{node}"', "-sandbox-": f"-node-{node}-"}, node)


def device_metadata(count: int) -> list[dict]:
    attributes = {"deviceManager": {"string": "macvlan"}, "mtu": {"int": 1500}}
    entries = [{"driver": DRIVER, "pool": "node", "name": f"net-{n}", "attributes": attributes} for n in range(count)]
    return [
        manifest(
            "metadata.resource.k8s.io/v1alpha1", "DeviceMetadata", "net", requests=[{"name": "net", "devices": entries}]
        )
    ]
