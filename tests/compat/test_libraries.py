"""Code and configuration that use released names still work."""

import json
import os
import shutil
import subprocess
import sys
from importlib.metadata import version
from pathlib import Path

import pytest
from packaging.specifiers import SpecifierSet

from tests.compat.names import listing
from tests.compat.signatures import parameters, require_all_distributions, resolve
from tests.compat.stored import RELEASES

RELEASED = Path(__file__).parent / "released"


def accepts(new, old):
    """Return whether every call that fits the old parameters fits the new ones."""
    was, now = ([each.rstrip("=") for each in side if not each.startswith("*")] for side in (old, new))
    names = [{each.strip("*=") for each in side} for side in (old, new)]
    required = [{each.strip("*") for each in side if not each.endswith("=")} for side in (old, new)]
    return now[: len(was)] == was and names[0] <= names[1] and required[1] <= required[0]


@pytest.mark.parametrize("new", ["a b=", "b= a *c", "a b *c", "a *b= *c", "a b= *c *d"])
def test_the_comparison_notices_a_removed_moved_or_newly_required_parameter(new):
    assert not accepts(new.split(), ["a", "b=", "*c"])


def test_a_recording_that_lacks_a_distribution_is_refused():
    recorded = (RELEASED / "0a05fd91/api.txt").read_text().splitlines()

    with pytest.raises(LookupError, match="dragoman_kit"):
        require_all_distributions(line for line in recorded if not line.startswith("dragoman_kit"))


@pytest.mark.parametrize("file", ["api.txt", *(f"{release}/api.txt" for release in RELEASES)])
def test_every_released_name_exists_and_takes_the_released_arguments(file):
    broken = []
    for path, *old in map(str.split, (RELEASED / file).read_text().splitlines()):
        try:
            new = parameters(resolve(path))
        except (AttributeError, ImportError):
            broken.append(f"{path} is gone")
            continue
        # Plugins implement hook specifications instead of calling them, and may leave out the request.
        if not accepts(new, old) and not (path.startswith("dragoman_hookspecs.hooks:") and new == ["request"]):
            broken.append(f"{path} took {old} and takes {new}")
    assert not broken, "\n".join(broken)


@pytest.mark.parametrize(
    "released",
    [
        "batch.patience:SECONDS",
        "batch.patience:until seconds",
        "cel.parts:Part text error values",
        "validation.allocatable:resources device path",
        "validation.claim_status:update claim old *admin",
        "validation.classes:update_pool_request_status value old",
        "validation.devices:attribute value path",
        "validation.formats:fully_qualified value path",
        "validation.formats:qualified value path",
    ],
)
def test_the_allocators_inner_names_work_as_in_the_releases_that_did_not_mark_them_as_internal(released):
    path, *old = released.split()
    assert accepts(parameters(resolve(f"dragoman_allocator.{path}")), old)


@pytest.mark.parametrize(
    ("module", "names"),
    [
        ("_chain", "Manager NodeChain PluginGroup Pool Step Stop not_installed"),
        ("controllers._repair_backoff", "RepairBackoff timeless"),
        ("controllers._schedule", "Schedule"),
        ("managers._occupancy", "Occupancy"),
    ],
)
def test_the_kit_keeps_the_private_names_of_agents_that_accept_any_later_kit(module, names):
    assert all(resolve(f"dragoman_kit.{module}:{name}") for name in names.split())


@pytest.mark.parametrize("release", RELEASES, ids=str)
def test_every_released_setting_parameter_field_metric_chart_value_command_and_flag_exists(release):
    assert set(release.path("names.txt").read_text().splitlines()) - listing() == set()


@pytest.mark.parametrize("library", ["hookspecs", "kit", "testkit", "allocator"])
def test_the_released_version_range_is_satisfied(library):
    assert version(f"dragoman-{library}") in SpecifierSet(">=0.1,<0.2")


@pytest.fixture(scope="module")
def python(tmp_path_factory):
    """Install the released manager; return a function that runs a module in its folder and returns the output."""
    folder = tmp_path_factory.mktemp("bridged")
    source = shutil.copytree(RELEASED / "bridged-plugin", folder / "source")
    (folder / "settings.yaml").write_text("deviceManagerConfigs: {bridged: {bridge: br0}}")
    env = {**os.environ, "PYTHONPATH": str(folder / "site"), "DRAGOMAN_CONFIG": str(folder / "settings.yaml")}
    env["DRAGOMAN_PATHS__RUN_DIR"] = str(folder)

    def run(*arguments):
        command = [sys.executable, "-m", *arguments]
        done = subprocess.run(command, cwd=source, env=env, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    run("pip", "install", "--no-index", "--no-deps", "--no-build-isolation", "--target", folder / "site", ".")
    return run


@pytest.mark.variation
def test_the_released_manager_loads(python):
    plugins = {each["name"]: each for each in json.loads(python("dragoman", "plugins", "-o", "json"))}
    assert (plugins["bridged"]["state"], plugins["bridged"]["reason"]) == ("loaded", "")


@pytest.mark.variation
@pytest.mark.kernel
def test_the_released_manager_passes_its_tests(python):
    output = python("pytest", "--user-namespace", "-rp")
    assert "PASSED tests/test_bridged.py::TestRouted::test_the_queue_is_as_long" in output


@pytest.mark.variation
@pytest.mark.kernel
def test_the_released_link_plugin_passes_its_tests(tmp_path):
    source = shutil.copytree(RELEASED / "f5d1af59/link-group-plugin", tmp_path / "source")
    command, env = [sys.executable, "-m", "pytest", "--user-namespace", "-rp"], os.environ | {"PYTHONPATH": "src"}
    done = subprocess.run(command, cwd=source, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "PASSED tests/test_link_group.py::TestLinkGroup::test_the_link_is_in_the_group" in done.stdout
