"""Finds, moves and verifies a host link's *companions*: what goes into a pod with it, above all its RDMA devices.

Companions usually move after their link. IPoIB is the exception: moving the RDMA device deletes its link and creates a
new one, so that device moves first. A *snapshot* is the record of a link's state on the host, used to restore it.

IPoIB is IP over InfiniBand. A *record* is what the ledger has stored about one prepared device, and its *target* names
the link. In *exclusive* RDMA mode, an RDMA device is visible in one namespace only; in shared mode it need not move.
"""

import contextlib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Protocol

from dragoman_hookspecs import (
    Companion,
    Device,
    DeviceError,
    HostPaths,
    JsonObject,
    Link,
    LinkMissing,
    Netns,
    Record,
    Verified,
)
from dragoman_kit import hardware
from dragoman_kit.hardware import rdma
from dragoman_kit.hardware._traffic_classes import keeping_tos
from dragoman_kit.hardware.rdma import Instance, RdmaMover
from dragoman_kit.host import identity, multipath
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.netlink._link_snapshot import LinkSnapshot
from dragoman_kit.pod import move_back

_DATAGRAM_MTU = 4092
"""The largest MTU of an IPoIB link that is not in connected mode."""


class Mover(Protocol):
    """Moves one kind of ``Companion`` along with a host link. All methods may raise ``DeviceError``."""

    kind: str

    def find(self, link: LinkInfo) -> Sequence[str]:
        """Return the names of the companions that must move with a host link."""

    def move_in(self, name: str, netns: Netns) -> None:
        """Move a companion into the pod; do nothing if it is there already."""

    def move_back(self, name: str, netns: Netns | None) -> None:
        """Return a companion to the host; do nothing if it is not in the pod. ``netns`` is None once that is gone."""


