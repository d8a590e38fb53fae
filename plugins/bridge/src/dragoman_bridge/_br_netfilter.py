"""Whether the node passes bridged packets to its netfilter."""

from __future__ import annotations

import contextlib
from pathlib import Path

_SYSCTLS = {4: "bridge-nf-call-iptables", 6: "bridge-nf-call-ip6tables"}


def filtered_versions(proc: Path) -> set[int]:
    """Return the IP versions whose bridged packets pass the node's netfilter."""
    found = set()
    for version, name in _SYSCTLS.items():
        with contextlib.suppress(FileNotFoundError):  # br_netfilter is not loaded
            if (proc / "sys/net/bridge" / name).read_text().strip() != "0":
                found.add(version)
    return found
