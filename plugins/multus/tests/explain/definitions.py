"""Definitions as the explainer reads them, by namespace."""

import json

KEY, DRIVER, CLASS = "k8s.v1.cni.cncf.io/networks", "net.dragoman.dev", "multus.shop.lan"


class Objects(list):
    def list(self, kind, namespace=""):
        found = [each for each in self if each["kind"] == kind.kind]
        return [each for each in found if namespace in ("", each["metadata"].get("namespace"))] if found else None


def definition(name="lan", namespace="shop", annotations=None, **config):
    metadata = {"name": name, "namespace": namespace, "annotations": annotations or {}}
    spec = {"config": json.dumps({"type": "macvlan"} | config)}
    return {"kind": "NetworkAttachmentDefinition", "metadata": metadata, "spec": spec}
