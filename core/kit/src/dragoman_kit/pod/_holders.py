"""Finds the machines that have some addresses. Switches and routers also answer for addresses that they do not have.

1. A probe is broadcast in three rounds, or until somebody answers.
2. Each MAC that has answered gets the same probe by unicast. A machine answers again. A switch that has answered from
   its cache only forwards the probe (RFC 9161, section 3.3).
3. A router with proxy ARP, as in clouds, also answers again. So the link then asks for a sample of the subnet's other
   addresses.

For example, with 192.0.2.5/24::

    answers the broadcast    answers again    answers for .17, .90, .131, .166, .204, .250    result
    A                        nobody                                                           free
    A                        A                nobody, or other MACs                           A has it
    A                        A                A                                               free
    A and B                  A and B          A                                               B has it
"""

import random
import threading
import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from ipaddress import IPv4Interface, IPv4Network, IPv6Interface, IPv6Network, ip_address
from typing import NamedTuple

from dragoman_kit.pod._arp_schedule import LINK_LIMIT
from dragoman_kit.pod._neighbours import ROUNDS, Answer, Ip, Resolver

_SAMPLE_SIZE = 6
"""How many other addresses tell a proxy from a machine with several addresses."""
_MAX_MACS = 4
"""How many of the MACs that answer for one address are checked."""
_SAMPLE_SECONDS = 5.0
"""For how long a link's samples are kept. Short, because lost answers can make a proxy look like a machine."""

type Interface = IPv4Interface | IPv6Interface


class Holder(NamedTuple):
    """Who has an address."""

    mac: str
    is_proxy: bool = False


class Sample(NamedTuple):
    """Some addresses of a subnet, and who has answered for them."""

    addresses: list[str]
    answers: set[Answer]


type Samples = dict[IPv4Network | IPv6Network, Sample]

_samples_lock = threading.Lock()
_samples: dict[str, tuple[float, Samples]] = {}


def recent_samples(identity: str) -> Samples:
    """Return the samples of the link with this identity, which outlive an attach that meets a taken address."""
    with _samples_lock:
        now = time.monotonic()
        for old in [key for key, (began_at, _) in _samples.items() if now - began_at > _SAMPLE_SECONDS]:
            del _samples[old]
        return _samples.setdefault(identity, (now, {}))[1]


@dataclass(slots=True)
class _Answers:
    """The answers to one probe. Rounds are numbered from 0."""

    last_broadcast: dict[str, int] = field(default_factory=dict)
    """The last round in which each address was broadcast."""
    first_unicast: dict[Answer, int] = field(default_factory=dict)
    """The answers to the broadcasts, each with the round in which its unicasts begin."""
    confirmed: set[Answer] = field(default_factory=set)

    def add(self, answer: Answer, round_: int) -> None:
        if answer in self.first_unicast:
            if round_ >= self.first_unicast[answer]:
                self.confirmed.add(answer)
        elif round_ < ROUNDS and len(_macs(self.first_unicast, ip_address(answer.address))) < _MAX_MACS:
            # A slow switch has yet to answer the later broadcasts, which must not look like a confirmation. So the
            # unicasts begin once those answers are due.
            self.first_unicast[answer] = round_ + self.last_broadcast[answer.address] + 1

    def awaited(self, round_: int) -> dict[Answer, int]:
        """Return the part of ``first_unicast`` that can still be confirmed."""
        unconfirmed = {answer: first for answer, first in self.first_unicast.items() if answer not in self.confirmed}
        return {answer: first for answer, first in unconfirmed.items() if round_ < first + ROUNDS}


