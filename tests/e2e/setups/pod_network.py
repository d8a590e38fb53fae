"""Acts in the network namespace of a pod."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from tests.e2e.harness import Harness


@contextmanager
def inside(harness: Harness, pod: str) -> Iterator[Netlink]:
    """Act as a workload that may change the network of its pod."""
    with netns.opened(str(harness.node.pods.netns(pod))) as handle, Netlink.inside(handle) as netlink:
        yield netlink


def rename(harness: Harness, pod: str, old: str, new: str) -> None:
    with inside(harness, pod) as netlink:
        link = netlink.link(old)
        assert link is not None
        netlink.set_link(link.index, up=False)
        netlink.set_link(link.index, ifname=new)
        netlink.set_link(link.index, up=True)


def ip_in_job(harness, arguments):
    with harness.node.pods.netns("job").open() as handle, netns.entered(handle.fileno()):
        return subprocess.run(["ip", *arguments.split()], capture_output=True, text=True, check=False).stdout
