"""Does the privileged part of a connectivity test: finds other hosts that have the addresses of a probe pod.

A *probe pod* is a pod that the connectivity plugin starts to test a network. It asks for this check with a label. For
each of its links, the agent asks the network once who has the link's addresses and gateways, and writes the answers
into an event of the pod. The event also lists the host links below the pod's link that have Cilium's eBPF programs.
For a probe that tests broadcasts, the agent first makes the pod's kernel confirm its neighbours by broadcast.
"""

from __future__ import annotations

import asyncio
import json
from dataclasses import replace
from pathlib import Path
from typing import Final

from loguru import logger

from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.reconcile.engine import CurrentEngine
from dragoman_hookspecs import DeviceError, Record

_KEY: Final = "dragoman.dev/address-holders"
"""The pod's label, and the event's annotation with the MACs by address."""
_BY_BROADCAST: Final = "dragoman.dev/resolve-by-broadcast"
"""The further label of a probe that tests broadcasts."""
_CILIUM: Final = "dragoman.dev/cilium-links"
"""The event's annotation with the result of ``kernel.cilium_links``, which looks for Cilium's eBPF programs."""


class AddressHolders:
    """Starts one report for each link that is attached to a labelled pod."""

    def __init__(self, engine: CurrentEngine, proc: Path) -> None:
        self._engine = engine
        self._proc = proc
        self._tasks: dict[tuple[str, str], asyncio.Task[None]] = {}
        """By sandbox id and link."""
        self._one_at_a_time = asyncio.Lock()

    def claim_reconciled(self, uid: str) -> None:
        """Start a report for each new link of this claim in a labelled pod, and cancel those of stopped pods."""
        context = self._engine().context
        running = context.sandboxes.running
        for sandbox_id, interface in list(self._tasks):
            if sandbox_id not in running:
                self._tasks.pop((sandbox_id, interface)).cancel()

        for row in context.ledger.of_claim(uid):
            attachment = context.ledger.attached(row.key)
            if not (attachment and attachment.attached):
                continue
            pod = running.get(attachment.key.sandbox_id)
            if not pod:
                continue

            key = pod.sandbox.id, attachment.attached.interface
            if _KEY in pod.sandbox.labels and key not in self._tasks:
                self._tasks[key] = asyncio.create_task(self._report(pod.sandbox, context.record(row, attachment)))

    def cancel(self) -> None:
        """Cancel the running reports."""
        for task in self._tasks.values():
            task.cancel()

    async def _report(self, sandbox: Sandbox, record: Record) -> None:
        # Outside the lock: the sysctls must be set before the probe pod is told to start its first measurement.
        if _BY_BROADCAST in sandbox.labels:
            await asyncio.to_thread(_resolve_by_broadcast, self._proc, sandbox, record)

        try:
            async with self._one_at_a_time:
                holders = await asyncio.to_thread(_find_holders, record)
                cilium_links = await asyncio.to_thread(_cilium_links, sandbox, record)
        except (DeviceError, OSError) as error:
            logger.info("cannot ask who else has the addresses of {}: {}", sandbox, error)
            return

        answers = "; ".join(f"{address}: {', '.join(macs) or 'none'}" for address, macs in holders.items())
        message = f"other hosts with the addresses of the pod and its gateways: {answers or 'none'}"
        event = Event.on_pod(sandbox, "AddressesProbed", message)
        annotations = (_KEY, json.dumps(holders)), (_CILIUM, json.dumps(cilium_links))
        event = replace(event, warning=False, annotations=annotations)
        self._engine().context.events.enqueue(event)


def _find_holders(record: Record) -> dict[str, list[str]]:
    """Return the MACs of the other hosts that answer for the link's addresses and gateways, by address. Blocks."""
    from dragoman_kit.pod import address_holders  # noqa: PLC0415 - slow to import, and seldom needed

    assert record.netns
    assert record.attached
    gateways = record.addresses.gateways if record.addresses else ()
    return address_holders(record.netns, record.attached.interface, record.attached.ips, gateways)


def _resolve_by_broadcast(proc: Path, sandbox: Sandbox, record: Record) -> None:
    from dragoman.status.address_holders import kernel  # noqa: PLC0415 - as above

    try:
        if record.netns and record.attached and record.attached.interface:
            kernel.resolve_by_broadcast(proc, record.netns, record.attached.interface)
    except (DeviceError, OSError) as error:
        logger.info("{} cannot test broadcasts: {}", sandbox, error)


def _cilium_links(sandbox: Sandbox, record: Record) -> dict[str, int]:
    from dragoman.status.address_holders import kernel  # noqa: PLC0415 - as above

    try:
        if record.netns and record.attached:
            return kernel.cilium_links(record.netns, record.attached.interface)
    except (DeviceError, OSError) as error:
        logger.info("cannot list the eBPF programs below the link of {}: {}", sandbox, error)
    return {}
