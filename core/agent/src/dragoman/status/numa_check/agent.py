"""Warns a pod, with an event, if its exclusive CPUs are on another NUMA node than its NIC or VF.

It asks the kubelet for the CPUs of each such pod. On a machine with one NUMA node it does nothing.
"""

from __future__ import annotations

from typing import Final

from loguru import logger

from dragoman.aio.tasks import Background
from dragoman.aio.wakeup import Wakeup
from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.model.errors import Unavailable
from dragoman.status.numa_check.alignment import mismatches, read_cpu_nodes
from dragoman_kit.hardware.pci import NUMA_NODE, PCI_BUS_ID

_RETRY_SECONDS: Final = 30
_RENEW_SECONDS: Final = 1800
"""Seconds until the warning is repeated. ``dragoman explain`` reads the event, which expires after an hour."""


@hookimpl
def extend_agent(agent: Components) -> object:
    return _NumaCheck(agent)


class _NumaCheck:
    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._wakeup = Wakeup()
        self._cpu_nodes: dict[int, int] = {}
        self._due: dict[str, float] = {}
        """The time of the next check, by sandbox id."""

    @hookimpl
    def activating(self, tasks: Background) -> None:
        self._cpu_nodes = read_cpu_nodes(self._agent.live.now.paths.sys)
        if len(set(self._cpu_nodes.values())) > 1:
            tasks.start(self._run)

    @hookimpl
    def claim_reconciled(self) -> None:
        self._wakeup.set()

    async def _run(self) -> None:
        clock, engine = self._agent.clock, self._agent.current.engine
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
            containers = await self._agent.clients.pod_resources.cpus_of(sandbox.pod_namespace, sandbox.pod_name)
        except Unavailable as error:
            logger.debug("cannot compare the NUMA nodes of {}: {}", sandbox, error)
            return _RETRY_SECONDS

        if message := "; ".join(mismatches(containers, nics, self._cpu_nodes)):
            self._agent.enqueue(Event.on_pod(sandbox, "NumaMisaligned", message))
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
