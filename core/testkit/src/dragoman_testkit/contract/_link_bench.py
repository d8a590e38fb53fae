"""A test bench that calls a link plugin's hooks as the agent does.

The functions at the end act as a minimal device manager, which moves a veth link into a pod and back.
"""

import contextlib
import time
import uuid
from collections.abc import Iterator
from dataclasses import replace

import dragoman_hookspecs as specs
from dragoman_hookspecs import Attached, AttachLink, Attachment, AttachPending, DetachLink, Link, Prepared, Record
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, add_address, address_entry
from dragoman_kit.pod import open_link, snapshot
from dragoman_testkit.bench import Bench, allocate, durable
from dragoman_testkit.netns import Pod

_HOST_GROUP = 99
"""The link group of the host's links. It is not the default of 0, so that a plugin has to restore it."""
_PENDING_SECONDS = 0.02


class LinkBench:
    """Starts a link plugin, the attribute ``plugin``, and calls its hooks with a timeout of ``limit`` seconds.

    The *steps* are the hooks ``before_attach`` and ``after_attach``. When a link returns to the host, the bench
    restores only its name. Most managers restore more, but a plugin must work with any manager, so it has to undo its
    own changes.

    An ``Attachment`` is what a plugin learns about one link: its pod, its names, its ledger row and the plugin's plan.
    """

    def __init__(self, plugin: object, limit: float) -> None:
        self.plugin = plugin
        self._bench = Bench(plugin, limit)
        self.call("start", specs.Start())

    def has(self, hook: str) -> bool:
        """Return whether the plugin has a hook."""
        return self._bench.has(hook)

    def call(self, hook: str, request: object) -> object:
        """Call a hook if the plugin has it, with the checks of ``Bench.call``."""
        return self._bench.call(hook, request) if self.has(hook) else None

    def plan(self, link: Attachment) -> Attachment:
        """Return the link with its plan, which has been through JSON as in the ledger. Waits while it is pending."""
        plan = self._finish_plan(AttachLink(link=link)) if self.has("plan_link") else {}
        assert isinstance(plan, dict), f"plan_link must return a JSON object: {plan!r}"
        return replace(link, plan=durable(plan))

    def _finish_plan(self, request: AttachLink) -> object:
        deadline = time.monotonic() + self._bench.limit
        while time.monotonic() < deadline:
            with contextlib.suppress(AttachPending):
                return self.call("plan_link", request)
            time.sleep(_PENDING_SECONDS)
        return self.call("plan_link", request)

    def step(self, hook: str, link: Attachment, *, is_new: bool = True) -> None:
        """Call ``before_attach`` or ``after_attach``."""
        try:
            self.call(hook, AttachLink(link=link, is_new=is_new))
        except AttachPending as error:
            raise AssertionError(f"{hook} raised AttachPending; only plan_link may wait") from error

    def attach(self, link: Attachment) -> Attachment:
        """Plan, and run both steps around the move into the pod. Return the attached link."""
        link = self.plan(link)
        self.step("before_attach", link)
        link = move_in(link)
        self.step("after_attach", link)
        return link

    def repair(self, link: Attachment) -> None:
        """Run both steps with the link in its pod."""
        self.step("before_attach", link, is_new=False)
        self.step("after_attach", link, is_new=False)

    def detach(self, link: Attachment) -> None:
        """Undo both steps around the move to the host."""
        request = DetachLink(link=link, netns=link.netns if netns.same(link.netns) else None)
        self.call("before_detach", request)
        move_back(link)
        self.call("after_detach", request)

    def verify(self, *links: Attachment) -> list[str]:
        """Return what ``verify_links`` reports for each link."""
        if not self.has("verify_links"):
            return [""] * len(links)
        reports = self.call("verify_links", specs.VerifyLinks(links=links))
        assert isinstance(reports, list | tuple), f"verify_links must return a list: {reports!r}"
        assert list(map(type, reports)) == [str] * len(links), (
            f"verify_links must return one string a link: {reports!r}"
        )
        return list(reports)

    def sweep(self, *links: Attachment) -> None:
        """Call ``sweep_links`` with the links that exist."""
        self.call("sweep_links", specs.SweepLinks(links=links))


def add_host_link(number: int) -> None:
    """Create a link for a pod to borrow: one end of a veth pair."""
    with Netlink() as netlink:
        name, peer = f"eth{number}", f"eth{number}-wire"
        netlink.add_link(name, "veth", address=_mac(number), group=_HOST_GROUP, peer=peer)
        for link in netlink.links():
            if link.name == peer:
                netlink.set_link(link.index, address=_mac(0x80 + number), up=True)


def describe(number: int, pod: Pod, parameters: object) -> Attachment:
    """Return the link that ``add_host_link(number)`` has created, as a plugin sees it before ``plan_link``.

    ``number`` is 1 or 2, and also selects the claim.
    """
    target = Link(name=f"eth{number}", identity=f"mac:{_mac(number)}")
    device = specs.Device(name=target.name, identity=target.identity, link=target.name)
    common = specs.Parameters(pod_if_name="net1", addresses=(f"192.0.2.{number}/24",))
    allocation = replace(allocate(device, common, number - 1), device_class="storage")
    prepared = Prepared(target=target)
    stored = durable(snapshot(target))
    return Attachment(
        id=uuid.uuid4().hex,
        pod=specs.Pod(namespace="default", name=f"pod-{number}", uid=str(uuid.uuid4()), labels={"app": "test"}),
        netns=pod.netns,
        interface="net1",
        manager="netdev",
        record=Record(allocation=allocation, prepared=prepared, snapshot=stored, netns=pod.netns),
        parameters=parameters,
    )


def move_in(link: Attachment) -> Attachment:
    """Move a link into its pod, and bring it up with its addresses."""
    with open_link(link) as (host, link_info), netns.opened(link.netns) as handle:
        assert link_info, "the plugin has deleted the link"
        assert link_info.name == link.host_name, "the plugin has moved or renamed the link"
        host.set_link(link_info.index, net_ns_fd=handle, ifname=link.interface)

    with open_link(link) as (pod, link_info):
        assert link_info
        pod.set_link(link_info.index, up=True)
        for address in link.addresses:
            add_address(pod, link_info.index, address_entry(address), detect_duplicates=False)

    attached = Attached(interface=link.interface, mac=link_info.mac, ips=link.addresses)
    return replace(link, record=replace(link.record, attached=attached))


def move_back(link: Attachment) -> None:
    """Move a link to the host under its former name, unless it is there or gone."""
    with open_link(link) as (netlink, link_info), netns.opened(netns.own()) as host:
        if link_info and link_info.name != link.host_name:
            netlink.set_link(link_info.index, net_ns_fd=host, ifname=link.host_name)


@contextlib.contextmanager
def in_pod(link: Attachment) -> Iterator[None]:
    """Run the body in the link's pod."""
    with netns.opened(link.netns) as handle, netns.entered(handle):
        yield


def _mac(number: int) -> str:
    return f"02:00:00:00:f1:{number:02x}"
