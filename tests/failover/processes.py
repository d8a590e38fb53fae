"""The three programs, reduced to the calls of their pure rules and the delays in between."""

from dataclasses import replace

from dragoman.reconcile.addresses.holder_watch import HolderWatch, Standby
from dragoman.reconcile.addresses.roles.rules import Step, next_step
from dragoman.reconcile.addresses.roles.state import LinkState, Phase
from dragoman_addresses.controller._failover import rules as controller_rules
from dragoman_addresses.controller._failover.facts import Memory
from dragoman_addresses.controller._link_roles import FixedLink
from dragoman_addresses.model import _failover
from dragoman_addresses.pool.reservations import _reservation_rules as provider_rules
from dragoman_hookspecs import AddressHolder, AddressRole
from dragoman_kit.claims import HolderReport
from dragoman_kit.pod._neighbours import Answer
from tests.failover.cluster import ASSIGNED
from tests.failover.scheduler import Loop

RECENT_SECONDS = 2.0
"""For how long a probe or a read counts as recent here, which includes the delays until the link is unmuted."""
_KERNEL_SECONDS = 0.002
_PROBE_SECONDS = 0.15
_ROUND_SECONDS = 1.0
"""Slower than the real rounds, which keeps the histories quick."""
_ADDRESS, _GATEWAY = "192.0.2.50", Answer("192.0.2.1", "router")


class Controller:
    """One run of the controller, as in ``Failovers``."""

    def __init__(self, cluster):
        self._cluster, self._memory, self.is_killed = cluster, Memory(), False
        self.loop = Loop(cluster.scheduler, self._reconcile, self)
        self.loop.wake()

    def _reconcile(self):
        cluster, scheduler = self._cluster, self._cluster.scheduler
        seen = cluster.observed()
        yield scheduler.latency()

        now = scheduler.now
        self._memory = controller_rules.remember(seen, self._memory, now)
        decision = controller_rules.decide(seen, self._memory, now)
        if decision.wake_at is not None:
            self.loop.wake(decision.wake_at - now)

        reread = replace(cluster.observed(), reservation=seen.reservation)
        is_confirmed = not decision.move or controller_rules.is_confirmed(decision, reread, self._memory, now)
        if is_confirmed and (
            not decision.write or (yield from cluster.write(seen.reservation, decision.write, "controller"))
        ):
            self._memory = decision.memory
            cluster.causes |= {decision.move.cause} if decision.move else set()
        else:
            self.loop.wake(1)


class Provider:
    """The address provider in one run of an agent, as in ``Reconciler``. It is its own ``Lookups``."""

    def __init__(self, cluster, node, agent):
        self._cluster, self._node, self._agent = cluster, node, agent
        self.node = self.label = node.name
        self._assign(node.stored[0])
        self.watched = None
        """The reservation as it was last read."""
        self.loop = Loop(cluster.scheduler, self._reconcile, agent)
        self.loop.wake()

    def is_in_service(self):
        return True

    def pod(self, _namespace, name):
        return self._cluster.pod(name)

    def fails_over(self, _reservation):
        return bool(self._cluster.seconds)

    def is_wanted(self, _reservation):
        return True

    def choose_role(self, role, works):
        if role and not self._lease.is_followed:
            self._assign(role)
        old = self._lease
        if not old.is_followed:
            return AddressRole.PERMANENT
        new = self._lease = provider_rules.reported(old, provider_rules.Report(role, works, self.node, self.node))
        if new.answer is AddressRole.PERMANENT and role is None:
            self._assign(None)
        if self._lease != old:
            self.loop.wake()
        return new.answer

    def _assign(self, role):
        self._lease = provider_rules.Lease(id=self.node, assigned=replace(ASSIGNED, role=role), is_followed=bool(role))

    def _reconcile(self):
        cluster, scheduler, seen = self._cluster, self._cluster.scheduler, self._lease
        yield scheduler.latency()
        if self._node.is_cut_off:
            return  # It is woken when the connection returns.
        stored = self.watched = cluster.reservation
        yield scheduler.latency()

        decision = provider_rules.decide(stored, seen, self, scheduler.now)
        if self._follow(seen, decision) and decision.write and not self._node.is_cut_off:
            changed = provider_rules.changed(stored, seen, decision.write, self)
            if (yield from cluster.write(stored, changed, self.node)):
                self._follow(seen, provider_rules.Decision(answer=decision.answer_after_write))
            else:
                self.loop.wake()

    def _follow(self, seen, decision):
        old = self._lease
        new = replace(old, free_since=decision.free_since, is_followed=old.is_followed or decision.needs_role)
        new = self._lease = provider_rules.answered(new, seen, decision.answer) if decision.answer else new
        if (new.answer, new.is_followed) != (old.answer, old.is_followed):
            self._agent.role_changed()
        if decision.recheck is not None:
            self.loop.wake(decision.recheck)
        return new.report is seen.report


