"""Finds the addresses that the kernel shows in the node's pods, and that the ledger does not explain.

Address providers get these addresses when the agent starts, so that they do not assign one of them again.
"""

import asyncio
import contextlib
import ipaddress
from collections.abc import Awaitable, Callable, Collection, Iterable
from dataclasses import dataclass

from loguru import logger

from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, step

type ReadAddresses = Callable[[Netns], Awaitable[Collection[str]]]

_ALL_LINKS, _LOOPBACK = 0, 1
"""Interface indices: 0 asks for the addresses of all links, and 1 is always ``lo``."""
_SCOPE_LINK = 253
"""RT_SCOPE_LINK. An address with a lower scope is valid beyond its link."""


@dataclass(frozen=True, slots=True)
class _PodAddresses:
    sandbox_id: str
    namespace: Netns
    addresses: frozenset[str]


class UnrecordedAddresses:
    """The addresses in pods that no ledger row has.

    Only pods that ran before this agent started can have any, so one scan is enough.
    """

    def __init__(self, context: EngineContext, read: ReadAddresses) -> None:
        self._context = context
        self._read = read
        self._pods: list[_PodAddresses] = []

    async def scan(self, sandboxes: Iterable[Sandbox]) -> None:
        """Read the namespaces. One that cannot be read is logged, so that it does not stop all other pods."""
        pods = []
        for sandbox in sandboxes:
            try:
                if namespace := namespace_of(self._context, sandbox):
                    addresses = hosts(await self._read(namespace)) - self._explained(sandbox)
                    if addresses:
                        pods.append(_PodAddresses(sandbox.id, namespace, addresses))
            except DeviceError as error:
                logger.bind(pod=sandbox.label).warning("cannot read the addresses of {}: {}", sandbox, error)
        self._pods = pods

    def current(self) -> set[str]:
        """Return the unrecorded addresses of the pods that still exist. Any thread may call this."""
        pods = [pod for pod in self._pods if self._exists(pod)]
        self._pods = pods
        return {address for pod in pods for address in pod.addresses}

    def _explained(self, sandbox: Sandbox) -> frozenset[str]:
        """Return the pod's own cluster addresses, and those that providers have assigned to its devices."""
        ledger = self._context.ledger
        rows = (ledger.allocation(attachment.key.allocation) for attachment in ledger.attachments_in(sandbox.id))
        leased = (address for row in rows if row and row.addresses for address in row.addresses.addresses)
        return hosts((*sandbox.ips, *leased))

    def _exists(self, pod: _PodAddresses) -> bool:
        # A link keeps its addresses from the runtime's stop event until the namespace is removed.
        with contextlib.suppress(DeviceError):
            running = pod.sandbox_id in self._context.sandboxes.running
            return running or self._context.links.find_netns(pod.namespace.path) == pod.namespace
        return True


def namespace_of(context: EngineContext, sandbox: Sandbox) -> Netns | None:
    """Return the network namespace of a pod that has its own. Raises ``DeviceError``."""
    namespace = context.links.find_netns(sandbox.netns_path) if sandbox.netns_path else None
    return None if namespace is None or context.links.is_host(namespace) else namespace


def hosts(addresses: Iterable[str]) -> frozenset[str]:
    """Return addresses in canonical form and without prefix lengths."""
    canonical = set()
    for address in addresses:
        with contextlib.suppress(ValueError):
            canonical.add(str(ipaddress.ip_interface(address).ip))
    return frozenset(canonical)


async def read_addresses(namespace: Netns) -> list[str]:
    """List the global addresses in a namespace; none if it is gone. Raises ``DeviceError``."""

    def read() -> list[str]:
        with (
            step(f"list the addresses in {namespace.path}"),
            contextlib.suppress(FileNotFoundError),
            netns.opened(namespace) as handle,
            Netlink.inside(handle) as inside,
        ):
            entries = inside.addresses(_ALL_LINKS)
            wanted = (entry for entry in entries if entry["index"] != _LOOPBACK and entry["scope"] < _SCOPE_LINK)
            return [entry.get("local") or entry["address"] for entry in wanted]
        return []

    return await asyncio.to_thread(read)
