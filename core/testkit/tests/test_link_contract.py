"""The contract suite for link plugins passes a correct plugin and catches each kind of mistake."""

import contextlib
import inspect
from dataclasses import replace
from typing import TYPE_CHECKING

import pytest

from dragoman_hookspecs import AttachPending, DeviceDescription, LinkPlugin, hookimpl
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, wire
from dragoman_kit.pod import open_link
from dragoman_testkit.contract import LinkPluginContract

if TYPE_CHECKING:
    from no_such_library import Request  # the suite must not evaluate the annotations of hooks

BLACKHOLE = {"family": 2, "type": 6, "dst": "203.0.113.0", "dst_len": 24, "table": 100, "proto": 4}
RTM_NEWQDISC, ROOT = 36, 0xFFFFFFFF


def set_length(link, length):
    with open_link(link) as (netlink, found):
        if found:
            netlink.set_link(found.index, txqlen=length)


def length_of(link):
    with open_link(link) as (_, found):
        return found and found.queue_length


@contextlib.contextmanager
def inside(namespace):
    with netns.opened(namespace) as handle, Netlink.inside(handle) as netlink:
        yield netlink


class Correct:
    """Changes the link's queue, adds a route to the pod, and keeps one on the host while any link has a file."""

    def __init__(self, context, settings):
        self.folder = context.state_dir

    def release(self, unwanted):
        for file in self.folder.iterdir():
            if unwanted(file.name):
                file.unlink()
        if not any(self.folder.iterdir()):
            with Netlink() as host, contextlib.suppress(ProcessLookupError):
                host.delete_route(BLACKHOLE)

    @hookimpl
    def plan_link(self, request: Request):
        return {"length": length_of(request.link)}

    @hookimpl
    def before_attach(self, request):
        (self.folder / request.link.id).touch()
        with Netlink() as host:
            host.add_route(BLACKHOLE, replace=True)

    @hookimpl
    def after_attach(self, request):
        set_length(request.link, 50)
        with inside(request.link.netns) as pod:
            pod.add_route(BLACKHOLE, replace=True)

    @hookimpl
    def before_detach(self, request):
        if request.netns:
            with inside(request.netns) as pod, contextlib.suppress(ProcessLookupError):
                pod.delete_route(BLACKHOLE)

    @hookimpl
    def after_detach(self, request):
        set_length(request.link, request.link.plan["length"])
        self.release(lambda name: name == request.link.id)

    @hookimpl
    def verify_links(self, request):
        return ["" if length_of(each) == 50 else "another length" for each in request.links]

    @hookimpl
    def sweep_links(self, request):
        self.release(lambda name: name not in {each.id for each in request.links})

    @hookimpl
    def describe_claim(self, request):
        return [DeviceDescription() for _ in request.devices]


class WaitsOnce(Correct):
    asked = False

    @hookimpl
    def plan_link(self, request):
        if not self.asked:
            self.asked = True
            raise AttachPending("not yet")
        return super().plan_link(request)


FAULTS = []


def caught_by(test, **arguments):
    return lambda plugin: FAULTS.append(pytest.param(plugin, test, arguments, id=plugin.__name__)) or plugin


@caught_by("the_descriptor_and_the_hooks_are_valid")
class MisspeltHook(Correct):
    @hookimpl
    def verify_link(self, request):
        pass


@caught_by("the_descriptor_and_the_hooks_are_valid")
class UnmarkedHook(Correct):
    def after_detach(self, request):
        pass


@caught_by("check_and_plan_change_nothing")
class PlanActs(Correct):
    @hookimpl
    def plan_link(self, request):
        self.before_attach(request)
        return super().plan_link(request)


@caught_by("check_and_plan_change_nothing")
class LargePlan(Correct):
    @hookimpl
    def plan_link(self, request):
        return super().plan_link(request) | {"rules": list(range(1000))}


@caught_by("the_steps_can_be_repeated")
class AddsAgain(Correct):
    @hookimpl
    def after_attach(self, request):
        with inside(request.link.netns) as pod:
            pod.add_route(BLACKHOLE)


@caught_by("the_steps_can_be_repeated")
class WaitsInAStep(Correct):
    @hookimpl
    def after_attach(self, request):
        raise AttachPending("not yet")


@caught_by("a_detach_restores_link_host_and_pod", last="after_attach")
class LeavesTheLinkChanged(Correct):
    @hookimpl
    def after_detach(self, request):
        self.release(lambda name: name == request.link.id)


@caught_by("a_detach_restores_link_host_and_pod", last="after_attach")
class LeavesTheRouteInThePod(Correct):
    @hookimpl
    def before_detach(self, request):
        pass


@caught_by("a_detach_restores_link_host_and_pod", last="before_attach")
class LeavesAQueueOnTheHost(Correct):
    @hookimpl
    def before_attach(self, request):
        with Netlink() as host:
            entry = {"index": host.link("eth2").index, "parent": ROOT, "handle": 0x10000, "kind": "pfifo"}
            host.request(wire.TRAFFIC_CONTROL, RTM_NEWQDISC, entry, 0x500)


@caught_by("a_detach_restores_link_host_and_pod", last="plan_link")
class UndoNeedsTheStep(Correct):
    @hookimpl
    def after_detach(self, request):
        (self.folder / request.link.id).unlink()
        super().after_detach(request)


