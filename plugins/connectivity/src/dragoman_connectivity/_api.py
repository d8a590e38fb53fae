"""The API requests of ``dragoman connectivity``. If RBAC forbids one, the error names the right that the user lacks."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, ObjectKind, api_path
from dragoman_kit.commands.kinds import collection_paths
from dragoman_kit.commands.reader import ClusterReader

JOBS: Final = ObjectKind("batch/v1", "Job", "jobs", namespaced=True)


class MissingRight(DragomanError):
    """RBAC forbids a request."""

    def __init__(self, verb: str, resource: str, namespace: str) -> None:
        where = f"in namespace {namespace}" if namespace else "in the cluster"
        super().__init__(f"you may not {verb} {resource} {where}, which the test needs; ask for that right")


@dataclass(frozen=True, slots=True)
class Resource:
    """One kind of object, in a namespace or in the whole cluster. Requests raise ``DragomanError``."""

    cluster: Cluster
    kind: ObjectKind
    namespace: str = ""

    def get(self, name: str) -> JsonObject | None:
        """Return an object, or None if there is no such object or kind."""
        with self._needing("get"):
            return ClusterReader(self.cluster).get(self.kind, name, self.namespace)

    def list(self, **selectors: dict[str, str]) -> Sequence[JsonObject]:
        """Return the objects; none if there is no such kind. The selectors are ``fields`` and ``labels``."""
        if (objects := ClusterReader(self.cluster).list(self.kind, self.namespace, **selectors)) is None:
            raise MissingRight("list", self.kind.plural, self.namespace)
        return objects

    def create(self, body: JsonObject, *, dry_run: bool = False) -> JsonObject:
        """Create an object, and return it as it is stored, or would be."""
        with self._needing("create"):
            return self.cluster.create(self._path() + ("?dryRun=All" if dry_run else ""), body)

    def annotate(self, pod: JsonObject, annotations: dict[str, str]) -> None:
        """Set annotations of a pod. The request has the pod's UID, so it cannot recreate a pod that is gone."""
        metadata = {"name": pod["metadata"]["name"], "uid": pod["metadata"]["uid"], "annotations": annotations}
        with self._needing("patch"):
            self.cluster.apply(self._path(metadata["name"]), {"apiVersion": "v1", "kind": "Pod", "metadata": metadata})

    def last_line(self, pod: str, container: str) -> JsonObject:
        """Return the last line of a container's log, which must be a JSON object."""
        with self._needing("get", "/log"):
            return self.cluster.get(f"{self._path(pod, 'log')}?container={container}&tailLines=1")

    def delete(self, name: str) -> None:
        """Delete an object if it exists."""
        with self._needing("delete"):
            self.cluster.delete(self._path(name))

    def _path(self, *names: str) -> str:
        return api_path(collection_paths(self.kind, self.namespace)[self.kind.api_version], *names)

    @contextmanager
    def _needing(self, verb: str, subresource: str = "") -> Iterator[None]:
        """Turn a refusal by RBAC into ``MissingRight``."""
        try:
            yield
        except ApiRefused as error:
            # Admission, such as a quota, also answers 403. Only RBAC's message says "cannot VERB".
            if error.status == HTTPStatus.FORBIDDEN and (verb == "get" or f"cannot {verb} " in str(error)):
                raise MissingRight(verb, self.kind.plural + subresource, self.namespace) from error
            raise
