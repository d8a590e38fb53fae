"""Runs mutmut over each area, shows the mutants that survive, and fails if there are more than the area allows."""

import argparse
import ast
import difflib
import functools
import json
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path

from tests.mutation.areas import AREAS, Area
from tests.mutation.rewrite import expose, readable

WORKSPACE = Path(__file__).resolve().parents[2]
NOTICED = {"killed", "timeout", "segfault"}
# Other wording of a message is no fault, and a removed argument or value nearly always crashes.
SKIPPED_MUTATIONS = ["string.wrap", "string.lower", "string.upper", "argument", "lambda", "assignment"]


def stage(area: Area, folder: Path) -> None:
    """Lay the area out as the single project with one ``src`` folder that mutmut expects."""
    shutil.rmtree(folder, ignore_errors=True)
    ignore = shutil.ignore_patterns("__pycache__", "src")
    copied = ["core", "plugins", "deploy", "docs", "tests"]
    for name in copied:
        shutil.copytree(WORKSPACE / name, folder / name, ignore=ignore)
    for package in {pattern.partition("/")[0] for pattern in area.sources}:
        (found,) = WORKSPACE.glob(f"*/*/src/{package}")
        shutil.copytree(found, folder / "src" / package, ignore=ignore)
    for pattern in area.sources:
        if not (paths := sorted((folder / "src").glob(pattern))):
            sys.exit(f"{pattern} matches no file; correct tests/mutation/areas.py")
        for path in paths:
            path.write_text(expose(path.read_text("utf-8")), "utf-8")
    settings = {
        "source_paths": ["src"],
        "only_mutate": [f"src/{pattern}" for pattern in area.sources],
        "also_copy": copied,
        "pytest_add_cli_args_test_selection": area.tests,
        "pytest_add_cli_args": [
            # This plugin collects garbage five times after each mutant, which takes longer than most tests.
            "-pno:unraisableexception",
            # mutmut runs pytest several times in one process, so plugins are already imported.
            "-Wignore::pytest.PytestAssertRewriteWarning",
        ],
        "disable_mutation_types": SKIPPED_MUTATIONS,
        "use_git_change_detection": False,
    }
    lines = [(WORKSPACE / "pyproject.toml").read_text("utf-8"), "[tool.mutmut]"]
    lines += [f"{key} = {json.dumps(value)}" for key, value in settings.items()]
    (folder / "pyproject.toml").write_text("\n".join(lines) + "\n", "utf-8")


def mutmut(folder: Path, *arguments: str) -> str:
    """Run mutmut and return its output. Exits if it fails."""
    # mutmut signals each mutant's PID at its timeout, also if the mutant has ended and another process has the PID.
    own_pids = ["unshare", "--pid", "--kill-child", "--mount-proc"]
    command = [*own_pids, sys.executable, "-m", "mutmut", *arguments]
    done = subprocess.run(command, cwd=folder, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if done.returncode:
        sys.exit(f"mutmut {' '.join(arguments)} failed in {folder}:\n{done.stdout[-5000:]}")
    return done.stdout


@functools.cache
def _functions(path: Path) -> dict[str, list[str]]:
    nodes = ast.walk(ast.parse(path.read_text("utf-8")))
    functions = (node for node in nodes if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef))
    return {each.name: ast.unparse(each).splitlines()[1:] for each in functions}


def change(folder: Path, mutant: str) -> str:
    """Return the lines that a mutant changes. ``mutmut show`` takes a second for each."""
    module, _, name = mutant.rpartition(".")
    functions = _functions(folder / "mutants" / "src" / f"{module.replace('.', '/')}.py")
    lines = difflib.ndiff(functions[name.rpartition("_")[0] + "_orig"], functions[name])
    return "\n".join(f"  {line[0]} {readable(line[1:].strip())}" for line in lines if line[0] in "+-")


def check(name: str, jobs: int) -> bool:
    """Mutate one area, and return whether its tests are good enough."""
    area, folder = AREAS[name], WORKSPACE / "build" / "mutation" / name
    stage(area, folder)
    mutmut(folder, "run", "--max-children", str(jobs))
    results = dict(line.strip().split(": ") for line in mutmut(folder, "results", "--all", "true").splitlines())
    survivors = [mutant for mutant, status in results.items() if status not in NOTICED]
    for mutant in survivors:
        sys.stdout.write(f"{mutant}: {results[mutant]}\n{change(folder, mutant)}\n")
    counts = ", ".join(f"{count} {status}" for status, count in Counter(results.values()).most_common())
    sys.stdout.write(f"{name}: {len(results)} mutants: {counts}; {area.survivors} may survive\n")
    sys.stdout.flush()
    return bool(results) and len(survivors) <= area.survivors


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument("areas", nargs="*", metavar="AREA", help=f"any of {', '.join(AREAS)}; default: all")
    parser.add_argument("--jobs", type=int, default=2, help="mutants tested at a time")
    given = parser.parse_args()
    if unknown := set(given.areas) - set(AREAS):
        parser.error(f"no such area: {', '.join(sorted(unknown))}")
    passed = [check(name, given.jobs) for name in given.areas or AREAS]
    sys.exit(not all(passed))
