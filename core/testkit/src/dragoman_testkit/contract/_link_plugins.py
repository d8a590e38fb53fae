"""The contract suite for link plugins: pytest tests that a plugin's author inherits to check the plugin.

Most tests record the state of the host and the pod, run some hooks, and compare the state again.

A plugin's *steps* are its hooks ``before_attach`` and ``after_attach``, which the agent runs around the manager's move
of a link into its pod. A *repair* runs them again on a link that is in its pod. The *plan* is the result of
``plan_link``. A *sweep* removes what links that no longer exist have left on the host. ``LinkBench`` plays the agent:
it calls the hooks and moves the links. Its ``verify`` returns a text for each link, which is "" if nothing differs.
"""

import contextlib
import dataclasses
import inspect
import itertools
import json
import keyword
import re
from annotationlib import Format
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import ClassVar

import pytest

from dragoman_hookspecs import (
    PROJECT,
    Attachment,
    CheckLink,
    ClaimDevice,
    Context,
    DescribeClaim,
    DeviceDescription,
    LinkPlugin,
)
from dragoman_kit.netlink import Netlink, wire
from dragoman_kit.pod import open_link
from dragoman_testkit import netns as namespaces
from dragoman_testkit.bench import context, host_links
from dragoman_testkit.contract._link_bench import LinkBench, add_host_link, describe, in_pod, move_back, move_in
from dragoman_testkit.contract.base import without_index
from dragoman_testkit.crashes import crash_after
from dragoman_testkit.netns import Pod

_STEPS = {"before_attach", "after_attach"}
_OTHER_HOOKS = {
    "check_takeover",
    "check_link",
    "admit_device",
    "plan_link",
    "describe_claim",
    "before_detach",
    "after_detach",
    "verify_links",
    "sweep_links",
}
_COMMON_HOOKS = {"start", "stop", "apply_settings", "register_commands"}
_MAX_PLAN_BYTES = 1024
# Constants of rtnetlink(7): the request that lists queueing disciplines, the table number that stands for all routing
# tables, and the protocol of the routes that the kernel adds by itself.
_RTM_GETQDISC = 38
_ALL_TABLES, _PROTO_KERNEL = 0, 2


