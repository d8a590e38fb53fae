"""Stores the fragment, pool and classes that a controller generates from each network, and removes outdated ones.

An object is *outdated* if its network was deleted or no longer yields it. Running pods need their fragment and pool
again after a reboot, so those stay until no claim needs them. For the same reason they have no owner reference.
"""

import time
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from http import HTTPStatus
from typing import Protocol

from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, api_path
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.annotations._record import RECORD_ANNOTATION, with_fields_of, with_retired
from dragoman_kit.controllers._kept_fragments import KeptFragments
from dragoman_kit.controllers._repair_limiter import DRY_RUN
from dragoman_kit.generated import COLLECTIONS, RETIRED_ANNOTATION, annotated, annotation, with_digest

type _Objects = Mapping[tuple[str, str], JsonObject]
"""By kind and name."""


class NameTaken(DragomanError):
    """An object that somebody else created, ``stored``, has the name of a generated one."""

    def __init__(self, kind: str, stored: JsonObject) -> None:
        super().__init__(f"{kind} {stored['metadata']['name']} exists and was not generated: delete it")
        self.kind = kind
        self.stored = stored


class _Claim(Protocol):
    @property
    def created(self) -> str: ...
    @property
    def node(self) -> str: ...


class GeneratedObjects[K: Hashable]:
    """Writes and removes the generated objects of networks, each of which has a key ``K``.

    ``wanted`` and ``stored`` are always those of one network, by kind and name. ``claims(key)`` returns its allocated
    claims, each with its creation time ``created`` and its ``node``. ``is_ours(stored, wanted)`` says whether an
    object that has a wanted name may be overwritten. ``kept_annotation`` is the key that marks an outdated object.
    ``class_replaced(old, new)`` is called after a class was updated, or with None after it was deleted.
    ``users(key, fragment)`` returns those of the claims that may have a device of the fragment; by default all.
    ``before_write(body)`` returns an object as it is to be created or updated. What it adds causes no write by itself.
    """

    def __init__(
        self,
        cluster: Cluster,
        *,
        claims: Callable[[K], Sequence[_Claim]],
        is_ours: Callable[[JsonObject, JsonObject], bool],
        kept_annotation: str,
        grace_seconds: float,
        class_replaced: Callable[[JsonObject, JsonObject | None], object] = lambda *_: None,
        users: Callable[[K, JsonObject], Sequence[_Claim]] | None = None,
        before_write: Callable[[JsonObject], JsonObject] = lambda body: body,
    ) -> None:
        self._cluster = cluster
        self._claims = claims
        self._users = users or (lambda key, _: claims(key))
        self._is_ours = is_ours
        self._kept_annotation = kept_annotation
        self._grace_seconds = grace_seconds
        self._class_replaced = class_replaced
        self._before_write = before_write
        self._kept_fragments = KeptFragments(cluster)
        self._outdated: dict[K, dict[str, float]] = {}
        """For each network: when each of its objects, by UID, was first seen to be outdated."""

    def has_outdated(self, key: K) -> bool:
        """Return whether the network had outdated objects at the last ``remove``."""
        return key in self._outdated

    def changes(self, wanted: _Objects, stored: _Objects) -> _Objects:
        """Return the wanted objects that are missing, or differ from the stored ones."""
        return {
            key: body
            for key, body in wanted.items()
            if key not in stored or self._repaired(stored[key], body) != stored[key]
        }

    def write(self, wanted: _Objects, stored: _Objects, *, delay_classes: bool = False) -> None:
        """Create or update the wanted objects, in their order. Raises ``NameTaken`` and ``ApiRefused``.

        A wanted annotation with an empty value is removed. The fields of a wanted record are added to the stored one.
        """
        for key, body in wanted.items():
            # Until the class changes, new pods get the old device, and so must get the old addresses.
            is_stored_pool = body["kind"] == "AddressPool" and key in stored
            if not (delay_classes and (body["kind"] == "DeviceClass" or is_stored_pool)):
                self.write_one(body, stored.get(key))

    def remove(self, key: K, wanted: _Objects, stored: _Objects) -> float | None:
        """Delete outdated objects. Return the seconds after which to call again, if any wait for the grace period.

        A class goes at once, because allocations have a copy of its parameters. A fragment or pool first waits for the
        grace period, in which claims may still be allocated. Then it is marked with the creation time of the newest
        claim that uses it, the *cutoff*, and stays until no such claim up to that time is left. A pool is marked as
        retired at once, so that the pool of a renamed network can take over its range.
        """
        outdated = {name: body for name, body in stored.items() if name not in wanted}
        now, known = time.monotonic(), self._outdated.get(key, {})
        outdated_since = {
            body["metadata"]["uid"]: known.get(body["metadata"]["uid"], now) for body in outdated.values()
        }
        if outdated_since:
            self._outdated[key] = outdated_since
        else:
            self._outdated.pop(key, None)
        if not self._outdated:
            self._kept_fragments.forget()

        waits = []
        for (kind, name), body in outdated.items():
            path, uid = api_path(COLLECTIONS[kind], name), body["metadata"]["uid"]
            grace_left = outdated_since[uid] + self._grace_seconds - now
            if kind == "DeviceClass":
                self._cluster.delete(path, uid=uid)
                self._class_replaced(body, None)
            elif kind == "AddressPool" and not PoolAnnotations(body).is_retired:
                # Its event causes the next pass.
                self._cluster.update(path, with_retired(body, is_retired=True))
            elif not annotation(body, self._kept_annotation) and grace_left > 0:
                waits.append(grace_left)
            else:
                self._keep_for_claims_or_delete(key, body, kind=kind, path=path)
        return min(waits, default=None)

    @staticmethod
    def refusals(wanted: _Objects, stored: _Objects) -> Iterator[tuple[JsonObject, JsonObject]]:
        """Yield each wanted pool that the address controller refuses in its present form, and the condition Ready."""
        for key in wanted.keys() & stored.keys():
            if stored[key]["spec"] == wanted[key]["spec"]:
                for condition in (stored[key].get("status") or {}).get("conditions") or ():
                    if (condition["type"], condition["status"]) == ("Ready", "False"):
                        yield wanted[key], condition

    def write_one(self, body: JsonObject, stored: JsonObject | None, *, dry_run: bool = False) -> JsonObject:
        """Create a generated object, or update the stored one if it differs. Return it as it is stored then.

        With ``dry_run``, the API server only checks the write. Raises ``NameTaken`` and ``ApiRefused``.
        """
        collection, query = COLLECTIONS[body["kind"]], DRY_RUN if dry_run else ""
        path = api_path(collection, body["metadata"]["name"])
        if stored is None:
            try:
                return self._cluster.create(collection + query, self._before_write(self._repaired(body, body)))
            except ApiRefused as error:
                if error.status != HTTPStatus.CONFLICT:
                    raise

            # The name exists, although the cache has no such object for this network.
            stored = self._cluster.get(path)
            if not self._is_ours(stored, body):
                raise NameTaken(body["kind"], stored)

        repaired = self._repaired(stored, body)
        if repaired == stored:
            return stored
        written = self._cluster.update(path + query, self._before_write(body | repaired))
        if body["kind"] == "DeviceClass" and not dry_run:
            self._class_replaced(stored, body)
        return written

    def _repaired(self, stored: JsonObject, wanted: JsonObject) -> JsonObject:
        """Return the stored object as it is wanted, and so not outdated. Labels and annotations of others are kept."""
        if PoolAnnotations(stored).is_retired:
            stored = with_retired(stored, is_retired=False)
        metadata = stored["metadata"]
        wanted = with_digest(wanted) if wanted["kind"] == "AddressPool" else wanted
        own = {self._kept_annotation: ""} | wanted["metadata"]["annotations"]
        own = {key: value for key, value in own.items() if key not in (RECORD_ANNOTATION, RETIRED_ANNOTATION)}
        annotations = (metadata.get("annotations") or {}) | own
        annotations = {key: value for key, value in annotations.items() if value or key not in own}
        labels = (metadata.get("labels") or {}) | wanted["metadata"]["labels"]
        metadata = metadata | {"labels": labels, "annotations": annotations}
        return with_fields_of(stored | {"metadata": metadata, "spec": wanted["spec"]}, wanted)

    def _keep_for_claims_or_delete(self, key: K, body: JsonObject, *, kind: str, path: str) -> None:
        """Delete an outdated fragment or pool, unless claims up to its cutoff are left. Then mark it as kept."""
        cutoff = annotation(body, self._kept_annotation)
        candidates = self._users(key, body) if kind == "ConfigFragment" else self._claims(key)
        claims = [claim for claim in candidates if not cutoff or claim.created <= cutoff]
        if not claims:
            self._cluster.delete(path, uid=body["metadata"]["uid"])
            return

        kept = annotated(body, self._kept_annotation, cutoff or max(claim.created for claim in claims))
        if kind == "ConfigFragment":
            # Only the nodes of those claims still need the old device.
            kept = self._kept_fragments.limited(kept, {claim.node for claim in claims if claim.node})
        if kept != body:
            self._cluster.update(path, kept)
