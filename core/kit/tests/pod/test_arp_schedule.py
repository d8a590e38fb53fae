"""The limits and priorities of a parent's ARP packets, in virtual time."""

import random
from collections import defaultdict

import pytest

from dragoman_kit.pod._arp_schedule import WINDOW_SECONDS, Packet, Priority, Schedule

STEP = 0.025
"""Seconds between two packets of a probe."""


class Parent:
    """Plays the threads that send: each sender has one packet at a time in the schedule."""

    def __init__(self):
        self.schedule, self.now = Schedule(), 0.0
        self.sent = []
        self._senders = []

    def start(self, link, *priorities):
        self._senders.append({"link": link, "left": list(priorities), "since": self.now, "packet": None})

    def ask(self, link):
        """Send a periodic packet if there is room now."""
        if self.schedule.periodic_room(self.now):
            packet = Packet(link, Priority.PERIODIC, self.now)
            self.schedule.add(packet, self.now)
            if packet.is_admitted:
                return self._send(packet)
            self.schedule.remove(packet)
        return False

    def run(self, seconds, each_step=lambda: None):
        for _ in range(round(seconds / STEP)):
            each_step()
            self.schedule.admit(self.now)
            for sender in self._senders:
                if not sender["packet"]:
                    sender["packet"] = Packet(sender["link"], sender["left"].pop(0), sender["since"])
                    self.schedule.add(sender["packet"], self.now)
            for sender in self._senders:
                if sender["packet"].is_admitted:
                    self._send(sender["packet"])
                    sender["packet"] = None
            self._senders = [sender for sender in self._senders if sender["left"] or sender["packet"]]
            self.now += STEP

    def _send(self, packet):
        packet.sent_at = self.now
        self.sent.append(packet)
        return True

    def times(self, *priorities):
        return [packet.sent_at for packet in self.sent if not priorities or packet.priority in priorities]


def peak(times):
    return max((sum(start <= at < start + 1 for at in times) for start in times), default=0)


def test_a_pod_with_32_links_probes_as_fast_as_the_limit_allows():
    parent = Parent()
    for link in range(32):
        parent.start(link, *[Priority.PREPARE] * 3)
    parent.run(4)

    assert len(parent.sent) == 96
    assert peak(parent.times()) == 28
    assert max(parent.times()) < 3.5


def test_fifty_holders_whose_carrier_returns_stay_within_the_limit_and_precede_a_wave_of_starts():
    parent = Parent()
    for link in range(40):
        parent.start(f"new-{link}", *[Priority.PREPARE] * 3)
    parent.run(0.5)
    for link in range(50):
        parent.start(link, *[Priority.RUNNING] * 4)
    parent.run(13)

    assert len(parent.sent) == 320
    assert peak(parent.times()) == 28
    # Meanwhile the starts get only their four packets of each second.
    during = [at for at in parent.times(Priority.PREPARE) if 1 < at < 9]
    assert len(during) <= 4 * 8
    assert max(parent.times(Priority.RUNNING)) < 11


def test_a_takeover_does_not_wait_but_counts():
    parent = Parent()
    for link in range(50):
        parent.start(link, *[Priority.TAKEOVER] * 4)
    parent.run(0.5)
    assert len(parent.sent) == 200

    parent.start("new", Priority.ATTACH)
    parent.run(1)
    assert parent.times(Priority.ATTACH)[0] >= 1 + 3 * STEP


def test_a_link_at_its_own_limit_holds_up_no_other():
    parent = Parent()
    parent.start("busy", *[Priority.RUNNING] * 20)
    parent.run(0.5)
    parent.start("other", Priority.PREPARE)
    parent.run(1)

    assert peak(parent.times(Priority.RUNNING)) == 14
    assert parent.times(Priority.PREPARE) == [pytest.approx(0.5)]


def test_the_runtimes_probe_precedes_those_of_prepares():
    parent = Parent()
    for link in range(100):
        parent.start(link, Priority.PREPARE)
    parent.run(0.5)
    parent.start("attach", Priority.ATTACH)
    parent.run(0.6)
    assert parent.times(Priority.ATTACH)


