"""Services, pods and claims as the API server returns them."""

from tests.objects import workloads

DRIVER = "net.dragoman.dev"


def service(network="storage", selector="app=db", **spec):
    annotations = {"dragoman.dev/network": network, "dragoman.dev/selector": selector}
    metadata = {"namespace": "shop", "name": "db", "uid": "service-uid", "annotations": annotations}
    return {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"clusterIP": "None", **spec}}


def pod(name, ready=True, app="db", namespace="shop", **spec):
    body = workloads.running_pod(name, namespace, app, **spec)
    body["status"]["conditions"] = [{"type": "Ready", "status": str(ready)}]
    return body


def claim(holder, *ips, assigned=None, of_class=None, of_claim=None, device_class="storage"):
    """A claim whose link has these addresses in a pod. Without ``assigned``, a provider assigned them all."""
    config = [
        {"source": source, "opaque": {"driver": DRIVER, "parameters": parameters}}
        for source, parameters in (("FromClass", of_class), ("FromClaim", of_claim))
        if parameters
    ]
    data = {"addresses": {"addresses": list(ips)} if assigned is None else assigned}
    return workloads.attached_claim(holder, ips, driver=DRIVER, device_class=device_class, config=config, data=data)
