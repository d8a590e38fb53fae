"""What counts as serving the node worse than the old agent."""

from dataclasses import replace

import pytest

from dragoman.upgrade.baseline import Baseline, KnownPlugin, failing_plugins, lost_plugins
from dragoman_kit.reports import ReportedProblem

MANAGER = KnownPlugin(name="sriov", state="loaded", kind="manager", type="sr-iov")
WRITER = KnownPlugin(name="metadata", state="loaded", kind="writer")
COMMANDS = KnownPlugin(name="explain", state="loaded", kind="commands")
IDLE, OFFERING, HOLDING = {}, {"offering": frozenset({"sr-iov"})}, {"holding": frozenset({"sr-iov"})}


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
    assert bool(list(lost_plugins(Baseline(plugins=[before], **use), after))) is lost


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
