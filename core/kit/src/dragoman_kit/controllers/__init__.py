"""Informers and work queues for controllers, modelled on client-go's.

An ``Informer`` keeps a cache of one collection and reports changes, and an ``Index`` finds its objects by other keys.
A ``WorkQueue`` calls a function for each changed key, and retries it with backoff. ``run`` runs them from the hook
``run_controller``. ``warn`` and ``record_event`` write events. A ``RepairLimiter`` around the hook's ``cluster`` keeps
the controller from fighting with another program.
"""

from dragoman_kit.controllers._events import record_event, warn
from dragoman_kit.controllers._index import Index
from dragoman_kit.controllers._informer import Informer
from dragoman_kit.controllers._notices import Notice, Notices
from dragoman_kit.controllers._repair_limiter import RepairLimiter
from dragoman_kit.controllers._run import run
from dragoman_kit.controllers._work_queue import WorkQueue

__all__ = ["Index", "Informer", "Notice", "Notices", "RepairLimiter", "WorkQueue", "record_event", "run", "warn"]
