import json

import pytest
from click.testing import CliRunner

from dragoman_multus._command import command
from plugins.multus.tests.definitions import MACVLAN, definition, manifest, pod

RESOURCE, LIMIT = "example.com/fast", "numa.dragoman.dev/example.com_fast"
FAST = definition({"type": "sriov"}, name="fast", resource=RESOURCE)


def run(bodies, *options):
    text = "\n---\n".join(map(json.dumps, bodies))
    return CliRunner().invoke(command(None), ["convert", "-f", "-", "-o", "json", *options], input=text)


def numa_notes(*bodies):
    result = run(bodies)
    assert result.exit_code == 0, result.output
    return [line for line in result.stderr.splitlines() if "NUMA node" in line]


def container(name, limits):
    return {"name": name, "resources": {"limits": limits}}


def policy(name, **more):
    spec = {"resourceName": "fast", "numVfs": 8, "nicSelector": {"pfNames": ["ens1f0", "ens5f0"]}, **more}
    return manifest("SriovNetworkNodePolicy", spec=spec) | {"metadata": {"name": name}}


@pytest.mark.parametrize(
    ("limits", "pinned"),
    [
        ({"cpu": "8", "memory": "2Gi", "hugepages-1Gi": "4Gi", RESOURCE: "1"}, "exclusive CPUs and huge pages"),
        ({"cpu": "2000m"}, "exclusive CPUs"),
        ({"cpu": 2.0}, "exclusive CPUs"),
        ({"nvidia.com/gpu": 1, RESOURCE: 1}, "nvidia.com/gpu devices"),
        ({"cpu": "1500m", RESOURCE: 1}, ""),
    ],
)
def test_the_definition_and_each_pinned_pod_get_a_note(limits, pinned):
    definition_note, *pod_notes = numa_notes(policy("a"), FAST, pod("fast", container("app", limits)))
    assert "plugins.numa.resources" in definition_note
    assert [f"the pod's {pinned} no longer" in each for each in pod_notes] == ([True] if pinned else [])


def test_what_was_never_aligned_gets_no_note():
    app, excluded = container("app", {"cpu": 2}), policy("a", excludeTopology=True)
    assert not numa_notes(definition(MACVLAN), pod("blue", app))
    assert not numa_notes(excluded, FAST, pod("fast", app))
    assert numa_notes(excluded, policy("b"), FAST, pod("fast", app))


@pytest.mark.parametrize(
    ("limits", "expected"),
    [({RESOURCE: 1}, [None, {"cpu": 2, LIMIT: "1"}]), ({}, [{LIMIT: "1"}, {"cpu": 2}])],
)
def test_the_token_goes_to_the_container_with_the_limit_or_else_to_the_first(limits, expected):
    workload = pod("fast", {"name": "first"}, container("app", {"cpu": 2} | limits))
    result = run([FAST, workload], "--numa-aligned", RESOURCE)
    containers = json.loads(result.stdout)["items"][-1]["spec"]["containers"]
    assert [each.get("resources", {}).get("limits") for each in containers] == expected
    assert "NUMA" not in result.stderr


def test_the_option_needs_the_resource_with_its_prefix():
    result = run([FAST], "--numa-aligned", "fast")
    assert (result.exit_code, "such as intel.com/fast" in result.stderr) == (2, True)
