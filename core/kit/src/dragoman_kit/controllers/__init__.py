"""Informers and work queues for controllers, modelled on client-go's.

An ``Informer`` keeps a cache of one collection and reports changes, and an ``Index`` finds its objects by other keys.
A ``WorkQueue`` calls a function for each changed key, and retries it with backoff. ``run`` runs them from the hook
``run_controller``. ``warn`` and ``record_event`` write events. A ``RepairLimiter`` around the hook's ``cluster`` keeps
the controller from fighting with another program. ``GeneratedObjects``, ``ClassDelay`` and ``ClaimedDevice`` serve a
controller that turns networks into fragments, pools and classes. ``compact`` and ``shared`` make caches smaller.
"""

from dragoman_kit.controllers._claimed_devices import ClaimedDevice, entries_by_device
from dragoman_kit.controllers._class_delay import ClassDelay
from dragoman_kit.controllers._compact import compact, shared
from dragoman_kit.controllers._events import record_event, warn
from dragoman_kit.controllers._generated_objects import GeneratedObjects, NameTaken
from dragoman_kit.controllers._index import Index
from dragoman_kit.controllers._informer import Informer
from dragoman_kit.controllers._notices import Notice, Notices
from dragoman_kit.controllers._repair_limiter import RepairLimiter
from dragoman_kit.controllers._run import run
from dragoman_kit.controllers._work_queue import WorkQueue

__all__ = [
    "ClaimedDevice",
    "ClassDelay",
    "GeneratedObjects",
    "Index",
    "Informer",
    "NameTaken",
    "Notice",
    "Notices",
    "RepairLimiter",
    "WorkQueue",
    "compact",
    "entries_by_device",
    "record_event",
    "run",
    "shared",
    "warn",
]
