"""A watch's thread waits for its queue and its stop event."""

import queue
import threading
from concurrent.futures import ThreadPoolExecutor

from dragoman.kube.stopping import until_stopped


class Inbox(queue.SimpleQueue):
    """Notes the timeout of each wait."""

    def __init__(self):
        self.timeouts = queue.SimpleQueue()

    def get(self, timeout):
        self.timeouts.put(timeout)
        return super().get(timeout=timeout)


def test_a_waiter_sleeps_until_an_item_arrives_or_its_own_event_is_set():
    inboxes, events = (Inbox(), Inbox()), (threading.Event(), threading.Event())
    with ThreadPoolExecutor(2) as threads:
        first, second = (threads.submit(list, until_stopped(*each)) for each in zip(inboxes, events, strict=True))
        try:
            assert [inbox.timeouts.get(timeout=60) for inbox in inboxes] == [None, None]
            events[0].set()
            assert first.result(60) == []

            inboxes[1].put("item")
            inboxes[1].timeouts.get(timeout=60)
        finally:
            for event in events:
                event.set()
        assert second.result(60) == ["item"]
