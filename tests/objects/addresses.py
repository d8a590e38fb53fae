"""Objects that the tests of address pools share."""

from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.pools import ipset

OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"
NODES = "/api/v1/nodes"


def address_pool(name, *ranges, **spec):
    """Each range is a CIDR or a whole entry."""
    entries = [{"cidr": each} if isinstance(each, str) else each for each in ranges]
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": name}}
    return head | {"spec": {"ranges": entries, **spec}}


def node_object(name, ready="", *, out_of_service=False, heartbeat=""):
    """``ready`` is the status of that condition, and ``heartbeat`` the time of the kubelet's last report."""
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}
    if ready:
        condition = {"type": "Ready", "status": ready} | ({"lastHeartbeatTime": heartbeat} if heartbeat else {})
        node["status"] = {"conditions": [condition]}
    if out_of_service:
        node["spec"] = {"taints": [{"key": OUT_OF_SERVICE, "value": "nodeshutdown", "effect": "NoExecute"}]}
    return node


def claim(pod, address, *, pool="", network="", parent="eth1", attached=True, also=None, fixed_mac=None, **more):
    """Return a claim with the status that an agent writes. ``more``: namespace, node, manager, or parameters."""
    namespace, node, manager = (more.pop(*each) for each in (("namespace", "default"), ("node", "a"), ("manager", "x")))
    static = [each for each in (also, None if pool or more.get("dhcp") else address) if each]
    config = more | {"addresses": static} | ({"addressFrom": {"pool": pool}} if pool else {})
    data = {"apiVersion": "status.dragoman.dev/v1", "manager": manager, "config": config}
    if parent:
        data |= {"dependsOn": [parent], "advertised": {"attributes": {"parentIfName": {"string": parent}}}}
    if pool:
        data["addresses"] = {
            "addresses": [address],
            "mac": fixed_mac,
            "state": {"pool": pool} | ({"network": network} if network else {}),
        }
    device = {"driver": "net.dragoman.dev", "pool": node, "device": "link0"}
    entry = device | {"data": data}
    if attached:
        data["attachment"] = {"podName": pod, "podUID": f"uid-{pod}"}
        entry["networkData"] = {"interfaceName": "net1", "ips": sorted({address, *static})}
    opaque = {"source": "FromClass", "opaque": {"driver": device["driver"], "parameters": config}}
    return {
        "apiVersion": "resource.k8s.io/v1",
        "kind": "ResourceClaim",
        "metadata": {"name": f"{pod}-nic", "namespace": namespace},
        "status": {
            "allocation": {"devices": {"results": [device | {"request": "net"}], "config": [opaque]}},
            "reservedFor": [{"resource": "pods", "name": pod, "uid": f"uid-{pod}"}],
            "devices": [entry],
        },
    }


def with_role(body, role):
    """Return a claim from ``claim`` whose pool's address has that role."""
    body["status"]["devices"][0]["data"]["addresses"]["role"] = role
    return body


def with_fixed(body, role=None):
    """Return a claim from ``claim`` whose address is a fixed one, with that role. See ``fixed_reservation``."""
    answer = with_role(body, role)["status"]["devices"][0]["data"]["addresses"]
    reservation = fixed_reservation(answer["addresses"][0].partition("/")[0], answer["state"]["pool"])
    answer["state"] |= {"reservation": reservation["metadata"]["name"], "reservationSpec": reservation["spec"]}
    return body


def fixed_reservation(address, pool, *, pod="", node=""):
    """Return the AddressReservation of a fixed IPv4 address, which that pod from ``claim`` holds."""
    spec = {"pool": pool, "namespace": "default", "owner": {"kind": "FixedAddress", "name": address}, "device": ""}
    spec |= {"mac": "02:00:00:00:00:01", "addresses": [address]}
    if pod:
        spec |= {"nodeName": node, "lease": f"lease-{pod}", "podName": pod, "podUID": f"uid-{pod}"}
    metadata = {"name": f"fixed-{address}"}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressReservation", "metadata": metadata, "spec": spec}


def with_service_addresses(pool, *spans):
    """Return the pool as the controller of Networks marks it, if LoadBalancer Services have these addresses."""
    return with_record(pool, PoolRecord(service_addresses=ipset.IpSet(map(ipset.parse, spans))))


def load_balancer(name, *addresses):
    """Return a Service whose load balancer has these addresses."""
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": name, "namespace": "default"},
        "spec": {"type": "LoadBalancer", "ports": [{"port": 443}]},
        "status": {"loadBalancer": {"ingress": [{"ip": address} for address in addresses]}},
    }
