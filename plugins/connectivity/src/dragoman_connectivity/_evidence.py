"""Turns the measured paths of ``dragoman connectivity`` into evidence for locating faults. No I/O.

A *probe* is the test pod on a node. A *path* is one direction from a probe to another probe or a gateway, and a *pair*
is both paths between two ends, in one IP family. An *observation* states whether a path shows one symptom, such as
packet loss. Good observations count too, because they rule places out. The module also finds the addresses for which a
second host answers.

In a path's result, ``neighbour`` says whether the next hop answered ARP or neighbour discovery, and ``resolves``
whether it answered a request that the probe broadcast. None means not measured. ``target.via`` is the router, if any.
"""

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
"""How the MACs of VRRP, HSRP and GLBP start. Several such MACs for one gateway are redundancy, not a conflict."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Observation:
    """Whether a path shows one symptom."""

    path: Path
    legs: tuple[tuple[str, str], ...]
    """The directions that it covers, each as a sender and a receiver. A round trip has two."""
    is_bad: bool
    severity: float
    """Higher is worse. For loss, it is the lost share of ``sent``. For sizes, it is minus the largest size that passed.

    For the other symptoms, it is 1 if the observation is bad, and otherwise 0.
    """
    protocol: str = ""
    """The protocol that was tried, for the symptom ``FILTERED``."""
    sent: int = 0
    """How many packets were counted, for the symptom ``LOSSY``."""


@dataclass(frozen=True, slots=True)
class Conflict:
    """An address for which several hosts answer."""

    address: str
    node: str | None
    """The node whose probe has the address, or None for a gateway's address."""
    macs: tuple[str, ...]
    """The MACs of the hosts other than the probe. For a gateway, all that answered."""

    def disturbs(self, path: Path) -> bool:
        """Whether a path's packets or their answers may have gone to the wrong host."""
        if path.family != family_of(self.address):
            return False
        if self.node:
            return self.node in path.ends
        return self.address == path.target.address or bool(path.target.via)  # to the gateway, or through a router


def conflicts(nodes: Mapping[str, Node], paths: Sequence[Path]) -> Iterator[Conflict]:
    """Yield the addresses for which a second host answers."""
    direct = [path for path in paths if not path.target.via]
    by_address = grouped(direct, lambda path: path.target.address)
    expected = _expected_macs(nodes, direct)
    for node in nodes.values():
        yield from _probe_conflicts(node, by_address, expected)

    for address, paths_to_address in by_address.items():
        macs = _gateway_macs(address, paths_to_address, nodes)
        if len(macs) > 1 and not all(mac.startswith(_VIRTUAL_ROUTERS) for mac in macs):
            yield Conflict(address, node=None, macs=tuple(sorted(macs)))


def _expected_macs(nodes: Mapping[str, Node], direct: Sequence[Path]) -> set[str]:
    """Return the MACs that may answer for a probe's address."""
    macs = {node.link.mac for node in nodes.values() if node.link}
    for path in direct:
        # Only a probe answers on its port, so a MAC through which that works is the probe's, or that of a proxy.
        reached_probe = UDP in path.result.passed or TCP in path.result.passed
        if reached_probe and len(path.result.macs) == 1:
            macs.update(path.result.macs)
    return macs


def _probe_conflicts(node: Node, by_address: Mapping[str, Sequence[Path]], expected: set[str]) -> Iterator[Conflict]:
    assert node.link
    if not node.link.mac:
        return
    for with_prefix in node.link.addresses:
        address = with_prefix.partition("/")[0]
        macs = set(_seen_by_agent(node, address))
        for path in by_address.get(address, ()):
            macs.update(path.result.macs)
        if foreign := macs - expected:
            yield Conflict(address, node.name, tuple(sorted(foreign)))


def _gateway_macs(address: str, paths: Sequence[Path], nodes: Mapping[str, Node]) -> set[str]:
    """Return the MACs that answered on the paths to an address, if that is a gateway's."""
    macs: set[str] = set()
    for path in paths:
        # Where each node's bridge is the gateway, it has many MACs by design.
        if not path.destination and not nodes[path.source].is_gateway:
            macs.update(path.result.macs, _seen_by_agent(nodes[path.source], address))
    return macs


def _seen_by_agent(node: Node, address: str) -> tuple[str, ...]:
    """Return the other MACs that answered when the node's agent asked the network who has this address."""
    return node.holders.get(address, ()) if node.holders else ()