class Asker:
    """The questions of one run of an agent to the holder, as in ``HolderWatcher``. A link's MAC is its node's name."""

    def __init__(self, cluster, node, agent):
        self._cluster, self._node, self._agent = cluster, node, agent
        self._watch = self.report = None
        cluster.scheduler.spawn(self._run(), agent)

    def _run(self):
        while self._cluster.seconds:
            yield _ROUND_SECONDS
            report = None
            if holder := self._holder():
                self._ask(holder)
                if self._watch.report is not None:
                    report = HolderReport(nonce=holder.nonce, answers=self._watch.report)
            else:
                self._watch = None
            if report != self.report:
                self._cluster.note(f"{self._node.name} reports {report}")
                self.report = report
                self._agent.status.wake()

    def _holder(self):
        watched = self._agent.provider.watched
        if not (self._agent.is_standby and watched and watched.holders):
            return None
        node, nonce = watched.holders[0].node, watched.body["spec"]["nonce"]
        if node == self._node.name or self._node.name not in _failover.askers(watched):
            return None
        return AddressHolder(node=node, mac=node, nonce=nonce, failover_seconds=_failover.seconds(watched))

    def _ask(self, holder):
        if self._watch is None or self._watch.standby.holder != holder:
            self._watch = HolderWatch(
                Standby(
                    holder=holder, address=_ADDRESS, gateways=(_GATEWAY.address,), learns_mac=False, parent="", wire=""
                )
            )
        watch, is_connected = self._watch, self._node.is_connected
        answers = [Answer(_ADDRESS, node.name) for node in self._cluster.nodes if is_connected and node.answers]
        watch.asked(self._cluster.scheduler.now, answers)
        if question := watch.witness_question():
            watch.witness_asked(question, [_GATEWAY] if is_connected else [])
        watch.end_round()


