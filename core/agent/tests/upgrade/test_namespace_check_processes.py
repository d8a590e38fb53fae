"""A new agent in the wrong namespaces exits with an error, and the active one keeps serving."""

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest

from dragoman_hookspecs import Netns
from dragoman_kit import netns

from .processes import Agents, Process

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

OTHER_NETWORK = ("unshare", "--net")
OWN_MOUNTS = ("unshare", "--mount")


@pytest.fixture
def pod(tmp_path: Path) -> Iterator[Netns]:
    """Return the namespace of a pod with a path that a runtime would have mounted."""
    folder = tmp_path / "netns"
    folder.mkdir()
    path = str(folder / "cni-1")
    yield netns.create(path)
    netns.remove(path)


def without(folder: Path) -> tuple[str, ...]:
    """Return what runs a command where the folder is an empty one."""
    return (*OWN_MOUNTS, "sh", "-c", 'mount -t tmpfs none "$0" && exec "$@"', str(folder))


async def serving(agents: Agents, pod: Netns) -> Process:
    agent = await agents.start("old")
    await agent.ask("attach", {"path": pod.path, "cookie": pod.cookie})
    return agent


async def refusal(new) -> str:
    """Wait until the agent has said why it does not take over."""
    async with asyncio.timeout(60):
        while "nothing is taken over" not in (reason := (await new.ask("state"))[1]):  # noqa: ASYNC110 - another process
            await asyncio.sleep(0.02)
    return reason


async def test_a_new_agent_in_another_netns_waits_and_the_active_one_keeps_serving(agents: Agents, pod: Netns) -> None:
    old = await serving(agents, pod)
    told = await refusal(await agents.start("new", until="started", under=OTHER_NETWORK))
    assert f"this agent is in another network namespace than the active one (process {old.pid}), so " in told
    assert "hostNetwork: true" in told
    assert await old.ask("state") == ["active", ""]


async def test_a_new_agent_that_does_not_see_the_namespace_of_a_running_pod_waits_and_names_it(
    agents: Agents, pod: Netns
) -> None:
    old = await serving(agents, pod)
    folder = Path(pod.path).parent
    told = await refusal(await agents.start("new", until="started", under=without(folder)))
    assert f"does not see the network namespace {pod.path} of pod default/web, " in told
    assert f"mount {folder} of the host into it, with mountPropagation: HostToContainer" in told
    assert await old.ask("state") == ["active", ""]


async def test_a_new_agent_with_mounts_of_its_own_that_sees_the_pods_takes_over(agents: Agents, pod: Netns) -> None:
    old = await serving(agents, pod)
    new = await agents.start("new", under=OWN_MOUNTS)
    assert [await old.state(), await new.state()] == ["passive", "active"]


async def test_a_new_agent_need_not_see_the_namespace_of_a_pod_that_has_ended(agents: Agents, pod: Netns) -> None:
    old = await serving(agents, pod)
    netns.remove(pod.path)
    new = await agents.start("new", under=without(Path(pod.path).parent))
    assert [await old.state(), await new.state()] == ["passive", "active"]


async def test_after_one_that_was_refused_the_next_new_agent_takes_over(agents: Agents, pod: Netns) -> None:
    old = await serving(agents, pod)
    await refusal(await agents.start("wrong", until="started", under=OTHER_NETWORK))
    new = await agents.start("right")
    assert [await old.state(), await new.state()] == ["passive", "active"]