def observe(symptom: State, paths: Sequence[Path]) -> list[Observation]:
    """Return what the paths show of a symptom. A path that could not show it yields nothing."""
    if symptom is State.NO_BROADCAST:
        return list(_broadcasts(paths))

    observers = {State.UNREACHABLE: _silence, State.FILTERED: _protocols, State.SMALL: _sizes, State.LOSSY: _losses}
    pairs = grouped(paths, lambda path: (frozenset(path.ends), path.family))
    # A router that does not answer is reported on its own, so the paths through it would add nothing.
    unanswered = {(path.source, path.target.address) for path in paths if path.result.neighbour is False}
    observations: list[Observation] = []
    for pair in pairs.values():
        is_behind_dead_router = any((path.source, path.target.via) in unanswered for path in pair)
        if not is_behind_dead_router:
            observations += observers[symptom](pair)
    return observations


def _broadcasts(paths: Sequence[Path]) -> Iterator[Observation]:
    """Yield whether each probe's broadcast requests for a MAC were answered.

    A missing answer counts as bad only if the target is known to be there, because unicast packets or another node's
    broadcasts reach it.
    """
    direct = [path for path in paths if not path.target.via and path.result.resolves is not None]
    answering = {path.target.address for path in direct if path.result.resolves}
    for from_node in grouped(direct, lambda path: (path.source, path.family)).values():
        # ``lacks_broadcast`` means that packets reach a peer, although the broadcast request for its MAC failed.
        some_are_lost = any(path.lacks_broadcast for path in from_node)
        all_are_lost = some_are_lost and not any(path.result.resolves for path in from_node)
        for path in from_node:
            # A peer sends requests of its own, from which the probe learns its MAC. A gateway does not, so it looks
            # dead to a node whose broadcasts are all lost.
            is_live_gateway = not path.destination and path.target.address in answering
            is_bad = path.lacks_broadcast or (all_are_lost and is_live_gateway)
            if is_bad or path.result.resolves:
                yield _yes_or_no(path, is_bad=is_bad)


def _yes_or_no(path: Path, *, is_bad: bool, protocol: str = "") -> Observation:
    """Return the observation of a symptom that has no degrees."""
    return Observation(path=path, legs=(path.ends,), is_bad=is_bad, severity=1 if is_bad else 0, protocol=protocol)


def _is_silent(pair: Sequence[Path]) -> bool:
    """Return whether nothing passes between two ends, not even ARP or neighbour discovery, which filters let pass."""
    return any(path.result.neighbour is False for path in pair) and not any(path.result.passed for path in pair)


def _silence(pair: Sequence[Path]) -> Iterator[Observation]:
    """Yield whether each path's next hop is unreachable. If nothing passes at all, both directions are bad."""
    is_silent = _is_silent(pair)
    for path in pair:
        if is_silent:
            yield _yes_or_no(path, is_bad=True)
        elif path.result.neighbour is not None:
            yield _yes_or_no(path, is_bad=not path.result.neighbour)


def _protocols(pair: Sequence[Path]) -> Iterator[Observation]:
    """Yield whether each protocol fails between two probes. Only a reachable peer can show a filter."""
    if _is_silent(pair):
        return
    for path in pair:
        if path.destination and path.result.neighbour is not False:
            for protocol in (*path.result.passed, *path.result.failed):
                yield _yes_or_no(path, is_bad=protocol in path.result.failed, protocol=protocol)


def _sizes(pair: Sequence[Path]) -> Iterator[Observation]:
    for path in pair:
        if path.result.largest:
            yield Observation(path=path, legs=(path.ends,), is_bad=path.is_small, severity=-path.result.largest)


def _losses(pair: Sequence[Path]) -> Iterator[Observation]:
    """Yield the loss of each direction where the peer has counted too, and otherwise that of the round trip."""
    for path in pair:
        if not (count := path.count):
            continue

        sender, receiver = path.ends
        there, back = (sender, receiver), (receiver, sender)
        round_trip = Observation(
            path=path, legs=(there, back), is_bad=path.is_lossy, severity=count.loss, sent=count.sent
        )
        if count.received is None:
            yield round_trip
            continue

        for leg, sent, arrived in ((there, count.sent, count.received), (back, count.received, count.answered)):
            if sent:
                loss = (sent - arrived) / sent
                # One of the two directions of a lossy round trip has at least half of the loss.
                is_bad = path.is_lossy and loss >= LOSS_THRESHOLD / 2
                yield replace(round_trip, legs=(leg,), is_bad=is_bad, severity=loss, sent=sent)
