"""Installing the root installs every distribution of the checkout."""

import subprocess
from pathlib import Path

import pytest
from hatchling.builders.wheel import WheelBuilder

from tools.hatch_metadata import WorkspaceDependencies

WORKSPACE = Path(__file__).resolve().parents[2]


def test_the_root_depends_on_the_agent_the_plugins_and_the_sandbox():
    found = WheelBuilder(str(WORKSPACE)).metadata.core.dependencies_complex.values()
    by_name = {each.name: each for each in found}

    assert by_name["dragoman"].url == (WORKSPACE / "core" / "agent").as_uri()
    assert "sandbox" in by_name["dragoman-testkit"].extras
    assert {f"dragoman-{path.parent.name}" for path in WORKSPACE.glob("plugins/*/pyproject.toml")} < by_name.keys()


def test_in_a_release_it_pins_versions_because_an_index_takes_no_urls(monkeypatch):
    monkeypatch.setenv("DRAGOMAN_RELEASE", "1")
    metadata = {"version": "7.8.9"}

    WorkspaceDependencies(str(WORKSPACE), {}).update(metadata)

    assert {"dragoman==7.8.9", "dragoman-testkit[sandbox]==7.8.9"} < set(metadata["dependencies"])


@pytest.mark.variation
def test_a_wheel_of_a_pinned_commit_does_not_refer_to_pips_temporary_clone(tmp_path):
    clone, metadata = tmp_path / "pip-req-build-1", {}
    subprocess.run(["git", "clone", "--quiet", "--depth=1", WORKSPACE.as_uri(), clone], check=True)
    subprocess.run(["git", "checkout", "--quiet", "--detach"], cwd=clone, check=True)
    commit = (clone / ".git" / "HEAD").read_text().strip()

    WorkspaceDependencies(str(clone), {}).update(metadata)

    assert f"dragoman @ git+file://localhost{WORKSPACE}@{commit}#subdirectory=core/agent" in metadata["dependencies"]
