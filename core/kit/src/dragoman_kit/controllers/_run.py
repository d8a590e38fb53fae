"""Runs the informers and work queues of one controller."""

import threading
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from typing import Any, Final

from dragoman_kit.controllers._informer import Informer
from dragoman_kit.controllers._work_queue import WorkQueue

_POLL_SECONDS: Final = 0.25


def run(
    stopped: threading.Event,
    informers: Sequence[Informer[Any]],
    queues: Sequence[WorkQueue[Any]] = (),
    *,
    until: Callable[[], bool] = lambda: False,
) -> None:
    """Start the informers, each once the one before has its list, then the queues. Return when ``stopped`` is set.

    Reading one list at a time bounds memory, and an informer whose CRD is missing holds back the later ones. Raises the
    error that stops an informer or a queue; ``dragoman controller`` then reports it and calls the hook again.

    Once everything runs, ``until`` is polled, and the call also returns when it is true. With that, a controller can
    run costly watches only while there is work.
    """

    def raise_errors() -> None:
        for error in (*(informer.error for informer in informers), *(queue.error for queue in queues)):
            if error:
                raise error

    with ExitStack() as running:
        for informer in informers:
            running.callback(informer.stop)
            informer.start()
            while not informer.wait(_POLL_SECONDS):
                if stopped.is_set():
                    return
                raise_errors()

        for queue in queues:
            running.callback(queue.stop)
            queue.start(stopped)
        while not until() and not stopped.wait(_POLL_SECONDS):
            raise_errors()
