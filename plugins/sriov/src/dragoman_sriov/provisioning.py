"""Create the VFs that the settings ask for (``sriov_numvfs``)."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

from dragoman_hookspecs import DeviceError
from dragoman_kit import pci
from dragoman_kit.configure import step
from dragoman_sriov import sysfs
from dragoman_sriov.holdings import Holdings
from dragoman_sriov.settings import SriovSettings
from dragoman_sriov.sysfs import Pf

_RETRY_SECONDS = 300.0
"""A failed attempt causes device events itself, which must not trigger the next one."""

_Instance = tuple[str, int | None]
"""A PF's address and interface index. The index changes when the card is plugged in again or its driver reloaded."""


class Provisioner:
    """Sets VF counts. It removes no VF until ``holdings_complete`` is set: before that, any VF may be a claim's."""

    def __init__(self, sys: Path, settings: SriovSettings, holdings: Holdings) -> None:
        self.holdings_complete = False
        self._sys = sys
        self._settings = settings
        self._holdings = holdings
        self._provisioned: set[_Instance] = set()
        self._failures: dict[_Instance, tuple[float, str]] = {}

    def run(self) -> list[str]:
        """Do what is possible now, and return why PFs differ from their settings."""
        problems = []
        for iface in self._settings.ifaces:
            try:
                with step("read its VF count"):
                    pf = self._find(iface.if_name)
                    if iface.vf_count is not None:
                        self._provision(pf, iface.vf_count)
            except (DeviceError, ValueError) as error:
                problems.append(f"PF {iface.if_name}: {error}")
        return problems

    def _find(self, name: str) -> Pf:
        if (address := pci.address_of_link(self._sys, name)) is None:
            raise DeviceError("the host has no PCI network interface of this name; check ifaces[].ifName")
        pf = Pf.at(self._sys, address)
        if pf.name != name:
            raise DeviceError(pf.problem or f"it is a representor; name the PF's own interface, {pf.name}")
        if not (pf.path / "sriov_totalvfs").exists():
            raise DeviceError("it does not support SR-IOV, or SR-IOV is disabled in the firmware")
        return pf

    def _provision(self, pf: Pf, wanted: int) -> None:
        instance, current = (pf.address, pf.link_number("ifindex")), len(pf.vf_indexes())
        if current:
            self._provisioned.add(instance)
        if current == wanted:
            return
        if wanted > (total := int((pf.path / "sriov_totalvfs").read_text())):
            raise DeviceError(f"vfCount is {wanted}, but it supports at most {total} VFs")
        # An administrator changes the count by way of 0, so that alone is no reason to create VFs again.
        if instance in self._provisioned and not self._settings.reconcile_vfs:
            raise DeviceError(f"it keeps its {current} VFs although vfCount is {wanted}; set reconcileVfs to change it")
        with self._holdings.lock(pf.address):
            if current and (obstacle := next(self._obstacles(pf), None)):
                raise DeviceError(f"the change from {current} to {wanted} VFs is postponed: {obstacle}")
            self._resize(pf, instance, current, wanted)
        self._provisioned.add(instance)

    def _obstacles(self, pf: Pf) -> Iterator[str]:
        if not self.holdings_complete:
            yield "the node's claims are not recovered yet"
        for address, held in self._holdings.snapshot().items():
            if held.plan.pf == pf.address:
                yield f"claim {held.allocation.claim_namespace}/{held.allocation.claim_name} holds VF {address}"
        for vf in map(pf.vf, pf.vf_indexes()):
            if vf.unavailable or sysfs.is_up(self._sys, vf):
                yield f"VF {vf.function.address} is in use: {vf.unavailable or f'its interface {vf.link} is up'}"

    def _resize(self, pf: Pf, instance: _Instance, current: int, wanted: int) -> None:
        retry_at, message = self._failures.get(instance, (0.0, ""))
        if time.monotonic() < retry_at:
            raise DeviceError(message)
        try:
            if current:
                _write_count(pf, 0)
            _write_count(pf, wanted)
        except DeviceError as error:
            self._failures[instance] = (time.monotonic() + _RETRY_SECONDS, str(error))
            if current:
                _write_count(pf, current)
            raise


def _write_count(pf: Pf, count: int) -> None:
    with step(f"set its VF count to {count}"):
        (pf.path / "sriov_numvfs").write_text(str(count))
