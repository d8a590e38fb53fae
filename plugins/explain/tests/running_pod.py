"""A running pod with its claim, and the report of its node."""

from plugins.explain.tests.cluster_folder import DRIVER, claim, device, device_class, node, pod, request, slice_

RUNS, FULL = "pod default/web: running on node node-a", {"reason": "TableFull", "message": "its table is full"}


def link(*ips, data=None, **parameters):
    return list(ips), data or {}, parameters


def world(*links, health=(), taints=(), **metadata):
    """The pod ``web``, with one claim that has a request for each link."""
    names = [f"net{number}" for number in range(1, len(links) + 1)]
    results = [{"request": name, "driver": DRIVER, "pool": "p", "device": f"mv-{name}"} for name in names]
    config, statuses = [], []
    for result, (ips, data, parameters) in zip(results, links, strict=True):
        name, opaque = result["request"], {"driver": DRIVER, "parameters": parameters}
        config.append({"source": "FromClaim", "requests": [name], "opaque": opaque})
        attributes = {"parentIfName": {"string": "eth1"}}
        own = {"apiVersion": "status.dragoman.dev/v1", "manager": "macvlan", "target": {"link": "mv"}}
        own |= {"advertised": {"attributes": attributes}, **data}
        identity = {key: result[key] for key in ("driver", "pool", "device")}
        statuses.append(identity | {"data": own, "networkData": {"interfaceName": name, "ips": ips}})
    status = {"allocation": {"devices": {"results": results, "config": config}}, "devices": statuses}
    status["reservedFor"] = [{"resource": "pods", "name": "web", "uid": "uid-web"}]
    web = pod("web", {"name": "a", "resourceClaimName": "mine"}, nodeName="node-a")
    container = {"name": "c", "allocatedResourcesStatus": [{"name": "claim:a", "resources": list(health)}]}
    web["status"] = {"phase": "Running", "podIPs": [{"ip": "10.244.0.5"}], "containerStatuses": [container]}
    web["metadata"] |= metadata
    devices = slice_(*(device(each["device"], taints=list(taints)) for each in results))
    return [web, claim("mine", *map(request, names), status=status), devices, node(), device_class()]


def node_report(*problems, name="node-a"):
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": name}}
    status = {"renewTime": "2026-01-01T00:00:00Z", "validSeconds": 30, "problems": list(problems)}
    return head | {"spec": {"nodeName": name, "driver": DRIVER}, "status": status}
