"""Reboots of a sandbox node."""

import uuid


def new_boot(harness):
    """Show the agent another boot ID from its next start."""
    proc = harness.node.folder / f"proc-{uuid.uuid4()}"
    (proc / "sys/kernel/random").mkdir(parents=True)
    (proc / "sys/kernel/random/boot_id").write_text(str(uuid.uuid4()))
    (proc / "sys/net").symlink_to("/proc/sys/net")
    harness.configure(paths=harness.settings()["paths"] | {"proc": str(proc)})
