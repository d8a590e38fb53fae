"""Brings the nftables rules of one link up to date.

``Link.reconcile`` reads the rules that the pod has, compiles those that the policies ask for, and asks ``decide`` what
to do. If it loads rules, it also corrects the pod's tracked connections.

A policy selects its peers by labels, which is a *query*. The controller publishes the query's *answer* in PeerSet
objects: the addresses of those pods, called its *members*. New rules wait a while for their answers, see ``rollout``.

Three sets of rules occur here. The *installed* rules are those in the kernel. The *wanted* rules follow from the
present policies. The *applied* rules are the newest that have stopped waiting, and are the ones that get loaded.

A link's ``Note`` is a small file that tells a restarted agent the link's pod, and whether the link has rules. Its
``LinkFilter`` reads and writes its nftables tables, and records *damage*: a change that somebody else has made.
"""

import time
from collections.abc import Callable, Collection, Mapping, Set
from dataclasses import dataclass
from functools import partial
from logging import Logger
from typing import NamedTuple

from dragoman_hookspecs import Attachment, DeviceError, Record
from dragoman_policy._grants import grants_of, selecting
from dragoman_policy._names import is_class, networks_of
from dragoman_policy._nftables import Nftables, Unsupported
from dragoman_policy._node.addresses import Addresses, announce_addresses, read_addresses
from dragoman_policy._node.base_chains import link_tables
from dragoman_policy._node.connections import Connections
from dragoman_policy._node.conntrack import Flow
from dragoman_policy._node.decide import Action, LinkState, ListState, PodState, State, TableState, decide
from dragoman_policy._node.kernel import KernelSupport
from dragoman_policy._node.link_filter import LinkFilter
from dragoman_policy._node.notes import Note, Notes
from dragoman_policy._node.peers import Peers
from dragoman_policy._node.rollout import Rollout
from dragoman_policy._node.ruleset import POLICY_CHAINS, Ruleset, compile_ruleset
from dragoman_policy._node.table import Content
from dragoman_policy._peers import Member, canonical
from dragoman_policy._pods import PodInfo
from dragoman_policy._policy import Direction, Policy


def networks_of_record(record: Record) -> frozenset[str]:
    """Return the names by which a policy can refer to a device's network."""
    allocation = record.allocation
    report_as = allocation.parameters.report_as
    of_network = allocation.network is not None
    return networks_of(allocation.device_class, report_as.name if report_as else "", is_of_network=of_network)


def lacks_class(record: Record, policies: Collection[Policy]) -> bool:
    """Return whether the record has no class although a policy names one. Rows stored by 0.1.1 have none."""
    return not record.allocation.device_class and any(is_class(name) for policy in policies for name in policy.networks)


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """The services and settings that all links of the node share."""

    nftables: Nftables
    kernel: KernelSupport
    notes: Notes
    peers: Peers
    logger: Logger
    allow_icmp: bool
    interfaces: Callable[[Attachment], Collection[str]]
    """Returns the names of Dragoman's links in a link's pod."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """The inputs of a link's rules: the policies of its namespace, and its pod, each with how current it is."""

    policies: Collection[Policy]
    policies_state: ListState
    pod: PodInfo | None
    pod_state: PodState


class Failure(NamedTuple):
    """Why the last update of a link's rules failed."""

    message: str
    link_state: LinkState
    is_open: bool
    """Whether the link had no earlier rules. If it is in use, nothing filters its traffic."""


