"""Puts objects into the fake API server, and runs ``config check --cluster`` on them."""

import asyncio
import json

from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_testkit.sandbox.apiserver.resources import CORE, RESOURCES, Resource
from plugins.check.tests.integration.config_objects import KINDS

MORE_KINDS = [
    *KINDS,
    Resource(group="apps", version="v1", plural="deployments", kind="Deployment"),
    Resource(group="node.k8s.io", version="v1", plural="runtimeclasses", kind="RuntimeClass", namespaced=False),
    Resource(group="k8s.cni.cncf.io", version="v1beta1", plural="multi-networkpolicies", kind="MultiNetworkPolicy"),
]


def named(api_version, kind, name, namespace=None, annotations=None, **fields):
    metadata = {"name": name, "namespace": namespace, "annotations": annotations}
    return {"apiVersion": api_version, "kind": kind, "metadata": {k: v for k, v in metadata.items() if v}, **fields}


def store(api, bodies):
    """Store objects as they are, with their status."""
    contents, resources = api.snapshot(), {resource.kind: resource for resource in (*CORE, *RESOURCES, *MORE_KINDS)}
    for body in bodies:
        contents.put(resources[body["kind"]], body)
    api.restore(contents)


async def check_cluster(api, folder):
    settings = folder / "settings.yaml"
    settings.write_text(json.dumps({"kubernetes": {"server": api.url}}))
    arguments = ["--config", str(settings), "config", "check", "--cluster", "--strict"]
    return await asyncio.to_thread(CliRunner().invoke, main, arguments)
