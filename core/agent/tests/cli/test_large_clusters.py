"""What the commands read of a large cluster, and that they still find what is wrong."""

import asyncio
import json
import tarfile

import pytest
from click.testing import CliRunner

from core.agent.tests.cli.large_cluster import DEFINITIONS, cluster, put, running, waiting
from dragoman.cli.main import main
from dragoman_testkit.sandbox.apiserver import ApiServer

pytestmark = pytest.mark.variation

POD = "pod/team-0/pod-0"
LARGE = {"nodes": 101, "networks": 2, "pods": 60}


@pytest.fixture
async def api():
    async with ApiServer(extra=[DEFINITIONS]) as server:
        yield server


@pytest.fixture
def run(api, tmp_path):
    settings = tmp_path / "settings.yaml"
    settings.write_text(json.dumps({"kubernetes": {"server": api.url}, "paths": {"runDir": str(tmp_path / "run")}}))

    async def run(*arguments):
        result = await asyncio.to_thread(CliRunner().invoke, main, ["--config", str(settings), *arguments])
        assert result.exit_code in (0, 3), (result.output, result.exception)
        return result.stdout

    return run


async def cost(api, command):
    requests, size = len(api.requests), api.answered_bytes
    await command
    return len(api.requests) - requests, api.answered_bytes - size


def others(count, network):
    return [body for number in range(count) for body in running(f"other-{number}", node=1, network=network, host=250)]


def duplicate_in(namespace):
    """Return a pod on another node with the address of ``POD``, and its claim."""
    objects = running("twin", node=2, network=0, host=2)
    for body in objects:
        body["metadata"]["namespace"] = namespace
    return objects


async def test_a_running_pod_costs_the_same_beside_more_nodes_and_pods(api, run):
    put(api, cluster(**LARGE))
    requests, size = await cost(api, run("explain", POD))
    put(api, [*cluster(**LARGE | {"nodes": 300}), *others(300, network=1)])
    assert await cost(api, run("explain", POD)) == (requests, pytest.approx(size, rel=0.01))
    assert requests < 30


async def test_a_crowded_namespace_is_not_read_and_the_answer_says_so(api, run):
    put(api, [*cluster(nodes=2, networks=1, pods=1), *others(500, network=0)])
    assert "it was not compared with all nodes or with other pods; --compare-all" in await run("explain", POD)
    assert 0 < api.answered_bytes < 500_000  # the claims have 3 MB


async def test_in_a_small_cluster_the_answer_is_that_from_all_objects(api, run, tmp_path):
    objects = [*cluster(nodes=3, networks=2, pods=6), *duplicate_in("shop")]
    put(api, objects)
    changed = api.get("resourceslices", "node-0001-0")
    changed["spec"]["devices"][1]["attributes"]["parentMtu"] = {"int": 9000}
    put(api, [changed])
    answer = await run("explain", POD)
    assert "pod shop/twin on node node-0002 also has the address" in answer
    assert "1 other pod keeps MTU 1500 (new pods get 9000)" in answer
    (dump := tmp_path / "dump.json").write_text(
        json.dumps({"apiVersion": "v1", "kind": "List", "items": [*objects, changed]})
    )
    live, dumped = [
        json.loads(await run("explain", POD, "-o", "json", *more))["subjects"][0] for more in ([], ["-f", str(dump)])
    ]
    # The facts differ: a dump cannot show that there are no policies.
    assert live | {"facts": None} == dumped | {"facts": None}


async def test_in_a_large_cluster_the_pod_is_compared_with_its_namespace(api, run):
    put(api, [*cluster(**LARGE), *duplicate_in("team-0")])
    pool = api.list("addresspools")[0]
    pool["spec"]["ranges"][0]["gateway"] = "198.18.0.254"
    put(api, [pool])
    answer = await run("explain", POD)
    assert "pod team-0/twin on node node-0002 also has the address" in answer
    assert "this pod keeps gateway 198.18.0.1 (new pods get 198.18.0.254)" in answer


