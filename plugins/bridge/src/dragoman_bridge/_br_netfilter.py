"""Reads whether the kernel module br_netfilter passes bridged packets to the node's firewall and NAT rules."""

import contextlib
from pathlib import Path

_SYSCTLS = {4: "bridge-nf-call-iptables", 6: "bridge-nf-call-ip6tables"}


def filtered_versions(proc: Path) -> set[int]:
    """Return the IP versions whose bridged packets pass the node's netfilter."""
    versions = set()
    for version, name in _SYSCTLS.items():
        with contextlib.suppress(FileNotFoundError):  # br_netfilter is not loaded
            if (proc / "sys/net/bridge" / name).read_text().strip() != "0":
                versions.add(version)
    return versions
