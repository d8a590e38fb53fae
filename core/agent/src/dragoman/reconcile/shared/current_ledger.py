"""Opens and closes the ledger, and gives access to it for components that also exist while it is closed.

During an upgrade a node has two agents, and only the active one has the ledger open. Opening the ledger checks that it
belongs to this driver name, and that it is not out of date, as it would be after the state folder was restored.

The CDI specs on the node are the evidence for that. Each prepared device has some. One of them, the device's *guard*,
is *open* (written) only once the device is attached to its pod. A ledger that is missing or out of date is *rebuilt*
from the claims in the API server.
"""

from collections.abc import Sequence

from loguru import logger

from dragoman.aio.threads import DaemonThreads
from dragoman.ledger.ledger import Ledger
from dragoman.linux.cdi import CdiFolder
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.settings import Loaded, Settings
from dragoman.settings.layers import KEPT_LAYER
from dragoman.settings.paths import boot_id, driver_lock
from dragoman_hookspecs import DragomanError

DRIVER_KEY = "driver name"
"""Key in the ledger for the driver name under which its rows were prepared."""
DRIVER_ORIGIN_KEY = "driver name origin"
"""Key in the ledger for the settings layer that set that name."""


class DriverChanged(DragomanError):
    """The driver name changed while claims are prepared under the old one, which the layer ``origin`` had set."""

    def __init__(self, name: str, previous: str, origin: str) -> None:
        super().__init__(
            f"driverName is {name}, but claims are still prepared as {previous}: set it back, or drain the node first"
        )
        self.previous = previous
        self.origin = origin


class CurrentLedger:
    """Access to the ledger, whether or not it is open. While ``opened`` is None, reads are empty and writes ignored.

    Create this object before the node lock is taken, because an existing lock file shows that an agent has run here.
    """

    def __init__(self, settings: Settings) -> None:
        self._ran_before = driver_lock(settings).exists()
        self._threads = DaemonThreads("ledger", 2)  # No sync waits behind a probe of the disk.
        self.opened: Ledger | None = None

    async def open(self, loaded: Loaded, cdi: CdiFolder) -> Ledger:
        """Open the ledger for the driver of these settings. Raises ``DriverChanged`` or ``LedgerTooNew``."""
        settings = loaded.settings
        specs = await _specs(cdi)
        # On a fresh node it is normal that there is no ledger. An unreadable CDI folder is no proof of a fresh node.
        may_have_devices = specs is None or bool(specs)
        ledger = Ledger.open(
            settings.paths.state_dir,
            boot_id(settings),
            expected=self._ran_before or may_have_devices,
            threads=self._threads,
        )
        self.opened = ledger

        previous = ledger.meta(DRIVER_KEY)
        if previous not in {None, settings.driver_name} and ledger.allocations():
            raise DriverChanged(settings.driver_name, str(previous), ledger.meta(DRIVER_ORIGIN_KEY) or "")

        if specs:
            _rebuild_if_outdated(ledger, cdi, specs)

        ledger.set_meta(DRIVER_KEY, settings.driver_name)
        # ``KEPT_LAYER`` means that the agent has only kept the name that the ledger had. Its first origin then stays.
        origin = loaded.origin("driverName")
        if origin not in {KEPT_LAYER, ledger.meta(DRIVER_ORIGIN_KEY)}:
            ledger.set_meta(DRIVER_ORIGIN_KEY, origin)
        return ledger

    def close(self) -> None:
        """Close the ledger if it is open."""
        ledger, self.opened = self.opened, None
        if ledger is not None:
            ledger.close()

    def rows(self) -> Sequence[AllocationRow]:
        """Return all allocations."""
        return self.opened.allocations() if self.opened else ()

    def meta(self, key: str) -> str | None:
        """Read a stored text."""
        return self.opened.meta(key) if self.opened else None

    def set_meta(self, key: str, value: str, *, durable: bool = True) -> None:
        """Store a text, as ``Ledger.set_meta`` does. Raises ``DragomanError``."""
        if self.opened:
            self.opened.set_meta(key, value, durable=durable)


def _rebuild_if_outdated(ledger: Ledger, cdi: CdiFolder, specs: set[str]) -> None:
    """Begin a rebuild if the CDI specs show work that the ledger does not know of."""
    # An open guard shows that a step did finish, although the ledger has it as unfinished. Recovery would undo the
    # step, and so take the device from a pod that has started. So the rows of such claims are rebuilt too.
    finished = [key for key in _unfinished(ledger) if cdi.is_guard_open(key)]

    known_specs = (cdi.file_names(row.key) for row in ledger.allocations())
    if finished or (not ledger.rebuilt and specs.difference(*known_specs)):
        logger.warning("the CDI specs are ahead of the ledger, so it is out of date")
        ledger.begin_rebuild([row.key for key in finished for row in ledger.of_claim(key.claim_uid)])


def _unfinished(ledger: Ledger) -> list[AllocationKey]:
    """Return the devices that the ledger has as being prepared or attached. Their guards should not be open yet."""
    attaching = [row.key.allocation for row in ledger.attachments() if row.state is AttachmentState.ATTACHING]
    return [*attaching, *(row.key for row in ledger.allocations() if row.state is AllocationState.PREPARING)]


async def _specs(cdi: CdiFolder) -> set[str] | None:
    """Return the names of this driver's files in the CDI folder, or None if the folder cannot be read.

    A prepared device has a file until it is freed or the host reboots.
    """
    try:
        return set(await cdi.present())
    except DragomanError:
        return None