class Agent:
    """One run of an agent, as in ``Executor``. ``_link`` is None while the link has no role, and is to get none."""

    def __init__(self, cluster, node, restart):
        self._cluster, self._scheduler, self._node, self._restart = cluster, cluster.scheduler, node, restart
        self.is_killed = False
        role, is_unfinished = node.stored
        self._link = LinkState(role=role, is_unfinished=is_unfinished) if role or node.is_muted else None
        self._running = set()
        self._loop = Loop(self._scheduler, self._run_steps, self)
        self.status = Loop(self._scheduler, self._write_status, self)
        self.provider = Provider(cluster, node, self)
        self._asker = Asker(cluster, node, self)
        self.carrier_changed(was_down=False)
        self._loop.wake()
        self.status.wake()

    @property
    def is_standby(self):
        return self._link is not None and self._link.role is AddressRole.STANDBY

    def role_changed(self):
        self._link = self._link or LinkState(role=None)
        self._link.is_answer_outdated = True
        self._loop.wake()

    def carrier_changed(self, *, was_down):
        if self._link and self._link.role:
            has_carrier = self._node.has_carrier
            self._link.record_carrier(has_carrier=has_carrier, was_down=was_down or not has_carrier)
            self._loop.wake()

    def save(self):
        if self._node.is_disk_writable:
            self._node.stored = (self._link.role, self._link.is_unfinished) if self._link else (None, False)

    def _run_steps(self):
        while link := self._link:
            link.now = self._scheduler.now
            if link.has_ended:
                self._link = None
            elif (step := next_step(link, self._running)) is None:
                if link.probe_at > link.now:
                    self._loop.wake(link.probe_at - link.now)
                return
            else:
                yield from self._run(step, link)
                self._cluster.note(f"{self._node.name}: {step}; role {link.role}, answer {link.answer}")
                if step is self._node.kill_after:
                    self._restart(self._node)
                    yield 0

    def _run(self, step, link):
        match step:
            case Step.RESET:
                link.is_handing_over = False
                yield self._scheduler.latency()
            case Step.MUTE:
                role = link.muted_role
                yield _KERNEL_SECONDS
                self._node.is_muted, self._node.has_renewed = True, False
                link.record_muted(role)
            case Step.INSPECT:
                link.record_inspection(is_muted=self._node.is_muted)
            case Step.ASK:
                report = link.begin_asking()
                answer = self.provider.choose_role(*report)
                yield self._scheduler.latency() / 4
                link.now = self._scheduler.now
                link.record_answer(answer)
            case Step.PROBE:
                link.is_probing = True
                self._start(step, self._probe(link))
            case Step.UNMUTE:
                yield _KERNEL_SECONDS
                self._unmute(link)
            case Step.ANNOUNCE:
                link.phase = Phase.ANNOUNCING
                self._start(step, self._announce(link))
            case Step.STORE_CARRIER:
                link.is_stored_as_dead = not link.has_carrier
                self.status.wake()
            case _:
                roles = {Step.STORE_MUTED: link.muted_role, Step.STORE_ACTIVE: AddressRole.ACTIVE}
                roles |= {Step.FINISH: AddressRole.ACTIVE, Step.END_ROLE: None}
                yield from self._store(link, roles[step])

    def _store(self, link, role):
        node = self._node
        link.record_stored(role)
        stall, node.disk_stall = node.disk_stall, 0.0
        node.is_stopped = bool(stall) and not node.is_muted
        yield stall
        node.is_stopped = False

        self.save()
        self.carrier_changed(was_down=False)
        if not link.is_unfinished:
            self.status.wake()

    def _start(self, step, work):
        def run():
            yield from work
            self._running.remove(step)
            self._loop.wake()

        self._running.add(step)
        self._scheduler.spawn(run(), self)

    def _probe(self, link):
        node = self._node
        yield self._scheduler.latency() * 4  # for the budget of ARP packets
        yield _PROBE_SECONDS
        is_answered = node.is_connected and any(other.answers for other in self._cluster.nodes if other is not node)
        if not is_answered:
            node.silent_probe_at = self._scheduler.now
        link.now = self._scheduler.now
        link.record_probe(is_answered=is_answered)

    def _unmute(self, link):
        node, recently = self._node, self._scheduler.now - RECENT_SECONDS
        is_holder = node is self._cluster.holder or (node.displaced_at is not None and node.displaced_at >= recently)
        node.was_careful = node.silent_probe_at >= recently or (is_holder and not link.is_takeover)
        node.was_careful &= node.has_renewed or not link.is_takeover
        node.is_muted = False
        link.record_unmuted()
        self.status.wake()

    def _announce(self, link):
        yield self._scheduler.latency() * 4
        link.record_announcement(was_sent=True)

    def _write_status(self):
        link, name = self._link or LinkState(role=None), self._node.name
        reported = FixedLink(
            reservation="r",
            claim=name,
            node=name,
            pod=name,
            pod_uid=name,
            has_role=link.role is not None,
            is_standby=link.role is AddressRole.STANDBY,
            is_muted=link.role in (AddressRole.STANDBY, AddressRole.UNCONFIRMED),
            works=not link.is_stored_as_dead,
            holder_report=self._asker.report,
        )
        yield self._scheduler.latency()
        if not self._node.is_cut_off:
            self._cluster.links[name] = reported
            self._cluster.changed()
