"""Runs a reconciler's informers and passes in the test's thread, in virtual time."""

import itertools
import math
from types import SimpleNamespace

from dragoman_hookspecs import ApiRefused
from dragoman_kit.controllers import Informer

from .cluster import MemoryCluster


class VersionedCluster(MemoryCluster):
    """Refuses stale updates. Its watches do not block, and get no events while it ``is_lagging``."""

    def __init__(self):
        super().__init__()
        self.is_lagging = False
        self._versions = itertools.count()

    def watch(self, path, changed, stopped):
        super().watch(path, changed, SimpleNamespace(wait=lambda: None, is_set=stopped.is_set))

    def open_watches(self, part):
        return [path for path, _, stopped in self.watches if part in path and not stopped.is_set()]

    def put(self, path, body):
        return super().put(path, self._renewed(body))

    def update(self, path, body):
        if self.get(path)["metadata"]["resourceVersion"] != body["metadata"]["resourceVersion"]:
            raise ApiRefused("conflict", status=409)
        return super().update(path, self._renewed(body))

    def notify(self, collection, type_, body):
        if not self.is_lagging:
            super().notify(collection, type_, body)

    def _renewed(self, body):
        return body | {"metadata": body["metadata"] | {"resourceVersion": str(next(self._versions))}}


class SteppedQueue:
    """Replaces the work queue and the clock of a ``module``. An error of a pass is raised by ``run``."""

    def __init__(self, monkeypatch, module):
        self.now, self.due, self._reconcile = 1000.0, {}, None
        monkeypatch.setattr(module, "WorkQueue", self._create)
        monkeypatch.setattr(module, "time", SimpleNamespace(monotonic=lambda: self.now))
        monkeypatch.setattr(Informer, "start", Informer._watch)

    def _create(self, reconcile, _logger, **_):
        self.due, self._reconcile = {}, reconcile
        return self

    def add(self, key, after=0.0):
        self.due[key] = min(self.due.get(key, math.inf), self.now + after)

    def start(self, _stopped):
        pass

    def stop(self):
        self.due.clear()

    def run(self, seconds=0.0):
        """Run the passes that are due within that time."""
        end = self.now + seconds
        for _ in range(1000):
            key = min(self.due, key=self.due.get, default=None)
            if key is None or self.due[key] > end:
                self.now = end
                return
            self.now = self.due.pop(key)
            self._reconcile(key)
        raise AssertionError("the passes do not end")
