"""The table of plugin faults: each kind of plugin, point, fault and moment, with the expected result."""

import enum
import random
from dataclasses import dataclass, replace

from tests.e2e.plugin_faults.plugin import ANSWERS

NODE_KINDS = ("DeviceManager", "LinkPlugin", "AddressProvider", "Writer", "NodeService")
KINDS = (*NODE_KINDS, "Controller", "Commands")
WATCHES = ("watch_devices", "watch_health", "run_controller")
REFUSING_SETTINGS = ("settings", "constructor", "apply_settings")
"""The points at which a failure makes a running agent refuse new settings."""
_ERRORS = ("hang", "raise", "exit", "huge-error", "latin1-error")
_BATCH = 20


class Pods(enum.Enum):
    """What a fault does to the pods that need the plugin."""

    WORK = enum.auto()
    CANNOT_START = enum.auto()
    CANNOT_END = enum.auto()
    MAY_WAIT = enum.auto()
    """Their hooks share a thread with the one that hangs."""


@dataclass(frozen=True, kw_only=True)
class Expected:
    """In every row, ``status`` answers, other pods start and end, and all recovers once the plugin behaves."""

    pods: Pods = Pods.WORK
    is_named: bool = True
    """Whether a problem or warning names the plugin."""
    has_result: bool = False
    """Whether a wrong return value is a fault. Otherwise it is ignored."""
    moments: tuple[str, ...] = ("start", "later")
    needs_reload: bool = False
    """Whether only a change of the plugin's settings makes a running agent reach the point."""
    needs_restart: bool = False


_START, _END = Expected(pods=Pods.CANNOT_START), Expected(pods=Pods.CANNOT_END)
_START_ANSWER, _END_ANSWER = replace(_START, has_result=True), replace(_END, has_result=True)
_ANSWER = Expected(has_result=True)

LIFE_CYCLE = {
    "import": replace(_START_ANSWER, needs_reload=True),
    "settings": replace(_START, needs_reload=True),
    "constructor": replace(_START_ANSWER, needs_reload=True),
    "start": replace(_START, needs_reload=True),
    "stop": Expected(moments=("later",), needs_reload=True),
    "apply_settings": Expected(moments=("later",), needs_reload=True),
}
POINTS = {
    "DeviceManager": {
        **LIFE_CYCLE,
        "discover_devices": replace(_ANSWER, needs_reload=True),
        "watch_devices": _ANSWER,
        "watch_health": _ANSWER,
        "check_config": _START_ANSWER,
        "plan_device": _START_ANSWER,
        "setup_device": _START_ANSWER,
        "attach_device": _START_ANSWER,
        "detach_device": _END_ANSWER,
        "free_device": _END,
        "recover_devices": replace(_ANSWER, needs_reload=True),
        "verify_devices": _ANSWER,
        "device_metadata": _START_ANSWER,
        "container_edits": _START_ANSWER,
        "amend_devices": _ANSWER,
    },
    "LinkPlugin": {
        **LIFE_CYCLE,
        "check_link": _START_ANSWER,
        "admit_device": _START,
        "plan_link": _START_ANSWER,
        "before_attach": _START,
        "after_attach": _START,
        "describe_claim": _START_ANSWER,
        "before_detach": _END,
        "after_detach": _END,
        "verify_links": _ANSWER,
        "sweep_links": Expected(needs_reload=True),
        "check_takeover": Expected(moments=("takeover",)),
    },
    "AddressProvider": {
        **LIFE_CYCLE,
        "recover_addresses": replace(_START, needs_reload=True),
        "assign_addresses": _START_ANSWER,
        "release_addresses": _END,
        "check_addresses": _START,
        "attach_addresses": _START_ANSWER,
        "detach_addresses": Expected(),
        "check_standby": _ANSWER,
        "choose_role": _ANSWER,
    },
    "Writer": {
        **LIFE_CYCLE,
        "write_metadata": _START_ANSWER,
        "remove_metadata": _END,
        "prune_metadata": Expected(moments=("start",)),
        "report_pod": _START,
    },
    "NodeService": {
        **{point: replace(expected, pods=Pods.WORK) for point, expected in LIFE_CYCLE.items()},
        "observe_pod": _ANSWER,
        "container_variables": _ANSWER,
    },
    # A controller reads its settings only at its start, and the command line has no later.
    "Controller": {
        "import": replace(_ANSWER, moments=("start",)),
        "settings": Expected(moments=("start",)),
        "constructor": replace(_ANSWER, moments=("start",)),
        "start": Expected(moments=("start",)),
        "stop": Expected(moments=("later",), is_named=False),
        "run_controller": _ANSWER,
    },
    "Commands": {
        "import": replace(_ANSWER, moments=("start",)),
        "settings": Expected(moments=("start",)),
        "constructor": replace(_ANSWER, moments=("start",)),
        **dict.fromkeys(
            ("register_commands", "register_checks", "register_bundle", "register_explainers"),
            Expected(moments=("start",)),
        ),
    },
}
_AFTER_HANG = {
    "prune_metadata": Pods.CANNOT_START,  # It might yet remove a new claim's files.
    **dict.fromkeys(
        (
            "stop",
            "apply_settings",
            "recover_devices",
            "sweep_links",
            "detach_addresses",
            "check_standby",
            "choose_role",
        ),
        Pods.MAY_WAIT,
    ),
}
"""The hooks that affect pods only if they hang."""
NEVER_CALLED = {
    *((kind, "register_commands") for kind in KINDS if kind != "Commands"),
    *(("Commands", hook) for hook in ("start", "stop", "apply_settings")),
    ("Controller", "apply_settings"),
}
"""Hooks that the contract allows a kind of plugin, and that no program calls for it."""


