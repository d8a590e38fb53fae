"""Policies, pods and claims as the API server returns them."""

from tests.objects import workloads

DRIVER = "net.dragoman.dev"


def policy(name="db", network="lan", **spec):
    metadata = {"namespace": "shop", "name": name, "annotations": {"k8s.v1.cni.cncf.io/policy-for": network}}
    spec = {"podSelector": {"matchLabels": {"app": "db"}}, **spec}
    return {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata, "spec": spec}


def device_class(name="lan", report_as="shop/lan"):
    spec = {"config": [{"opaque": {"driver": DRIVER, "parameters": {"reportAs": {"name": report_as}}}}]}
    return {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": name}, "spec": spec}


def class_policy(classes, name="db", **spec):
    """``classes`` is the text of the annotation, or None for a policy without one."""
    body = policy(name, **spec)
    body["metadata"]["annotations"] = {} if classes is None else {"dragoman.dev/policy-for-class": classes}
    return body


def network(name):
    spec = {"type": "macvlan", "parent": "eth1"}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def network_class(name):
    body = device_class(name) | {"spec": {}}
    body["metadata"]["annotations"] = {"network.dragoman.dev/network": name}
    return body


def network_claim(holder, *ips, name="lan"):
    """A claim whose link is on a Network."""
    advertised = {"attributes": {"entry": {"string": f"network-{name}-0123456789"}}}
    data = {"target": {"link": "mv0"}, "attachment": attached(holder), "advertised": advertised}
    return workloads.attached_claim(holder, ips, driver=DRIVER, device_class=name, config=[], data=data)


def pod(name, app, namespace="shop", **container):
    return workloads.running_pod(name, namespace, app, containers=[{"name": "app", **container}])


def multus_pod(name, app, status):
    body = pod(name, app)
    del body["spec"]["resourceClaims"]
    body["metadata"]["annotations"] = {
        "k8s.v1.cni.cncf.io/networks": "lan",
        "k8s.v1.cni.cncf.io/network-status": status,
    }
    return body


def attached(holder, **fields):
    """An entry's ``attachment`` with what the pod sees."""
    seen = {"interface": "net1", **fields}
    return {"podUID": holder["metadata"]["uid"], "linkPlugins": [{"type": "policy"}], "attached": seen}


def claim(holder, *ips, network="shop/lan", filtered=True, **data):
    """A claim whose link has these addresses in a pod. ``data`` replaces keys of the agent's entry."""
    config = [{"source": "FromClass", **device_class(report_as=network)["spec"]["config"][0]}]
    attachment = {"podUID": holder["metadata"]["uid"], "linkPlugins": [{"type": "policy"}] if filtered else []}
    data = {"target": {"link": "mv0"}, "attachment": attachment, **data}
    class_name = network.replace("/", ".")
    return workloads.attached_claim(holder, ips, driver=DRIVER, device_class=class_name, config=config, data=data)
