"""What an agent does until it crashes, and how the cluster changes while it is down."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from dragoman_kit.netlink import Netlink

from .agent_run import AgentRun
from .card import TARGETS
from .world import NIC, World

DEVICES = (NIC, "dummy0", "up0-mv0", *TARGETS)


@dataclass(frozen=True, slots=True, kw_only=True)
class Scenario:
    """One way of devices.

    ``setting`` puts claims and pods into the world. ``lead_up``, if any, is an earlier run that is killed in the midst
    of the calls of hooks that it ``holds``. ``act`` is the run whose boundaries are counted from when it is armed.
    ``meanwhile`` is what the cluster does before the next run. ``going`` names claims that the kubelet gives back
    after that.
    """

    setting: Callable[[World], None]
    act: Callable[[AgentRun], Awaitable[None]]
    lead_up: Callable[[AgentRun], Awaitable[None]] | None = None
    holds: frozenset[str] = frozenset()
    meanwhile: Callable[[World], None] = lambda _: None
    going: frozenset[str] = frozenset()
    deleted: str = ""
    """A device that the scenario deletes. Its guard is open until the agent's first change."""
    resets_card: bool = False
    """Whether the devices without a link are lost. No event announces that, so their specs stay for a while."""


def one_claim(world: World) -> None:
    """One claim with a device of each kind; its pod does not run yet."""
    world.claim("a", *DEVICES)


def one_pod(world: World) -> None:
    """One claim with a device of each kind, and its pod."""
    world.start_pod(world.claim("a", *DEVICES))


def single_specs(world: World) -> None:
    """One claim with two links that get one CDI spec each."""
    world.single_specs = True
    world.claim("a", "dummy0", "up0-mv0")


def pod_with_single_specs(world: World) -> None:
    """That claim and its pod."""
    single_specs(world)
    world.start_pod(world.named("a"))


def pod_ends(world: World) -> None:
    """The pod ends while no agent is there."""
    world.end_pod(world.named("a"))


def pod_stops(world: World) -> None:
    """The runtime has stopped the pod, whatever its plugin said; the namespace is still there."""
    world.running.discard("a")


async def prepare(agent: AgentRun) -> None:
    """The kubelet asks for a claim."""
    await agent.take()
    agent.arm()
    await prepared(agent, "a")


async def attach(agent: AgentRun) -> None:
    """The runtime starts the pod."""
    await agent.take()
    await prepared(agent, "a")
    agent.arm()
    await agent.run_sandbox(agent.world.named("a"))


async def detach(agent: AgentRun) -> None:
    """The runtime stops the pod."""
    await agent.take()
    await attached(agent, "a")
    agent.arm()
    await agent.stop_sandbox(agent.world.named("a"))


async def free(agent: AgentRun) -> None:
    """The kubelet gives the claim back."""
    await agent.take()
    await prepared(agent, "a")
    agent.arm()
    await unprepared(agent, "a")


async def free_attached(agent: AgentRun) -> None:
    """The kubelet unprepares the claim without a stop event for its pod."""
    await agent.take()
    await attached(agent, "a")
    agent.arm()
    await unprepared(agent, "a")


async def restore_deleted(agent: AgentRun) -> None:
    """A device is deleted under its running pod, and the kernel's event makes the agent restore it."""
    await agent.take()
    await attached(agent, "a")
    engine = agent.engine
    watching = asyncio.create_task(engine.watch_links())
    await asyncio.sleep(0)
    await agent.settled()
    with agent.world.pods["a"].entered(), Netlink() as pod:
        pod.delete_link(pod.link("net2").index)
    agent.arm()
    while not agent.boundaries.passed:  # noqa: ASYNC110 - nothing else announces the event
        await asyncio.sleep(0.01)
    await agent.settled()
    watching.cancel()


async def restore_card(agent: AgentRun) -> None:
    """The card's driver is reloaded under a running pod, and the periodic verification finds that."""
    await agent.take()
    await attached(agent, "a")
    agent.world.card.reset()
    agent.arm()
    await verified(agent)


async def repair_vlans(agent: AgentRun) -> None:
    """Somebody clears the VLANs on the host."""
    await agent.take()
    await attached(agent, "a")
    for device in TARGETS:
        agent.world.card.write(device, "vlan", None)
    agent.arm()
    await verified(agent)


async def verified(agent: AgentRun) -> None:
    """Run one round of verification."""
    engine = agent.engine
    engine.workers.request(await engine.verifier.verify("card"))
    await agent.settled()


async def run_pod(agent: AgentRun) -> None:
    """Serve a pod until the node loses power."""
    await agent.take()
    await attached(agent, "a")


async def recover(agent: AgentRun) -> None:
    """Start the agent."""
    agent.arm()
    await agent.take()
    await agent.synchronize()


def all_unfinished(world: World) -> None:
    """A claim for each thing that can be unfinished."""
    world.claim("preparing", "dummy1")
    world.claim("freeing", "dummy2")
    for name, devices in {
        "attached": ("dummy0",),
        "attaching": (NIC,),
        "detaching": ("up0-mv1",),
        "gone": ("dummy3",),
    }.items():
        world.start_pod(world.claim(name, *devices))


