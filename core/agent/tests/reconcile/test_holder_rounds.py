"""When a standby reports that its holder is silent, and how many packets that takes, in virtual time."""

import random
from collections import defaultdict
from dataclasses import dataclass, field, replace

import pytest

from dragoman.reconcile.addresses.holder_rounds import ROUND_SECONDS, Announcer, Replies, Rounds
from dragoman.reconcile.addresses.holder_watch import HOLDER_SECONDS, Standby
from dragoman_hookspecs import AddressHolder
from dragoman_kit.pod._arp_schedule import Packet, Priority, Schedule
from dragoman_kit.pod._neighbours import Answer

GATEWAY = Answer("192.0.2.1", "02:00:00:00:00:01")


def holder_of(number):
    return Answer(f"192.0.2.{100 + number}", f"02:00:00:00:01:{number:02x}")


def standby(number=0, *, node="far", seconds=3, share=1.0, **changes):
    address, mac = holder_of(number)
    holder = AddressHolder(node=node, mac=mac, nonce="first", failover_seconds=seconds, share=share)
    usual = Standby(holder=holder, address=address, gateways=(GATEWAY.address,), learns_mac=False, parent="eth", wire=1)
    return replace(usual, **changes)


@dataclass
class Site:
    """One node's rounds and ARP budget, and the machines on its wire. A link's key is its number."""

    standbys: list
    announcers: int = 0
    cached: set = field(default_factory=set)
    """What the switch answers to broadcasts."""
    cut_off: set = field(default_factory=set)
    broken: set = field(default_factory=set)
    """The links that cannot send."""
    now: float = 0.0

    def __post_init__(self):
        self.rounds, self.schedule = Rounds(), Schedule()
        self.machines = {GATEWAY, *map(holder_of, range(len(self.standbys)))}
        self.asked_at, self.announced_at, self.arp = defaultdict(list), defaultdict(list), []
        self.history, self.silent_at = defaultdict(list), {}

    def run(self, seconds):
        end = self.now + seconds
        while self.now < end - 0.01:
            began = self.now
            self._round()
            self.now = began + ROUND_SECONDS
            for key in range(len(self.standbys)):
                if (report := self.report(key)) is not (self.history[key] or [None])[-1]:
                    self.history[key].append(report)

    def report(self, key=0):
        report = self.rounds.reports().get(key)
        return report.answers if report else None

    def _round(self):
        announcers = {f"holder-{number}": Announcer("eth", 1) for number in range(self.announcers)}
        self.rounds.update(self.now, dict(enumerate(self.standbys)), announcers)
        plan = self.rounds.plan(self.now, lambda _: self.schedule.periodic_room(self.now))
        replies = self._ask(plan.questions)
        self.now += HOLDER_SECONDS
        for_witnesses = self.rounds.holders_asked(self.now, replies)
        self.rounds.witnesses_asked(for_witnesses, self._ask(for_witnesses))

        for key in plan.announcements:
            if self._charge(key):
                self.announced_at[key].append(self.now)
        for key, report in self.rounds.reports().items():
            if not report.answers:
                self.silent_at.setdefault(key, self.now)

    def _ask(self, questions):
        sent, answers = set(), {}
        for key, (address, mac) in questions.items():
            if key in self.broken or not (":" in address or self._charge(key)):
                continue
            sent.add(key)
            self.asked_at[address].append(self.now)
            machines = self.machines if key not in self.cut_off else set()
            answering = machines | (set() if mac else self.cached)
            answers[key] = [each for each in answering if each.address == address and mac in (None, each.mac)]
        return Replies(sent=sent, failed=self.broken & questions.keys(), answers=answers)

    def _charge(self, key):
        packet = Packet(key, Priority.PERIODIC, self.now, sent_at=self.now)
        self.schedule.add(packet, self.now)
        if packet.is_admitted:
            self.arp.append(self.now)
        else:
            self.schedule.remove(packet)
        return packet.is_admitted

    def kill(self, *numbers):
        """Stop these holders just after their last answer, and return that time."""
        self.machines -= set(map(holder_of, numbers))
        return self.now - ROUND_SECONDS


def started(*standbys, **fields):
    site = Site(list(standbys), **fields)
    site.run(2 + len(standbys) / 4)
    assert all(site.report(key) for key in range(len(standbys)))
    return site


def rate(times, since):
    return sum(at >= since for at in times) / (max(times) + ROUND_SECONDS - since)