class Companions:
    """Handles the companions of one manager's links through its movers. All methods may raise ``DeviceError``.

    RDMA devices are looked up by their hardware each time; other companions keep the names that were prepared.
    """

    def __init__(self, host: HostPaths, movers: Sequence[Mover]) -> None:
        self._host = host
        self._movers = movers
        self._rdma = next((mover for mover in movers if isinstance(mover, RdmaMover)), None)

    def find(self, device: Device, target: Link, link: LinkInfo) -> tuple[Link, JsonObject]:
        """Return the target with the companions of its link, and what the prepared state needs to find them again."""
        if not self._movers:
            return target, {}
        movers = [mover for mover in self._movers if not (mover is self._rdma and rdma.is_withheld(device))]
        companions = tuple(Companion(kind=mover.kind, name=name) for mover in movers for name in mover.find(link))
        rdma_names = set()
        if self._rdma:
            rdma_names = {companion.name for companion in companions if companion.kind == self._rdma.kind}
            if not rdma_names and device.attributes.get("rdma") is True:
                raise DeviceError(_no_rdma_device(link.name))

        # Nothing needs to be stored if the link's identity already names the hardware of its RDMA devices.
        known = rdma.instances(self._host.sys) if rdma_names else []
        instances = [instance for instance in known if instance.name in rdma_names]
        is_implied = all(instance.parent == hardware.name_of(target.identity, None) for instance in instances)
        state = {} if is_implied else rdma.to_state(instances)
        return replace(target, companions=companions), state

    def before_move_in(self, record: Record, snapshot: LinkSnapshot, netns: Netns) -> LinkSnapshot:
        """Return the snapshot with which to move the link. If moving its RDMA device recreates the link, move that now.

        The recreated link is then put on the host with the snapshot's settings, from where it moves like any other.
        """
        if not self._rdma or not rdma.prepared_names(record):
            return snapshot
        if not (names := self._rdma.current(record)):
            raise LinkMissing(_no_rdma_device(snapshot["name"]))
        if not self._rdma.recreates_link(dict(snapshot)):
            return snapshot

        if still_on_host := list(filter(self._rdma.is_on_host, names)):
            self._check_recreatable(snapshot)
            with step(f"take link {snapshot['name']} out of the host's routes"), Netlink() as netlink:
                multipath.withdraw(netlink, identity.require(netlink, snapshot["identity"], snapshot["name"]).index)
            for name in still_on_host:
                self._rdma.move_in(name, netns)
            # The new link has default settings. It is on the host, or since Linux 6.17 in the pod. This function of
            # ``dragoman_kit.pod`` finds it in either place, puts it on the host, and applies the snapshot.
            move_back(_without_networking(_recreated(snapshot)), netns, host=self._host)
        return _recreated(snapshot)

    def move_in(self, record: Record, netns: Netns) -> JsonObject:
        """Move the companions after their link, and return what ``verify`` needs in the attached state."""
        for mover, name in self._current(record):
            with self._keeping_settings(mover, name):
                mover.move_in(name, netns)
        if not self._rdma or not rdma.prepared_names(record):
            return {}
        return rdma.to_state(rdma.of_record(rdma.instances(self._host.sys), record))

    def move_back(
        self, record: Record, snapshot: LinkSnapshot, netns: Netns | None, move_link: Callable[[LinkSnapshot], bool]
    ) -> bool:
        """Return the companions and then the link to the host. Return whether the link still exists.

        ``move_link`` moves the link back and restores the snapshot that it is given. It returns False if the link is
        gone.
        """
        recreates_link = self._recreates_link(record, snapshot)
        # If the pod's namespace is gone, the node may have rebooted, which recreates an IPoIB link too.
        may_have_rebooted = netns is None
        if recreates_link or (may_have_rebooted and snapshot["kind"] == "ipoib"):
            snapshot = _recreated(snapshot)
        if recreates_link and netns:
            # Take the old link out of the pod before moving the RDMA device deletes it. Errors must not keep that
            # device in the pod, and the last call of ``move_link`` reports any that remain.
            with contextlib.suppress(DeviceError):
                move_link(_without_networking(snapshot))

        for mover, name in reversed(self._current(record)):
            with self._keeping_settings(mover, name):
                mover.move_back(name, netns)
        if recreates_link and not self._is_rdma_on_host(record):
            raise DeviceError(f"the RDMA device of link {snapshot['name']} is not back on the host yet")
        return move_link(snapshot)

    def _recreates_link(self, record: Record, snapshot: LinkSnapshot) -> bool:
        """Return whether the link has RDMA devices whose move deletes the link and creates a new one."""
        if not self._rdma or not self._rdma_names(record):
            return False
        return self._rdma.recreates_link(dict(snapshot))

    def _is_rdma_on_host(self, record: Record) -> bool:
        assert self._rdma is not None
        return all(map(self._rdma.is_on_host, self._rdma_names(record)))

    def verify(self, records: Sequence[Record], results: Sequence[Verified]) -> list[Verified]:
        """Return the verification results, with any loss or change of an attached link's RDMA devices added."""
        watched = [bool(self._rdma and record.attached and rdma.prepared_names(record)) for record in records]
        known = rdma.instances(self._host.sys) if any(watched) else []
        return [
            self._verify(record, result, rdma.of_record(known, record)) if is_watched else result
            for record, result, is_watched in zip(records, results, watched, strict=True)
        ]

    def _verify(self, record: Record, result: Verified, now: Sequence[Instance]) -> Verified:
        """Return ``result`` after comparing a link's RDMA devices, as they are ``now``, with the recorded ones."""
        attached = result.attached or record.attached
        assert attached is not None
        assert self._rdma is not None
        # Earlier releases did not record the RDMA devices. Then the present ones count as unchanged.
        before = rdma.from_state(attached.state) or now
        if not now and record.allocation.device.identity.startswith("vmbus:"):
            # A link on the VMBus is Hyper-V's netvsc, which gets RDMA from a VF. Azure withdraws that VF while it
            # services the host. The link keeps working, so it is not reported as lost.
            return replace(result, drift=(f"the VF of link {attached.interface} and its RDMA device are gone",))
        if problem := self._rdma.problem(before, now, attached=True):
            return replace(result, lost=problem)
        state = attached.state | rdma.to_state(now)
        return result if state == attached.state else replace(result, attached=replace(attached, state=state))

    @contextlib.contextmanager
    def _keeping_settings(self, mover: Mover, name: str) -> Iterator[None]:
        """Keep an RDMA device's type of service while the block moves it. Other companions need nothing."""
        if mover is not self._rdma:
            yield
            return
        with step(f"keep the type of service of RDMA device {name}"), keeping_tos(self._host.sys, name):
            yield

    def _rdma_names(self, record: Record) -> list[str]:
        return self._rdma.current(record) if self._rdma else []

    def _current(self, record: Record) -> list[tuple[Mover, str]]:
        """Return the mover and the present name of each of the record's companions."""
        target = record.prepared.target if record.prepared else None
        prepared = target.companions if isinstance(target, Link) else ()

        current: list[tuple[Mover, str]] = []
        for mover in self._movers:
            if mover is self._rdma:
                names = self._rdma_names(record)
            else:
                names = [companion.name for companion in prepared if companion.kind == mover.kind]
            current += [(mover, name) for name in names]
        return current

    def _check_recreatable(self, snapshot: LinkSnapshot) -> None:
        """Raise ``DeviceError`` if recreating the IPoIB link would lose its partition links or its MTU."""
        what = f"moving the RDMA device of link {snapshot['name']} recreates the link"
        if (device := snapshot.get("device")) and hardware.link_count(self._host.sys, device) > 1:
            raise DeviceError(f"{what} and would delete its partition links; remove them or use shared RDMA mode")
        if snapshot["mtu"] > _DATAGRAM_MTU:
            raise DeviceError(f"{what} in datagram mode, with a smaller MTU; set that mode or use shared RDMA mode")


def _recreated(snapshot: LinkSnapshot) -> LinkSnapshot:
    """Return the snapshot for a recreated link, which keeps its new address.

    An IPoIB address contains the number of a queue pair, and the driver refuses that of an earlier link.
    """
    return snapshot | {"mac": None}


def _without_networking(snapshot: LinkSnapshot) -> LinkSnapshot:
    """Return the snapshot for a link that is about to leave the host or to be recreated: down, and without routing."""
    return snapshot | {
        "up": False,
        "addresses": [],
        "routes": [],
        "dead_hops": [],
        "nexthops": [],
        "rules": [],
        "neighbours": [],
    }


def _no_rdma_device(link: str) -> str:
    return f"link {link} has lost its RDMA device; check `rdma dev` and that the card's RDMA driver is loaded"
