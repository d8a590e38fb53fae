"""The conversation between a new agent and the old one, over the old one's control socket.

The new agent asks how the old one serves the node, with the command line's methods. With the method ``successor``
(parameter ``problems``) it reports why it does not take over, until one of them exits.
"""

import asyncio
import contextlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import msgspec

from dragoman.control.client import Connection
from dragoman.control.messages import RemoteError
from dragoman.control.server import Call, Handler, Peer
from dragoman.model.errors import Unavailable
from dragoman.model.problems import UPGRADE_BLOCKED
from dragoman.status.blocked_in_use import holders_of
from dragoman.upgrade.baseline import Baseline, KnownPlugin
from dragoman.upgrade.namespace_check import NamespaceCheck
from dragoman_hookspecs import Netns
from dragoman_kit.reports import ReportedProblem

_TIMEOUT = 20.0


# The following classes are the parts of the old agent's answers that are read here.


class _Nri(msgspec.Struct, frozen=True):
    connected: bool = True


class _Outcome(msgspec.Struct, frozen=True, rename="camel"):
    """The result of the old agent's last attempt to publish its devices, or to apply its settings."""

    error: str | None = None
    need_restart: tuple[str, ...] = ()


class _StatusEntry(msgspec.Struct, frozen=True):
    reason: str


class _Status(msgspec.Struct, frozen=True):
    """The defaults describe an agent that is too broken to report its status."""

    state: str = "active"
    driver: str = ""
    ready: bool = False
    registered: bool = True
    nri: _Nri = _Nri()
    published: _Outcome = _Outcome()
    settings: _Outcome = _Outcome()
    problems: tuple[_StatusEntry, ...] = ()


class _Values(msgspec.Struct, frozen=True):
    paths: dict[str, str | None] | None = None


class _Settings(msgspec.Struct, frozen=True):
    values: _Values = _Values()


class _Device(msgspec.Struct, frozen=True):
    manager: str
    published: bool = True


class _Allocation(msgspec.Struct, frozen=True):
    manager: str
    claim: str = ""
    pods: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Predecessor:
    """A connection to the old agent, which outlasts the handover. Every method raises ``Unavailable``."""

    connection: Connection

    @classmethod
    async def connect(cls, path: Path) -> Predecessor:
        """Connect to the agent that owns the control socket now."""
        return cls(await Connection.open(path))

    async def baseline(self) -> Baseline:
        """Return the old agent's settings, problems and plugins. Raises ``Unavailable`` if it is not active."""
        status = await self._ask("status", _Status, default=_Status())
        if status.state != "active":
            raise Unavailable(f"the other agent is {status.state}")

        holding: dict[str, set[str]] = {}
        for allocation in await self._ask("allocations", tuple[_Allocation, ...], default=()):
            holding.setdefault(allocation.manager, set()).update(holders_of(allocation.claim, allocation.pods))
        devices = await self._ask("devices", tuple[_Device, ...], default=())

        # Some problems show only in other fields of the status.
        reasons = {problem.reason for problem in status.problems}
        if not status.registered:
            reasons.add("NotRegistered")
        if not status.nri.connected:
            reasons.add("RuntimeDisconnected")
        if status.published.error:
            reasons.add("PublishFailed")
        if status.settings.error:
            reasons.add("InvalidSpec")
        if not status.ready:
            reasons.add("Recovering")

        return Baseline(
            driver=status.driver,
            ready=status.ready,
            reasons=frozenset(reasons),
            need_restart=status.settings.need_restart,
            paths=(await self._ask("settings", _Settings, default=_Settings())).values.paths,
            plugins=await self._ask("plugins", tuple[KnownPlugin, ...], default=()),
            offering=frozenset(device.manager for device in devices if device.published),
            holding=holding,
        )

    async def pod_namespaces(self) -> list[Netns]:
        """Return the network namespaces in which the old agent has devices."""
        answer = await self._ask("surroundings", NamespaceCheck, NamespaceCheck(pid=0, network="", living=()))
        return [Netns(path=pod.path, cookie=pod.cookie) for pod in answer.living]

    async def report(self, problems: Sequence[str]) -> None:
        """Report why this agent does not serve."""
        with contextlib.suppress(RemoteError):  # A broken agent must be replaceable.
            await self.connection.call("successor", {"problems": list(problems)}, seconds=_TIMEOUT)

    async def _ask[T](self, method: str, answer: type[T], default: T) -> T:
        """Call a method of the old agent, and return the result as the type ``answer``.

        Return the default if the agent fails in it, because a broken agent must be replaceable.
        """
        try:
            return msgspec.convert(await self.connection.call(method, seconds=_TIMEOUT), answer)
        except RemoteError as error:
            if error.kind == Unavailable.__name__:
                raise Unavailable(f"the other agent is not active: {error}") from error
        except msgspec.ValidationError:
            pass
        return default


def handlers(report: Callable[[Sequence[ReportedProblem]], None]) -> Mapping[str, Handler]:
    """Return the old agent's control method ``successor``.

    ``report`` is called with the new agent's problems, and with an empty list once the new agent has disconnected.
    """
    watches: dict[Peer, asyncio.Future[None]] = {}

    async def clear_when_lost(peer: Peer) -> None:
        await peer.wait_lost()
        del watches[peer]
        report(())

    async def successor(call: Call) -> object:
        texts = msgspec.convert(call.params.get("problems"), list[str])
        report([ReportedProblem(reason=UPGRADE_BLOCKED, message=text) for text in texts])
        if call.peer not in watches:
            watches[call.peer] = asyncio.ensure_future(clear_when_lost(call.peer))
        return {}

    return {"successor": successor}
