"""Runs the controller of today or of a release beside a sandbox node."""

import sys
from contextlib import asynccontextmanager

from tests.compat.stored import restore
from tests.support import forks


@asynccontextmanager
async def controller(harness, python=sys.executable):
    """Enter once the controller has handled each Network, which its ``observedGeneration`` shows."""
    for body in harness.api.list("networks"):
        if body.get("status", {}).pop("observedGeneration", None):
            harness.api.update_status(body)

    settings, log = harness.node.settings_file, harness.node.folder / "controller.log"
    process = await forks.spawn_daemon(python, settings, ["controller", "--listen=off"], log, {})
    try:
        await harness.until(
            lambda: all(body.get("status", {}).get("observedGeneration") for body in harness.api.list("networks")),
            "each Network has a status",
        )
        yield
    finally:
        process.terminate()  # It releases its Lease, so the next one leads at once.
        await process.wait()


def restore_networks(api, stored):
    """Create the Networks of a recording, without their status."""
    restore(api, *({key: value for key, value in body.items() if key != "status"} for body in stored.all("Network")))
