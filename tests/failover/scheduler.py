"""Virtual time for generators, each of which yields the seconds until it goes on."""

import heapq
import itertools
import random


class Scheduler:
    def __init__(self, seed):
        self.now = 0.0
        self.random = random.Random(seed)
        self._queue, self._order = [], itertools.count()

    def latency(self):
        """Return the time of a message: mostly short, but sometimes longer than a probe."""
        return self.random.uniform(0.001, 0.4 if self.random.random() < 0.15 else 0.02)

    def spawn(self, generator, owner=None, after=0.0):
        """Run a generator until it ends, or until its ``owner`` is killed."""
        heapq.heappush(self._queue, (self.now + after, next(self._order), generator, owner))

    def run(self, until, check):
        while self._queue and self._queue[0][0] <= until:
            self.now, _, generator, owner = heapq.heappop(self._queue)
            check()  # The state has lasted until now.
            if not (owner and owner.is_killed) and (seconds := next(generator, None)) is not None:
                self.spawn(generator, owner, seconds)
            check()
        self.now = until
        check()


class Loop:
    """Runs one pass after each ``wake``, and never two at a time."""

    def __init__(self, scheduler, one_pass, owner):
        self._scheduler, self._one_pass, self._owner = scheduler, one_pass, owner
        self._is_due = self._is_running = False
        self._timers = set()

    def wake(self, after=0.0):
        at = round(self._scheduler.now + after, 6)
        if at not in self._timers:
            self._timers.add(at)
            self._scheduler.spawn(self._run(at), self._owner, after + 1e-6)

    def _run(self, at):
        self._timers.remove(at)
        self._is_due = True
        if self._is_running:
            return
        self._is_running = True
        while self._is_due:
            self._is_due = False
            yield from self._one_pass()
        self._is_running = False
