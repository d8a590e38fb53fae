"""Remembers the versions of a watched collection's objects, and spot-checks that the API server still agrees.

If it does not, etcd was probably restored from a backup, which the server does not announce. A watch that was
interrupted runs this check before it resumes. The client's ``continuity`` counts the restores that were noticed.

A restore undoes the newest changes first. So the check reads the object that was changed last, and those that were
deleted after it. It reads an object as a list with a selector for its name, because that needs no permission beyond
those of the watch. Such a list asks for no resourceVersion, and so shows etcd's present state even if the API server's
cache lags. If the object has changed meanwhile, it is read a second time, as of the version at which the watch stopped.

A *revision* is a resourceVersion as a number.

Versions are compared within one kind only, because kinds can be stored in different etcd clusters.
"""

import sys
from collections import deque
from collections.abc import Mapping
from http import HTTPStatus
from typing import Final

import msgspec

from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.pages import Page, split_query
from dragoman.kube.client.rest import KubeClient, decode
from dragoman_hookspecs import JsonObject, api_path, field_selector

_CHECKED_DELETIONS: Final = 3
"""How many of the latest deletions are remembered for the spot check."""


type Key = str
"""Identifies an object in a collection: ``namespace/name``, or ``name`` for a cluster-scoped object."""


def key_of(item: JsonObject) -> Key:
    """Return an object's key. It is the same string as in each informer's cache, and so takes no further memory."""
    metadata = item["metadata"]
    namespace, name = metadata.get("namespace"), str(metadata["name"])
    return sys.intern(f"{namespace}/{name}" if namespace else name)


def split_key(key: Key) -> tuple[str, str]:
    """Return the namespace, which may be empty, and the name."""
    namespace, _, name = key.rpartition("/")
    return namespace, name


class Version(msgspec.Struct, frozen=True, gc=False):
    """Identifies one state of an object."""

    uid: str
    resource_version: str
    digest: int
    """A hash of the content: after a restore, an object can get the same resourceVersion for a second time."""

    @classmethod
    def of(cls, item: JsonObject) -> Version:
        """Return an object's version."""
        # The object in a watch event has these two keys, but the items of most lists do not.
        content = [value for key, value in item.items() if key not in ("apiVersion", "kind")]
        uid, resource_version = (str(item["metadata"].get(key, "")) for key in ("uid", "resourceVersion"))
        return cls(sys.intern(uid), resource_version, hash(msgspec.json.encode(content)))

    @property
    def revision(self) -> int:
        """The resourceVersion as a number, or 0."""
        return _revision(self.resource_version)


class KnownObjects:
    """The last seen version of each object in a collection.

    The caller keeps ``versions`` current. Contradictions are reported to the client's ``Continuity``.
    """

    def __init__(self, client: KubeClient, path: str) -> None:
        self.versions: dict[Key, Version] = {}
        self._client = client
        self._path, self._selectors = split_query(path)
        self._revision = 0
        """The revision up to which ``versions`` includes every change."""
        self._restores = client.continuity.restores
        """How many restores had been noticed at the last list."""
        self._deletions: deque[tuple[Key, int]] = deque(maxlen=_CHECKED_DELETIONS)
        """The latest deleted objects, each with the revision of its deletion."""

    def note_list(self, version: str) -> None:
        """Note that ``versions`` now equals the list of this version."""
        self._check_revision(version)
        self._revision = _revision(version)
        self._restores = self._client.continuity.restores
        self._deletions.clear()

    def note_event(self, type_: str, item: JsonObject) -> None:
        """Note that ``versions`` includes this event."""
        self._revision = _revision(str(item["metadata"].get("resourceVersion", "")))
        if type_ == "DELETED":
            self._deletions.append((key_of(item), self._revision))

    def check_listed(self, key: Key, listed: Version) -> None:
        """Report a restore if a listed object was last changed before the watch stopped, but is not as it was seen."""
        if listed.revision == 0 or listed.revision > self._revision:
            return  # its version is not a number, or it has changed since the watch stopped
        known = self.versions.get(key)
        # The digests are not compared, because a digest also changes when an upgraded server adds defaults.
        if known is None or (known.uid, known.revision) != (listed.uid, listed.revision):
            self._report(f"{split_key(key)[1]} is back at version {listed.revision}")

    async def can_resume(self, version: str) -> bool:
        """Return whether the spot check passes for a watch that stopped at this version. Raises like a list."""
        self._revision = _revision(version)
        if not self._revision or not self.versions:
            return False  # Nothing can be compared, and an empty list costs no more than the check.

        newest = max(self.versions, key=lambda key: self.versions[key].revision)
        deleted = [key for key, revision in self._deletions if revision > self.versions[newest].revision]
        for key in (newest, *deleted):
            if not await self._is_confirmed(key):
                return False
        return True

    async def _is_confirmed(self, key: Key) -> bool:
        """Return whether the server agrees with what is known of this object."""
        known = self.versions.get(key)
        on_server = await self._read(key, {})
        if self._is_outdated:
            return False
        if on_server == known:
            return True

        # The object may have changed since the watch stopped, so read it as it was then.
        try:
            on_server = await self._read(key, {"resourceVersion": str(self._revision), "resourceVersionMatch": "Exact"})
        except ApiError as error:
            if error.status != HTTPStatus.GONE:
                raise
            return False
        if known and not on_server:
            self._report(f"{split_key(key)[1]} is missing from version {self._revision}")
        return on_server == known

    async def _read(self, key: Key, options: Mapping[str, str]) -> Version | None:
        """Return the object's version on the server, or None if it does not exist, and check it for a restore."""
        path = self._path
        namespace, name = split_key(key)
        if namespace and "/namespaces/" not in path:
            # With the namespace in the path, the server reads one key instead of filtering all objects.
            group, _, plural = path.rpartition("/")
            path = api_path(f"{group}/namespaces", namespace, plural)
        fields = [self._selectors.get("fieldSelector"), field_selector({"metadata.name": name})]
        query = {**self._selectors, **options, "fieldSelector": ",".join(filter(None, fields))}
        page = decode(f"list {path}", await self._client.get(path, query), Page[JsonObject])

        self._check_revision(page.version)
        if not page.items:
            return None
        version = Version.of(page.items[0])
        self.check_listed(key, version)
        return version

    def _check_revision(self, version: str) -> None:
        """Report a restore if the server is at an older revision than the one that it has shown before."""
        if 0 < _revision(version) < self._revision:
            self._report(f"it was at version {self._revision}, and is at {version}")

    @property
    def _is_outdated(self) -> bool:
        """Whether a restore was noticed since the last list."""
        return self._restores != self._client.continuity.restores

    def _report(self, evidence: str) -> None:
        if not self._is_outdated:  # Otherwise it is further evidence of the same restore.
            self._client.continuity.note_restore(f"{self._path}: {evidence}")


def _revision(version: str) -> int:
    """Return a resourceVersion as a number, or 0 if it is none.

    Kubernetes guarantees numbers since 1.35, but an aggregated API server may use other text.
    """
    return int(version) if version.isdecimal() else 0
