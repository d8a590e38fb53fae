"""The demo's step with the README's example: a Network, and a Deployment whose pods join it."""

import contextlib
import sys
from collections.abc import AsyncIterator
from ipaddress import ip_interface
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.documents import to_yaml
from dragoman_testkit.sandbox import deployments
from dragoman_testkit.sandbox.agent_process import spawn
from dragoman_testkit.sandbox.demo._scene import Scene, lines
from dragoman_testkit.sandbox.demo._steps import devices, greet

PARENT: Final = "eth1"
_RANGE: Final = "192.0.2.0/24"
_PODS: Final = ("web-0", "web-1", "web-2")

# The objects of deploy/examples/network.yaml, which an installed package does not have.
NETWORK: Final[JsonObject] = {
    "apiVersion": "dragoman.dev/v1alpha1",
    "kind": "Network",
    "metadata": {"name": "lan"},
    "spec": {"type": "macvlan", "parent": PARENT, "ranges": [_RANGE]},
}
_CONTAINER: Final = {
    "name": "app",
    "image": "busybox:1.37",
    "command": ["sleep", "infinity"],
    "resources": {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}},
}
DEPLOYMENT: Final[JsonObject] = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": "web"},
    "spec": {
        "replicas": len(_PODS),
        "selector": {"matchLabels": {"app": "web"}},
        "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [_CONTAINER]}},
    },
}


async def join(scene: Scene) -> None:
    """Three replicas join a Network and reach each other. Then both objects are deleted."""
    story, node = scene.story, scene.node
    story.step("Three replicas join a Network")
    story.show("the Network", to_yaml(NETWORK).splitlines())
    story.say("The Deployment's container has one more line: limits: {deviceclass.resource.kubernetes.io/lan: 1}")
    devices_before = len(devices(scene))

    async with _controller(scene):
        scene.apply(NETWORK, DEPLOYMENT)
        deployments.reconcile(node.api)
        await scene.running(*_PODS)

        links = {name: scene.link(name, "lan") for name in _PODS}
        for name, link in links.items():
            story.show(f"pod {name}", lines([link]))
        assigned = [ip_interface(address) for link in links.values() for address in link.addresses]
        story.check(
            f"each has the link lan, with its own address of {_RANGE}",
            [str(address.network) for address in set(assigned)],
            [_RANGE] * len(_PODS),
        )

        first, *others = (str(address.ip) for address in assigned)
        heard = [await greet(scene, _PODS[0], name, address) for name, address in zip(_PODS[1:], others, strict=True)]
        story.check("pod web-0 reaches the other two", heard, [("heard", f"hello from {first}")] * len(others))

        node.api.delete("deployments", "web", "default")
        await node.drain()
        node.api.delete("networks", "lan")
        await node.until(
            lambda: len(devices(scene)) == devices_before and not node.api.list("addresspools"),
            "the Network's device and pool are gone",
        )
        classes = {body["metadata"]["name"] for body in node.api.list("deviceclasses")}
        story.check("with both deleted, the Network's device, pool and class are gone", "lan" in classes, False)


@contextlib.asynccontextmanager
async def _controller(scene: Scene) -> AsyncIterator[None]:
    """Run the controller, which turns a Network into devices, addresses and a class."""
    node = scene.node
    arguments = ["controller", "--listen", "off"]
    process = await spawn(sys.executable, node.settings_file, arguments, node.folder / "controller.log", {})
    try:
        yield
    finally:
        with contextlib.suppress(ProcessLookupError):
            process.kill()
        await process.wait()
