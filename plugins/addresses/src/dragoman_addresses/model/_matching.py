"""Pairs the links that a replica has in one pool with the replica's reservations, however its pod was edited.

A link's name is not enough for that. For a resource limit the scheduler derives it from positions, so a new sidecar
turns ``/container-0-request-0/0`` into ``/container-1-request-0/0``. Instead, each reservation has an annotation with
its *last use*: the pod, and the link's name, class and position in that pod.

The reservations of the latest pod are paired first. A link takes the one of its own name, and otherwise the next one in
order. The first round keeps to the link's class, so that two Networks with one pool do not trade addresses.

Agents before 0.1.9 write no annotation, and create another reservation whenever a link's name changes. Of theirs, a
held one wins, and otherwise the newest.

Each link of a pod computes the whole pairing, at any moment. Taking a reservation does not change the other pairs.
"""

import json
import re
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import Reservation
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import text_at

LAST_USE = "dragoman.dev/last-use"


class Link(NamedTuple):
    """A link of a replica's pod."""

    name: str
    """``CLAIM/REQUEST/POSITION``, where ``CLAIM`` is the claim's name in the pod, and is empty for resource limits."""
    device_class: str = ""
    """Empty if it is not known."""
    position: int = 0
    """Its place among the pod's links in the pool."""

    @property
    def is_of_limit(self) -> bool:
        """Whether the scheduler has chosen its name."""
        return self.name.startswith("/")


class _Candidate(NamedTuple):
    """A reservation and its last use."""

    reservation: Reservation
    link: Link
    pod_uid: str
    """Empty if the last use is not recorded."""
    used_at: str


def last_use(pod: Pod, link: Link) -> str:
    """Return the value of ``LAST_USE``. Its time is the pod's creation, so that only the API server's clock counts."""
    use = {"podUID": pod.uid, "podCreated": pod.created_at}
    return json.dumps(use | {"link": link.name, "class": link.device_class, "position": link.position})


def has_last_use(reservation: Reservation) -> bool:
    """Return whether the annotation is there, and is not outdated by the present holder."""
    return bool(_candidate(reservation).pod_uid)


def match(links: Sequence[Link], reservations: Sequence[Reservation], pod_uid: str) -> dict[Link, Reservation]:
    """Return the reservation of each link that gets an existing one. ``links`` are in the order of their positions."""
    by_name = {link.name: link for link in links}
    pairs: dict[Link, Reservation] = {}
    candidates = []
    for candidate in map(_candidate, reservations):
        is_held_by_pod = any(holder.pod_uid == pod_uid for holder in candidate.reservation.holders)
        if is_held_by_pod and candidate.link.name in by_name:
            pairs[by_name[candidate.link.name]] = candidate.reservation
        elif not is_held_by_pod:
            candidates.append(candidate)

    by_pod = defaultdict(list)
    for candidate in sorted(candidates, key=lambda each: _rank(each, links), reverse=True):
        by_pod[candidate.pod_uid].append(candidate)

    for any_class in (False, True):
        for user, of_pod in by_pod.items():
            unpaired = [link for link in links if link not in pairs]
            unused = [candidate for candidate in of_pod if candidate.reservation not in pairs.values()]
            if not user:
                unused = _without_duplicates(unused, unpaired, is_unchanged=_is_unchanged(links, reservations))
            pairs |= _pair(unpaired, unused, any_class=any_class)
    return pairs


def _candidate(reservation: Reservation) -> _Candidate:
    created = text_at(reservation.body, "metadata", "creationTimestamp")
    try:
        use = json.loads(annotation(reservation.body, LAST_USE))
        link = Link(str(use["link"]), str(use["class"]), int(use["position"]))
        recorded = _Candidate(reservation, link, str(use["podUID"]), max(created, use["podCreated"]))
    except ValueError, KeyError, TypeError:
        recorded = None

    # An older agent takes a reservation without updating the annotation.
    if recorded and all(holder.pod_uid in (recorded.pod_uid, "") for holder in reservation.holders):
        return recorded
    return _Candidate(reservation, Link(reservation.device), pod_uid="", used_at=created)


def _rank(candidate: _Candidate, links: Sequence[Link]) -> tuple[object, ...]:
    """Return a sort key that is greatest for the reservation that was in use last."""
    # Timestamps count whole seconds, so the rest of the key breaks ties.
    is_named = any(link.name == candidate.link.name and not link.is_of_limit for link in links)
    version = natural(candidate.reservation.body["metadata"]["resourceVersion"])
    return bool(candidate.reservation.holders), candidate.used_at, bool(candidate.pod_uid), is_named, version


def _is_unchanged(links: Sequence[Link], reservations: Sequence[Reservation]) -> bool:
    """Return whether every link has a reservation that was created for its name, and the latest is among those."""
    names = {link.name for link in links}
    latest = max(map(_candidate, reservations), key=lambda each: _rank(each, links))
    return latest.reservation.device in names and names <= {reservation.device for reservation in reservations}


def _without_duplicates(ranked: list[_Candidate], links: Sequence[Link], *, is_unchanged: bool) -> list[_Candidate]:
    """Return at most one reservation for each link, from those without a recorded use."""
    if is_unchanged:
        names = {link.name for link in links}
        ranked = sorted(ranked, key=lambda candidate: candidate.link.name not in names)
    return ranked[: len(links)]


def _pair(links: Sequence[Link], candidates: Sequence[_Candidate], *, any_class: bool) -> dict[Link, Reservation]:
    """Pair links with the reservations of one earlier pod: by name, and the rest in order."""

    def fits(link: Link, candidate: _Candidate) -> bool:
        return any_class or candidate.link.device_class in ("", link.device_class)

    def has_same_name(link: Link, candidate: _Candidate) -> bool:
        return link.name == candidate.link.name and fits(link, candidate)

    # If any of the scheduler's names has moved, one that is still there may mean another link.
    of_limits = (candidate for candidate in candidates if candidate.link.is_of_limit)
    limits_stayed = all(any(has_same_name(link, candidate) for link in links) for candidate in of_limits)

    def is_same_link(link: Link, candidate: _Candidate) -> bool:
        return has_same_name(link, candidate) and (limits_stayed or not link.is_of_limit)

    pairs: dict[Link, Reservation] = {}
    left = sorted(candidates, key=lambda candidate: (candidate.link.position, natural(candidate.link.name)))
    for is_pair in (is_same_link, fits):
        for link in links:
            if link not in pairs and (found := next((each for each in left if is_pair(link, each)), None)):
                pairs[link] = found.reservation
                left.remove(found)
    return pairs


def natural(text: str) -> str:
    """Return a sort key by which ``container-2`` comes before ``container-10``."""
    return re.sub("[0-9]+", lambda digits: digits[0].zfill(20), text)
