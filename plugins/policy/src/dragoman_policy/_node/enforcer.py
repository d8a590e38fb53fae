"""Follows policies, pods and peers in the background, and keeps the rules of the node's links up to date."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from dragoman_hookspecs import Attachment, Context, DeviceError, Netns, Problem, Record, api_path
from dragoman_kit.controllers import Informer, WorkQueue
from dragoman_policy._grants import grants_of, selecting
from dragoman_policy._names import is_class, networks_of
from dragoman_policy._nftables import Nftables
from dragoman_policy._node.link_filter import LinkFilter
from dragoman_policy._node.notes import Note, Notes
from dragoman_policy._node.peers import Peers
from dragoman_policy._node.policies import REFUSALS, Policies
from dragoman_policy._node.rollout import GRACE_SECONDS, Rollout
from dragoman_policy._node.ruleset import Ruleset, compile_ruleset
from dragoman_policy._pods import PodInfo, read_pod
from dragoman_policy._policy import Policy
from dragoman_policy._settings import PolicySettings

_BATCH_SECONDS: Final = 0.02
_HOUSEKEEPING_SECONDS: Final = 5.0


@dataclass(slots=True, kw_only=True)
class _Link:
    """Fields change under the filter's lock. ``unknown`` has the wanted queries without an answer, and since when."""

    attachment: Attachment
    filter: LinkFilter
    note: Note
    compiled_for: object = None
    wanted: Ruleset = field(default_factory=Ruleset)
    rollout: Rollout = field(default_factory=Rollout)
    queries: frozenset[str] = frozenset()
    unknown: Mapping[str, float] = field(default_factory=dict)
    error: str = ""


def networks_of_record(record: Record) -> frozenset[str]:
    """Return the names under which a policy can mean a device."""
    report_as = record.allocation.parameters.report_as
    return networks_of(record.allocation.device_class, report_as.name if report_as else "")


def lacks_class(record: Record, policies: Collection[Policy]) -> bool:
    """Return whether the record has no class although a policy names one. An agent of 0.1.1 does not store it."""
    return not record.allocation.device_class and any(is_class(name) for each in policies for name in each.networks)


