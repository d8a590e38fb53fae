"""Keeps the nftables rules of all the node's links up to date.

The plugin's hooks call the ``Enforcer`` when a link is attached, verified or detached. In between, it watches policies,
the node's pods and PeerSets, and enqueues each link that a change concerns. It has three work queues: for updates of
links, for compiling a namespace's policies, and for chores such as storing the policies and reporting problems.

A policy selects its peers by labels, which is a *query*. The controller publishes the addresses of those pods, the
query's *answer*, in PeerSet objects.

An *attachment* is the agent's description of a link in a pod, and a ``Link`` is this plugin's state for it. A link's
*note* is a file that keeps its pod's data, and whether it has rules, across restarts. *Damage* is a change of the rules
that somebody else has made. A link's ``filter`` holds its nftables tables and its lock, and its ``rollout`` the new
rules that still wait for their answers.
"""

import contextlib
import threading
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Attachment, Context, DeviceError, Netns, Problem
from dragoman_kit.controllers import WorkQueue
from dragoman_policy._nftables import Nftables
from dragoman_policy._node import problems
from dragoman_policy._node.decide import LinkState, ListState, PodState
from dragoman_policy._node.kernel import KernelSupport
from dragoman_policy._node.link import Facts, Link, Node, lacks_class, networks_of_record
from dragoman_policy._node.notes import Note, Notes
from dragoman_policy._node.peers import Peers
from dragoman_policy._node.pods import NodePods
from dragoman_policy._node.policies import Policies
from dragoman_policy._pods import PodInfo
from dragoman_policy._settings import PolicySettings

_BATCH_SECONDS: Final = 0.02
"""How long an update is delayed, so that a burst of changes causes only one."""
_HOUSEKEEPING_SECONDS: Final = 5.0
_FIRST_LIST_POLL_SECONDS: Final = 0.25
_COMPILE_SECONDS: Final = 1.0
"""How long a hook waits for the policies to be compiled. After that, the agent repeats the hook."""


