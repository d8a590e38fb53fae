"""The file in which one DHCP lease outlives the agent."""

import dataclasses
import json
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import Netns
from dragoman_kit import files
from dragoman_kit.netlink import Entry
from dragoman_kit.pod._dhcp.client import Lease
from dragoman_kit.pod._routing.withholding import Precedence

_TOP_LEVEL_KEYS = ("host_ip", "default_route", "host_name", "probes")
"""Fields of ``LeasedLink`` that may be at the file's top level, where releases up to 0.1.9 stored them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LeasedLink:
    """A link in a pod that uses DHCP, with the parameters that its client needs."""

    identity: str
    """The text by which the link is recognized in any namespace, such as ``pci:0000:03:00.1``."""
    target: Netns
    """The pod's namespace."""
    index: int
    client_id: str
    """The DHCP client identifier. If it is empty, the MAC identifies the client."""
    table: int
    """The table for the lease's routes."""
    routes: Sequence[Entry]
    """The link's IPv4 routes that are not from the lease. The kernel drops them with the address."""
    detect_conflicts: bool
    probe_on: int | None
    """The index of a host link that sends the conflict probes in this link's place."""
    host_ip: str | None = None
    """The address that the host had leased for the link.

    It is asked for first, and never released, because the host gets it back.
    """
    default_route: str | None = None
    """The parameter ``dhcpDefaultRoute``."""
    host_name: str = ""
    """Sent to the server unless it is empty."""
    probes: bool = False
    """Whether it probes for a new address by default."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredLease:
    """The content of a lease file."""

    link: LeasedLink
    lease: Lease
    applied: bool | None
    """Whether the pod has got the lease's routes. None in the files of versions that did not record it."""
    precedence: Precedence | None = None
    """How the link's default route ranked among the pod's when the lease ended, so that the next lease can restore it.

    It is set from the end of a lease until the next is applied, and only if that route was in force.
    """


def write(path: Path, stored: StoredLease) -> None:
    """Replace the file. Raises ``OSError``."""
    content = dataclasses.asdict(stored)
    files.write_atomic(path, json.dumps(content).encode(), durable=False)  # No pod survives a power loss.


def read(path: Path) -> StoredLease:
    """Read the file. Raises ``OSError``, or ``ValueError`` if it is damaged."""
    content = json.loads(path.read_bytes())
    try:
        link = content["link"] | {"target": Netns(**content["link"]["target"])}
        link |= {key: content[key] for key in _TOP_LEVEL_KEYS if key in content}
        lease = content["lease"] | {"routes": [tuple(route) for route in content["lease"]["routes"]]}
        precedence = Precedence(**content["precedence"]) if content.get("precedence") else None
        return StoredLease(
            link=LeasedLink(**link), lease=Lease(**lease), applied=content.get("applied"), precedence=precedence
        )
    except (KeyError, TypeError) as error:
        raise ValueError(f"it is not a lease: {error!r}") from None
