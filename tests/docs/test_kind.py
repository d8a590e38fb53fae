"""The kind workflow runs the tutorial's commands, and those fit the chart and the cluster's file."""

import re
import shlex
import subprocess

import pytest
import yaml

from tests.docs.tutorial import WORKSPACE

PAGE = "docs/start/tutorial.md"
TUTORIAL = (WORKSPACE / PAGE).read_text("utf-8")


def load(path):
    return yaml.safe_load((WORKSPACE / path).read_text("utf-8"))


@pytest.fixture
def run_workflow(tmp_path):
    """Run the workflow's step on a tutorial. In place of the real programs, it finds scripts that print their calls."""
    steps = load(".github/workflows/kind.yml")["jobs"]["tutorial"]["steps"]
    (script,) = [step["run"] for step in steps if step.get("id") == "tutorial"]

    def run(tutorial, failing=None):
        (tmp_path / PAGE).parent.mkdir(parents=True)
        (tmp_path / PAGE).write_text(tutorial, "utf-8")
        for name in ("docker", "helm", "kind", "kubectl"):
            (tmp_path / name).write_text(f'#!/bin/sh\necho {name} "$@"\nexit {int(name == failing)}\n')
            (tmp_path / name).chmod(0o755)
        env = {"PATH": f"{tmp_path}:/usr/bin:/bin"}
        return subprocess.run(
            ["bash", "-ec", script], cwd=tmp_path, env=env, capture_output=True, text=True, check=False
        )

    return run


def test_the_workflow_runs_the_tutorials_block_from_its_first_command_to_its_last(run_workflow):
    (block,) = re.findall(r"```console\n(\$ kind create .*?)```", TUTORIAL, re.DOTALL)
    assert "\\\n" not in block, "the workflow takes only the lines that start with a prompt"
    commands = [shlex.split(line, comments=True) for line in re.findall(r"(?m)^\$ (.*)", block)]

    done = run_workflow(TUTORIAL)

    assert done.returncode == 0, done.stderr
    calls = [line.split() for line in done.stdout.splitlines()]
    assert (calls[0], calls[-1]) == (commands[0], commands[-1])


def test_the_workflow_stops_at_a_command_that_fails(run_workflow):
    done = run_workflow(TUTORIAL, failing="docker")

    assert done.returncode != 0
    assert done.stdout.splitlines()[-1].startswith("docker network create")


def test_the_workflow_fails_if_the_tutorial_has_no_such_section(run_workflow):
    assert run_workflow("# Dragoman\n").returncode != 0


def test_the_tutorial_loads_the_charts_default_image_into_the_cluster_that_it_created():
    image = load("deploy/chart/values.yaml")["image"]
    name = f"{image['repository']}:{load('deploy/chart/Chart.yaml')['appVersion']}"

    assert f" --tag {name} " in TUTORIAL
    assert f"$ kind load docker-image --name {load('deploy/kind.yaml')['name']} {name}\n" in TUTORIAL
    assert image["pullPolicy"] == "IfNotPresent"
