"""Runs the rows, and prints a line for each.

``growth`` divides the cost of the largest input by that of the large one, so up to 10 is in step with the input.
``parse`` divides its CPU time by that of a Python process that only parses the input.
"""

import argparse
import filecmp
import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import yaml

from tests.bench.growth import fixed, inputs
from tests.bench.growth.programs import Cost, Sandbox, measure, sandbox
from tests.bench.growth.rows import ROWS, Row

_STEEP = 13
"""A growth above this is reported. It leaves room for noise and for sorting."""
_PARSERS = {
    "json": "import gc, json, sys; gc.disable(); json.load(open(sys.argv[1]))",
    "yaml": "import gc, sys, yaml; gc.disable(); list(yaml.load_all(open(sys.argv[1]), yaml.CSafeLoader))",
}
_LINE = "{:<58} {:>15} {:>19} {:>6} {:>6} {:>6} {:>6}  {}"


def main() -> int:
    parser = argparse.ArgumentParser(prog="tox run -e bench-growth --", description=__doc__)
    parser.add_argument("pattern", nargs="?", default="", help="run only the rows whose names match")
    parser.add_argument(
        "--dragoman", type=Path, default=Path(sys.executable).with_name("dragoman"), help="the program to measure"
    )
    parser.add_argument("--against", type=Path, help="another installation's dragoman, to compare on the largest input")
    parser.add_argument("--keep", type=Path, help="a folder that keeps the inputs for later runs, and the outputs")
    options = parser.parse_args()

    with tempfile.TemporaryDirectory() as temporary:
        folder = options.keep or Path(temporary)
        folder.mkdir(parents=True, exist_ok=True)
        seed = _seed(inputs.seed_of, options.against or options.dragoman, folder / "seed.json")
        seed |= _seed(fixed.seed_of, options.dragoman, folder / "fixed-seed.json")  # An older release has no standbys.
        _print(_LINE.format("program; what grows", "sizes", "CPU seconds", "growth", "MB", "growth", "parse", ""))
        failures = 0
        for row in (row for row in ROWS if re.search(options.pattern, row.name)):
            try:
                _run(row, seed, folder, options.dragoman, options.against)
            except (RuntimeError, subprocess.CalledProcessError) as error:
                failures += 1
                _print(f"{row.name}: failed: {error}")
    return 1 if failures else 0


def _seed(read: Callable[[Sandbox], inputs.Seed], dragoman: Path, file: Path) -> dict[str, list[dict]]:
    if not file.exists():
        with sandbox(dragoman, file.with_suffix(".log")) as node:
            file.write_text(json.dumps(read(node)))
    return json.loads(file.read_text())


def _run(row: Row, seed: inputs.Seed, folder: Path, dragoman: Path, against: Path | None) -> None:
    sizes = [*row.sizes, 10 * row.sizes[1]]
    stem = re.sub(r"\W+", "-", row.name)
    first = next(index for index, other in enumerate(ROWS) if other.objects is row.objects)  # Rows share inputs.
    input_stem = re.sub(r"\W+", "-", ROWS[first].name)
    files = [folder / f"{input_stem}-{size}.{row.suffix}" for size in sizes]
    for size, file in zip(sizes, files, strict=True):
        if not file.exists():
            _write(file, list(row.objects(seed, size)))

    runs = [row.program(dragoman, file, folder / f"{stem}.out") for file in files]
    parsing = measure([sys.executable, "-c", _PARSERS[row.suffix], files[-1]], folder / "parser.out")
    others: Mapping[str, Cost] = {}
    if against:
        try:
            others = row.program(against, files[-1], folder / f"{stem}.other.out")
        except RuntimeError as error:
            _print(f"{row.name}: the other installation failed: {error}")
    for part in runs[0]:
        name = f"{row.name}: {part}" if part else row.name
        _print(_line(name, sizes, [run[part] for run in runs], parsing, others.get(part)))


def _write(file: Path, objects: list[dict]) -> None:
    if file.suffix == ".yaml":
        file.write_text(yaml.dump_all(objects, Dumper=yaml.CSafeDumper))
    else:
        file.write_text(
            json.dumps({"apiVersion": "v1", "kind": "List", "items": objects} if objects[1:] else objects[0])
        )


def _line(name: str, sizes: Sequence[int], costs: Sequence[Cost], parsing: Cost, other: Cost | None) -> str:
    _, large, largest = costs
    growth = largest.seconds / large.seconds, largest.megabytes / large.megabytes
    remarks = ["GROWS FASTER THAN ITS INPUT"] if max(growth) > _STEEP else []
    if other:
        remarks.append(
            f"other: {other.seconds:.2f} s ({other.seconds / largest.seconds:.1f}x), {other.megabytes:.0f} MB"
        )
        if other.output and largest.output:
            remarks.append(
                "same output" if filecmp.cmp(other.output, largest.output, shallow=False) else "other output"
            )
    return _LINE.format(
        name,
        " ".join(map(str, sizes)),
        " ".join(f"{cost.seconds:.2f}" for cost in costs),
        f"{growth[0]:.1f}",
        f"{largest.megabytes:.0f}",
        f"{growth[1]:.1f}",
        f"{largest.seconds / parsing.seconds:.1f}",
        "; ".join(remarks),
    )


def _print(line: str) -> None:
    sys.stdout.write(f"{line.rstrip()}\n")
    sys.stdout.flush()


if __name__ == "__main__":
    sys.exit(main())
