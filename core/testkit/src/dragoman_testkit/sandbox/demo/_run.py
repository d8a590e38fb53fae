"""Runs the steps of the demo on a temporary node."""

import asyncio
import sys
import time
from collections.abc import Awaitable, Callable, Sequence
from pathlib import Path

from dragoman_testkit.sandbox import kernel, samples
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from dragoman_testkit.sandbox.demo import _crash, _network, _steps
from dragoman_testkit.sandbox.demo._scene import Scene
from dragoman_testkit.sandbox.demo._story import Story
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from dragoman_testkit.sandbox.pods import Pauses

type Step = Callable[[Scene], Awaitable[None]]

STEPS: Sequence[Step] = (
    _steps.publish,
    _network.join,
    _steps.attach,
    _steps.share,
    _steps.describe,
    _steps.refuse,
    _crash.crash,
    _steps.end,
)


def run(steps: Sequence[Step] = STEPS) -> int:
    """Run the steps, and return the exit code, 0 or 1. The process must be in private namespaces already."""
    began = time.monotonic()
    story = Story(sys.stdout)
    folder = make_folder()
    story.title("Dragoman", f"a node in private namespaces; its files are in {folder}")
    try:
        passed = asyncio.run(_run(steps, story, folder))
    finally:
        remove_folder(folder)
    if passed:
        story.end(time.monotonic() - began)
    return 0 if passed else 1


async def _run(steps: Sequence[Step], story: Story, folder: Path) -> bool:
    link_kind = kernel.create_uplinks([*samples.UPLINKS, _network.PARENT])
    settings = samples.settings(link_kind) | {"pluginConfigs": {"network": {"graceSeconds": 0.5}}}
    api = ApiServer(extra=EXTRA_KINDS)
    async with SandboxNode(folder, settings=settings, pauses=Pauses(container=0.2), api=api) as node:
        scene = Scene(node, story, link_kind)
        try:
            for step in steps:
                await step(scene)
        except Exception as error:  # noqa: BLE001  # any error is shown with the agent's log
            story.failure(error, node.describe_pods(), node.agent.log_tail(40))
            return False
    return True
