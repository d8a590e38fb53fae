"""Policies, pods and claims as the API server returns them."""

DRIVER = "net.dragoman.dev"


def policy(name="db", network="lan", **spec):
    metadata = {"namespace": "shop", "name": name, "annotations": {"k8s.v1.cni.cncf.io/policy-for": network}}
    spec = {"podSelector": {"matchLabels": {"app": "db"}}, **spec}
    return {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata, "spec": spec}


def device_class(name="lan", report_as="shop/lan"):
    spec = {"config": [{"opaque": {"driver": DRIVER, "parameters": {"reportAs": {"name": report_as}}}}]}
    return {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": name}, "spec": spec}


def pod(name, app, namespace="shop", **container):
    claims = [{"name": "net", "resourceClaimName": name}]
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"namespace": namespace, "name": name, "uid": f"uid-{name}", "labels": {"app": app}},
        "spec": {"nodeName": "node-1", "resourceClaims": claims, "containers": [{"name": "app", **container}]},
        "status": {"phase": "Running"},
    }


def multus_pod(name, app, status):
    body = pod(name, app)
    del body["spec"]["resourceClaims"]
    body["metadata"]["annotations"] = {
        "k8s.v1.cni.cncf.io/networks": "lan",
        "k8s.v1.cni.cncf.io/network-status": status,
    }
    return body


def attached(holder, **fields):
    """An entry's ``attachment`` with what the pod sees. Without ``autoconfigured``, an agent of 0.1.2 wrote it."""
    seen = {"interface": "net1", **fields}
    return {"podUID": holder["metadata"]["uid"], "linkPlugins": [{"type": "policy"}], "attached": seen}


def claim(holder, *ips, network="shop/lan", filtered=True, **data):
    """A claim whose link has these addresses in a pod. ``data`` replaces keys of the agent's entry."""
    device = {"driver": DRIVER, "pool": "node-1", "device": "eth1-mv0"}
    config = [{"source": "FromClass", **device_class(report_as=network)["spec"]["config"][0]}]
    attachment = {"podUID": holder["metadata"]["uid"], "linkPlugins": [{"type": "policy"}] if filtered else []}
    data = {"apiVersion": "status.dragoman.dev/v1", "target": {"link": "mv0"}, "attachment": attachment, **data}
    request = {"name": "net", "exactly": {"deviceClassName": network.replace("/", ".")}}
    return {
        "apiVersion": "resource.k8s.io/v1",
        "kind": "ResourceClaim",
        "metadata": {key: holder["metadata"][key] for key in ("namespace", "name")},
        "spec": {"devices": {"requests": [request]}},
        "status": {
            "allocation": {"devices": {"results": [{"request": "net", **device}], "config": config}},
            "devices": [{**device, "data": data, "networkData": {"interfaceName": "net1", "ips": list(ips)}}],
        },
    }
