"""Runs the hooks of one plugin on its threads, with timeouts, result validation and logging.

Every hook call but the long-lived watches goes through ``PluginCalls.call``. It turns whatever a plugin does wrong
into a ``DragomanError`` that names the plugin, the hook and the device.

A call that times out cannot be stopped. It is *abandoned*: it keeps running, and nobody waits for its result.
"""

import time
from collections.abc import Hashable
from dataclasses import dataclass
from functools import partial
from typing import Any

from loguru import logger

from dragoman.plugins import LoadedPlugin, PluginStatus
from dragoman.plugins.hooks.messages import bounded_error
from dragoman.plugins.hooks.results import WrongResult, accepted, has_result
from dragoman.plugins.hooks.workers import Call, EarlierCallHangs, Inline, NotStarted, Runner, TimedOut, Worker
from dragoman.settings import Limits
from dragoman.standard.plugins import PACKAGES
from dragoman.text import bounded
from dragoman_hookspecs import (
    AddressProvider,
    Allocation,
    AttachPending,
    DeviceManager,
    DragomanError,
    InvalidConfig,
    Writer,
)
from dragoman_hookspecs.hooks import HOOKS
from dragoman_kit import titles
from dragoman_kit.redaction import described

_HARMLESS = frozenset(
    {
        "stop",
        "check_addresses",
        "check_config",
        "check_standby",
        "choose_role",
        "plan_device",
        "device_metadata",
        "container_edits",
        "report_pod",
        "check_link",
        "check_takeover",
        "admit_device",
        "plan_link",
        "describe_claim",
        "container_variables",
    }
)
"""Hooks that change no device or file. An abandoned call of one of these can do no harm."""
_REPEATED = frozenset({"verify_devices", "check_standby", "choose_role", "amend_devices", "observe_pod"})
"""Hooks that are called until they succeed. An expected error that comes twice in a row counts like a crash."""
_UNATTENDED = _REPEATED | {"recover_addresses", "detach_addresses", "prune_metadata", "container_variables"}
"""Hooks whose failure fails no claim, and so would only be in the log."""
_UNNAMED = frozenset(name for name, hook in HOOKS.items() if hook.kind in {DeviceManager, AddressProvider, Writer}) - {
    "discover_devices",
    "amend_devices",
}
"""Hooks whose errors are shown with a claim, where nothing else names the plugin."""
_FREQUENT = frozenset({"verify_devices", "verify_links", "check_standby", "choose_role", "amend_devices"})
"""Hooks that run every few seconds, so that a log line for each success would hide all others."""
_BUG_SECONDS = 60.0
"""How long the plugin's status shows such a failure, unless the hook succeeds earlier."""


class PluginError(DragomanError):
    """A hook raised an unexpected exception or returned the wrong type."""


class PluginTimeout(DragomanError):
    """A hook timed out. Its effect is unknown until it returns."""


class PluginMissing(DragomanError):
    """No plugin of that type is loaded. Names the type and what to install or enable."""


@dataclass(frozen=True, slots=True, kw_only=True)
class About:
    """The subject of a call, for messages. Calls with the same ``key`` never overlap."""

    device: str = ""
    claim: str = ""
    key: Hashable = None
    is_optional: bool = False
    """Whether the subject can do without the call, and so must not wait for a plugin that hangs."""

    def __str__(self) -> str:
        device = f" for {titles.device(self.device)}" if self.device else ""
        claim = f" of claim {self.claim}" if self.claim else ""
        return device + claim


NOTHING = About()
"""The subject of a call that concerns no single device or claim."""


def about(allocation: Allocation) -> About:
    """Return the subject of a call for an allocation. Each share has its own key."""
    share = f" share {allocation.share_id}" if allocation.share_id else ""
    name = f"{allocation.claim_namespace}/{allocation.claim_name} ({allocation.claim_uid})"
    device = allocation.device.name
    return About(device=device + share, claim=name, key=(device, allocation.share_id))