@caught_by("a_new_plugin_object_verifies_and_undoes")
class PlansInMemory(Correct):
    length = 50

    @hookimpl
    def plan_link(self, request):
        self.length = length_of(request.link)
        return {}

    @hookimpl
    def after_detach(self, request):
        super().after_detach(replace(request, link=replace(request.link, plan={"length": self.length})))


@caught_by("a_detach_works_after_the_namespace_has_ended")
class NeedsTheNamespace(Correct):
    @hookimpl
    def before_detach(self, request):
        super().before_detach(replace(request, netns=request.link.netns))


@caught_by("a_detach_works_after_the_link_was_destroyed")
class NeedsTheLink(Correct):
    @hookimpl
    def after_detach(self, request):
        if length_of(request.link):
            super().after_detach(request)


@caught_by("a_detach_works_after_the_pod_has_renamed_the_link")
class UndoesByName(Correct):
    @hookimpl
    def before_detach(self, request):
        super().before_detach(request)
        with inside(request.netns) as pod:
            if link := pod.link(request.link.interface):
                pod.set_link(link.index, txqlen=request.link.plan["length"])

    after_detach = LeavesTheLinkChanged.after_detach


@caught_by("a_detach_leaves_what_another_link_needs")
class ReleasesForAll(Correct):
    @hookimpl
    def after_detach(self, request):
        super().after_detach(request)
        self.release(lambda _: True)


@caught_by("a_plugin_that_is_installed_later_acts_on_a_link_in_its_pod")
class PlansOnlyOnTheHost(Correct):
    @hookimpl
    def plan_link(self, request):
        with Netlink() as host:
            link = host.link(request.link.host_name)
        return {"length": link.queue_length if link else 0}


@caught_by("a_plugin_for_all_links_needs_no_parameters")
class NeedsParameters(Correct):
    @hookimpl
    def after_attach(self, request):
        if request.link.parameters:
            super().after_attach(request)


@caught_by("a_change_is_found_and_repaired")
class Blind(Correct):
    @hookimpl
    def verify_links(self, request):
        return [""] * len(request.links)


@caught_by("a_change_is_found_and_repaired")
class RepairsWhileVerifying(Correct):
    @hookimpl
    def verify_links(self, request):
        found = super().verify_links(request)
        for each in request.links:
            set_length(each, 50)
        return found


@caught_by("a_change_is_found_and_repaired")
class ActsOnce(Correct):
    @hookimpl
    def after_attach(self, request):
        if length_of(request.link) == request.link.plan["length"]:
            super().after_attach(request)


@caught_by("a_sweep_removes_leftovers_and_keeps_the_rest")
class SweepsNothing(Correct):
    @hookimpl
    def sweep_links(self, request):
        pass


@caught_by("a_sweep_removes_leftovers_and_keeps_the_rest")
class SweepsEverything(Correct):
    @hookimpl
    def sweep_links(self, request):
        self.release(lambda _: True)


@caught_by("a_crash_in_a_step_is_undone")
class UndoesOnlyAFinishedStep(Correct):
    @hookimpl
    def before_detach(self, request):
        with inside(request.netns) as pod:
            if pod.table(100):
                set_length(request.link, request.link.plan["length"])
        super().before_detach(request)

    after_detach = LeavesTheLinkChanged.after_detach


@caught_by("a_crash_in_a_detach_is_finished")
class ForgetsBeforeItUndoes(Correct):
    @hookimpl
    def after_detach(self, request):
        if (file := self.folder / request.link.id).exists():
            file.unlink()
            super().after_detach(request)


@caught_by("describes_rules_out_no_device_that_the_plugin_describes")
class DescribesMoreThanItDeclares(Correct):
    @hookimpl
    def describe_claim(self, request):
        return [DeviceDescription(attributes={"length": 50}) for _ in request.devices]


class TestCorrect(LinkPluginContract):
    descriptor = LinkPlugin(
        type="queue", settings_key="queue", create=Correct, all_links=True, describes=lambda _: False
    )

    def observe_host(self, state_dir):
        return sorted(file.name for file in state_dir.iterdir())

    def simulate_drift(self, link):
        set_length(link, 7)

    def test_a_plan_that_is_pending_is_repeated(self, restart, link):
        self.descriptor = replace(self.descriptor, create=WaitsOnce)
        assert restart().plan(link).plan == {"length": length_of(link)}

    @pytest.mark.parametrize(("faulty", "test", "arguments"), FAULTS)
    def test_a_faulty_plugin_fails(self, request, faulty, test, arguments):
        self.descriptor = replace(self.descriptor, create=faulty)
        case = getattr(self, f"test_{test}")
        fixtures = {
            name: request.getfixturevalue(name) for name in inspect.signature(case).parameters.keys() - arguments
        }
        with pytest.raises((AssertionError, FileExistsError, FileNotFoundError)):
            case(**fixtures, **arguments)


def test_each_case_of_the_suite_catches_a_fault():
    cases = {name.removeprefix("test_") for name in vars(LinkPluginContract) if name.startswith("test_")}
    assert {fault.values[1] for fault in FAULTS} == cases