class Link:
    """A pod's link, with the rules that it has and those that it should get.

    The caller holds ``filter.lock``. Methods raise ``DeviceError``, or ``FileNotFoundError`` once the pod is gone.
    """

    def __init__(self, node: Node, attachment: Attachment, note: Note, *, is_new: bool) -> None:
        self.attachment = attachment
        self.note = note
        self.filter = LinkFilter(node.nftables, attachment.id, had_rules=note.has_rules, is_new=is_new)
        self.rollout = Rollout()
        self.queries: frozenset[str] = frozenset()
        """The ids of the queries whose PeerSets the node watches for this link."""
        self.unanswered: Mapping[str, float] = {}
        """The queries of the wanted rules that have no answer yet, each with the monotonic time since when."""
        self.failure: Failure | None = None
        self._node = node
        self._compiled_for: object = None
        """The policies and the pod's ports from which ``_wanted`` was compiled."""
        self._wanted = Ruleset()
        self._addresses: Addresses | None = None
        """The addresses that the rules have, once this agent has written any."""
        self._judged: Content | None = None
        """The table with which the tracked connections were last compared."""

    def reconcile(self, facts: Facts, where: LinkState) -> float | None:
        """Bring the rules up to date. Return the seconds after which to call again, or None if there is no need.

        ``where`` says whether the link is just entering its pod, or is already in use.
        """
        installed = None
        try:
            installed = self.filter.read(self.attachment.netns)
            self._compile(facts)
            table = self._table_state(installed)
            state = State(link=where, policies=facts.policies_state, pod=facts.pod_state, table=table)
            action = decide(state)
            if action is Action.KEEP:
                self.failure = None
                return None
            delay = self._roll_out(facts, installed, state, action)
        except DeviceError as error:
            self.failure = Failure(str(error), where, is_open=installed is not None and not installed.rules)
            raise

        self.failure = None
        self._store(Note(pod=facts.pod, has_rules=self.filter.has_rules))
        return delay

    def check(self) -> bool:
        """Return whether the pod's addresses differ from those in the rules.

        It also reads the installed rules, by which ``filter.damage`` records if somebody else has changed them.
        """
        if self._compiled_for:
            self.filter.read(self.attachment.netns)
        return self._addresses is not None and self._addresses != read_addresses(self.attachment)

    def _compile(self, facts: Facts) -> None:
        """Compile the wanted rules, unless their inputs are unchanged."""
        known = self.attachment.pod
        pod = facts.pod or PodInfo(namespace=known.namespace, name=known.name, uid=known.uid, labels=known.labels)
        selected = selecting(facts.policies, pod, networks_of_record(self.attachment.record))
        inputs = (selected, pod.ports)
        if inputs != self._compiled_for:
            self._wanted = compile_ruleset(grants_of(selected, pod))
            self._compiled_for = inputs

    def _table_state(self, installed: Content) -> TableState:
        """Compare the installed rules with the wanted ones by their comments. If they differ, return whose they are."""
        can_count = "NFT_OBJREF" not in self._node.kernel.missing  # the kernel option for named counters
        wanted = (self._wanted if can_count else self._wanted.without_counters()).comments
        if all(installed.rules.get(chain) == wanted.get(chain) for chain in POLICY_CHAINS):
            return TableState.WANTED
        if self.rollout.applied is not None:
            return TableState.OWN
        if self.filter.damage:
            return TableState.DAMAGED
        return TableState.INHERITED if installed.rules else TableState.EMPTY

    def _roll_out(self, facts: Facts, installed: Content, state: State, action: Action) -> float | None:
        """Load the newest rules that are ready, with their peers.

        Returns the seconds until newer rules stop waiting for their peers, or None if no rules are waiting.
        """
        now = time.monotonic()
        networks = networks_of_record(self.attachment.record)
        self.rollout.propose(self._wanted, now, has_pod=state.pod is PodState.LIVE)

        # Read each answer only once, because the controller deletes it as soon as an edit has replaced its query.
        answers = {}
        for query in self.rollout.queries:
            answer = self._node.peers.get(query, networks)
            if answer is not None:
                answers[query] = answer
        self.unanswered = {
            query: self.unanswered.get(query, now) for query in self._wanted.peers if query not in answers
        }
        # A query without an answer keeps the members that the installed rules have for it.
        known = {**installed.members, **answers}
        delay = self.rollout.advance(known, now, at_once=action is Action.APPLY)

        if ruleset := self.rollout.applied:
            if not ruleset.chains:
                # Note that the link has no rules before they are removed. Otherwise an agent that restarts in between
                # would report the missing rules as damage.
                self._store(Note(pod=facts.pod))
            members = {query: known.get(query, frozenset()) for query in ruleset.peers}
            try:
                self._write(ruleset, members, installed, state.link)
            except Unsupported:
                # The refused transaction has changed no rule. Find out what the kernel lacks, and retry without that.
                self._node.kernel.probe()
                self._write(ruleset, members, installed, state.link)
        return delay

    def _write(self, ruleset: Ruleset, members: Mapping[str, Set[Member]], old: Content, where: LinkState) -> None:
        """Load a ruleset in place of the ``old`` content, and correct the tracked connections."""
        link = self.attachment
        in_use = where is LinkState.IN_USE
        # ``addresses`` is None if the link gets no rules, and each step that only rules need is then skipped.
        addresses = read_addresses(link) if ruleset.chains else None
        tables = link_tables(
            ruleset, addresses or Addresses(), allow_icmp=self._node.allow_icmp, missing=self._node.kernel.missing
        )
        write = partial(self.filter.write, link.netns, link.interface, tables, members, in_use=in_use)
        connections = Connections(link, self._node.logger)

        # The first rules stop the pod's links from answering ARP for each other, so correct what neighbours know.
        # ``old.links`` is empty as long as no rules apply to this link.
        if addresses and in_use and not old.links:
            interfaces = self._node.interfaces(link)
            if len(interfaces) > 1:
                announce_addresses(link.netns, interfaces)

        if addresses and not old.rules:
            # The first rules start connection tracking, so the connections that are already open need entries.
            with connections.loading_first_rules() as ports:
                write(earlier_ports=ports)
        else:
            if addresses and self._judged is None:
                # This agent's first write over existing rules. The open connections may lack entries: release 0.1.2 did
                # not track them, and the previous agent may have been killed before it did.
                connections.track_open()
            write(earlier_ports=())

        # If the new rules may be stricter, delete the conntrack entries of UDP exchanges that they forbid.
        new = self.filter.read(link.netns)
        if addresses and in_use:
            may_be_stricter = self._judged is None or new.may_forbid_more_than(self._judged)
            if may_be_stricter:
                connections.forget_forbidden_exchanges(_forbids(ruleset, members, addresses))
        self._addresses = addresses
        self._judged = new

    def _store(self, note: Note) -> None:
        if note != self.note:
            self._node.notes.write(self.attachment.id, note)
            self.note = note


def _forbids(ruleset: Ruleset, members: Mapping[str, Set[Member]], addresses: Addresses) -> Callable[[Flow], bool]:
    """Return a function that says whether the rules forbid a UDP flow from or to one of the link's addresses."""

    def is_forbidden(flow: Flow) -> bool:
        is_outgoing = flow.source in addresses.own
        is_incoming = flow.destination in addresses.own
        if is_outgoing == is_incoming:
            return False  # only a flow with exactly one end on this link is judged

        direction, far = (Direction.EGRESS, flow.destination) if is_outgoing else (Direction.INGRESS, flow.source)
        # ``grants`` has what the policies allow, with a key only for the directions that they restrict.
        if direction not in ruleset.grants:
            return False

        connection = canonical(str(far)), "UDP", flow.destination_port
        return not any(
            grant.admits(*connection, lambda query: members[query.id]) for grant in ruleset.grants[direction]
        )

    return is_forbidden
