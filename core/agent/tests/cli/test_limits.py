"""Every command that reads files refuses input past a limit, and names it."""

import json
import subprocess
import sys

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main

pytestmark = pytest.mark.variation

COMMANDS = ["config check", "explain -f", "pools -f", "addresses -f"]
DEEP = '{"a":' * 900 + "1" + "}" * 900
LIST_BOMB = "\n".join(["a0: &a0 x", *(f"a{n + 1}: &a{n + 1} [{f'*a{n}, ' * 10}]" for n in range(6))])


def run(command, folder, text):
    (folder / "input.json").write_text(text)
    result = CliRunner().invoke(main, [*command.split(), str(folder / "input.json")])
    return result.exit_code, result.output


@pytest.mark.parametrize("kind", ["NodeConfig", "ClusterConfig", "AddressPool"])
def test_an_object_that_is_nested_900_deep(tmp_path, kind):
    body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": "a"}, "spec": "DEEP"}
    code, output = run("config check", tmp_path, json.dumps([body]).replace('"DEEP"', DEEP))
    assert code == 1
    assert "input.json:1:" in output
    assert f": {kind} a: spec.a.a: is nested too deeply" in output


@pytest.mark.parametrize("command", COMMANDS)
def test_a_few_lines_whose_aliases_expand_to_a_million_values(tmp_path, command):
    code, output = run(command, tmp_path, LIST_BOMB)
    assert (code, "input.json" in output, "aliases expand" in output) == (1, True, True)


LIMITED = """
import resource, sys
from pathlib import Path
from dragoman_kit.commands import manifests
used = int(Path("/proc/self/statm").read_text().split()[0]) * resource.getpagesize()
resource.setrlimit(resource.RLIMIT_AS, (used + (48 << 20),) * 2)
try:
    list(manifests.read([Path(sys.argv[1])], {"Pod"}))
except manifests.Unreadable as error:
    print(error)
"""


@pytest.mark.parametrize("name", ["", "big.json"], ids=["in a folder", "named"])
def test_a_file_that_does_not_fit_into_memory(tmp_path, name):
    (tmp_path / "big.json").write_text('{"kind": "Pod", "spec": [' + "[]," * 2_000_000 + "[]]}")
    done = subprocess.run([sys.executable, "-c", LIMITED, tmp_path / name], capture_output=True, text=True, check=True)
    assert "big.json does not fit into memory" in done.stdout
