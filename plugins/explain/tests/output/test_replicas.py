"""Pods with the same answer."""

import json

import pytest

from dragoman_hookspecs import Cause, Origin
from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    metadata,
    node,
    pod,
    request,
    run,
    save,
    slice_,
)
from plugins.explain.tests.running_pod import link, world


def replica(name, count):
    uses = {"name": "a", "resourceClaimName": f"{name}-a"}
    return pod(name, uses), claim(f"{name}-a", request(count=count))


def test_text_shows_an_answer_once_and_json_for_each_pod(tmp_path):
    pods = [*replica("web-0", 2), *replica("web-1", 3), *replica("web-2", 2), *replica("web-3", 2)]
    dump = save(tmp_path / "dump.yaml", device_class(), slice_(device("d1")), *pods)
    result = run("-f", dump)
    shared, other = result.stdout.split("\n\n")
    assert result.exit_code == 3
    assert shared.startswith("pod default/web-0: stuck")
    assert shared.endswith("\n  the same for web-2, web-3")
    assert other.startswith("pod default/web-1: stuck")
    assert "the same for" not in other
    assert len(json.loads(run("-f", dump, "-o", "json").stdout)["subjects"]) == 4


def nodes_with(*, shared):
    """Three nodes with two devices each, and maybe two more devices that all of them reach."""
    for name in ("node-a", "node-b", "node-c"):
        pool = {"name": name, "generation": 1, "resourceSliceCount": 1}
        yield from (node(name), slice_(device("d1"), device("d2"), name=name, of=name, pool=pool))
    if shared:
        yield slice_(device("fabric1"), device("fabric2"), name="fabric", of=None, allNodes=True)


def about_claims(subject):
    name = subject.claims[0]["metadata"]["name"]
    if subject.subject["metadata"]["name"] != "web-10":
        yield Origin(kind="ResourceClaim", name=name, text="its network")
    if subject.subject["metadata"]["name"] == "web-11":
        yield Cause(text=f"claim {name} is special", advice="")


@pytest.mark.variation
@pytest.mark.parametrize("options", [(), ("--details",), ("-o", "json")], ids=" ".join)
@pytest.mark.parametrize("shared", [False, True])
@pytest.mark.parametrize("counts", [(1,), (1, 2), (5, 1)], ids=str)
def test_replicas_get_the_answers_that_each_would_get_from_its_own_trial(tmp_path, options, shared, counts):
    answers = []
    # Pods of different priorities share no work. These priorities keep their order.
    for step in (0, 1):
        objects = [device_class(), *nodes_with(shared=shared)]
        for number in range(1, 13):
            own_pod, own_claim = replica(f"web-{number}", counts[number % len(counts)])
            own_pod["spec"] |= {
                "priority": 100 - step * number,
                "resourceClaims": [{"name": "a", "resourceClaimTemplateName": "t"}],
            }
            own_pod["status"] = {"resourceClaimStatuses": [{"name": "a", "resourceClaimName": f"web-{number}-a"}]}
            owner = {
                "apiVersion": "v1",
                "kind": "Pod",
                "name": f"web-{number}",
                "uid": f"uid-web-{number}",
                "controller": True,
            }
            own_claim["metadata"]["ownerReferences"] = [owner]
            objects += own_pod, own_claim
        (tmp_path / "dump.json").write_text("\n".join(map(json.dumps, objects)))
        result = run("-f", tmp_path / "dump.json", *options, explainers=[about_claims])
        assert result.exit_code == 3, result.output
        answers.append(result.stdout)
    assert answers[0] == answers[1]
    assert "claim web-11-a is special" in answers[0]


def selecting(expression):
    return {"selectors": [{"cel": {"expression": expression}}]}


SAME_PORT = [{"matchAttribute": f"{DRIVER}/port"}]
NAMED_IN = {
    "a conflict of two claims": [{"requests": [request(count=2)]}, {"requests": [request()]}],
    "the remedy for a constraint": [{"requests": [request(count=2)], "constraints": SAME_PORT}],
    "the error of a selector": [{"requests": [request(**selecting(f'device.attributes["{DRIVER}"].prot == 1'))]}],
    "a rejecting selector": [{"requests": [request(**selecting(f'device.attributes["{DRIVER}"].port == 9'))]}],
}


