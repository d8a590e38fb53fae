"""Fault injection for the fake API server: tests make requests fail, hang or lose their response, and break watches."""

import asyncio
import sys
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from dragoman_testkit.sandbox.apiserver.errors import Cause, StatusError


@dataclass(slots=True)
class _Rule:
    """A fault that is armed for matching requests."""

    verb: str | None
    path: str
    left: int
    """How many more requests it applies to."""
    kind: str
    """``fail``, ``hang``, ``lose`` or ``spare``."""
    error: StatusError | None = None
    """The error with which a rule of the kind ``fail`` responds."""
    caller: str | None = None

    def matches(self, verb: str, path: str, caller: str) -> bool:
        if self.left <= 0:
            return False
        return self.verb in (None, verb) and self.path in path and self.caller in (None, caller)


class Faults:
    """The faults that are armed in an ``ApiServer``. A request gets the first armed fault that matches it.

    In the methods, ``verb`` is get, list, watch, create, update, patch, apply, delete or deletecollection, or None for
    any. ``path`` is a part of the request's path, and ``count`` the number of requests that are affected.
    """

    def __init__(self, wake: Callable[[], None]) -> None:
        """``wake`` makes the running watches check the faults again."""
        self.off: set[str] = set()
        """The feature gates that are off. Fields behind them are dropped on write."""
        self.loose_parameters = False
        """Whether to act as if the opaque parameters of all claims had been sent with whitespace.

        A server drops the whitespace from what it merges or reads as JSON. So every write of a claim's status, except
        in protobuf, changes the allocation and is refused (seen with 1.37).
        """
        self.expire_after: int | None = None
        """After this many events, a watch gets an ERROR event with code 410. None means never."""
        self.spellings: dict[bytes, bytes] = {}
        """Byte replacements in responses and watch events.

        A real server returns opaque JSON as it was sent, even what no decoder here can handle, such as
        ``{b'"@"': b'[' * 2000 + b']' * 2000}``.
        """
        self.frozen = False
        """Whether the watches are silent; see ``freeze_watches``."""
        self.cuts = 0
        """How often the watches were cut. A watch ends when this changes."""
        self._wake = wake
        self._rules: list[_Rule] = []
        self._released = asyncio.Event()

    def fail(
        self,
        status: int,
        *,
        verb: str | None = None,
        path: str = "",
        count: int = 1,
        reason: str = "InternalError",
        message: str = "told to fail",
        causes: Iterable[Cause] = (),
        retry_after: int | None = None,
    ) -> None:
        """Answer the next matching requests with a failure; they have no effect."""
        error = StatusError(status, reason, message, causes=causes, retry_after=retry_after)
        self._rules.append(_Rule(verb, path, count, kind="fail", error=error))

    def forbid(self, path: str, *, verb: str | None = None, caller: str | None = None) -> None:
        """Deny matching requests until ``clear``. ``caller``: only with this Authorization header; "" means none."""
        error = StatusError(403, "Forbidden", f"access to {path} is forbidden")
        self._rules.append(_Rule(verb, path, sys.maxsize, kind="fail", error=error, caller=caller))

    def hang(self, *, verb: str | None = None, path: str = "", count: int = 1) -> None:
        """Leave the next matching requests without an answer, until ``clear`` or the server stops."""
        self._rules.append(_Rule(verb, path, count, kind="hang"))

    def lose_answer(self, *, verb: str | None = None, path: str = "", count: int = 1) -> None:
        """Do what the next matching requests ask, then cut the connection before the answer."""
        self._rules.append(_Rule(verb, path, count, kind="lose"))

    def spare(self, *, verb: str | None = None, path: str = "", count: int = 1) -> None:
        """Answer the next matching requests as usual, in spite of the faults that are armed later."""
        self._rules.append(_Rule(verb, path, count, kind="spare"))

    def cut_watches(self) -> None:
        """End every running watch cleanly, as servers do after some minutes."""
        self.cuts += 1
        self._wake()

    def freeze_watches(self, frozen: bool = True) -> None:
        """Keep running watches open and silent, without bookmarks: a half-open connection."""
        self.frozen = frozen
        self._wake()

    def clear(self) -> None:
        """Disarm all faults, and answer hanging requests with 503."""
        self._rules.clear()
        self.off.clear()
        self.spellings.clear()
        self.frozen = False
        self.loose_parameters = False
        self.expire_after = None
        self._released.set()
        self._released = asyncio.Event()
        self._wake()

    def spelled(self, answer: bytes) -> bytes:
        """Apply ``spellings`` to a response or an event."""
        for written, sent in self.spellings.items():
            answer = answer.replace(written, sent)
        return answer

    async def meet(self, verb: str, path: str, caller: str = "") -> bool:
        """Apply the fault that matches a request. Return True if its response must be lost. Raises ``StatusError``."""
        rule = next((rule for rule in self._rules if rule.matches(verb, path, caller)), None)
        if rule is None:
            return False

        rule.left -= 1
        if rule.kind == "hang":
            await self._released.wait()
            raise StatusError(503, "ServiceUnavailable", "the server hung")
        if rule.error:
            raise rule.error
        return rule.kind == "lose"