def test_starts_go_on_beside_probes_that_are_repeated_for_ever():
    parent = Parent()
    for link in range(50):
        parent.start(link, *[Priority.RUNNING] * 100)
    parent.run(0.5)
    parent.start("new", *[Priority.ATTACH] * 3)
    parent.run(3)
    assert len(parent.times(Priority.ATTACH)) == 3


def test_a_standby_asks_on_time_during_a_wave_of_starts():
    parent = Parent()
    assert parent.ask("standby")
    for link in range(100):
        parent.start(link, *[Priority.PREPARE] * 3)

    for _ in range(20):
        parent.run(0.35)
        assert parent.ask("standby")
    assert peak(parent.times()) <= 28


def test_a_packet_counts_until_a_second_after_it_has_really_left():
    schedule = Schedule()
    for link in range(28):
        schedule.add(Packet(str(link), Priority.RUNNING, 0), 0)
    late = Packet("late", Priority.RUNNING, 0)
    schedule.add(late, 60)
    assert not late.is_admitted
    assert not schedule.is_idle(60)


def offer(schedule, priority, count, now=0):
    """Add one packet for each of several links, and return those that leave at once."""
    packets = [Packet(f"{priority.name}-{link}", priority, now) for link in range(count)]
    for packet in packets:
        schedule.add(packet, now)
        if packet.is_admitted:
            packet.sent_at = now
    return [packet for packet in packets if packet.is_admitted]


@pytest.mark.parametrize(("others", "room"), [(0, 14), (20, 8), (28, 0)])
def test_periodic_packets_stay_within_their_own_limit_and_the_parents(others, room):
    schedule = Schedule()
    offer(schedule, Priority.RUNNING, others)
    assert (schedule.periodic_room(0), len(offer(schedule, Priority.PERIODIC, 20))) == (room, room)


@pytest.mark.parametrize(("periodic", "others"), [(0, 24), (12, 14), (14, 14)])
def test_other_packets_leave_only_the_room_that_periodic_ones_can_use(periodic, others):
    schedule = Schedule()
    schedule.periodic_room(0)
    offer(schedule, Priority.PERIODIC, periodic)
    assert len(offer(schedule, Priority.RUNNING, 30)) == others


def test_a_waiting_packet_is_admitted_when_the_oldest_expires_or_one_is_withdrawn():
    schedule = Schedule()
    offer(schedule, Priority.RUNNING, 1)
    later = offer(schedule, Priority.ATTACH, 29, now=0.5)
    assert (schedule.next_expiry(), schedule.admit(1)) == (WINDOW_SECONDS, False)

    schedule.remove(later[0])
    assert (schedule.admit(1), schedule.admit(1), schedule.admit(WINDOW_SECONDS)) == (True, False, True)


def test_a_schedule_is_kept_while_a_packet_counts_or_periodic_ones_need_room():
    schedule = Schedule()
    offer(schedule, Priority.RUNNING, 1)
    assert (schedule.is_idle(1), schedule.is_idle(2)) == (False, True)

    schedule.periodic_room(2)
    assert (schedule.is_idle(6), schedule.is_idle(7)) == (False, True)


@pytest.mark.parametrize("seed", range(8))
def test_no_mix_of_senders_exceeds_a_limit_or_waits_for_ever(seed):
    parent, chance, queued = Parent(), random.Random(seed), []

    def act():
        if chance.random() < 0.15:
            priorities = [chance.choice([Priority.RUNNING, Priority.ATTACH, Priority.PREPARE])] * chance.randint(1, 12)
            parent.start(chance.randrange(6), *priorities)
            queued.extend(priorities)
        if chance.random() < 0.6:
            parent.ask(chance.randrange(6))

    parent.run(6, act)
    parent.run(15)

    by_link = defaultdict(list)
    for packet in parent.sent:
        by_link[packet.link].append(packet.sent_at)
    assert peak(parent.times()) <= 28
    assert 0 < peak(parent.times(Priority.PERIODIC)) <= 14
    assert max(map(peak, by_link.values())) < 15
    assert len(parent.sent) - len(parent.times(Priority.PERIODIC)) == len(queued)
    assert parent.schedule.is_idle(parent.now)
