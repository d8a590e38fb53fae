"""A node with one device too few, for any driver."""

import pytest

from plugins.explain.tests.cluster_folder import claim, device, device_class, node, pod, request, run, save, slice_

pytestmark = pytest.mark.variation

TIMEOUT = 'running "DynamicResources" filter plugin: node short: timed out trying to allocate devices'


@pytest.mark.parametrize(
    ("devices", "cordoned", "message", "code", "words"),
    [
        (11, False, "", 4, "may time out on node short, which would block the whole pod"),
        (11, False, TIMEOUT, 3, "stuck because the scheduler times out on node short"),
        (11, True, TIMEOUT, 0, "would be allocated on 1 of"),
        (12, False, TIMEOUT, 0, "would be allocated on 2 of"),
    ],
    ids=["foreseen", "reported", "cordoned", "repaired"],
)
def test_a_short_node_blocks_the_whole_pod(tmp_path, devices, cordoned, message, code, words):
    def slice_of(name, count):
        pool = {"name": name, "generation": 1, "resourceSliceCount": 1}
        return slice_(*(device(f"d{number}") for number in range(count)), name=name, of=name, pool=pool)

    waiting = pod("web", {"name": "nics", "resourceClaimName": "mine"}, nodeSelector={"role": "job"})
    waiting["status"] = {"conditions": [{"type": "PodScheduled", "status": "False", "message": message}]}
    nodes = [node("whole", role="job"), node("short", role="job") | {"spec": {"unschedulable": cordoned}}]
    nodes += [node(f"other-{number}") for number in range(250)]  # each node of a large cluster gets a short search
    twelve = claim("mine", *(request(f"r{number}") for number in range(12)))
    slices = slice_of("whole", 12), slice_of("short", devices)
    result = run("pod/web", "-f", save(tmp_path / "world.yaml", *nodes, *slices, device_class(), twelve, waiting))
    assert words in result.stdout.splitlines()[0]
    assert (result.exit_code, "kubectl cordon short" in result.stdout) == (code, True)
