"""A cluster that answers the command's reads from a table."""

import re
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject
from plugins.explain.tests.cluster_folder import Json, claim, device, device_class, node, pod, slice_, template

GROUP = "/apis/resource.k8s.io"


class Server:
    """Answers reads from a table; what is not in it does not exist."""

    namespace = "default"
    server_time = None

    def __init__(self, version: str, minor: str, **collections: list[Json]) -> None:
        self.objects: dict[str, JsonObject] = {
            f"{GROUP}/{version}": {"resources": [{"name": "resourceclaims"}]},
            "/version": {"major": "1", "minor": minor},
        }
        core = ("nodes", "pods", "namespaces/default/pods")
        self.lists = {
            f"/api/v1/{name}" if name in core else f"{GROUP}/{version}/{name}": [_bare(each) for each in found]
            for name, found in collections.items()
        }
        self.read: list[str] = []
        self.timeout: float | None = None

    def get(self, path: str) -> JsonObject:
        if "limit=" in path:
            return {"items": self.list(re.sub(r".limit=\d+", "", path))}
        self.read.append(path)
        try:
            return self.objects[path]
        except KeyError:
            raise ApiRefused(f"{path}: not found", status=404) from None

    def list(self, path: str) -> Sequence[JsonObject]:
        self.read.append(path)
        for known in (path, path.partition("?")[0]):
            if known in self.lists:
                return self.lists[known]
        raise ApiRefused(f"{path}: not found", status=404)

    def watch(self, path: str, changed: Callable[[str, JsonObject], None], stopped: threading.Event) -> None:
        raise NotImplementedError

    def apply(self, path: str, body: JsonObject) -> JsonObject:
        raise NotImplementedError

    def update(self, path: str, body: JsonObject) -> JsonObject:
        raise NotImplementedError

    def delete(self, path: str, *, uid: str | None = None) -> None:
        raise NotImplementedError


def _bare(body: Json) -> Json:
    return {name: value for name, value in body.items() if name not in ("apiVersion", "kind")}


def connecting(server: Server) -> Any:
    @contextmanager
    def connect(
        kubeconfig: Path | None, context: str | None, request_timeout: float | None = None
    ) -> Iterator[Cluster]:
        server.timeout = request_timeout
        yield server

    return connect


def cluster(version: str = "v1", minor: str = "37", **more: list[Json]) -> Server:
    collections: dict[str, list[Json]] = {
        "resourceslices": [slice_(device("d1"))],
        "deviceclasses": [device_class("nic")],
        "resourceclaims": [claim()],
        "nodes": [node()],
        "namespaces/default/resourceclaimtemplates": [template()],
        "namespaces/default/pods": [pod("web", {"name": "a", "resourceClaimName": "mine"})],
    }
    return Server(version, minor, **(collections | more))
