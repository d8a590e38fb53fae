"""The figures of all runs, saved as they come, and the targets that they are compared with."""

import json
import math
import statistics
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from tests.bench.figures import Figure, write_table

type Figures = dict[str, float]
"""Values by their unit."""
type Record = Callable[[str, Figures], None]
"""Takes the name of a step, and its figures."""

CPU, PEAK, RECEIVED = "s of CPU", "MB at the peak", "kB received"
MEDIAN, MEAN = "ms of CPU (median)", "ms of CPU (mean)"
LOAD = "load average"
OTHER_RELEASE = "networks-300-other"
"""The run of another checkout."""
WITH_GROUPS = "networks-300-groups"
"""The run whose Networks have groups of nodes."""
HALF_EMPTY = "networks-300-half-empty"
"""The run in which half the nodes have no pod of a Network."""
_NETWORK_RUNS = ("networks-3", "networks-300", "networks-3000", WITH_GROUPS, HALF_EMPTY, OTHER_RELEASE)
_PLAIN, _CLAIM, _LIMIT = "plain pod", "pod with a claim", "pod with a limit"


def medians(runs: Sequence[Figures]) -> Figures:
    """Return the median of several runs for each unit."""
    return {unit: statistics.median(figures[unit] for figures in runs) for unit in runs[0]}


@dataclass(frozen=True)
class Target:
    """``of`` and ``against`` are a run and its step. With ``against``, the goal is for their ratio."""

    name: str
    goal: float | None
    unit: str
    of: tuple[str, str]
    against: tuple[str, str] | None = None


def _growth(name: str, step: str, unit: str) -> Target:
    return Target(f"{name}, against a tenth of the size", 1.5, unit, ("vlans", step), ("vlans-tenth", step))


def _of_networks(run: str) -> Iterator[Target]:
    """Yield the ratios of the scheduler's CPU time within one run."""
    for step, base in ((_CLAIM, _PLAIN), (_LIMIT, _PLAIN), (_LIMIT, _CLAIM)):
        yield Target(f"{run}: scheduler CPU for a {step}, against a {base}", None, MEDIAN, (run, step), (run, base))


def _among(count: int, step: str) -> Target:
    name = f"scheduler CPU for a {step} among {count:,} Networks, against 3"
    return Target(name, 1.5, MEDIAN, (f"networks-{count}", step), ("networks-3", step))


def _with_groups(step: str) -> Target:
    name = f"scheduler CPU for a {step} with groups of nodes, against without"
    return Target(name, 1.5, MEDIAN, (WITH_GROUPS, step), ("networks-300", step))


def _half_empty(step: str) -> Target:
    """There is no goal, because only Kubernetes can change this."""
    name = f"scheduler CPU for a {step} if half the nodes have no pod, against none"
    return Target(name, None, MEDIAN, (HALF_EMPTY, step), ("networks-300", step))


def _check_against_status(name: str, unit: str) -> Target:
    run = "networks-300"
    return Target(f"{name} of config check --cluster, against status", 2, unit, (run, "config check"), (run, "status"))


def _against_other(name: str, unit: str, step: str) -> Target:
    """The goal is to cost no more than the last release. It leaves room for the noise between two runs."""
    return Target(f"{name}, against the other release", 1.2, unit, ("networks-300", step), (OTHER_RELEASE, step))


TARGETS = [
    # The median, because one garbage collection costs as much as many pods.
    *(target for run in _NETWORK_RUNS for target in _of_networks(run)),
    *(_among(count, step) for count in (300, 3000) for step in (_CLAIM, _LIMIT)),
    *map(_with_groups, (_CLAIM, _LIMIT)),
    *map(_half_empty, (_CLAIM, _LIMIT)),
    _check_against_status("CPU", CPU),
    _check_against_status("memory", PEAK),
    _against_other(f"scheduler CPU for a {_CLAIM}", MEDIAN, _CLAIM),
    _against_other(f"scheduler CPU for a {_LIMIT}", MEDIAN, _LIMIT),
    _against_other("memory of the scheduler", PEAK, _LIMIT),
    _against_other("memory of the controller", PEAK, "controller start"),
    _against_other("bytes to status --cluster", RECEIVED, "status"),
    Target(
        "scheduler CPU for an annotated pod, against 8 networks",
        2,
        MEDIAN,
        ("vlans", "annotated pod"),
        ("vlans-8", "annotated pod"),
    ),
    Target(
        "scheduler CPU for eight rails with one short node, against none",
        2,
        MEDIAN,
        ("rails", "eight rails, few nodes and a short one, by name"),
        ("rails", "eight rails, few nodes, by name"),
    ),
    Target(
        "scheduler CPU for eight rails with interleaveDevices, against without",
        0.25,
        MEDIAN,
        ("orders", "eight rails, interleaved"),
        ("orders", "eight rails, by name"),
    ),
    _growth("bytes to an idle node while others start pods", "idle agent", RECEIVED),
    _growth("CPU of explain for a running pod", "explain", CPU),
    _growth("memory of explain for a running pod", "explain", PEAK),
    Target("memory of status --cluster", 300, PEAK, ("vlans", "status")),
    Target("memory of the controller", 300, PEAK, ("vlans", "controller while pods start")),
]


class Results:
    """A folder with a JSON file for each run."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        folder.mkdir(parents=True, exist_ok=True)

    def recorder(self, run: str) -> Record:
        """Return the function that prints and saves a run's figures, in place of its earlier ones."""
        steps: dict[str, Figures] = {}

        def record(step: str, figures: Figures) -> None:
            steps[step] = figures
            (self._folder / f"{run}.json").write_text(json.dumps(steps, indent=2))
            values = "; ".join(_text(value, unit) for unit, value in figures.items())
            sys.stdout.write(f"{time.strftime('%T')} {run}: {step}: {values}\n")
            sys.stdout.flush()

        return record

    def print_targets(self) -> None:
        figures, missing = [], []
        for target in TARGETS:
            try:
                figures.append(self._figure(target))
            except FileNotFoundError, KeyError:
                missing.append(f"not measured: {target.name}\n")
        write_table(sys.stdout, figures)
        sys.stdout.writelines(missing)

    def _figure(self, target: Target) -> Figure:
        value = self._read(*target.of)[target.unit]
        if not target.against:
            return Figure(key=target.name, name=target.name, value=value, unit="MB", goal=target.goal)
        base = self._read(*target.against)[target.unit]
        ratio = value / base if math.isfinite(base) else math.nan
        note = f"{_text(value, target.unit)} against {_text(base, target.unit)}"
        return Figure(key=target.name, name=target.name, value=ratio, unit="x", goal=target.goal, note=note)

    def _read(self, run: str, step: str) -> Figures:
        return json.loads((self._folder / f"{run}.json").read_text())[step]


def _text(value: float, unit: str) -> str:
    return "never scheduled" if math.isinf(value) else f"{round(value, 1):,} {unit}"
