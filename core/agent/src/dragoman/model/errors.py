"""Errors from the API server, the kubelet or another agent, in the form that the rest of the agent handles."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from dragoman.model.claims.claim import ClaimRef
from dragoman.model.claims.sandboxes import DeviceUse
from dragoman.text import bounded
from dragoman_hookspecs import DragomanError
from dragoman_kit import titles


class ClaimNotFound(DragomanError):
    """The API server has no claim of that name."""


class ClaimReplaced(DragomanError):
    """The claim of that name has another UID than the kubelet asked for."""


class Unavailable(DragomanError):
    """The peer is unreachable or temporarily failing. A retry may help."""


class Refused(DragomanError):
    """The peer rejected the request. A retry does not help until something changes."""


class NotKept(DragomanError):
    """The API server accepted a write but dropped its content. Another server may keep it."""


class ClaimInUse(DragomanError):
    """Freeing the claim would take devices from a running pod."""

    def __init__(self, claim: ClaimRef, uses: Sequence[DeviceUse], *, reallocated: bool) -> None:
        where = ", ".join(f"{titles.device(use.device)} is attached to {use.sandbox}" for use in uses)
        super().__init__(
            f"{claim} is recorded with other devices than it has now, and {where}; delete that pod first"
            if reallocated
            else f"{claim} is in use: {where}; delete the pod first, or use --force to take the device away from the "
            "running pod"
        )


@dataclass(frozen=True, slots=True)
class Failure:
    """An error and the device that it concerns, kept apart: a view that names the device shows only the reason."""

    error: Exception
    device: str = ""

    @property
    def is_bug(self) -> bool:
        """Whether nothing was meant to raise this error."""
        return not isinstance(self.error, DragomanError)

    @property
    def reason(self) -> str:
        """What went wrong."""
        if self.is_bug:
            return bounded(f"internal error of Dragoman ({self.error!r}); its log has the details")
        return bounded(str(self.error))

    def __str__(self) -> str:
        return summarize([self])


def summarize(failures: Iterable[Failure]) -> str:
    """Return one message in which each reason appears once, after the devices that it concerns."""
    devices: dict[str, dict[str, None]] = {}
    for failure in failures:
        names = devices.setdefault(failure.reason, {})  # an ordered set
        if failure.device and not titles.is_generated(failure.device):
            names[failure.device] = None
    return "; ".join(f"device {', '.join(names)}: {reason}" if names else reason for reason, names in devices.items())
