"""Runs today's controller on the Networks of a recording."""

import sys
from contextlib import asynccontextmanager

from tests.compat.stored import restore
from tests.support import forks


@asynccontextmanager
async def running_controller(harness, stored):
    """Enter once the controller has handled each Network. They are restored without their status, which shows that."""
    networks = [{key: value for key, value in body.items() if key != "status"} for body in stored.all("Network")]
    restore(harness.api, *networks)

    settings, log = harness.node.settings_file, harness.node.folder / "controller.log"
    controller = await forks.spawn_daemon(sys.executable, settings, ["controller", "--listen=off"], log, {})
    try:
        await harness.until(
            lambda: all(body.get("status", {}).get("conditions") for body in harness.api.list("networks")),
            "each Network has a status",
        )
        yield
    finally:
        controller.kill()
        await controller.wait()
