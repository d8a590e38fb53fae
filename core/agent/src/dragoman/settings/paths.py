"""The files on the node that several parts of the agent find through the settings."""

from pathlib import Path

from dragoman.settings import Settings


def control_socket(settings: Settings) -> Path:
    """Return the path of the control socket."""
    return settings.paths.run_dir / "control.sock"


def driver_lock(settings: Settings) -> Path:
    """Return the path of the lock that agents of one driver share, whatever their state folders are."""
    return settings.paths.run_dir / f"{settings.driver_name}.lock"


def boot_id(settings: Settings) -> str:
    """Read the id of this boot of the host."""
    return (settings.paths.proc / "sys" / "kernel" / "random" / "boot_id").read_text().strip()
