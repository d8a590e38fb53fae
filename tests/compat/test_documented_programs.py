"""What the last release's manual shows, and what its ``new-plugin`` generates, works unchanged with today's code."""

import json
import os
import re
import subprocess
import sys

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from tests.compat.commits import LAST
from tests.compat.releases import check_out, create_environment
from tests.e2e.wheels import install_project

pytestmark = pytest.mark.soak

KINDS = ("link", "device-node", "link-plugin", "writer", "controller")
EXAMPLES = ("example", "chardev", "link-group", "netinfo", "claim-index")
NEW_PLUGIN = "from dragoman_testkit._starter import new_plugin; new_plugin()"


@pytest.fixture(scope="module")
def checkout(tmp_path_factory):
    check_out(LAST, folder := tmp_path_factory.mktemp("checkout"))
    return folder


def run(*command, cwd, env):
    done = subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def check_project(project, name, folder):
    """The agent loads the plugin with the project's settings, and its manifests and its own tests pass."""
    env = install_project(project, folder / "site") | {"DRAGOMAN_PATHS__RUN_DIR": str(folder)}

    def python(*arguments):
        return run(sys.executable, "-m", *arguments, cwd=project, env=env)

    plugins = json.loads(python("dragoman", "--config=settings.yaml", "plugins", "--output=json"))
    assert {(each["state"], each["reason"]) for each in plugins if each["name"] == name} == {("loaded", "")}
    python("dragoman", "config", "check", "settings.yaml", "values.yaml", "pod.yaml")
    assert int(re.search(r"(\d+) passed", python("pytest"))[1]) > 3


@pytest.mark.kernel
@pytest.mark.parametrize("kind", KINDS)
def test_a_generated_project_loads_and_passes_its_tests(checkout, kind, tmp_path):
    released = create_environment(LAST, tmp_path / "release")
    env = os.environ | {"PYTHONPATH": str(checkout / "core/testkit/src")}
    run(released, "-c", NEW_PLUGIN, "serial", f"--kind={kind}", cwd=tmp_path, env=env)

    check_project(tmp_path / "dragoman-serial", "serial", tmp_path)


@pytest.mark.kernel
@pytest.mark.parametrize("name", EXAMPLES)
def test_an_example_plugin_loads_and_passes_its_tests(checkout, name, tmp_path):
    check_project(checkout / f"docs/examples/dragoman-{name}", name, tmp_path)


def test_the_example_manifests_pass_the_check(checkout):
    examples = [*checkout.glob("*/examples/*.yaml"), checkout / "docs/examples/tutorial"]
    results = {each.name: CliRunner().invoke(main, ["config", "check", str(each)]) for each in examples}

    assert "production-values.yaml" in results
    assert {name: result.output for name, result in results.items() if result.exit_code} == {}
