"""Multus definitions, annotated pods and their network status."""

import json
from contextlib import asynccontextmanager

from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._migration.convert import Options, convert
from dragoman_testkit import objects
from dragoman_testkit.sandbox.command import _extensions
from tests.support import forks

SELECTOR, RESOURCE = "k8s.v1.cni.cncf.io/nodeSelector", "k8s.v1.cni.cncf.io/resourceName"
KEY = "k8s.v1.cni.cncf.io/network-status"
_RULES = {"default": {"parents": ["*"]}}
SERVED = {"pluginConfigs": {"multus": {"namespaces": ["default"], "rules": _RULES, "graceSeconds": 0.5}}}
"""Settings with which the controller serves the definitions of the default namespace."""


def definition(name, *plugins, annotations=None):
    metadata = {"name": name, "namespace": "default", "annotations": annotations}
    spec = {"config": json.dumps({"plugins": plugins})}
    return {
        "apiVersion": "k8s.cni.cncf.io/v1",
        "kind": "NetworkAttachmentDefinition",
        "metadata": metadata,
        "spec": spec,
    }


def pod(name, **keys):
    body = objects.pod(name)
    body["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/networks": json.dumps([{"name": name, **keys}])}
    return body


def admitted(body):
    """Return an annotated pod as the chart's admission policy stores it."""
    return _extensions.admit_pod(SERVED, body)


@asynccontextmanager
async def controller(harness, log):
    process = await forks.spawn(["--config", harness.node.settings_file, "controller", "--listen=off"], log, log, {})
    try:
        yield
    finally:
        process.kill()
        await process.wait()


def apply_converted(harness, *bodies):
    """Return the notes of each pod."""
    results = convert([Manifest("file", body) for body in bodies], Options(driver=objects.DRIVER))
    assert [fault for result in results for fault in result.errors] == []
    harness.apply(*(body for result in results for body in result.objects))
    return {
        each.manifest.body["metadata"]["name"]: each.notes for each in results if each.manifest.body["kind"] == "Pod"
    }


def reported(harness, pod):
    text = harness.api.get("pods", pod, "default")["metadata"].get("annotations", {}).get(KEY, "[]")
    return [(each["name"], each["interface"], each.get("mac")) for each in json.loads(text)]
