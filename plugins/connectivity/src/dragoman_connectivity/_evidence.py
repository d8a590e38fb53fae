"""Turns the results of paths into observations, each about one symptom. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from dragoman_connectivity._messages import TCP, UDP
from dragoman_connectivity._model import LOSS_THRESHOLD, Node, Path, State, family_of, grouped

_VIRTUAL_ROUTERS: Final = (
    "00:00:5e:00:01",
    "00:00:5e:00:02",
    "00:00:0c:07:ac",
    "00:00:0c:9f:f",
    "00:05:73:a0",
    "00:07:b4",
)
"""How the MACs of VRRP, HSRP and GLBP start."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Observation:
    """Whether a path shows a symptom on its ``legs``, each a sender and a receiver.

    ``severity`` orders those of one symptom: the share of ``sent`` that was lost, minus the largest size, or 0 and 1.
    """

    path: Path
    legs: tuple[tuple[str, str], ...]
    is_bad: bool
    severity: float
    protocol: str = ""
    sent: int = 0


@dataclass(frozen=True, slots=True)
class Conflict:
    """The ``macs`` of other hosts with the address of the probe on ``node``, or all those with a gateway's."""

    address: str
    node: str | None
    macs: tuple[str, ...]

    def disturbs(self, path: Path) -> bool:
        """Whether a path's packets or their answers may have gone to the wrong host."""
        if path.family != family_of(self.address):
            return False
        return self.node in path.ends if self.node else self.address == path.target.address or bool(path.target.via)


def conflicts(nodes: Mapping[str, Node], paths: Sequence[Path]) -> Iterator[Conflict]:
    """Yield the addresses for which a second host answers."""
    direct = [each for each in paths if not each.target.via]
    # Only a probe answers on its port, so a MAC through which that works is the probe's, or that of a proxy.
    answered = (each.result for each in direct if {UDP, TCP}.intersection(each.result.passed))
    forwarding = {each.macs[0] for each in answered if len(each.macs) == 1}
    by_address = grouped(direct, lambda each: each.target.address)
    of_probes = {each.link.mac for each in nodes.values() if each.link}
    for node in nodes.values():
        assert node.link
        for address in (each.partition("/")[0] for each in node.link.addresses):
            macs = {mac for each in by_address.get(address, ()) for mac in each.result.macs}
            macs.update((node.holders or {}).get(address, ()))
            if node.link.mac and (foreign := macs - forwarding - of_probes):
                yield Conflict(address, node.name, tuple(sorted(foreign)))
    for address, same in by_address.items():
        # Where each node's bridge is the gateway, it has many MACs by design.
        asking = [each for each in same if not each.destination and not nodes[each.source].is_gateway]
        macs = {mac for each in asking for mac in each.result.macs}
        for path in asking:
            macs.update((nodes[path.source].holders or {}).get(address, ()))
        if len(macs) > 1 and not all(each.startswith(_VIRTUAL_ROUTERS) for each in macs):
            yield Conflict(address, None, tuple(sorted(macs)))


def observe(symptom: State, paths: Sequence[Path]) -> list[Observation]:
    """Return what the paths show of a symptom. A path that could not show it yields nothing."""
    observer = {State.UNREACHABLE: _silence, State.FILTERED: _protocols, State.SMALL: _sizes, State.LOSSY: _losses}
    pairs = grouped(paths, lambda each: (frozenset(each.ends), each.family))
    dead = {each.key for each in paths if each.result.neighbour is False}
    observations: list[Observation] = []
    for pair in pairs.values():
        is_behind_dead_router = any((each.source, each.target.via) in dead for each in pair)
        if not is_behind_dead_router:
            observations += observer[symptom](pair)
    return observations


def _is_silent(pair: Sequence[Path]) -> bool:
    """Filters and policies let ARP and neighbour discovery pass."""
    return any(each.result.neighbour is False for each in pair) and not any(each.result.passed for each in pair)


def _silence(pair: Sequence[Path]) -> Iterator[Observation]:
    is_silent = _is_silent(pair)
    for path in pair:
        if is_silent or path.result.neighbour is not None:
            is_bad = is_silent or not path.result.neighbour
            yield Observation(path=path, legs=(path.ends,), is_bad=is_bad, severity=is_bad)


def _protocols(pair: Sequence[Path]) -> Iterator[Observation]:
    for path in () if _is_silent(pair) else pair:
        if path.destination and path.result.neighbour is not False:
            for protocol in (*path.result.passed, *path.result.failed):
                is_bad = protocol in path.result.failed
                yield Observation(path=path, legs=(path.ends,), is_bad=is_bad, severity=is_bad, protocol=protocol)


def _sizes(pair: Sequence[Path]) -> Iterator[Observation]:
    for path in pair:
        if path.result.largest:
            yield Observation(path=path, legs=(path.ends,), is_bad=path.is_small, severity=-path.result.largest)


def _losses(pair: Sequence[Path]) -> Iterator[Observation]:
    for path in pair:
        if not (count := path.count):
            continue
        there, back = path.ends, (path.ends[1], path.source)
        whole = Observation(path=path, legs=(there, back), is_bad=path.is_lossy, severity=count.loss, sent=count.sent)
        if count.received is None:
            yield whole
            continue
        for leg, sent, arrived in ((there, count.sent, count.received), (back, count.received, count.answered)):
            if sent:
                loss = (sent - arrived) / sent
                is_bad = path.is_lossy and loss >= LOSS_THRESHOLD / 2
                yield replace(whole, legs=(leg,), is_bad=is_bad, severity=loss, sent=sent)