@dataclass(frozen=True, slots=True, kw_only=True)
class HolderSearch:
    """One probe for the addresses of a link."""

    resolver: Resolver
    samples: Samples
    addresses: Sequence[Interface]
    round_seconds: float
    own_macs: Collection[str | None]
    """An answer with such a MAC comes from a switch that remembers a replica from before it moved here."""
    likely_routers: Collection[Interface] = ()
    """The addresses that count as a proxy's own if it answers for them."""

    def run(self) -> dict[str, Holder]:
        """Return the holder of each address that has one.

        Raises ``OSError``, or ``DeviceError`` if the resolver gives up waiting for the ARP budget.
        """
        answers = self._ask()
        holders = {str(address.ip): self._holder(address, answers) for address in self.addresses}
        return {address: holder for address, holder in holders.items() if holder}

    def _ask(self) -> _Answers:
        # Each address needs an announcement too, so a link with many gets fewer rounds, instead of a wait.
        packets_per_address = LINK_LIMIT // max(sum(address.version == 4 for address in self.addresses), 1)
        broadcasts = min(max(packets_per_address - 1, 1), ROUNDS)
        answers = _Answers()
        round_ = 0
        while round_ < ROUNDS or answers.awaited(round_):
            for address in self.addresses:
                if round_ < broadcasts and not _macs(answers.first_unicast, address.ip):
                    self.resolver.request(address.ip)
                    answers.last_broadcast[str(address.ip)] = round_

            for answer, first in answers.awaited(round_).items():
                if round_ >= first:
                    self.resolver.request(ip_address(answer.address), to=answer.mac, is_follow_up=True)

            for answer in sorted(self.resolver.listen(self.round_seconds)):
                if answer.mac not in self.own_macs:
                    answers.add(answer, round_)
            round_ += 1
        return answers

    def _holder(self, address: Interface, answers: _Answers) -> Holder | None:
        machines = _macs(answers.confirmed, address.ip)
        routers = _macs(answers.first_unicast, address.ip) if address in self.likely_routers else []
        if not machines and not routers:
            return None

        proxies = self._proxies(address, {*machines, *routers})
        holders = [Holder(mac) for mac in machines if mac not in proxies]
        holders += [Holder(mac, is_proxy=True) for mac in routers if mac in proxies]
        return next(iter(holders), None)

    def _proxies(self, address: Interface, macs: set[str]) -> set[str]:
        """Return those of the MACs that answer for every address. A subnet is sampled once, and only if needed."""
        if address.network not in self.samples and self._known_proxies(address, macs) != macs:
            self._take_sample(address, macs)
        return self._known_proxies(address, macs)

    def _known_proxies(self, address: Interface, macs: set[str]) -> set[str]:
        of_family = [sample for subnet, sample in self.samples.items() if subnet.version == address.version]
        return {mac for mac in macs if any(_is_proxy(mac, sample) for sample in of_family)}

    def _take_sample(self, address: Interface, macs: set[str]) -> None:
        """Ask for other addresses of the subnet. Listening ends early once all the MACs have proved to be proxies."""
        sample = Sample(_other_addresses(address), set())
        for other in sample.addresses:
            self.resolver.request(ip_address(other), is_follow_up=True)
        self.samples[address.network] = sample  # Not earlier, since the wait for the budget may end the probe.

        for _ in range(ROUNDS):
            answers = self.resolver.listen(self.round_seconds)
            sample.answers.update(answer for answer in answers if answer.address in sample.addresses)
            if self._known_proxies(address, macs) == macs:
                return


def _macs(answers: Collection[Answer], ip: Ip) -> list[str]:
    return sorted(answer.mac for answer in answers if answer.address == str(ip))


def _other_addresses(address: Interface) -> list[str]:
    """Return other addresses of the subnet, one from each of its equal parts, since a machine's tend to be adjacent."""
    subnet = address.network
    if subnet.num_addresses < 4:  # It has no other address that a machine could leave unanswered.
        subnet = subnet.supernet(new_prefix=subnet.max_prefixlen - 3)

    # Number the host addresses without the own one, and so without the subnet's first and last.
    own = int(address.ip) - int(subnet.network_address)
    count = subnet.num_addresses - 3
    parts = min(_SAMPLE_SIZE, count)
    choose = random.SystemRandom().randrange
    offsets = (1 + choose(count * part // parts, count * (part + 1) // parts) for part in range(parts))
    return [str(subnet[offset + 1 if offset >= own else offset]) for offset in offsets]


def _is_proxy(mac: str, sample: Sample) -> bool:
    """Return whether a MAC answers for every address. A few may have real machines, or be the cloud's reserved ones."""
    unanswered = set(sample.addresses).difference(answer.address for answer in sample.answers)
    of_mac = [answer for answer in sample.answers if answer.mac == mac]
    return len(unanswered) <= len(sample.addresses) // 3 and len(of_mac) > len(sample.addresses) / 2
