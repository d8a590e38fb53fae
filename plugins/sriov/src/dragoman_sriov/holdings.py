"""The manager's in-memory record of the VFs that claims hold. Scans, provisioning and hooks share it across threads."""

import threading
from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import cached_property

from dragoman_hookspecs import Allocation, DeviceError, Link, Prepared, Record
from dragoman_sriov.plan import Plan
from dragoman_sriov.state import State


@dataclass(frozen=True)
class Holding:
    """A VF that a claim holds."""

    allocation: Allocation
    plan: Plan
    """Which VF it is, and the state to which it returns when the claim ends."""
    prepared: Prepared | None = None
    """None while the VF is being set up or freed."""

    @classmethod
    def of(cls, record: Record) -> Holding:
        """Return the holding with the latest state and plan in a ledger record. Raises ``DeviceError``."""
        if not record.plan:
            raise DeviceError(f"the record of device {record.allocation.device.name} is incomplete; recreate its pod")

        prepared = record.prepared
        # If the VF was recreated since its setup, the attach has configured it again, and has the newer state.
        # An attach's state without an instance comes from an older release, and is not used.
        if prepared and record.attached:
            attached_state = record.attached.state
            if State.from_json(attached_state).instance:
                prepared = replace(prepared, state=attached_state)

        # The state has a plan of its own only if the VF was recreated.
        renewed_plan = State.from_json(prepared.state).plan if prepared else None
        return cls(record.allocation, renewed_plan or Plan.from_json(record.plan), prepared)

    @cached_property
    def state(self) -> State:
        """The prepared state; empty if there is none."""
        return State.from_json(self.prepared.state) if self.prepared else State()

    @property
    def instance(self) -> str | None:
        """The ``sysfs.instance`` of the VF that was configured, if that is known. A recreated VF has another."""
        return self.state.instance or self.plan.instance

    @property
    def has_rdma(self) -> bool:
        """Whether the pod gets an RDMA device."""
        if self.state.rdma_devices:
            return True
        target = self.prepared.target if self.prepared else None
        return isinstance(target, Link) and bool(target.companions)  # Companions are what moves with a link.


class Holdings:
    """A thread-safe copy of this manager's part of the ledger."""

    def __init__(self) -> None:
        self._by_address: dict[str, Holding] = {}
        self._locks: dict[str, threading.Lock] = {}

    def lock(self, pf: str) -> threading.Lock:
        """Return the lock that keeps claims off the PF at this address while its VF count changes."""
        return self._locks.setdefault(pf, threading.Lock())

    def reset(self, holdings: Iterable[Holding]) -> None:
        """Replace all holdings: another agent may have served the node meanwhile."""
        self._by_address = {holding.plan.address: holding for holding in holdings}

    def put(self, holding: Holding) -> None:
        """Add or update a holding; waits while the PF's VF count changes."""
        with self.lock(holding.plan.pf):
            self._by_address[holding.plan.address] = holding

    def remove(self, address: str) -> None:
        """Forget a VF that was freed."""
        self._by_address.pop(address, None)

    def snapshot(self) -> dict[str, Holding]:
        """Return the holdings by VF address."""
        return self._by_address.copy()
