"""Errors that plugins raise and core understands. Any other exception is reported as a bug in the plugin."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field


class DragomanError(Exception):
    """Base of errors whose message is meant for users: what failed, for which device, and what to do."""


@dataclass(frozen=True, slots=True)
class Fault:
    """One configuration error. Commands find its line in a file by ``location``, or else by ``path``."""

    path: str
    """Where the error is, such as ``routes[0].gateway``; empty for the root."""
    message: str
    """What is wrong there."""
    location: str = field(default="", kw_only=True, compare=False, repr=False)
    """A more exact path, for finding the line. It may continue into JSON within a string (``spec.config.mtu``), or end
    with the offset of a character in a string (``spec.config@17``)."""

    def __str__(self) -> str:
        return f"{self.path}: {self.message}" if self.path else self.message


@dataclass(frozen=True, slots=True)
class ConfigWarning(Fault):
    """A value that is accepted but probably a mistake. A check from ``register_checks`` returns it among its errors."""


@dataclass(frozen=True, slots=True)
class UnreachableGateway(Fault):
    """A route's gateway is in no subnet of the link. Parameters that are merged in later may still add that subnet."""


class InvalidConfig(DragomanError, ValueError):
    """Invalid configuration, with every error and its path. Retrying does not help.

    A dataclass for settings or parameters raises it from ``__post_init__``; paths are relative to that object.
    """

    def __init__(self, faults: Iterable[Fault]) -> None:
        self.faults = tuple(faults)
        super().__init__("; ".join(map(str, self.faults)))

    @classmethod
    def at(cls, path: str, message: str) -> InvalidConfig:
        """Create the exception for a single error."""
        return cls([Fault(path, message)])


class ApiRefused(DragomanError):
    """The API server refused a request; ``status`` is the HTTP status."""

    def __init__(self, message: str, *, status: int) -> None:
        super().__init__(message)
        self.status = status


class DeviceError(DragomanError):
    """A device operation failed, and may be retried."""


class AttachPending(DeviceError):
    """An attach continues in the background; the message says what it waits for. The agent calls the hook again."""


class AddressConflict(DeviceError):
    """Other machines use addresses that the link was to get. ``holders`` has the MAC that answered for each."""

    def __init__(self, message: str, holders: Mapping[str, str]) -> None:
        super().__init__(message)
        self.holders = holders


class ProbeUnfinished(DeviceError):
    """Nobody has answered a probe, but further ones must follow. See ``ProbeAttempt.is_last``."""


class LinkMissing(DeviceError):
    """The link to attach is not on the host. The agent has the manager recover it, then retries."""


class ForeignLink(DeviceError):
    """Another link has the expected name or identity. It is reported and not touched."""
