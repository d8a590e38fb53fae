"""Pods and claims as the API server returns them.

For manifests that a node can run, see ``dragoman_testkit.objects`` and ``tests/cluster/harness/objects.py``.
"""

from dragoman_testkit import objects


def pod(name="pod", namespace="ns", *, labels=None, **spec):
    """Return a pod, by default with one container. Its UID is ``uid-<name>``."""
    metadata = _metadata(name, namespace)
    if labels:
        metadata["labels"] = labels
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [{"name": "c"}]} | spec}


def running_pod(name, namespace, app, **spec):
    """Return a pod on node-1 that has the label ``app`` and uses the claim of its own name."""
    defaults = {"nodeName": "node-1", "resourceClaims": [{"name": "net", "resourceClaimName": name}]}
    return pod(name, namespace, labels={"app": app}, **(defaults | spec)) | {"status": {"phase": "Running"}}


def claim(name, namespace="ns", *, request="r", device_class="c", **devices):
    """Return a pending claim with one request. Its UID is ``uid-<name>``."""
    spec = {"devices": {"requests": [objects.request(request, device_class)]} | devices}
    return objects.claim(name, spec) | {"metadata": _metadata(name, namespace)}


def allocated_claim(name, *results, **status):
    """Return a claim with these allocation results."""
    return claim(name) | {"status": {"allocation": {"devices": {"results": list(results)}}} | status}


def attached_claim(holder, ips, *, driver, device_class, config, data):
    """Return the claim of a ``running_pod`` whose link has these addresses. ``data`` is what the agent reports."""
    metadata = holder["metadata"]
    device = {"driver": driver, "pool": "node-1", "device": "eth1-mv0"}
    entry = device | {
        "data": {"apiVersion": "status.dragoman.dev/v1", "attachment": {"podUID": metadata["uid"]}} | data,
        "networkData": {"interfaceName": "net1", "ips": list(ips)},
    }
    allocation = {"devices": {"results": [{"request": "net"} | device], "config": config}}
    body = claim(metadata["name"], metadata["namespace"], request="net", device_class=device_class)
    return body | {"status": {"allocation": allocation, "devices": [entry]}}


def _metadata(name, namespace):
    return {"name": name, "namespace": namespace, "uid": f"uid-{name}"}
