"""What counts as serving the node worse than the old agent."""

from dataclasses import replace

import pytest

from dragoman.settings import Settings
from dragoman.upgrade.baseline import Baseline, KnownPlugin, failing_plugins, lost_plugins
from dragoman_kit.reports import ReportedProblem

MANAGER = KnownPlugin(name="sriov", state="loaded", kind="manager", type="sr-iov")
WRITER = KnownPlugin(name="metadata", state="loaded", kind="writer")
COMMANDS = KnownPlugin(name="explain", state="loaded", kind="commands")
IDLE, OFFERING, HOLDING = {}, {"offering": frozenset({"sr-iov"})}, {"holding": {"sr-iov": ["pod a/b"]}}
POOL = KnownPlugin(name="addresses", state="loaded", kind="provider", parameter_type="pool", settings_key="pools")
CNI = replace(POOL, parameter_type="cni", settings_key="cniIpam")
SERVICE = KnownPlugin(name="numa", state="loaded", kind="service", settings_key="numa")


def unimported(plugin, state):
    return [KnownPlugin(name=plugin.name, state=state)]


@pytest.mark.parametrize(
    ("before", "use", "after", "lost"),
    [
        (MANAGER, HOLDING, [MANAGER], False),
        (MANAGER, HOLDING, [replace(MANAGER, state="disabled")], False),
        (MANAGER, HOLDING, [replace(MANAGER, name="renamed")], False),
        (MANAGER, HOLDING, [replace(MANAGER, type="other")], True),
        (MANAGER, IDLE, [], False),
        (MANAGER, OFFERING, [], True),
        (MANAGER, OFFERING, unimported(MANAGER, "not-available"), True),
        (replace(MANAGER, state="disabled"), HOLDING, [], True),
        (MANAGER, OFFERING, unimported(MANAGER, "blocked"), False),
        (MANAGER, HOLDING, unimported(MANAGER, "blocked"), True),
        (MANAGER, IDLE, unimported(MANAGER, "incompatible"), True),
        (MANAGER, IDLE, [replace(MANAGER, state="invalid-settings")], True),
        (replace(MANAGER, state="failed"), HOLDING, unimported(MANAGER, "failed"), False),
        (WRITER, IDLE, [], True),
        (WRITER, IDLE, unimported(WRITER, "blocked"), False),
        (COMMANDS, IDLE, [], False),
    ],
)
def test_a_plugin_is_lost_if_the_node_needs_it_or_it_broke(before, use, after, lost):
    assert bool(list(lost_plugins(Baseline(plugins=[before], **use), after, Settings()))) is lost


def failed(plugin):
    return replace(plugin, state="failed")


def disabled(plugin):
    return replace(plugin, state="disabled")


SHARING_A_KEY = replace(CNI, settings_key=POOL.settings_key)
OTHER_SERVICE = replace(SERVICE, settings_key="numaCheck")
PARTS = {
    "one fails": ([POOL, CNI], [failed(POOL), CNI], True),
    "one is dropped": ([POOL, CNI], [CNI], True),
    "one has a bad descriptor": ([POOL, CNI], [*unimported(POOL, "failed"), CNI], True),
    "one with a shared key fails": ([POOL, SHARING_A_KEY], [failed(POOL), SHARING_A_KEY], True),
    "one with a shared key is dropped": ([POOL, SHARING_A_KEY], [SHARING_A_KEY], True),
    "another kind has its key": ([POOL], [failed(POOL), replace(POOL, kind="commands", parameter_type="")], True),
    "a disabled one fails": ([POOL, disabled(CNI)], [POOL, failed(CNI)], False),
    "a disabled one is dropped": ([POOL, disabled(CNI)], [POOL], False),
    "one is disabled now": ([POOL, CNI], [POOL, disabled(CNI)], False),
    "one had failed before": ([POOL, failed(CNI)], [POOL, failed(CNI)], False),
    "one moves to another package": ([POOL, CNI], [POOL, replace(CNI, name="cni", distribution="acme")], False),
    "a duplicate comes": ([POOL], [replace(POOL, name="a", state="duplicate"), POOL], False),
    "the key changes": ([POOL, CNI], [replace(POOL, settings_key="ranges"), CNI], False),
    "the type changes": ([POOL, CNI], [replace(POOL, parameter_type="range"), CNI], False),
    "a writer's key changes": ([WRITER], [replace(WRITER, settings_key="files")], False),
    "all are blocked": ([POOL, CNI], unimported(POOL, "blocked"), False),
    "a service fails": ([SERVICE, OTHER_SERVICE], [failed(SERVICE), OTHER_SERVICE], True),
    "a service's import fails": ([SERVICE], unimported(SERVICE, "failed"), True),
    "a disabled service's import fails": ([disabled(SERVICE)], unimported(SERVICE, "failed"), False),
    "the image leaves a service out": ([SERVICE], [], False),
}


