"""Sets up a node's netfilter, and shows what it does to a connection."""

import socket
import subprocess
from pathlib import Path

from dragoman_kit import netns

SYSCTLS = Path("/proc/sys/net/bridge")


def nft(commands):
    return subprocess.check_output(["nft", "--file", "-"], input=commands + "\n", text=True)


def filter_bridges(*, on):
    for name in ("iptables", "ip6tables"):
        (SYSCTLS / f"bridge-nf-call-{name}").write_text(str(int(on)))


def source_seen(client, server, address, *, port=0, timeout=30, source=None):
    """Connect between two network namespaces, and return the client's address as the server sees it."""
    with netns.opened(server) as handle, netns.entered(handle):
        listener = socket.create_server(("", port), family=socket.AF_INET6 if ":" in address else socket.AF_INET)
    listener.settimeout(30)
    target = address, listener.getsockname()[1]
    with listener, netns.opened(client) as handle, netns.entered(handle):
        with socket.create_connection(target, timeout, source and (source, 0)):
            accepted, peer = listener.accept()
        accepted.close()
        return peer[0]