class Enforcer:
    """The registry of the node's links, with the watches and workers that update their rules. Thread-safe.

    No pod is watched before a device's namespace has a policy. While the whole cluster has none, the plugin is idle,
    and the agent skips its hooks for new links. The first policy brings those links in through ``verify``.
    """

    def __init__(self, context: Context, settings: PolicySettings, kernel: KernelSupport) -> None:
        self._context = context
        self._notes = Notes(context)
        self._stopped = threading.Event()
        self._lock = threading.Lock()

        self._links: dict[str, Link] = {}
        self._detached: dict[str, PodInfo | None] = {}
        """The pod of each link that has left since the last sweep, by link id. A lost link returns under its id."""
        self._started: set[object] = set()
        """A key for each one-time step that has been taken, such as the probe of the kernel. See ``_is_first``."""
        self._is_idle = False

        self.policies = Policies(context, self._policies_changed)
        self._peers = Peers(context, lambda query: self._enqueue(lambda link: query in link.queries))
        self._node = Node(
            nftables=Nftables(settings.nft),
            kernel=kernel,
            notes=self._notes,
            peers=self._peers,
            logger=context.logger,
            allow_icmp=settings.allow_icmp,
            interfaces=lambda link: [other.interface for other in self.links_in_pod(link)],
        )
        self.pods = NodePods(context, self._pod_changed, on_refusal=lambda _: self._policies_changed(None))

        self._updates = WorkQueue(self._update, context.logger, workers=2, max_backoff=5)
        self._compiler = WorkQueue(self._compile, context.logger, workers=2)
        self._compiled = threading.Condition()
        self._chores = WorkQueue[Callable[[], None]](lambda chore: chore(), context.logger, workers=2, max_backoff=5)

    def start(self) -> None:
        """Start to watch policies."""
        self.policies.start()
        self._updates.start(self._stopped)
        self._compiler.start(self._stopped)
        self._chores.start(self._stopped)
        self._chores.add(self._keep_house)

    def stop(self) -> None:
        """Return once no table is being changed, because another agent may take over. The rules stay."""
        self._stopped.set()
        self._report_idle()
        for component in (self.policies, self._peers, self.pods.informer, self._updates, self._compiler, self._chores):
            component.stop()

        for link in self._all():
            with link.filter.lock:  # waits for a change that is under way
                pass

    def wait_until_compiled(self, namespace: str) -> bool:
        """Have a namespace's policies compiled in the background, and return whether that is done within a moment."""
        if not self.policies.is_compiled(namespace):
            self._compiler.add(namespace)
        with self._compiled:
            return self._compiled.wait_for(lambda: self.policies.is_compiled(namespace), _COMPILE_SECONDS)

    def enforce(self, attachment: Attachment) -> None:
        """Put a link's rules in force, or repair them. Raises ``DeviceError``."""
        self._enforce(attachment, LinkState.IN_USE if attachment.record.attached else LinkState.ENTERING)

    def attached(self, attachment: Attachment) -> None:
        """Add a link's new addresses to its rules, and to those of the pod's other links. Raises ``DeviceError``."""
        if attachment.id not in self._links:  # The plugin was idle when the link began to enter.
            self._enforce(attachment, LinkState.ENTERING)
        elif (link := self._register(attachment, entering=True)) and link.filter.has_rules:
            self.enforce(attachment)
        self._enqueue(
            lambda other: (
                other.attachment.id != attachment.id and other.filter.has_rules and _share_a_pod(other, attachment)
            )
        )

    def verify(self, attachment: Attachment) -> str:
        """Return what is wrong with a link's rules, or "". A link of the previous agent is followed from now on."""
        if (link := self._register(attachment)) is None:
            return ""
        with link.filter.lock, contextlib.suppress(FileNotFoundError):
            try:
                # ``check`` records any damage in ``link.filter``, and returns whether the addresses have changed.
                if link.check():
                    self._updates.add(attachment.id)
            except DeviceError as error:
                return str(error)
            return link.filter.damage or (link.failure.message if link.failure else "")
        return ""

    def release(self, attachment: Attachment, namespace: Netns | None) -> None:
        """Remove a link's rules. ``namespace`` is the pod's network namespace, if any. Raises ``DeviceError``."""
        with self._lock:
            link = self._links.pop(attachment.id, None) or self._new_link(attachment)
            self._detached[attachment.id] = link.note.pod
        if link.queries:
            self._chores.add(self._follow_peers)

        with link.filter.lock, contextlib.suppress(FileNotFoundError):
            self._notes.write(attachment.id, Note())
            if namespace:
                link.filter.remove(namespace)

    def sweep(self, attachments: Sequence[Attachment]) -> None:
        """Forget all links except these."""
        keep = {attachment.id for attachment in attachments}
        with self._lock:
            self._links = {id_: link for id_, link in self._links.items() if id_ in keep}
            self._detached = {id_: pod for id_, pod in self._detached.items() if id_ in keep}
        self._notes.prune(keep)

    def links_in_pod(self, attachment: Attachment) -> list[Attachment]:
        """Return the links that are in the same pod as this one."""
        return [link.attachment for link in self._all() if _share_a_pod(link, attachment)]

    def dropped(self) -> Iterator[tuple[Attachment, dict[str, int]]]:
        """Yield each link's dropped packets by direction."""
        for link in self._all():
            with contextlib.suppress(FileNotFoundError, DeviceError):
                yield link.attachment, link.filter.dropped(link.attachment.netns)

    def _enforce(self, attachment: Attachment, where: LinkState) -> None:
        link = self._register(attachment, entering=True)
        assert link is not None
        with link.filter.lock:
            try:
                self._reconcile(link, where)
            except FileNotFoundError as error:
                raise DeviceError("the pod's network namespace has ended") from error
            link.filter.damage = ""

    def _register(self, attachment: Attachment, *, entering: bool = False) -> Link | None:
        """Return an attachment's ``Link``, which is created if need be. Returns None if the link has left its pod.

        ``entering`` is True if the link is being attached, and False if it is only being verified.
        """
        with self._lock:
            if attachment.id in self._detached and not entering:
                return None  # a verification that began before the link left
            link = self._links.get(attachment.id)
            if link is None:
                link = self._new_link(attachment, entering=entering)
                self._links[attachment.id] = link
                needs_update = True
            else:
                needs_update = networks_of_record(link.attachment.record) != networks_of_record(attachment.record)
            link.attachment = attachment

        # An update is queued only for a verified link, because an entering link is reconciled by its hook.
        if needs_update and not entering:
            self._updates.add(attachment.id)
        return link

    def _new_link(self, attachment: Attachment, *, entering: bool = False) -> Link:
        """Create a ``Link`` from its stored note. One that returns to its pod gets the pod data it had when it left."""
        note = self._notes.read(attachment.id)
        if pod := self._detached.pop(attachment.id, None):
            note = Note(pod=pod)
        is_new = entering and attachment.record.attached is None
        return Link(self._node, attachment, note, is_new=is_new)

    def _compile(self, namespace: str) -> None:
        self.policies.of(namespace)
        with self._compiled:
            self._compiled.notify_all()

    def _update(self, link_id: str) -> None:
        """Reconcile a link in the background."""
        if link := self._links.get(link_id):
            self.policies.wait()
            # Compile before taking the link's lock, because hooks wait for that lock.
            self._compile(link.attachment.pod.namespace)
            with link.filter.lock, contextlib.suppress(FileNotFoundError):
                if self._links.get(link_id) is link and not self._stopped.is_set():
                    self._reconcile(link, LinkState.IN_USE)

    def _reconcile(self, link: Link, where: LinkState) -> None:
        """Update a link's rules, and then watch the PeerSets that they need. The caller holds the link's lock."""
        try:
            if delay := link.reconcile(self._facts(link), where):
                self._updates.add(link.attachment.id, after=delay)
        finally:
            if (queries := link.rollout.queries) != link.queries:
                link.queries = queries
                self._chores.add(self._follow_peers, after=_BATCH_SECONDS)
                self._updates.add(link.attachment.id, after=_BATCH_SECONDS)  # for an answer that has just arrived

    def _facts(self, link: Link) -> Facts:
        """Return the policies and the pod from which a link's rules are compiled."""
        # The policies are live if they come from the watch, and stored if they come from the copy on disk. Read that
        # state before the list. Otherwise a list from disk could count as live, if the watch answers in between.
        state = ListState.LIVE if self.policies.is_live else ListState.STORED
        policies = self.policies.of(link.attachment.pod.namespace)
        if policies is None:
            policies = []
            state = ListState.MISSING
        elif lacks_class(link.attachment.record, policies):
            state = ListState.CLASS_UNKNOWN

        # Without a policy the pod does not matter, so its watch is not started.
        pod, pod_state = self._pod(link) if policies else (None, PodState.LIVE)
        return Facts(policies=policies, policies_state=state, pod=pod, pod_state=pod_state)

    def _pod(self, link: Link) -> tuple[PodInfo | None, PodState]:
        """Return a link's pod from the watch, or else from its stored note, and how current that is."""
        self.pods.start()
        is_synced = self.pods.informer.synced
        pod = self.pods.get(link.attachment.pod) or link.note.pod
        if is_synced and pod:
            return pod, PodState.LIVE
        if is_synced or self.pods.informer.refusal:
            return pod, PodState.UNAVAILABLE
        return pod, PodState.STORED

    def _is_first(self, what: object) -> bool:
        """Return True the first time that it is called with ``what``, unless the enforcer has stopped."""
        with self._lock:
            is_first = what not in self._started and not self._stopped.is_set()
            self._started.add(what)
        return is_first

    def _all(self) -> list[Link]:
        with self._lock:
            return list(self._links.values())

    def _enqueue(self, concerns: Callable[[Link], bool]) -> None:
        for link in filter(concerns, self._all()):
            self._updates.add(link.attachment.id, after=_BATCH_SECONDS)

    def _policies_changed(self, namespace: str | None) -> None:
        """Update the links of a namespace, or all links for None, and store the list of policies."""
        self._report_idle()
        self._enqueue(lambda link: namespace in (None, link.attachment.pod.namespace))
        self._chores.add(self.policies.save, after=_BATCH_SECONDS)

    def _report_idle(self) -> None:
        with self._lock:
            is_idle = self.policies.is_known_empty and not self._stopped.is_set()
            if self._is_idle and not is_idle:
                self._detached.clear()  # Those links may have returned without a hook.
            self._is_idle = is_idle
            self._context.report_idle(is_idle)

    def _pod_changed(self, _key: str, _old: PodInfo | None, new: PodInfo | None) -> None:
        self._enqueue(lambda link: new is not None and new.uid == link.attachment.pod.uid)
        self._chores.add(self.pods.save)

    def _follow_peers(self) -> None:
        """Watch the PeerSets of exactly the queries that some link needs."""
        self._peers.follow({query for link in self._all() for query in link.queries})

    def _keep_house(self) -> None:
        """Do the periodic work: notice the first list of policies, probe the kernel once, and report problems."""
        # Repeat more often until the first list of policies has arrived.
        interval = _HOUSEKEEPING_SECONDS if self.policies.is_current else _FIRST_LIST_POLL_SECONDS
        self._chores.add(self._keep_house, after=interval)

        # The watch's first list causes no event for a stored policy that is gone, and none at all if the list is empty.
        # So update every link once after the API server's first answer. If that was a refusal, the list is not live
        # yet, and the key makes this happen once more when it is.
        if self.policies.is_current and self._is_first(("list", self.policies.is_live)):
            self._policies_changed(None)
        self._report_idle()

        if self.policies.has_any and self._is_first(self._node.kernel):
            self._chores.add(self._probe_kernel)
        self._chores.add(self.policies.look_for_crd)
        self._chores.add(self.policies.forget_deletion)
        self._context.report_problems(list(filter(None, (self.policies.problem(), *self._problems()))))

    def _probe_kernel(self) -> None:
        try:
            self._node.kernel.probe()
        except DeviceError as error:
            self._context.logger.info("a trial load of policy rules has failed: %s", error)
        self._chores.add(self._keep_house)

    def _problems(self) -> Iterator[Problem]:
        if self.policies.has_any:  # a cluster without policies loses nothing
            yield from self._node.kernel.problems()
        yield from problems.of_links(self._all())
        for error in filter(None, (self._updates.error, self._compiler.error, self.pods.informer.error)):
            message = f"changes of policies are no longer applied: {error!r}"
            yield Problem(
                reason="PolicyUpdatesStopped", message=message, advice="restart the agent, and report this bug"
            )


def _share_a_pod(link: Link, other: Attachment) -> bool:
    return link.attachment.netns.cookie == other.netns.cookie
