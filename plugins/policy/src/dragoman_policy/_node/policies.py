"""Provides the node with the cluster's MultiNetworkPolicy objects.

They come from a watch. The last complete list is stored on disk, and serves a restarted agent until the API server
answers. A policy is kept as text, and is compiled only when a link in its namespace needs it.

Deleting the CRD deletes every policy first, so the watch shows an ordinary empty list, and only then a missing kind.
To tell that from a cluster that never had policies, the node keeps a file for a while after the last policy has gone.
"""

import itertools
import json
import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Context, DragomanError, JsonObject, Problem
from dragoman_kit import files
from dragoman_kit.controllers import Informer
from dragoman_policy._names import API_VERSION, KIND, POLICIES
from dragoman_policy._policy import Policy, read_policy, trimmed

REFUSALS: Final = frozenset(
    {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND, HTTPStatus.METHOD_NOT_ALLOWED}
)
"""The API server's answers if the agent lacks the right to watch a kind, or the kind does not exist."""
_FRESH_SECONDS: Final = 2.0
"""How long after its start the watch is waited for, because the list on disk may be from before a long downtime."""
_CRD_DELETION_SECONDS: Final = 30.0
"""How long after the last policy a missing CRD counts as the cause. The API server needs 5 to 15 s to remove it."""


@dataclass(slots=True)
class _Entry:
    """A version of a policy as text. Only those of namespaces with pods on this node are ever compiled."""

    namespace: str
    text: str
    compiled: Policy | None = field(default=None, compare=False)
    lock: threading.Lock = field(default_factory=threading.Lock, compare=False)

    @classmethod
    def of(cls, body: JsonObject) -> _Entry:
        return cls(body["metadata"]["namespace"], json.dumps(trimmed(body), separators=(",", ":")))

    def policy(self) -> Policy:
        """Return the compiled policy, which is computed at the first call."""
        with self.lock:
            if self.compiled is None:
                policy = read_policy(json.loads(self.text))
                for rule in itertools.chain.from_iterable(policy.rules.values()):
                    for ranges in rule.blocks.values():
                        _ = ranges.nft_set  # computed now, and not when the first link needs it
                self.compiled = policy
            return self.compiled


