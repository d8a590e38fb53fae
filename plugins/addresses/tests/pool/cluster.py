"""An API server in memory, with what a node needs: one label selector, deletion by UID, and watches."""

import itertools
import re
import threading
from collections import Counter, defaultdict
from urllib.parse import parse_qs, urlsplit

from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.spec import BLOCKS
from dragoman_hookspecs import ApiRefused
from tests.objects.addresses import NODES, node_object


class MemoryCluster:
    """Watchers get an event before the change returns. ``errors`` holds what a request raises instead of working."""

    def __init__(self):
        self.errors = {}
        self.requests = []
        self.listed = Counter()
        self.watches = []
        self._changed = threading.Condition()
        self._objects = defaultdict(dict)
        self._uids = itertools.count()

    def get(self, path):
        collection, _, name = path.rpartition("/")
        with self._changed:
            self._request("get")
            if name not in self._objects[collection]:
                raise ApiRefused("not found", status=404)
            return self._objects[collection][name]

    def list(self, path):
        with self._changed:
            self.listed[urlsplit(path).path] += 1
            self._request("list")
            return self._selected(path)

    def watch(self, path, changed, stopped):
        with self._changed:
            self._request(f"watch {urlsplit(path).path}")
            for body in self._selected(path):
                changed("ADDED", body)
            self.watches.append((path, changed, stopped))
            changed("SYNCED", {})
        stopped.wait()

    def create(self, path, body):
        with self._changed:
            self._request("create")
            if body["metadata"]["name"] in self._objects[path]:
                raise ApiRefused("already exists", status=409)
            return self.put(path, body)

    def update(self, path, body):
        collection, _, name = path.rpartition("/")
        with self._changed:
            self._request("update")
            self._objects[collection][name] = body
            self.notify(collection, "MODIFIED", body)
            return body

    def delete(self, path, *, uid=None):
        collection, _, name = path.rpartition("/")
        with self._changed:
            self._request("delete")
            if body := self._objects[collection].get(name):
                if uid not in (None, body["metadata"]["uid"]):
                    raise ApiRefused("the UID differs", status=409)
                self.notify(collection, "DELETED", self._objects[collection].pop(name))

    def put(self, path, body):
        """Store an object under a new UID. It replaces another as it would while a watch is interrupted."""
        with self._changed:
            body = body | {"metadata": body["metadata"] | {"uid": f"uid-{next(self._uids)}"}}
            self._objects[path][body["metadata"]["name"]] = body
            self.notify(path, "ADDED", body)
            return body

    def notify(self, collection, type_, body):
        for path, changed, stopped in self.watches:
            if urlsplit(path).path == collection and _matches(path, body) and not stopped.is_set():
                changed(type_, body)

    def delete_blocks(self):
        with self._changed:
            for name in list(self._objects[BLOCKS]):
                self.delete(f"{BLOCKS}/{name}")

    def cidrs(self):
        return {each["spec"]["cidr"] for each in self._selected(BLOCKS)}

    def wait_for(self, condition):
        with self._changed:
            assert self._changed.wait_for(condition, timeout=20)

    def _request(self, verb):
        self.requests.append(verb)
        self._changed.notify_all()
        if error := self.errors.get(verb):
            raise error

    def _selected(self, path):
        return [body for body in self._objects[urlsplit(path).path].values() if _matches(path, body)]


def _matches(path, body):
    selectors = parse_qs(urlsplit(path).query).get("labelSelector", ())
    wanted = (re.split(r"=| in \(|,|\)", each) for each in selectors)
    return all(body["metadata"].get("labels", {}).get(key) in values for key, *values in wanted)


class Observed:
    """A cluster that runs a function before and after each request."""

    def __init__(self, cluster, between):
        self._cluster, self._between = cluster, between

    def __getattr__(self, verb):
        def call(*arguments, **options):
            self._between()
            answer = getattr(self._cluster, verb)(*arguments, **options)
            self._between()
            return answer

        return call


def node_blocks(api, name, driver="net.example.com"):
    """Register a node, and return its blocks."""
    api.put(NODES, node_object(name))
    return NodeBlocks(api, name, driver)