async def test_a_move_to_a_trunk_does_not_outdate_the_pods_of_other_nodes(api, run):
    put(api, cluster(**LARGE | {"pods": 4}))
    slices, device_class = api.list("resourceslices"), api.get("deviceclasses", "multus.team-0.lan")
    device_class["spec"]["config"][0]["opaque"]["parameters"]["vlan"] = 1
    put(api, [device_class])
    assert "recreate the pods team-0/pod-0, team-0/pod-2" in await run("explain", POD)
    for body in slices:
        body["spec"]["devices"][1]["attributes"]["parentIfName"] = {"string": "bond0"}
    put(api, slices)
    assert "new pods get" not in await run("explain", POD)


async def test_a_duplicate_in_another_namespace_is_looked_up_on_request_or_after_a_warning(api, run):
    put(api, [*cluster(**LARGE), *duplicate_in("shop")])
    assert "or with the pods of other namespaces" in await run("explain", POD)
    answer = await run("explain", POD, "--compare-all")
    assert ("pod shop/twin" in answer, "not compared" in answer) == (True, False)
    pod = {"kind": "Pod", "name": "pod-0", "uid": api.get("pods", "pod-0", "team-0")["metadata"]["uid"]}
    event = {"apiVersion": "v1", "kind": "Event", "reason": "DuplicateAddress", "involvedObject": pod}
    api.create(event | {"metadata": {"name": "warning", "namespace": "team-0"}})
    assert "pod shop/twin" in await run("explain", POD)


async def test_a_waiting_pod_needs_only_the_pods_that_are_in_its_way(api, run):
    put(api, [*cluster(nodes=1, networks=3, pods=3), *waiting("new", network=0)])
    (full,) = api.list("resourceslices")
    full["spec"]["devices"][1]["capacity"]["links"]["value"] = "1"
    put(api, [full])
    api.delete("pods", "pod-0", "team-0")
    put(api, running("pod-0", node=0, network=0, host=2)[1:])
    assert "reserved for pod pod-0, which is gone" in await run("explain", "pod/team-0/new", "-o", "json")
    asked = [selector for (_, path), (_, selector) in zip(api.requests, api.selectors, strict=True) if "/pods" in path]
    assert asked == ["metadata.name=new", "metadata.name=pod-0"]


async def test_a_pod_that_waits_for_its_template_needs_no_slices_or_claims(api, run):
    pod, _ = waiting("new", network=1)
    put(api, [*cluster(nodes=2, networks=1, pods=2), pod | {"status": {"phase": "Pending"}}])
    assert "NetworkAttachmentDefinition team-1/lan does not exist" in await run("explain", "pod/team-1/new")
    assert not [path for _, path in api.requests if path.endswith(("/resourceslices", "/resourceclaims"))]


async def test_status_reads_objects_once_and_finds_an_unconverted_pod_among_many_nodes(api, run):
    objects = list(cluster(nodes=201, networks=2, pods=100))
    pod, _ = running("plain", node=0, network=0, host=0)
    pod["metadata"] |= {"labels": {}, "annotations": {"k8s.v1.cni.cncf.io/networks": "lan"}}
    put(api, [*objects, pod | {"spec": {"nodeName": "node-0000"}}])
    overview = json.loads(await run("status", "--cluster", "-o", "json"))
    assert [problem["reason"] for problem in overview["problems"]] == ["PodWithoutNetworks"]
    assert [network["freeLinks"] for network in overview["networks"]] == [201 * 1000 - 50] * 2
    needed = [body for body in objects if body["kind"] not in ("Pod", "Node")]
    assert api.answered_bytes == pytest.approx(len(json.dumps(needed)), rel=0.05)


async def test_a_bundle_has_every_object_of_a_long_list(api, run, tmp_path):
    put(api, cluster(nodes=101, networks=1, pods=0))
    await run("gather", "--cluster", str(tmp_path / "bundle.tar.gz"))
    with tarfile.open(tmp_path / "bundle.tar.gz") as bundle:
        files = {member.name.partition("/")[2]: json.load(bundle.extractfile(member)) for member in bundle}
    assert (len(files["resourceslices.json"]), files["resourceclaims.json"]) == (101, [])
