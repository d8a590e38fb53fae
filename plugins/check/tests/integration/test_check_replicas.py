"""Replicas are checked once, but each pod or claim that differs from its neighbours gets its own findings."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman.cli.parameter_check import requests
from dragoman_check._check import replicas
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from plugins.check.tests.integration.stored_objects import MORE_KINDS, check_cluster, named, store

LIMIT = "deviceclass.resource.kubernetes.io/lan"
SURROUNDINGS = [
    objects.device_class("lan", objects.manager_is("macvlan"), {"namespaces": ["shop"]}),
    named("node.k8s.io/v1", "RuntimeClass", "vm", handler="kata-qemu"),
]


def replica(number):
    """Return a pod of the ReplicaSet web, and a claim that Kubernetes has generated for it."""
    name = f"web-{number}"
    container = {"name": "app", "image": "any", "resources": {"limits": {LIMIT: "1"}}}
    spec = {"nodeName": f"node-{number}", "containers": [container], "volumes": [{"name": f"token-{number}"}]}
    pod = named("v1", "Pod", name, "shop", spec=spec, status={"phase": "Running"})
    pod["metadata"] |= {"uid": f"pod-{number}", "ownerReferences": [{"kind": "ReplicaSet", "name": "web"}]}

    spec = objects.devices([objects.request("net", "lan")], [objects.config({"keepClusterRoutes": True})])
    claim = named("resource.k8s.io/v1", "ResourceClaim", f"{name}-net", "shop", spec=spec)
    claim["metadata"] |= {"uid": f"claim-{number}", "generateName": f"{name}-"}
    return pod, claim


def parameters(claim):
    return claim["spec"]["devices"]["config"][0]["opaque"]["parameters"]


MISTAKES = {
    "pod in another namespace": ("Pod", lambda pod: pod["metadata"].update(namespace="shops")),
    "host network": ("Pod", lambda pod: pod["spec"].update(hostNetwork=True)),
    "runtime": ("Pod", lambda pod: pod["spec"].update(runtimeClassName="vm")),
    "unknown field": ("Pod", lambda pod: pod["spec"]["containers"][0].update(claims=[])),
    "unlisted claim": ("Pod", lambda pod: pod["spec"]["containers"][0]["resources"].update(claims=[{"name": "a"}])),
    "claim in another namespace": ("ResourceClaim", lambda claim: claim["metadata"].update(namespace="shops")),
    "invalid label": ("ResourceClaim", lambda claim: claim["metadata"].update(labels={"a b": "c"})),
    "invalid parameter": ("ResourceClaim", lambda claim: parameters(claim).update(mtu=9)),
}


@pytest.mark.parametrize(("kind", "spoil"), MISTAKES.values(), ids=MISTAKES)
async def test_each_replica_with_a_mistake_is_reported_and_no_other(tmp_path, kind, spoil):
    bodies = [body for number in range(5) for body in replica(number)]
    spoilt = [body for body in bodies if body["kind"] == kind][2:4]
    for body in spoilt:
        spoil(body)
    async with ApiServer(extra=MORE_KINDS) as api:
        store(api, [*SURROUNDINGS, *bodies])
        result = await check_cluster(api, tmp_path)

    titles = {f"{body['kind']} {body['metadata']['namespace']}/{body['metadata']['name']}:": body for body in bodies}
    assert [body for title, body in titles.items() if title in result.output] == spoilt, result.output


def test_the_parameters_of_many_replicas_are_checked_as_often_as_those_of_one(monkeypatch):
    calls, resolve = [], requests.resolve
    monkeypatch.setattr(requests, "resolve", lambda *arguments: calls.append(arguments) or resolve(*arguments))

    def count_calls(count):
        calls.clear()
        bodies = [*SURROUNDINGS, *(body for number in range(count) for body in replica(number))]
        result = CliRunner().invoke(main, ["config", "check", "-"], json.dumps({"kind": "List", "items": bodies}))
        assert result.output == f"{1 + 2 * count} checked, 0 faults\n"
        return len(calls)

    assert count_calls(20) == count_calls(1) > 0


def test_a_replica_shares_what_it_has_in_common_with_the_previous_one():
    first, second = replica(1)[0], replica(2)[0]

    shared = replicas.sharing(second, first)

    assert shared == second
    assert shared["spec"]["containers"] is first["spec"]["containers"]


def test_a_number_is_not_replaced_by_an_equal_boolean():
    assert json.dumps(replicas.sharing({"spec": {"vlan": 1}}, {"spec": {"vlan": True}})) == '{"spec": {"vlan": 1}}'