@pytest.mark.parametrize("seconds", [1, 3, 30])
@pytest.mark.parametrize("learns_mac", [False, True])
def test_a_dead_holder_is_reported_within_half_a_second_of_the_timeout(seconds, learns_mac):
    site = started(standby(seconds=seconds, learns_mac=learns_mac))
    died_at = site.kill(0)
    site.run(seconds + 2)

    assert seconds + ROUND_SECONDS <= site.silent_at[0] - died_at < seconds + 0.5
    assert site.history[0] == [True, False]


def test_outages_that_are_shorter_than_the_timeout_do_not_add_up():
    site = started(standby())
    for _ in range(3):
        site.kill(0)
        site.run(2.9)
        site.machines.add(holder_of(0))
        site.run(ROUND_SECONDS)
    assert site.history[0] == [True]


FAULTS = {
    "the standby is cut off": lambda site: site.cut_off.add(0),
    "the standby's link cannot send": lambda site: site.broken.add(0),
    "the gateway is dead too": lambda site: site.machines.clear(),
    "a switch answers for both from its cache": lambda site: (site.cached.update(site.machines), site.cut_off.add(0)),
}


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize("learns_mac", [False, True])
def test_silence_without_a_witness_only_withdraws_the_report(fault, learns_mac):
    site = started(standby(learns_mac=learns_mac))
    FAULTS[fault](site)
    site.run(60)
    assert site.history[0] == [True, None]


def test_without_gateways_a_standby_reports_only_that_the_holder_answers():
    site = started(standby(gateways=()))
    site.kill(0)
    site.run(60)
    assert site.history[0] == [True, None]


def test_the_second_gateway_is_the_witness_if_the_first_is_dead():
    site = started(standby(gateways=("192.0.2.2", GATEWAY.address)))
    site.kill(0)
    site.run(4)
    assert site.report() is False


def test_a_holder_that_was_never_heard_is_asked_slowly_and_never_reported():
    site = Site([standby()], cached={holder_of(0)})
    site.kill(0)
    site.run(60)
    assert site.history[0] == []
    assert rate(site.asked_at[holder_of(0).address], since=10) < 0.6

    site.machines.add(holder_of(0))
    site.run(2.4)
    assert site.report() is True


def test_answers_from_before_the_holder_took_the_reservation_again_do_not_count():
    site = started(standby())
    site.kill(0)
    site.run(2)
    site.standbys[0] = replace(site.standbys[0], holder=replace(site.standbys[0].holder, nonce="second"))
    site.run(60)
    assert site.history[0] == [True, None]

    site.machines.add(holder_of(0))
    site.run(3)
    assert site.rounds.reports()[0].nonce == "second"


@pytest.mark.parametrize(
    ("change", "expected"),
    [(lambda machines: machines.add(holder_of(0)), True), (lambda machines: machines.remove(GATEWAY), None)],
)
def test_the_report_is_withdrawn_when_the_holder_answers_or_the_witness_stops(change, expected):
    site = started(standby())
    site.kill(0)
    site.run(5)
    change(site.machines)
    site.run(1.4)
    assert site.history[0] == [True, False, expected]


def test_a_standby_that_returns_counts_the_silence_from_then_on():
    site = started(standby())
    site.cut_off.add(0)
    site.kill(0)
    site.run(60)
    site.cut_off.clear()
    returned_at = site.now
    site.run(6)
    assert site.silent_at[0] - returned_at >= 3


def test_time_in_which_nothing_was_asked_is_no_silence():
    site = started(standby(seconds=10))
    site.kill(0)
    for _ in range(4):
        site.run(ROUND_SECONDS)
        site.now += 60
    assert site.history[0] == [True]


def test_a_silence_needs_three_questions_however_long_it_is():
    site, reports = started(standby(seconds=1)), []
    site.kill(0)
    for _ in range(3):
        site.run(ROUND_SECONDS)
        reports.append(site.report())
        site.now += 60
    assert reports == [True, True, False]


def test_an_answer_that_comes_after_its_round_ends_the_silence():
    site = started(standby(seconds=1))
    site.kill(0)
    for _ in range(10):
        site.run(2 * ROUND_SECONDS)
        site.rounds.holders_asked(site.now, Replies(answers={0: [holder_of(0)]}))
    assert site.history[0] == [True]


def test_an_answer_from_another_mac_is_not_the_holders():
    site = started(standby())
    site.kill(0)
    other = holder_of(0)._replace(mac="02:00:00:00:00:99")
    for _ in range(12):
        site.run(ROUND_SECONDS)
        site.rounds.holders_asked(site.now, Replies(answers={0: [other]}))
    assert site.report() is False


def test_a_learnt_mac_gives_way_to_that_of_the_next_machine_with_the_address():
    site = started(standby(seconds=1, learns_mac=True))
    site.kill(0)
    site.machines.add(holder_of(0)._replace(mac="02:00:00:00:00:99"))
    site.run(10)
    assert (site.report(), site.silent_at) == (True, {})