class Enforcer:
    """Thread-safe. Nothing is watched before ``activate``, and no pod before a link's namespace has a policy."""

    def __init__(self, context: Context, settings: PolicySettings) -> None:
        self._context = context
        self._nftables = Nftables(settings.nft)
        self._notes = Notes(context)
        self._stopped = threading.Event()
        self._lock = threading.Lock()
        self._links: dict[str, _Link] = {}
        self._detached: dict[str, PodInfo | None] = {}
        """The links that have left since the last sweep, and their pods: a lost link returns under the same id."""
        self._started: set[object] = set()
        self.policies = Policies(context, self._policies_changed, required=settings.required)
        self._peers = Peers(context, lambda query: self._enqueue(lambda link: query in link.queries))
        self._pods = Informer(
            context.cluster,
            api_path("/api/v1/pods", fields={"spec.nodeName": context.node_name}),
            transform=read_pod,
            on_change=self._pod_changed,
            tolerate=REFUSALS,
            on_refusal=lambda _: self._policies_changed(None),
        )
        self._updates = WorkQueue(self._update, context.logger, workers=2, max_backoff=5)
        self._chores = WorkQueue[Callable[[], None]](lambda chore: chore(), context.logger, workers=2, max_backoff=5)

    def activate(self) -> None:
        """Start to watch policies, unless that is done."""
        if self._is_first(self.policies):
            self.policies.start()
            self._updates.start(self._stopped)
            self._chores.start(self._stopped)
            self._chores.add(self._keep_house)

    def stop(self) -> None:
        """Return once no table is being changed, because another agent may take over. The rules stay."""
        self._stopped.set()
        for each in (self.policies, self._peers, self._pods, self._updates, self._chores):
            each.stop()
        for link in self._all():
            with link.filter.lock:
                pass

    def enforce(self, attachment: Attachment) -> None:
        """Put a link's rules in force, or repair them. Raises ``DeviceError``."""
        link = self._register(attachment, entering=True)
        assert link is not None
        with link.filter.lock:
            try:
                self._reconcile(link, in_use=attachment.record.attached is not None)
            except FileNotFoundError as error:
                raise DeviceError("the pod's network namespace has ended") from error
            link.filter.damage = ""

    def verify(self, attachment: Attachment) -> str:
        """Return what is wrong with a link's rules, or "". A link of the previous agent is followed from now on."""
        if (link := self._register(attachment)) is None:
            return ""
        with link.filter.lock, contextlib.suppress(FileNotFoundError):
            try:
                if link.compiled_for:
                    link.filter.read(attachment.netns)
            except DeviceError as error:
                return str(error)
            return link.filter.damage or link.error
        return ""

    def release(self, attachment: Attachment, namespace: Netns | None) -> None:
        """Remove a link's rules. Raises ``DeviceError``."""
        with self._lock:
            link = self._links.pop(attachment.id, None) or self._new_link(attachment)
            self._detached[attachment.id] = link.note.pod
        self._chores.add(self._follow_peers)
        with link.filter.lock, contextlib.suppress(FileNotFoundError):
            self._notes.write(attachment.id, Note())
            if namespace:
                link.filter.remove(namespace)

    def sweep(self, attachments: Sequence[Attachment]) -> None:
        """Forget all other links."""
        keep = {each.id for each in attachments}
        with self._lock:
            self._links = {id_: link for id_, link in self._links.items() if id_ in keep}
            self._detached = {id_: pod for id_, pod in self._detached.items() if id_ in keep}
        self._notes.prune(keep)

    def dropped(self) -> Iterator[tuple[Attachment, dict[str, int]]]:
        """Yield each link's dropped packets by direction."""
        for link in self._all():
            with contextlib.suppress(FileNotFoundError, DeviceError):
                yield link.attachment, link.filter.dropped(link.attachment.netns)

    def _register(self, attachment: Attachment, *, entering: bool = False) -> _Link | None:
        self.activate()
        with self._lock:
            if attachment.id in self._detached and not entering:
                return None  # a verification that began before the link left
            link = self._links.get(attachment.id)
            outdated = not link or networks_of_record(link.attachment.record) != networks_of_record(attachment.record)
            link = self._links[attachment.id] = link or self._new_link(attachment, entering=entering)
            link.attachment = attachment
        if outdated and not entering:
            self._updates.add(attachment.id)
        return link

    def _new_link(self, attachment: Attachment, *, entering: bool = False) -> _Link:
        note = self._notes.read(attachment.id)
        if pod := self._detached.pop(attachment.id, None):
            note = Note(pod=pod)
        is_new = entering and attachment.record.attached is None
        link_filter = LinkFilter(self._nftables, attachment.id, had_rules=note.has_rules, is_new=is_new)
        return _Link(attachment=attachment, filter=link_filter, note=note)

    def _update(self, link_id: str) -> None:
        if link := self._links.get(link_id):
            self.policies.wait()
            with link.filter.lock, contextlib.suppress(FileNotFoundError):
                if self._links.get(link_id) is link and not self._stopped.is_set():
                    self._reconcile(link, in_use=True)

    def _reconcile(self, link: _Link, *, in_use: bool) -> None:
        attachment = link.attachment
        policies = self.policies.of(attachment.pod.namespace)
        if policies is None or (in_use and lacks_class(attachment.record, policies)):
            return  # the table stays as the previous agent left it
        pod = self._pod(attachment) or link.note.pod if policies else None
        self._compile(link, policies, pod)
        # An agent that may not list pods will never have newer labels, so it does not wait for them.
        is_live = self.policies.is_live and (not policies or self._pods.synced or self._pods.refusal is not None)
        try:
            self._apply(link, pod, in_use=in_use, is_live=is_live)
        except DeviceError as error:
            link.error = str(error)
            raise
        finally:
            if (queries := link.rollout.queries) != link.queries:
                link.queries = queries
                self._chores.add(self._follow_peers, after=_BATCH_SECONDS)
                self._updates.add(attachment.id, after=_BATCH_SECONDS)  # for an answer that has just arrived
        link.error = ""
        self._store(link, Note(pod=pod, has_rules=link.filter.has_rules))

    def _compile(self, link: _Link, policies: Collection[Policy], pod: PodInfo | None) -> None:
        attachment, known = link.attachment, link.attachment.pod
        has_pod = not policies or (pod is not None and self._pods.synced)
        pod = pod or PodInfo(namespace=known.namespace, name=known.name, uid=known.uid, labels=known.labels)
        selected = selecting(policies, pod, networks_of_record(attachment.record))
        if (inputs := (selected, pod.ports, attachment.interface, has_pod)) != link.compiled_for:
            link.wanted, link.compiled_for = compile_ruleset(attachment.interface, grants_of(selected, pod)), inputs
            link.rollout.propose(link.wanted, time.monotonic(), has_pod=has_pod)

    def _apply(self, link: _Link, pod: PodInfo | None, *, in_use: bool, is_live: bool) -> None:
        attachment, rollout, now = link.attachment, link.rollout, time.monotonic()
        installed = link.filter.read(attachment.netns)
        # Read once: the controller deletes an answer as soon as an edit has replaced its query.
        networks = networks_of_record(attachment.record)
        answers = {each: found for each in rollout.queries if (found := self._peers.get(each, networks)) is not None}
        link.unknown = {each: link.unknown.get(each, now) for each in link.wanted.peers if each not in answers}
        at_once = not in_use or installed.rules == link.wanted.comments
        if rollout.applied is None and not at_once:
            at_once = bool(link.filter.damage)
            if installed.rules and not (at_once or is_live):
                return  # the previous agent may have known newer policies or labels than it has stored
        if delay := rollout.advance(answers.keys() | installed.members.keys(), now, at_once=at_once):
            self._updates.add(attachment.id, after=delay)
        if rollout.applied:
            if not rollout.applied.chains:
                self._store(link, Note(pod=pod))
            link.filter.write(attachment.netns, rollout.applied, answers.get, in_use=in_use)

    def _pod(self, attachment: Attachment) -> PodInfo | None:
        if self._is_first(self._pods):
            self._pods.start()
        found = self._pods.get(f"{attachment.pod.namespace}/{attachment.pod.name}")
        return found if found and found.uid == attachment.pod.uid else None

    def _store(self, link: _Link, note: Note) -> None:
        if note != link.note:
            self._notes.write(link.attachment.id, note)
            link.note = note

    def _is_first(self, what: object) -> bool:
        with self._lock:
            is_first = what not in self._started and not self._stopped.is_set()
            self._started.add(what)
        return is_first

    def _all(self) -> list[_Link]:
        with self._lock:
            return list(self._links.values())

    def _enqueue(self, concerns: Callable[[_Link], bool]) -> None:
        for link in filter(concerns, self._all()):
            self._updates.add(link.attachment.id, after=_BATCH_SECONDS)

    def _policies_changed(self, namespace: str | None) -> None:
        self._enqueue(lambda link: namespace in (None, link.attachment.pod.namespace))
        self._chores.add(self.policies.save, after=_BATCH_SECONDS)

    def _pod_changed(self, _key: str, _old: PodInfo | None, new: PodInfo | None) -> None:
        self._enqueue(lambda link: new is not None and new.uid == link.attachment.pod.uid)

    def _follow_peers(self) -> None:
        self._peers.follow({query for link in self._all() for query in link.queries})

    def _keep_house(self) -> None:
        """The first list causes no event for a policy that is gone, and none at all if it is empty."""
        self._chores.add(self._keep_house, after=_HOUSEKEEPING_SECONDS if self.policies.is_current else 0.25)
        if self.policies.is_current and self._is_first(("list", self.policies.is_live)):
            self._policies_changed(None)
        self._context.report_problems(list(filter(None, (self.policies.problem(), *self._problems()))))

    def _problems(self) -> Iterator[Problem]:
        overdue = time.monotonic() - GRACE_SECONDS
        links = [link for link in self._all() if any(since < overdue for since in link.unknown.values())]
        if pods := sorted({f"{each.attachment.pod.namespace}/{each.attachment.pod.name}" for each in links}):
            more = f" and {len(pods) - 1} more" if len(pods) > 1 else ""
            yield Problem(
                reason="PolicyPeersUnknown",
                message=f"the peers in the policies of pod {pods[0]}{more} are not known, so new ones are not let in",
                advice="check that the controller runs, and that it and the agent can reach the API server",
            )
        for error in filter(None, (self._updates.error, self._pods.error)):
            message = f"changes of policies are no longer applied: {error!r}"
            yield Problem(
                reason="PolicyUpdatesStopped", message=message, advice="restart the agent, and report this bug"
            )
