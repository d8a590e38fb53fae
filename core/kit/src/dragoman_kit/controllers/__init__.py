"""Informers and work queues for controllers, modelled on client-go's.

An ``Informer`` keeps a cache of one collection and reports changes. A ``WorkQueue`` calls a function for each changed
key, and retries it with backoff. ``run`` runs them from the hook ``run_controller``. ``warn`` writes an event.
"""

from dragoman_kit.controllers._events import warn
from dragoman_kit.controllers._informer import Informer
from dragoman_kit.controllers._run import run
from dragoman_kit.controllers._work_queue import WorkQueue

__all__ = ["Informer", "WorkQueue", "run", "warn"]
