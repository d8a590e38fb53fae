"""Warns a pod, with an event, if its exclusive CPUs are on another NUMA node than its NIC or VF.

It asks the kubelet for the CPUs of each such pod. On a machine with one NUMA node it does nothing.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from loguru import logger

from dragoman.aio.tasks import Background
from dragoman.aio.wakeup import Wakeup
from dragoman.kubelet.podresources import PodResourcesClient
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.model.errors import Unavailable
from dragoman.reconcile.engine import CurrentEngine
from dragoman.status.numa_check.alignment import mismatches, read_cpu_nodes
from dragoman_kit.hardware.pci import NUMA_NODE, PCI_BUS_ID

_RETRY_SECONDS: Final = 30
_RENEW_SECONDS: Final = 1800
"""Seconds until the warning is repeated. ``dragoman explain`` reads the event, which expires after an hour."""


class NumaCheck:
    """Checks each running pod, and repeats its warning."""

    def __init__(self, engine: CurrentEngine, pod_resources: PodResourcesClient, sys: Path) -> None:
        self._engine = engine
        self._pod_resources = pod_resources
        self._sys = sys
        self._wakeup = Wakeup()
        self._cpu_nodes: dict[int, int] = {}
        self._due: dict[str, float] = {}
        """The time of the next check, by sandbox id."""

    def start(self, tasks: Background) -> None:
        """Run the checks in ``tasks``, if the machine has several NUMA nodes."""
        self._cpu_nodes = read_cpu_nodes(self._sys)
        if len(set(self._cpu_nodes.values())) > 1:
            tasks.start(self._run)

    def claim_reconciled(self) -> None:
        """Look for new pods."""
        self._wakeup.set()

    async def _run(self) -> None:
        engine = self._engine()
        clock = engine.context.clock
        while True:
            running = dict(engine.context.sandboxes.running)
            self._due = {sandbox_id: self._due.get(sandbox_id, 0) for sandbox_id in running}
            for sandbox_id, pod in running.items():
                if self._due[sandbox_id] <= clock.monotonic():
                    seconds = await self._check(pod.sandbox, _nics(engine.sandboxes.rows(pod.sandbox)))
                    self._due[sandbox_id] = clock.monotonic() + seconds
            await self._wakeup.wait(clock, _RETRY_SECONDS)

    async def _check(self, sandbox: Sandbox, nics: dict[str, int]) -> float:
        """Check one pod, and return the seconds until its next check."""
        if not nics:
            return _RETRY_SECONDS  # the pod of a shared claim gets its devices later
        try:
            containers = await self._pod_resources.cpus_of(sandbox.pod_namespace, sandbox.pod_name)
        except Unavailable as error:
            logger.debug("cannot compare the NUMA nodes of {}: {}", sandbox, error)
            return _RETRY_SECONDS

        if message := "; ".join(mismatches(containers, nics, self._cpu_nodes)):
            self._engine().context.events.enqueue(Event.on_pod(sandbox, "NumaMisaligned", message))
        return _RENEW_SECONDS if containers else _RETRY_SECONDS


def _nics(rows: list[AllocationRow]) -> dict[str, int]:
    """Return the NUMA node of each NIC or VF, by its name for messages.

    A link such as a macvlan has no PCI address of its own, and is left out.
    """
    nics = {}
    for row in rows:
        address, node = row.device.attributes.get(PCI_BUS_ID), row.device.attributes.get(NUMA_NODE)
        if address and isinstance(node, int):
            nics[f"{row.interface or 'its NIC'} ({address})"] = node
    return nics