UNFINISHED = frozenset(
    {
        "after setup_device dummy1",
        "before free_device dummy2",
        f"after attach_device {NIC}",
        "before detach_device up0-mv1",
    }
)


async def leave_all_unfinished(agent: AgentRun) -> None:
    """Begin all of it, and be killed in the midst of it."""
    await agent.take()
    await prepared(agent, "freeing")
    for name in ("attached", "detaching", "gone"):
        await attached(agent, name)
    await prepared(agent, "attaching")
    tasks = [
        asyncio.ensure_future(each)
        for each in (
            prepared(agent, "preparing"),
            unprepared(agent, "freeing"),
            agent.run_sandbox(agent.world.named("attaching")),
            agent.stop_sandbox(agent.world.named("detaching")),
        )
    ]
    held = asyncio.ensure_future(agent.boundaries.all_held.wait())
    await asyncio.wait({held, *tasks}, return_when=asyncio.FIRST_COMPLETED)
    assert held.done(), "something was not held, and has ended"


def one_pod_ended_and_one_stopped(world: World) -> None:
    """While the agent is away one pod ends, another one is stopped."""
    world.end_pod(world.named("gone"))
    world.running.discard("detaching")


class NewAgent:
    """Another agent that asked for the lock."""

    def __init__(self) -> None:
        self._gone = asyncio.Event()

    @property
    def lost(self) -> bool:
        """Whether it is gone."""
        return self._gone.is_set()

    async def wait_lost(self) -> None:
        """Wait until it is gone."""
        await self._gone.wait()

    def lose(self) -> None:
        """Be gone."""
        self._gone.set()


def three_claims(world: World) -> None:
    """One claim is in a pod, one is asked for and one is given back while the agents hand over."""
    one_pod(world)
    world.claim("b", "dummy1")
    world.claim("c", "dummy2")


async def serve(agent: AgentRun) -> None:
    """Be the active agent of three claims."""
    await agent.take()
    await attached(agent, "a")
    await prepared(agent, "c")


async def hand_over_lock(agent: AgentRun, new_agent: NewAgent | None = None) -> None:
    """Hand over in the midst of two calls of the kubelet."""
    tasks = [asyncio.ensure_future(prepared(agent, "b")), asyncio.ensure_future(unprepared(agent, "c"))]
    await asyncio.sleep(0)
    await agent.handover.hand_over(new_agent or NewAgent(), "a new agent")
    await asyncio.gather(*tasks)


async def serve_and_hand_over(agent: AgentRun) -> None:
    """Hand over, with the boundaries of that counted."""
    await serve(agent)
    agent.arm()
    await hand_over_lock(agent)


async def prepared(agent: AgentRun, name: str) -> None:
    """Have a claim prepared."""
    answer = await agent.prepare(agent.world.named(name))
    assert not answer.error, answer.error
    assert len(answer.devices) == len(agent.world.named(name).results or ())


async def attached(agent: AgentRun, name: str) -> None:
    """Have a claim prepared and its pod started."""
    await prepared(agent, name)
    await agent.run_sandbox(agent.world.named(name))


async def unprepared(agent: AgentRun, name: str) -> None:
    """Return a claim back."""
    error = await agent.unprepare(agent.world.named(name).ref)
    assert not error, error


SCENARIOS = {
    "prepare": Scenario(setting=one_claim, act=prepare),
    "prepare-given-up": Scenario(setting=one_claim, act=prepare, going=frozenset({"a"})),
    "attach": Scenario(setting=one_pod, act=attach),
    "attach-pod-gone": Scenario(setting=one_pod, act=attach, meanwhile=pod_ends),
    "detach": Scenario(setting=one_pod, act=detach, meanwhile=pod_stops),
    "free": Scenario(setting=one_claim, act=free, going=frozenset({"a"})),
    "free-attached": Scenario(setting=one_pod, act=free_attached, meanwhile=pod_stops, going=frozenset({"a"})),
    "single-spec-prepare": Scenario(setting=single_specs, act=prepare),
    "single-spec-attach": Scenario(setting=pod_with_single_specs, act=attach),
    "single-spec-free": Scenario(
        setting=pod_with_single_specs, act=free_attached, meanwhile=pod_stops, going=frozenset({"a"})
    ),
    "device-deleted": Scenario(setting=one_pod, act=restore_deleted, deleted="dummy0"),
    "driver-reloaded": Scenario(setting=one_pod, act=restore_card, resets_card=True),
    "vlan-cleared": Scenario(setting=one_pod, act=repair_vlans),
    "reboot": Scenario(setting=one_pod, lead_up=run_pod, meanwhile=World.reboot, act=recover, resets_card=True),
    "recovery": Scenario(
        setting=all_unfinished,
        lead_up=leave_all_unfinished,
        holds=UNFINISHED,
        act=recover,
        meanwhile=one_pod_ended_and_one_stopped,
        going=frozenset({"freeing"}),
    ),
    "handover-give-up": Scenario(setting=three_claims, act=serve_and_hand_over, going=frozenset({"c"})),
    "handover-take": Scenario(setting=three_claims, act=recover, going=frozenset({"c"})),
}