class Policies:
    """The list of all policies. Thread-safe.

    Calls ``changed(namespace)`` after each change, with None if it may concern any namespace.
    """

    def __init__(self, context: Context, changed: Callable[[str | None], object]) -> None:
        self._context = context
        self._changed = changed
        self._path = context.state_dir / "policies.json"
        self._stored = self._read()
        """The list on disk, by ``namespace/name``. None if there is none."""
        self._emptied_path = context.state_dir / "policies-emptied"
        self._emptied_at = time.monotonic() if self._emptied_path.exists() else None
        """The monotonic time since which that file exists. It stays while the CRD is missing."""
        self._is_served = True
        """Whether the API server has the policies' CRD, as far as the node knows."""
        self._fresh_by = 0.0
        """The monotonic time until which ``wait`` waits for the watch's first list."""
        self._informer: Informer[_Entry] = Informer(
            context.cluster,
            POLICIES,
            transform=self._entry,
            on_change=lambda key, *_: changed(key.partition("/")[0]),
            tolerate=REFUSALS,
            on_refusal=self._refused,
            optional=True,
        )

    @property
    def has_any(self) -> bool:
        """Whether the cluster has a policy, as far as the node knows."""
        return bool(self._entries())

    @property
    def is_known_empty(self) -> bool:
        """Whether the API server has shown that the cluster has no policy. If that ends, ``changed`` is called."""
        return self.is_live and not (self._is_denied or self.has_any)

    @property
    def is_current(self) -> bool:
        """Whether the API server has answered since the start."""
        return self._informer.synced or self._informer.refusal is not None

    @property
    def is_live(self) -> bool:
        """Whether the list is from the API server, and not from disk."""
        return self._informer.synced or not self._is_served

    @property
    def is_forbidden(self) -> bool:
        """Whether the cluster may have policies that the agent has no right to read."""
        return self._is_denied and self._is_served

    @property
    def _is_denied(self) -> bool:
        refusal = self._informer.refusal
        return refusal is not None and refusal.status == HTTPStatus.FORBIDDEN

    def start(self) -> None:
        """Watch in the background."""
        self._fresh_by = time.monotonic() + _FRESH_SECONDS
        self._informer.start()

    def stop(self) -> None:
        """End the watch."""
        self._informer.stop()

    def wait(self) -> None:
        """Give the watch a moment for its first list."""
        if self._informer.error is None:
            try:
                self._informer.wait(max(0.0, self._fresh_by - time.monotonic()))
            except DragomanError as error:
                self._context.logger.warning("cannot watch %s objects: %s", KIND, error)

    def of(self, namespace: str) -> list[Policy] | None:
        """Return a namespace's policies, or None if the node has never had a list.

        This compiles the policies if need be, which can be slow: see ``is_compiled``.
        """
        if (entries := self._entries()) is None:
            return None
        return [entry.policy() for entry in entries.values() if entry.namespace == namespace]

    def has_any_in(self, namespace: str) -> bool:
        """Return whether a namespace has a policy, as far as the node knows. This compiles nothing."""
        return any(entry.namespace == namespace for entry in (self._entries() or {}).values())

    def is_compiled(self, namespace: str) -> bool:
        """Return whether ``of`` has no work left. Hundreds of large policies take longer than a hook may."""
        return all(entry.compiled for entry in (self._entries() or {}).values() if entry.namespace == namespace)

    def save(self) -> None:
        """Write the list to disk if it has changed. Raises ``DragomanError``."""
        entries = self._entries()
        if entries is not None and entries != self._stored:
            try:
                if self._stored and not entries:
                    files.write_atomic(self._emptied_path, b"")
                    self._emptied_at = time.monotonic()
                files.write_atomic(self._path, f"[{','.join(entry.text for entry in entries.values())}]".encode())
            except OSError as error:
                raise DragomanError(f"cannot store the list of policies: {error}") from error
            self._stored = entries

    def forget_deletion(self) -> None:
        """Forget that there were policies, once the CRD has outlasted them. Raises ``DragomanError``."""
        is_old = self._emptied_at is not None and time.monotonic() - self._emptied_at > _CRD_DELETION_SECONDS
        if is_old and self._informer.synced and not self._informer.refusal:
            try:
                files.remove(self._emptied_path, durable=False)
            except OSError as error:
                raise DragomanError(f"cannot remove {self._emptied_path}: {error}") from error
            self._emptied_at = None

    def look_for_crd(self) -> None:
        """While the watch is denied, ask the API's discovery whether the CRD exists. A 403 is the answer either way."""
        # Only if no policy is known: an API server that has just started may not list a CRD yet, and that must not
        # discard known policies.
        if not self._is_denied or self._entries():
            return
        try:
            self._context.cluster.get(f"/apis/{API_VERSION}")
        except DragomanError as error:
            if isinstance(error, ApiRefused) and error.status == HTTPStatus.NOT_FOUND:
                self._is_served = False
        else:
            self._is_served = True

    def problem(self) -> Problem | None:
        """Return why the list is not kept up to date, unless that is an outage of the API server."""
        had_policies = bool(self._stored) or self._emptied_at is not None
        if had_policies and self._informer.refusal and not self._is_served:
            return Problem(
                reason="PolicyCrdDeleted",
                message=f"the CRD of {KIND} has been deleted, and every policy with it, so all extra links are open; "
                "OpenShift deletes it when its own enforcer is turned off",
                advice="install the CRD again by upgrading the chart with the same values, then apply your policies",
            )

        # A refusal is no problem if the cluster has never had policies, and simply lacks the CRD.
        refusal = self._informer.refusal if self._is_served else None
        error = self._informer.error or refusal
        if not error:
            return None

        has_usable_list = self._entries() is not None and not self.is_forbidden
        result = "it keeps its last list" if has_usable_list else "new pods with extra links wait"
        return Problem(
            reason="PoliciesUnreadable",
            message=f"the agent cannot watch {KIND} objects, so {result}: {error}",
            advice="grant it the rights of agent-access.yaml",
        )

    def _entries(self) -> Mapping[str, _Entry] | None:
        """Return the policies by key, from the watch or else from disk. Returns None if neither has a list."""
        if self._informer.refusal and not self._is_served:
            return {}
        return self._informer.snapshot() if self._informer.synced else self._stored

    def _entry(self, body: JsonObject) -> _Entry:
        """Return the entry for an object. An unchanged policy keeps its compiled form when the list is read again."""
        entry = _Entry.of(body)
        key = _key(body)
        known = self._informer.get(key) or (self._stored or {}).get(key)
        return known if known and known == entry else entry

    def _refused(self, refusal: ApiRefused) -> None:
        self._is_served = refusal.status != HTTPStatus.NOT_FOUND
        self.look_for_crd()
        self._changed(None)

    def _read(self) -> Mapping[str, _Entry] | None:
        try:
            bodies = json.loads(self._path.read_bytes())
            return {_key(body): _Entry.of(body) for body in bodies}
        except FileNotFoundError:
            return None
        except (OSError, ValueError, KeyError, TypeError) as error:
            self._context.logger.warning("%s cannot be read, and is replaced by the next list: %s", self._path, error)
            return None


def _key(body: JsonObject) -> str:
    return "{namespace}/{name}".format(**body["metadata"])
