"""``dragoman uninstall node``: removes the files that agents have left on this node."""

import contextlib
import shutil

from dragoman.aio.clock import Clock
from dragoman.ledger.ledger import Ledger
from dragoman.ledger.lock import NodeLock
from dragoman.settings import Settings, last_good
from dragoman.settings.paths import boot_id, driver_lock
from dragoman_hookspecs import DragomanError


async def remove_files(settings: Settings, clock: Clock, seconds: float) -> None:
    """Delete ledger, plugin state, sockets and CDI specs.

    Raises ``DragomanError`` if claims are prepared, or an agent still runs after ``seconds``.
    """
    # A running agent holds this lock, so waiting for it is waiting for the agent to exit.
    lock = NodeLock(settings.paths.state_dir, clock, also=driver_lock(settings))
    if not await lock.acquire(seconds):
        raise DragomanError("an agent runs on this node: stop it first")

    try:
        with contextlib.closing(Ledger.open(settings.paths.state_dir, boot_id(settings))) as ledger:
            if ledger.allocations():
                raise DragomanError(
                    "claims are still prepared on this node, so nothing was removed: start the agent and delete the "
                    "pods that `dragoman allocations` lists"
                )
        _delete(settings)
    finally:
        lock.release()


def _delete(settings: Settings) -> None:
    paths, driver = settings.paths, settings.driver_name
    last_good.remove(paths.state_dir)

    # Files are deleted by name, because each of these folders is a setting and may hold other programs' files.
    for folder, patterns in (
        (paths.cdi_dir, [f"{driver}-{kind}_*" for kind in ("device", "guard", "metadata")]),
        (paths.kubelet_root / "plugins_registry", [f"{driver}-reg.sock", f"{driver}-*-reg.sock"]),
        (paths.kubelet_root / "plugins" / driver, ["*"]),
        (paths.run_dir, ["control.sock", "takeover.json", driver_lock(settings).name]),
        (paths.state_dir, [f"{driver}-guard_*"]),
        (paths.state_dir, ["ledger.db*", "plugins", "node-config.json", "config-fragments.json", "lock"]),
    ):
        for path in (path for pattern in patterns for path in folder.glob(pattern)):
            if path.is_dir() and not path.is_symlink():
                shutil.rmtree(path)
            else:
                path.unlink()