@pytest.mark.kernel
class LinkPluginContract:
    """The behaviour that the agent needs from every link plugin. Subclass it and set ``descriptor``.

    Each test runs in a private network namespace that acts as the host, and lends its veth links ``eth1`` and ``eth2``
    to two pods. The suite compares links, addresses, sysctls of links, routes, rules and queueing disciplines by
    itself. ``limit`` is each hook's timeout in seconds.
    """

    descriptor: ClassVar[LinkPlugin]
    limit: ClassVar[float] = 30.0

    def settings(self) -> object:
        """Return the plugin's settings. Override if the defaults are not enough."""
        return self.descriptor.settings()

    def parameters(self) -> object:
        """Return parameters with which the plugin acts. Override if the defaults are not enough."""
        return self.descriptor.parameters()

    def context(self, folder: Path) -> Context:
        """Return the plugin's context. Override to add a ``cluster``."""
        return context(folder)

    def create_link(self, number: int) -> None:
        """Override to lend another kind of link than veth: ``eth<number>``, with the MAC 02:00:00:00:f1:0<number>."""
        add_host_link(number)

    def describe_link(self, link: Attachment) -> Attachment:
        """Override to change what the plugin learns about a link, such as its manager or its device's attributes."""
        return link

    def prepare_host(self, netlink: Netlink) -> None:
        """Override to create what the plugin needs on the host."""

    def observe_host(self, state_dir: Path) -> object:
        """Return what else the plugin changes on the host, such as files, as a value that can be compared."""
        del state_dir
        return None

    def observe_pod(self) -> object:
        """Return what else the plugin changes in a pod, such as firewall rules. It runs in the pod's namespace."""
        return None

    def simulate_drift(self, link: Attachment) -> None:
        """Break the plugin's work on an attached link. Required if the plugin has ``verify_links``."""
        del link
        pytest.fail("the plugin has verify_links, so override simulate_drift to break its work")

    @pytest.fixture
    def restart(self, tmp_path: Path) -> Iterator[Callable[[], LinkBench]]:
        """A function that starts a new plugin object. Earlier ones run until the test ends, as if killed."""

        def start() -> LinkBench:
            bench = LinkBench(self.descriptor.create(self.context(tmp_path), self.settings()), self.limit)
            stack.callback(bench.call, "stop", None)
            return bench

        with namespaces.private_host(), contextlib.ExitStack() as stack:
            self.create_link(1)
            self.create_link(2)
            with Netlink() as netlink:
                self.prepare_host(netlink)
            yield start

    @pytest.fixture
    def bench(self, restart: Callable[[], LinkBench]) -> LinkBench:
        """A started plugin."""
        return restart()

    @pytest.fixture
    def pod(self, bench: LinkBench) -> Iterator[Pod]:
        """The network namespace of ``link``'s pod."""
        del bench
        with namespaces.pod() as pod:
            yield pod

    @pytest.fixture
    def link(self, pod: Pod) -> Attachment:
        """The host's ``eth1``, about to become ``net1`` with 192.0.2.1/24."""
        return self.describe_link(describe(1, pod, self.parameters()))

    @pytest.fixture
    def other(self, bench: LinkBench) -> Iterator[Attachment]:
        """The host's ``eth2``, about to become ``net1`` with 192.0.2.2/24 in another pod."""
        del bench
        with namespaces.pod() as pod:
            yield self.describe_link(describe(2, pod, self.parameters()))

    @pytest.fixture
    def state(self, tmp_path: Path) -> Callable[..., dict[str, object]]:
        """A function that returns the state of the host, and of the pods of the given links."""

        def read(*links: Attachment) -> dict[str, object]:
            states = {"host": _namespace_state(), "observe_host": self.observe_host(tmp_path)}
            for link in links:
                with in_pod(link):
                    states[link.pod.name] = _namespace_state(), self.observe_pod()
            return states

        return read

    def test_the_descriptor_and_the_hooks_are_valid(self, bench: LinkBench) -> None:
        descriptor = self.descriptor
        assert isinstance(descriptor, LinkPlugin)
        assert re.fullmatch("[a-z][A-Za-z0-9]*", descriptor.type), "the type must be camelCase"
        assert not keyword.iskeyword(descriptor.type), "the type must not be a keyword of Python"
        for schema in (descriptor.settings, descriptor.parameters):
            assert dataclasses.is_dataclass(schema), "settings and parameters must be dataclasses"
            assert vars(schema)["__dataclass_params__"].frozen, "settings and parameters must be frozen"

        methods = dict(inspect.getmembers(type(bench.plugin), callable))
        marked = {name for name, method in methods.items() if hasattr(method, f"{PROJECT}_impl")}
        assert not marked - _STEPS - _OTHER_HOOKS - _COMMON_HOOKS, "these are not hooks of a link plugin"
        assert not (methods.keys() & (_STEPS | _OTHER_HOOKS)) - marked, "these hooks lack @hookimpl"
        assert marked & _STEPS, "a link plugin must have before_attach or after_attach"
        for name in marked:
            signature = inspect.signature(getattr(bench.plugin, name), annotation_format=Format.STRING)
            assert set(signature.parameters) <= {"request"}, name

    def test_check_and_plan_change_nothing(self, bench: LinkBench, link: Attachment, state: _State) -> None:
        before = state(link)
        request = CheckLink(allocation=link.record.allocation, manager=link.manager, parameters=link.parameters)
        assert bench.call("check_link", request) is None
        plan = bench.plan(link).plan
        assert state(link) == before
        assert len(json.dumps(plan)) <= _MAX_PLAN_BYTES, "the plan must be small: it goes into the claim's status"

    def test_the_steps_can_be_repeated(self, bench: LinkBench, link: Attachment, state: _State) -> None:
        link = bench.attach(link)
        attached = state(link)
        with in_pod(link):
            assert link.interface in host_links(), "the plugin has moved, renamed or deleted the link"
        bench.repair(link)
        assert state(link) == attached

    @pytest.mark.parametrize("last", ["plan_link", "before_attach", "attach_device", "after_attach"])
    def test_a_detach_restores_link_host_and_pod(
        self, bench: LinkBench, link: Attachment, state: _State, last: str
    ) -> None:
        # `last` is the last hook of the attach that runs before the detach.
        before = state(link)
        link = bench.attach(link) if last == "after_attach" else bench.plan(link)
        if last in ("before_attach", "attach_device"):
            bench.step("before_attach", link)
        if last == "attach_device":
            move_in(link)  # the result is dropped, as if the agent had crashed before storing it
        for _ in range(2):  # A detach must be repeatable.
            bench.detach(link)
            assert state(link) == before

    def test_a_new_plugin_object_verifies_and_undoes(self, restart: _Restart, link: Attachment, state: _State) -> None:
        before = state(link)
        link = restart().attach(link)
        assert restart().verify(link) == [""]
        restart().detach(link)
        assert state(link) == before

    def test_a_detach_works_after_the_namespace_has_ended(
        self, bench: LinkBench, link: Attachment, pod: Pod, state: _State
    ) -> None:
        before = state()
        link = bench.attach(link)
        move_back(link)  # as the kernel does with hardware
        pod.end()
        bench.verify(link)
        bench.detach(link)
        assert state() == before

    def test_a_detach_works_after_the_link_was_destroyed(
        self, bench: LinkBench, link: Attachment, state: _State
    ) -> None:
        before = state(link)
        link = bench.attach(link)
        _destroy(link)
        bench.verify(link)
        bench.detach(link)
        self.create_link(1)  # The state before the attach included the link on the host.
        assert state(link) == before

    def test_a_detach_works_after_the_pod_has_renamed_the_link(
        self, bench: LinkBench, link: Attachment, state: _State
    ) -> None:
        before = state()
        link = bench.attach(link)
        with open_link(link) as (netlink, link_info):
            assert link_info
            netlink.set_link(link_info.index, up=False)
            netlink.set_link(link_info.index, ifname="renamed", up=True)
        bench.verify(link)
        bench.detach(link)
        assert state() == before

    def test_a_detach_leaves_what_another_link_needs(
        self, bench: LinkBench, link: Attachment, other: Attachment, state: _State
    ) -> None:
        other = bench.attach(other)
        before = state(link, other)
        bench.detach(bench.attach(link))
        assert state(link, other) == before
        assert bench.verify(other) == [""]

    def test_a_plugin_that_is_installed_later_acts_on_a_link_in_its_pod(
        self, bench: LinkBench, link: Attachment, state: _State
    ) -> None:
        before = state(link)
        link = bench.plan(move_in(link))
        bench.repair(link)
        assert bench.verify(link) == [""]
        bench.detach(link)
        assert state(link) == before

    def test_a_plugin_for_all_links_needs_no_parameters(
        self, bench: LinkBench, link: Attachment, state: _State
    ) -> None:
        if not self.descriptor.all_links:
            pytest.skip("the plugin acts only on links that name it")
        before = state(link)
        link = bench.attach(replace(link, parameters=None))
        assert bench.verify(link) == [""]
        bench.detach(link)
        assert state(link) == before

    def test_describes_rules_out_no_device_that_the_plugin_describes(self, bench: LinkBench, link: Attachment) -> None:
        describes = self.descriptor.describes
        if describes is None or not bench.has("describe_claim"):
            pytest.skip("the plugin does not have both describes and describe_claim")
        record = bench.attach(link).record
        if not describes(record):
            request = DescribeClaim(devices=(ClaimDevice(record=record, manager=link.manager),))
            assert bench.call("describe_claim", request) in ([DeviceDescription()], (DeviceDescription(),)), (
                "describes must return True for a device to which describe_claim adds something"
            )

    def test_a_change_is_found_and_repaired(
        self, bench: LinkBench, link: Attachment, other: Attachment, state: _State
    ) -> None:
        if not bench.has("verify_links"):
            pytest.skip("the plugin has no verify_links")
        link, other = bench.attach(link), bench.attach(other)
        attached = state(link, other)
        assert bench.verify(other, link) == ["", ""]

        self.simulate_drift(link)
        changed = state(link, other)
        assert bench.verify(other, link)[1], "verify_links must report the change"
        assert state(link, other) == changed, "verify_links must change nothing"

        bench.repair(link)
        assert bench.verify(other, link) == ["", ""]
        assert state(link, other) == attached

    def test_a_sweep_removes_leftovers_and_keeps_the_rest(
        self, restart: _Restart, link: Attachment, other: Attachment, state: _State
    ) -> None:
        bench = restart()
        other = bench.attach(other)
        before = state(other)
        bench.sweep(other)
        assert state(other) == before, "sweep_links must keep what a given link needs"

        _destroy(bench.attach(link))
        self.create_link(1)
        restarted = restart()
        restarted.sweep(other)
        assert state(other) == before, "sweep_links must remove what a link has left on the host"
        assert restarted.verify(other) == [""]

    def test_a_crash_in_a_step_is_undone(self, restart: _Restart, link: Attachment, state: _State) -> None:
        before = state(link)
        # Crash after 0, 1, 2 and more changes, until the steps finish before the crash.
        for changes in itertools.count():
            bench = restart()
            stored = [bench.plan(link)]
            crashed = crash_after(changes, _run_steps, bench, stored)
            restart().detach(stored[-1])
            assert state(link) == before, f"crashed after {changes} changes"
            if not crashed:
                return

    def test_a_crash_in_a_detach_is_finished(self, restart: _Restart, link: Attachment, state: _State) -> None:
        before = state(link)
        for changes in itertools.count():
            bench = restart()
            attached = bench.attach(link)
            crashed = crash_after(changes, bench.detach, attached)
            restart().detach(attached)
            assert state(link) == before, f"crashed after {changes} changes"
            if not crashed:
                return


