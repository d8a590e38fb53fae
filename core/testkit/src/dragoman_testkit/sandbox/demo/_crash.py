"""The step of the demo in which the agent is killed between prepare and attach, and comes back.

The pods red and green are running since an earlier step. A *guard* is a CDI device that each container with a link
needs, and that the agent defines only once the link is attached. Until then the runtime cannot create the container.
"""

from collections.abc import Iterable, Iterator

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.demo._scene import Scene, lines


async def crash(scene: Scene) -> None:
    """Kill the agent while two pods are prepared, start one of them while it is down, and restart it."""
    story, node = scene.story, scene.node
    story.step("The agent is killed between prepare and attach, and comes back")

    # These pods will pause after their claims are prepared, before their pod sandboxes start.
    scene.hold.hold("amber", "violet")
    for pool, name, address in (("uplink", "amber", "192.0.2.41/24"), ("lab", "violet", "192.0.2.42/24")):
        scene.start_pod(name, pool, {"podIfName": "net1", "addresses": [address]})
    for name in ("amber", "violet"):
        await scene.hold.arrived(name)
    story.say("Pods amber and violet are prepared: their links wait on the host, no sandbox has started.")
    scene.show_host()
    macs = {name: scene.link(name, link).mac for name, link in (("red", "net1"), ("green", "lan"))}

    pid = node.agent.pid
    await node.agent.kill()
    story.show(f"$ kill -KILL {pid}", ["the agent is gone"])

    scene.hold.release("violet")
    await node.until(lambda: "waiting" in scene.container_status("violet")["state"], "the container of violet waits")
    waiting = scene.container_status("violet")["state"]["waiting"]
    story.say("Pod violet starts while the agent is down. A missing CDI device, the guard, blocks its container:")
    story.show(f"pod violet, container app waits: {waiting['reason']}", [waiting["message"]])
    story.check("the container of violet cannot be created", waiting["reason"], "CreateContainerError")
    story.check("the error names the guard", "/guard=" in waiting["message"], True)
    story.check("its device is not in the pod", [link.name for link in scene.pod_links("violet")], ["eth0"])
    kept = {name: scene.link(name, link).mac for name, link in (("red", "net1"), ("green", "lan"))}
    story.check("pods red and green keep their links", kept, macs)

    status = await node.agent.start()
    story.check(f"the agent is back, with process id {node.agent.pid}", status["ready"], True)
    await scene.running("violet")
    story.show("pod violet", lines([scene.link("violet", "net1")]))
    restarts = scene.container_status("violet")["restartCount"]
    story.check("violet's device was attached and its container started by itself, with no restart", restarts, 0)

    scene.hold.release("amber")
    await scene.running("amber")
    story.show("pod amber", lines([scene.link("amber", "net1")]))
    story.check("amber starts normally", scene.container_status("amber")["restartCount"], 0)

    addresses = [list(scene.link(name, "net1").addresses) for name in ("violet", "amber")]
    story.check("each has its own address", addresses, [["192.0.2.42/24"], ["192.0.2.41/24"]])
    story.show("the agent's allocations", _allocations(await node.agent.ask("allocations")))


def _allocations(rows: Iterable[JsonObject]) -> Iterator[str]:
    for row in sorted(rows, key=lambda row: str(row["pods"])):
        start = f"{row['pods'][0]:<8} {row['device']:<12} {row['state']:<9} {row['attachment'] or '-':<9}"
        share = f"share {row['share']}" if row["share"] else ""
        yield f"{start} {row['interface'] or '-':<6} {share}".rstrip()