def stuck_replicas(claim_specs, *, priority_step):
    """Two nodes with a device for each of two ports, and three pods with a claim for each spec."""
    yield device_class()
    for name in ("node-a", "node-b"):
        ports = [device(f"d{port}", attributes={"port": {"int": port}}) for port in (1, 2)]
        yield slice_(*ports, name=name, of=name, pool={"name": name, "generation": 1, "resourceSliceCount": 1})
    for number in range(3):
        name = f"web-{number}"
        specs = dict(zip(("a", "b"), claim_specs, strict=False))
        uses = [{"name": use, "resourceClaimTemplateName": "t"} for use in specs]
        status = {"resourceClaimStatuses": [{"name": use, "resourceClaimName": f"{name}-{use}"} for use in specs]}
        yield pod(name, *uses, priority=9 - priority_step * number) | {"status": status}

        owner = {"apiVersion": "v1", "kind": "Pod", "name": name, "uid": f"uid-{name}", "controller": True}
        for use, devices in specs.items():
            yield claim(metadata=metadata(f"{name}-{use}", ownerReferences=[owner]), spec={"devices": devices})


@pytest.mark.parametrize("options", [(), ("--details",), ("-o", "json")], ids=" ".join)
@pytest.mark.parametrize("case", NAMED_IN)
def test_a_shared_answer_names_the_claims_of_each_replica(tmp_path, case, options):
    # Pods of different priorities share no work.
    shared, separate = (
        run("-f", save(tmp_path / "dump.yaml", *stuck_replicas(NAMED_IN[case], priority_step=step)), *options)
        for step in (0, 1)
    )
    assert (shared.exit_code, shared.stdout) == (3, separate.stdout)


def test_nodes_whose_reasons_differ_only_in_their_pools_are_summed_up(tmp_path):
    # The first node is shown in detail. The pools of the others lack a slice.
    slice_counts = {"node-a": 1, "node-b": 2, "node-c": 2}
    pools = [{"name": name, "generation": 1, "resourceSliceCount": count} for name, count in slice_counts.items()]
    slices = [slice_(device("d1"), name=pool["name"], of=pool["name"], pool=pool) for pool in pools]
    result = run("-f", save(tmp_path / "dump.yaml", device_class(), claim(), *slices), "--nodes", "1")
    (summary,) = [line for line in result.stdout.splitlines() if line.startswith("  nodes node-b")]
    assert f"pool {DRIVER}/<node> is incomplete" in summary


def running_replicas(tmp_path):
    """Six pods of a StatefulSet. The link of web-4 has no address."""
    objects = {}
    owners = [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "uid-db", "controller": True}]
    for number in range(6):
        addresses = () if number == 4 else [f"192.0.2.{10 + number}/24"]
        text = json.dumps(world(link(*addresses), ownerReferences=owners))
        for body in json.loads(text.replace("web", f"web-{number}").replace("mine", f"mine-{number}")):
            objects[body["kind"], body["metadata"]["name"]] = body
    return "-f", save(tmp_path / "dump.yaml", *objects.values()), "--driver", DRIVER


def test_healthy_replicas_of_a_workload_are_summed_up_and_one_with_a_warning_is_shown(tmp_path):
    healthy, warned = run("statefulset/db", *running_replicas(tmp_path)).stdout.split("\n\n")
    assert healthy.startswith("pod default/web-0: running on node node-a\n")
    assert healthy.endswith("no warning: web-1, web-2, web-3 and 1 more; --details shows each")
    assert warned.startswith("pod default/web-4: running on node node-a, but net1 has no IP address")


@pytest.mark.parametrize("options", [("--details",), ("-o", "json"), ("pod/web-5",)], ids=" ".join)
def test_a_healthy_replica_is_shown_on_request(tmp_path, options):
    assert "192.0.2.15/24" in run("statefulset/db", *options, *running_replicas(tmp_path)).stdout