class PluginCalls:
    """Calls the hooks of one plugin. Scans and verifications have their own threads, so no attach waits for one."""

    def __init__(self, plugin: LoadedPlugin, limits: Limits, *, queue_timeout: float, inline: bool) -> None:
        self.plugin = plugin
        self.down = ""
        """Why no hook but ``start`` and ``stop`` may be called; empty while the plugin works."""
        self._limits = limits
        self._bugs: dict[str, tuple[float, str]] = {}
        """When and why each unattended hook last crashed or returned a wrong result."""
        self._failed_last: set[str] = set()
        """The repeated hooks that have raised an expected error since their last success."""
        self._queue_timeout = queue_timeout
        # A descriptor may declare how many of the plugin's hooks can run at the same time.
        threads = getattr(plugin.descriptor, "concurrent", 1)
        self._worker = _runner(plugin.status.name, threads, inline=inline)
        self._readers = {
            "discover_devices": _runner(f"{plugin.status.name}-scan", 1, inline=inline),
            "verify_devices": _runner(f"{plugin.status.name}-verify", 1, inline=inline),
            "verify_links": _runner(f"{plugin.status.name}-verify", 1, inline=inline),
            "amend_devices": _runner(f"{plugin.status.name}-amend", 1, inline=inline),
            "observe_pod": _runner(f"{plugin.status.name}-observe", threads, inline=inline),
        }
        """The separate threads for the hooks that no claim may wait behind, by hook. All others run on ``_worker``."""

    def problem(self) -> str:
        """Return why the plugin is degraded, or ""."""
        hanging = [call for runner in (self._worker, *self._readers.values()) for call in runner.abandoned_calls()]
        return "; ".join(filter(None, [self.down, *(f"{call.name} has not returned yet" for call in hanging)]))

    def recent_bugs(self) -> list[str]:
        """Return the recent crashes and wrong results of the hooks whose failure fails no claim."""
        return [message for when, message in self._bugs.values() if time.monotonic() < when + _BUG_SECONDS]

    def hangs_in(self, name: str) -> bool:
        """Return whether a call of this name has timed out and still runs. One about no device has its hook's name."""
        return any(call.name == name for call in self._worker.abandoned_calls())

    def unfinished(self) -> list[str]:
        """Return the abandoned calls that may still change something."""
        return [call.name for call in self._worker.abandoned_calls() if call.hook not in _HARMLESS]

    def close(self) -> None:
        """Let idle threads exit, without joining them."""
        for runner in (self._worker, *self._readers.values()):
            runner.close()

    async def call(
        self, hook: str, request: object = None, *, about: About = NOTHING, wait_for_abandoned: bool = False
    ) -> Any:
        """Call a hook, and return its validated result.

        If an abandoned call has the key of ``about``, this call fails at once, unless ``wait_for_abandoned`` is set.
        Raises the hook's own ``DragomanError``, ``PluginError`` or ``PluginTimeout``.
        """
        extra = {"plugin": self.plugin.status.name, "hook": hook, "device": about.device, "claim": about.claim}
        began = time.monotonic()
        try:
            result = await self._checked(hook, request, about, wait_for_abandoned=wait_for_abandoned)
        except AttachPending as error:
            logger.debug("{hook} has not finished: {}", error, **extra)
            raise
        except InvalidConfig as error:
            logger.debug(
                "{hook} refused the configuration after {:.3f} s: {}", time.monotonic() - began, error, **extra
            )
            raise
        except DragomanError as error:
            logger.warning("{hook} failed after {:.3f} s: {}", time.monotonic() - began, error, **extra)
            logger.opt(exception=error).debug("where {hook} failed", **extra)
            if hook in _UNATTENDED and not self.down:
                self._note_failure(hook, error)
            raise

        self._bugs.pop(hook, None)
        self._failed_last.discard(hook)
        if hook not in _FREQUENT:
            logger.debug("{hook} took {:.3f} s", time.monotonic() - began, **extra)
        return result

    def _note_failure(self, hook: str, error: DragomanError) -> None:
        if isinstance(error, PluginError):
            self._bugs[hook] = time.monotonic(), str(error)
        elif hook in _REPEATED and not isinstance(error, PluginTimeout):  # ``problem`` names a call that hangs
            if hook in self._failed_last:
                self._bugs[hook] = time.monotonic(), f"{hook} keeps failing: {error}"
            self._failed_last.add(hook)

    async def _checked(self, hook: str, request: object, about: About, *, wait_for_abandoned: bool) -> Any:
        if self.down and hook not in {"start", "stop"}:
            raise PluginError(f"{self.plugin.status} cannot be asked to {hook}{about}: {self.down}")

        what, timeout = f"{hook} of {self.plugin.status}{about}", getattr(self._limits, hook)
        # A hanging plugin must not delay shutdown beyond its stop timeout.
        queue_timeout = timeout if hook == "stop" else self._queue_timeout
        call = Call(
            partial(_checked_call, self.plugin, hook, request, what),
            hook=hook,
            name=f"{hook}{about}",
            timeout=timeout,
            queue_timeout=queue_timeout,
            key=about.key or hook,
            wait_for_abandoned=wait_for_abandoned,
        )

        call.is_optional = about.is_optional

        runner = self._readers.get(hook, self._worker)
        try:
            await runner.run(call)
        except TimedOut:
            message = f"{what} did not return within {timeout:g} s; what it did is unknown until it returns"
            raise PluginTimeout(message) from None
        except NotStarted as busy:
            outcome = "was skipped" if about.is_optional else f"did not begin within {queue_timeout:g} s"
            message = f"{what} {outcome}: {busy.args[0]}"
            raise PluginTimeout(message) from None
        except EarlierCallHangs as earlier:
            message = f"{what} must wait: {earlier.args[0]} has not returned yet"
            raise PluginTimeout(message) from None
        return _answer(call, what)


def _checked_call(plugin: LoadedPlugin, hook: str, request: object, what: str) -> Any:
    """Call a hook and check its answer. This runs on the plugin's thread, where a huge answer delays nobody else."""
    try:
        result = plugin.call(hook, request)
        return accepted(hook, request, result) if has_result(hook) else None
    except WrongResult as error:
        raise PluginError(f"{what} returned a wrong result: {error}") from None
    except DragomanError as error:
        if hook in _UNNAMED:
            _name_third_party(error, plugin.status)
        if (shorter := bounded_error(error)) is not error:
            raise shorter from None
        raise


def _name_third_party(error: DragomanError, plugin: PluginStatus) -> None:
    """Add the plugin's name to its error. The errors of the standard plugins say by themselves where they come from."""
    is_standard = plugin.distribution in PACKAGES.values()
    if not (is_standard or isinstance(error, InvalidConfig | AttachPending) or plugin.name in str(error)):
        error.args = (f"{error} (plugin {plugin.name})",)


def _answer(call: Call, what: str) -> Any:
    """Return a finished call's result, or raise its error. An unexpected exception becomes a ``PluginError``."""
    error = call.take_error()
    if error is None:
        return call.result
    if isinstance(error, DragomanError):
        raise error
    raise PluginError(f"{what} raised {bounded(described(error))}") from error


def _runner(name: str, threads: int, *, inline: bool) -> Runner:
    return Inline() if inline else Worker(f"dragoman {name}", threads)
