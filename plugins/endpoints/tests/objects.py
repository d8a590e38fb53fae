"""Services, pods and claims as the API server returns them."""

DRIVER = "net.dragoman.dev"


def service(network="storage", selector="app=db", **spec):
    annotations = {"dragoman.dev/network": network, "dragoman.dev/selector": selector}
    metadata = {"namespace": "shop", "name": "db", "uid": "service-uid", "annotations": annotations}
    return {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"clusterIP": "None", **spec}}


def pod(name, ready=True, app="db", namespace="shop", **spec):
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"namespace": namespace, "name": name, "uid": f"uid-{name}", "labels": {"app": app}},
        "spec": {"nodeName": "node-1", "resourceClaims": [{"name": "net"}], **spec},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]},
    }


def claim(holder, *ips, assigned=None, of_class=None, of_claim=None, device_class="storage"):
    """A claim whose link has these addresses in a pod. Without ``assigned``, a provider assigned them all."""
    device = {"driver": DRIVER, "pool": "node-1", "device": "eth1-mv0"}
    config = [
        {"source": source, "opaque": {"driver": DRIVER, "parameters": parameters}}
        for source, parameters in (("FromClass", of_class), ("FromClaim", of_claim))
        if parameters
    ]
    data = {
        "apiVersion": "status.dragoman.dev/v1",
        "addresses": {"addresses": list(ips)} if assigned is None else assigned,
        "attachment": {"podUID": holder["metadata"]["uid"]},
    }
    return {
        "apiVersion": "resource.k8s.io/v1",
        "kind": "ResourceClaim",
        "metadata": {key: holder["metadata"][key] for key in ("namespace", "name")},
        "spec": {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": device_class}}]}},
        "status": {
            "allocation": {"devices": {"results": [{"request": "net", **device}], "config": config}},
            "devices": [{**device, "data": data, "networkData": {"ips": list(ips)}}],
        },
    }
