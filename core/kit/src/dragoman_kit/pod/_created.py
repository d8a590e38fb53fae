"""Create a link such as a bond inside a pod, apply the claim's parameters to it as to a moved link, and delete it.

The link is recognized by the *tag* in its alias, which names its manager and its allocation.
"""

import contextlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from dragoman_hookspecs import Attached, DeviceError, HostPaths, Link, Netns, Parameters, Record
from dragoman_kit import netns
from dragoman_kit.host import created_links
from dragoman_kit.host._snapshot import partial_snapshot
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import _links
from dragoman_kit.pod._dhcp.leases import Leases
from dragoman_kit.pod._pod_link import PodLink
from dragoman_kit.pod._restore import undo_shared


@dataclass(frozen=True, slots=True)
class OpenPod:
    """A pod's network namespace, with a descriptor and a netlink handle for it."""

    target: Netns
    handle: int
    netlink: Netlink

    def create(self, link: Link, parameters: Parameters, make: Callable[[Netlink, str], None]) -> None:
        """Create and tag the link. What an interrupted attempt has left is deleted first, as it may be half set up."""
        if created_links.find(self.netlink.links(), _tag(link)):
            self.delete(link, parameters)
        with netns.entered(self.handle):
            created_links.ensure(parameters.pod_if_name or link.name, _tag(link), make)

    def require(self, link: Link) -> LinkInfo:
        """Return the link. Raises ``DeviceError``."""
        if (created := created_links.find(self.netlink.links(), _tag(link))) is None:
            raise DeviceError(f"link {link.name} vanished from the pod while it was configured")
        return created

    def configure(self, link: Link, record: Record, host: HostPaths, leases: Leases, pod_name: str) -> Attached:
        """Apply the parameters. After ``AttachPending``, the next call continues with the DHCP lease."""
        created = self.require(link)
        pod_link = PodLink(
            netlink=self.netlink,
            link=created,
            snapshot=partial_snapshot(link, created),  # The link has never been on the host.
            parameters=record.allocation.parameters,
            target=self.target,
            handle=self.handle,
            proc=host.proc,
            probe_on=None,
            gateways=record.addresses.gateways if record.addresses else (),
            pod_name=pod_name,
            safeguards=record.safeguards,
        )
        waiting = leases.pending(link.identity, self.target)
        configured = pod_link.finish(leases, waiting.table) if waiting else pod_link.configure(leases)
        return _links.describe(self.netlink, configured, given=())

    def delete(self, link: Link, parameters: Parameters | None) -> None:
        """Delete the link, also one that is not tagged yet, and undo what its parameters changed besides."""
        # This raises if the pod has copied the tag to a link of its own.
        created_links.find(self.netlink.links(), _tag(link))
        with netns.entered(self.handle):
            created_links.remove(_tag(link))
        if parameters:
            undo_shared(self.netlink, link.identity, parameters)


@contextlib.contextmanager
def open_pod(target: Netns) -> Iterator[OpenPod | None]:
    """Open a pod's namespace. Yields None if it has ended."""
    with contextlib.ExitStack() as stack:
        try:
            handle = stack.enter_context(netns.opened(target))
        except FileNotFoundError:
            handle = None
        yield None if handle is None else OpenPod(target, handle, stack.enter_context(Netlink.inside(handle)))


def delete_inside(link: Link, target: Netns, *, parameters: Parameters | None = None) -> None:
    """Delete a link that was created in a pod, if it and the pod are still there. Only a link with its tag is deleted.

    With its ``parameters``, its rules, VRF and rate limit are removed too, and the pod gets its default route back.
    Raises ``ForeignLink`` if several links have the tag, or ``DeviceError``.
    """
    with step(f"delete link {link.name} in its pod"), open_pod(target) as pod:
        if pod is not None:
            pod.delete(link, parameters)


def _tag(link: Link) -> str:
    return link.identity.removeprefix("tag:")