type _State = Callable[..., object]
type _Restart = Callable[[], LinkBench]


def _run_steps(bench: LinkBench, stored: list[Attachment]) -> None:
    """Attach the list's last link, and append what the ledger would store, so that the caller has it after a crash."""
    bench.step("before_attach", stored[-1])
    stored.append(move_in(stored[-1]))
    bench.step("after_attach", stored[-1])


def _destroy(link: Attachment) -> None:
    with open_link(link) as (netlink, link_info):
        assert link_info
        netlink.delete_link(link_info.index)


def _namespace_state() -> dict[str, object]:
    """Return the links, routes and queueing disciplines of the calling thread's namespace.

    Left out are the indexes, which change when a link returns, and what the kernel adds by itself.
    """
    with Netlink() as netlink:
        names = {link.index: link.name for link in netlink.links()}
        routes = [route for route in netlink.table(_ALL_TABLES) if route["proto"] != _PROTO_KERNEL]
        qdiscs = [wire.TRAFFIC_CONTROL(reply) for reply in netlink.dump(wire.TRAFFIC_CONTROL, _RTM_GETQDISC, {})]
    for qdisc in qdiscs:
        qdisc.decode()

    keys = ("family", "type", "dst", "dst_len", "gateway", "table", "priority")
    return {
        **without_index(host_links()),
        "all routes": sorted(repr([route.get(key) for key in keys]) for route in routes),
        # A link's default queueing discipline, which the kernel adds by itself, has the handle 0.
        "queueing disciplines": sorted(
            (names[qdisc["index"]], qdisc.get("kind")) for qdisc in qdiscs if qdisc["handle"]
        ),
    }
