"""``Scene``, through which the demo's steps create pods and inspect the API server and the kernel."""

import asyncio
import os
import sys
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox import kernel, samples
from dragoman_testkit.sandbox.demo._story import CheckFailed, Story
from dragoman_testkit.sandbox.kernel import LinkView
from dragoman_testkit.sandbox.node import SandboxNode
from dragoman_testkit.sandbox.pods import Hold


class Scene:
    """The demo's node and its output, ``story``, with helpers that the steps share.

    ``link_kind`` is the kind of link that stands for dummy links on this kernel. ``hold`` can pause pods after their
    claims are prepared.
    """

    def __init__(self, node: SandboxNode, story: Story, link_kind: str) -> None:
        self.node = node
        self.story = story
        self.link_kind = link_kind
        self.hold = Hold()
        self.links_before = host_links()
        node.pods.components.before_sandbox = self.hold

    def apply(self, *objects: JsonObject) -> None:
        """Create objects."""
        for obj in objects:
            self.node.api.create(obj)

    def start_pod(self, name: str, pool: str, parameters: Mapping[str, Any]) -> None:
        """Create a template for a device of a pool, and a pod with a claim from it."""
        self.apply(samples.template(name, pool, parameters), samples.pod(name, name))

    async def running(self, *names: str) -> None:
        """Wait until the pods run."""
        await self.node.until(
            lambda: all(self.pod(name)["status"].get("phase") == "Running" for name in names),
            f"pod {', '.join(names)} runs",
        )

    def pod(self, name: str) -> JsonObject:
        """Read a pod, with an empty status at least."""
        return {"status": {}, **self.node.api.get("pods", name, "default")}

    def container_status(self, name: str) -> JsonObject:
        """Read the status of a pod's container."""
        statuses = self.pod(name)["status"].get("containerStatuses") or [{"state": {}}]
        status: JsonObject = statuses[0]
        return status

    def claim(self, pod: str) -> JsonObject:
        """Read the claim of a pod."""
        name = self.pod(pod)["status"]["resourceClaimStatuses"][0]["resourceClaimName"]
        return self.node.api.get("resourceclaims", name, "default")

    def result(self, pod: str) -> JsonObject:
        """Read the allocation result of the pod's claim."""
        result: JsonObject = self.claim(pod)["status"]["allocation"]["devices"]["results"][0]
        return result

    async def condition(self, pod: str, type_: str, status: str) -> JsonObject:
        """Wait until the device of a pod's claim has a condition, and return its status entry."""

        def entry() -> JsonObject:
            entries = self.claim(pod)["status"].get("devices") or [{}]
            first_entry: JsonObject = entries[0]
            return first_entry

        def holds() -> bool:
            return any(
                (condition["type"], condition["status"]) == (type_, status)
                for condition in entry().get("conditions") or ()
            )

        await self.node.until(holds, f"condition {type_} of the claim of pod {pod} becomes {status}")
        return entry()

    def link(self, pod: str, name: str) -> LinkView:
        """Ask the kernel for a link in a pod. Raises ``CheckFailed`` if there is none."""
        links = self.pod_links(pod)
        for link in links:
            if link.name == name:
                return link
        raise CheckFailed(f"link {name} is in pod {pod}", name, [link.name for link in links])

    def pod_links(self, pod: str) -> Sequence[LinkView]:
        """Ask the kernel for the links in a pod that are not ``lo``."""
        path = self.node.pods.netns(pod)
        return [link for link in kernel.links(path) if link.name != "lo"]

    def sysctl(self, pod: str, interface: str, leaf: str) -> str:
        """Ask the kernel for an IPv4 sysctl of a link in a pod."""
        return kernel.sysctl(self.node.pods.netns(pod), "ipv4", interface, leaf)

    def show_host(self) -> None:
        """Show the links of the host, without the host's ends of the pods' ``eth0``."""
        views = [link for link in kernel.links() if not link.name.startswith("veth") and not _is_wire(link)]
        self.story.show("the host", lines(views))

    async def run(self, *arguments: str) -> str:
        """Run a ``dragoman`` command and return its output. Raises ``CheckFailed`` if it fails."""
        process = await asyncio.create_subprocess_exec(
            sys.executable,
            "-m",
            "dragoman",
            *arguments,
            env={**os.environ, "DRAGOMAN_CONFIG": str(self.node.settings_file)},
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.STDOUT,
        )
        output, _ = await process.communicate()
        if process.returncode:
            raise CheckFailed(f"dragoman {' '.join(arguments)} works", 0, output.decode())
        return output.decode()


def host_links() -> list[str]:
    """Return the names of the host's links."""
    return sorted(link.name for link in kernel.links())


def lines(links: Iterable[LinkView]) -> list[str]:
    """Return links in aligned lines."""
    return [line for link in links for line in link.lines()]


def _is_wire(link: LinkView) -> bool:
    """Return whether this is ``lo`` or the far end of an uplink, which is a veth pair here."""
    return link.name == "lo" or link.name.endswith("-wire")
