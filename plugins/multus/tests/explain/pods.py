"""Pods and other objects as the explainer reads them."""

from dragoman_multus import _sandbox

KEY, DRIVER = "k8s.v1.cni.cncf.io/networks", "net.dragoman.dev"
LEFT = {"name": "lan", "annotations": {"multus.dragoman.dev/status": "Left to Multus: it is listed"}}


class Objects:
    """As with files, a kind without objects is unknown."""

    def __init__(self, objects):
        self.objects = objects

    def list(self, kind, namespace=""):
        return [each for each in self.objects if each["kind"] == kind.kind] or None


def pod(annotations=None, labels=None, **spec):
    metadata = {"name": "web", "namespace": "shop", "uid": "u", "annotations": annotations or {}, "labels": labels}
    return {"kind": "Pod", "metadata": metadata, "spec": {"containers": [{}], **spec}, "status": {"phase": "Running"}}


def serving(*namespaces):
    return _sandbox.objects({"pluginConfigs": {"multus": {"namespaces": namespaces}}})