@dataclass(frozen=True)
class Row:
    kind: str
    point: str
    fault: str
    moment: str

    def __str__(self):
        return f"{self.kind}.{self.point}:{self.fault}@{self.moment}"

    @property
    def expected(self):
        expected = POINTS[self.kind][self.point]
        is_harmless = self.fault == "wrong" and not expected.has_result
        has_no_timeout = self.fault == "hang" and self.point in WATCHES
        if is_harmless or has_no_timeout:
            return replace(expected, pods=Pods.WORK, is_named=False)
        # These calls are not repeated, so an error that the plugin expects is only logged, and so is any in ``stop``.
        is_single = self.point in {"detach_addresses", "prune_metadata", "container_variables"}
        is_expected = is_single and self.fault.endswith("-error")
        is_refusal = self.point in {"check_config", "check_link"} and self.fault.endswith("-answer")  # of the claim
        if is_expected or is_refusal or (self.point == "stop" and self.fault != "hang"):
            return replace(expected, is_named=False)
        if self.fault == "hang" and self.point in _AFTER_HANG and self.kind not in {"NodeService", "Controller"}:
            return replace(expected, pods=_AFTER_HANG[self.point])
        if self.point in {"settings", "constructor"} and self.moment == "later":  # The old plugin object goes on.
            return replace(expected, pods=Pods.WORK)
        if self.point == "import":
            # The agent cannot know that a module which it has never imported holds a writer.
            pods = Pods.WORK if self.kind == "Writer" else expected.pods
            return replace(expected, pods=pods, needs_restart=self.fault != "hang")
        return expected

    @property
    def stops_every_claim(self):
        """Whether all pods with claims need the plugin, so that no other pod can be expected to work."""
        # Only some pods need ``report_pod``. But while it hangs, the same plugin cannot write metadata.
        if self.kind != "Writer" or (self.point == "report_pod" and self.fault != "hang"):
            return False
        return self.expected.pods is not Pods.WORK or (self.fault == "hang" and self.point != "import")

    @property
    def scene(self):
        """Rows of the same scene can share one process."""
        # A command waits for one hanging plugin after the other, and a hanging stop uses up a controller's shutdown.
        is_serial = self.kind == "Commands" or (self.kind, self.point) == ("Controller", "stop")
        delays_others = self.fault == "hang" and is_serial
        if self.stops_every_claim or delays_others:
            return str(self)
        if (self.point, self.moment) == ("settings", "later"):  # The whole change is refused, before any other point.
            return f"settings-{self.fault}"
        return f"{'node' if self.kind in NODE_KINDS else self.kind.lower()}-{self.moment}"


def _faults(point):
    answers = ("huge-answer", "latin1-answer") if point in ANSWERS else ()
    return (*_ERRORS, *(() if point == "settings" else ("wrong",)), *answers)


ROWS = [
    Row(kind, point, fault, moment)
    for kind, points in POINTS.items()
    for point, expected in points.items()
    for fault in _faults(point)
    for moment in expected.moments
]


ALWAYS_SAMPLED = (
    # The failure fails no claim, so only the plugin's status can show it.
    Row("AddressProvider", "detach_addresses", "raise", "later"),
    # The plugin's own error does not say where it comes from.
    Row("DeviceManager", "setup_device", "latin1-error", "later"),
    # The plugin's pods must not wait behind a verification.
    Row("DeviceManager", "verify_devices", "hang", "later"),
    Row("LinkPlugin", "verify_links", "hang", "later"),
)
"""The rows that depend on a safeguard which few others need, so that a random sample is unlikely to test it."""


def batches(rows, seed):
    """Shuffle the rows into groups whose faults happen at the same time, each in a plugin of its own."""
    groups = []
    for row in random.Random(seed).sample(rows, len(rows)):
        group = next((group for group in groups if _fits(row, group)), None)
        if group is None:
            groups.append(group := [])
        group.append(row)
    return groups


def _fits(row, group):
    # Every provider checks static addresses and every writer reports a pod, so one failure would hide the next.
    is_hidden = row.point in {"check_addresses", "report_pod"} and any(other.point == row.point for other in group)
    return len(group) < _BATCH and group[0].scene == row.scene and not is_hidden