@pytest.mark.parametrize(("before", "after", "lost"), PARTS.values(), ids=PARTS)
def test_each_part_of_an_entry_point_needs_its_own_successor(before, after, lost):
    assert bool(list(lost_plugins(Baseline(plugins=before), after, Settings()))) is lost


@pytest.mark.parametrize(
    ("item", "pod_uid", "advice"),
    [
        ("dragoman-sriov", "0" * 8, "plugins.sriov.enabled"),
        ("dragoman-sriov", "", "remove dragoman-sriov from blockedPlugins"),
        ("sriov", "0" * 8, "remove sriov from blockedPlugins"),
    ],
)
def test_a_blocked_plugin_in_use_is_one_problem_with_its_pods_and_the_setting(item, pod_uid, advice):
    managers = [replace(MANAGER, type=type_, distribution="dragoman-sriov") for type_ in ("vf", "sf")]
    old = Baseline(plugins=managers, holding={"vf": ["pod a/one"], "sf": ["pod a/one", "pod b/two"]})
    blocked = KnownPlugin(name="sriov", distribution="dragoman-sriov", state="blocked")

    (problem,) = lost_plugins(old, [blocked], Settings(blocked_plugins=("other", item), pod_uid=pod_uid))

    assert problem.message.endswith(" pod a/one, pod b/two")
    assert advice in problem.advice


@pytest.mark.parametrize(("state", "failing"), [("loaded", True), ("degraded", False)])
def test_a_degraded_part_is_compared_with_itself(state, failing):
    old = Baseline(plugins=[POOL, replace(CNI, state=state)])
    assert bool(list(failing_plugins(old, [POOL, replace(CNI, state="degraded")]))) is failing


@pytest.mark.parametrize(
    ("state", "use", "failing"), [("loaded", OFFERING, True), ("loaded", IDLE, False), ("degraded", OFFERING, False)]
)
def test_a_degraded_manager_counts_if_it_served_devices_before(state, use, failing):
    old = Baseline(plugins=[replace(MANAGER, state=state)], **use)
    assert bool(list(failing_plugins(old, [replace(MANAGER, state="degraded")]))) is failing


@pytest.mark.parametrize(
    ("reason", "old", "moved", "shared"),
    [
        ("RuntimeDisconnected", Baseline(), [], False),
        ("RuntimeDisconnected", Baseline(reasons=frozenset({"RuntimeDisconnected"})), ["cdiDir"], True),
        ("RuntimeDisconnected", Baseline(reasons=frozenset({"RuntimeDisconnected"})), ["nriSocket"], False),
        ("CdiDisabled", Baseline(), ["runtimeSocket"], True),
        ("CdiUnverified", Baseline(paths={}), [], True),
        ("CdiUnverified", Baseline(paths={}), ["runtimeSocket"], False),
        ("CdiDirNotRead", Baseline(paths={}), [], True),
        ("CdiDirNotRead", Baseline(paths={}), ["cdiDir"], False),
        ("CdiDirNotRead", Baseline(paths=None), [], False),
    ],
)
def test_a_problem_is_shared_only_while_the_path_behind_it_is_the_same(reason, old, moved, shared):
    assert old.shares(ReportedProblem(reason=reason, message=""), frozenset(moved)) is shared