def test_a_cache_does_not_hide_the_death_of_a_holder_whose_mac_was_learnt():
    site = started(standby(learns_mac=True), cached={holder_of(0)})
    site.kill(0)
    site.run(4.4)
    assert site.report() is False


def test_one_holder_is_asked_for_each_node_and_wire():
    site = started(*(standby(number, node=f"node-{number % 2}", wire=number % 4 // 3) for number in range(48)))
    since = site.now
    site.run(30)
    assert sum(max(times) >= since for times in site.asked_at.values()) == 3


def test_only_a_holders_own_silence_is_reported():
    site = started(*map(standby, range(5)))
    site.kill(0)
    site.run(10)
    assert [site.report(key) for key in range(5)] == [False, True, True, True, True]

    site.kill(1, 2, 3, 4)
    site.run(6)
    assert len(site.silent_at) == 5


@pytest.mark.parametrize(("count", "deadline"), [(2, 4), (6, 6), (50, 45)])
def test_all_addresses_of_a_dead_node_are_reported_within_the_budget(count, deadline):
    site = started(*map(standby, range(count)), announcers=count // 2)
    died_at = site.kill(*range(count))
    site.run(deadline)

    assert len(site.silent_at) == count
    assert min(site.silent_at.values()) - died_at >= 3
    assert max(site.silent_at.values()) - died_at <= deadline


@pytest.mark.parametrize("nodes", [1, 4, 5, 100])
def test_a_holders_port_answers_twelve_questions_a_second_at_most(nodes):
    site = started(standby(share=1 / nodes))
    site.run(200)
    questions = nodes * rate(site.asked_at[holder_of(0).address], since=0)
    assert min(3 * nodes, 7) * 0.99 <= questions <= 12.5


def test_ipv6_does_not_wait_for_the_budget():
    standbys = [standby(number, address=f"2001:db8::{number}", gateways=("fe80::1",)) for number in range(50)]
    site = Site(standbys)
    gateway = GATEWAY._replace(address="fe80::1")
    site.machines = {gateway, *(Answer(each.address, each.holder.mac) for each in standbys)}
    site.run(1)
    site.machines = {gateway}
    site.run(4)
    assert (len(site.silent_at), site.arp) == (50, [])


def test_ipv4_is_asked_beside_ipv6_on_one_parent():
    site = Site([standby(0), standby(1, node="other", address="2001:db8::1", gateways=())])
    site.machines.add(Answer("2001:db8::1", holder_of(1).mac))
    site.run(2)
    site.kill(0)
    site.run(4)
    assert (site.report(0), site.report(1)) == (False, True)


def test_a_holder_announces_every_three_seconds():
    site = Site([], announcers=10)
    site.run(31)
    assert [len(times) for times in site.announced_at.values()] == [pytest.approx(10, abs=1)] * 10


@pytest.mark.parametrize("nodes", [1, 8])
def test_many_holders_announce_more_slowly_and_none_is_left_out(nodes):
    site = started(*(standby(number, node=f"node-{number}") for number in range(nodes)), announcers=50)
    site.run(70)
    assert len(site.announced_at) == 50


def test_many_announcements_do_not_delay_a_report():
    site = started(standby(), announcers=200)
    site.run(10)
    died_at = site.kill(0)
    site.run(5)
    assert site.silent_at[0] - died_at < 4


@pytest.mark.parametrize("seed", range(25))
def test_no_history_of_faults_of_standbys_and_gateways_reports_a_live_holder(seed):
    chance = random.Random(seed)
    standbys = [
        standby(number, node=chance.choice("ab"), seconds=chance.choice([1, 3]), learns_mac=chance.random() < 0.5)
        for number in range(chance.choice([1, 3, 12]))
    ]
    site = started(*standbys, announcers=chance.choice([0, 20]))
    site.cached = set(site.machines) if chance.random() < 0.5 else set()

    for _ in range(40):
        faulty = chance.choice([site.cut_off, site.broken])
        faulty ^= set(chance.sample(range(len(standbys)), chance.choice([1, len(standbys)])))
        if chance.random() < 0.2:
            site.machines ^= {GATEWAY}
        site.now += chance.choice([0, 0, 0, 5])  # The agent gets no CPU.
        site.run(chance.choice([ROUND_SECONDS, 1, 4]))
    assert site.silent_at == {}

    site.cut_off.clear()
    site.broken.clear()
    site.machines.add(GATEWAY)
    site.kill(*range(len(standbys)))
    site.run(30)
    assert len(site.silent_at) == len(standbys)
