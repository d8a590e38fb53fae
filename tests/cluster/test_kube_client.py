"""The agent's API client against the real server: Node-bound tokens, impersonation, and the limits on slices."""

import asyncio

from dragoman.aio.clock import SystemClock
from dragoman.devices.slices.controller import SlicePublisher
from dragoman.kube.blocking_client import connected
from dragoman.kube.clients import KubeClients
from dragoman.model.slices.slice import Placed, split
from dragoman_hookspecs import ApiRefused, CounterConsumption, CounterSet, Device, Taint
from tests.cluster.harness.driver.kubeconfig import access
from tests.cluster.harness.nodes import files
from tests.cluster.harness.programs import build
from tests.cluster.harness.waiting import until

AUTHENTICATION = "authentication.k8s.io/v1"


def who_am_i(cluster):
    review = {"apiVersion": AUTHENTICATION, "kind": "SelfSubjectReview"}
    return cluster.create(f"/apis/{AUTHENTICATION}/selfsubjectreviews", review)["status"]["userInfo"]


def test_the_server_sees_the_impersonated_user(node, tmp_path):
    user = {"token": "admin", "as": "viewer", "as-groups": ["a", "b"], "as-user-extra": {"example.com/team": ["net"]}}
    with node.spaces.network(), connected(access(node, tmp_path, user), manager="test") as cluster:
        seen = who_am_i(cluster)
    assert (seen["username"], seen["groups"][:2], seen["extra"]) == ("viewer", ["a", "b"], user["as-user-extra"])


def test_a_token_dies_with_its_node_and_its_replacement_is_picked_up(node, tmp_path):
    spare = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "spare"}}

    def write_token():
        spec = {"boundObjectRef": {"apiVersion": "v1", "kind": "Node", "name": "spare"}}
        path = "/api/v1/namespaces/dragoman/serviceaccounts/dragoman-agent/token"
        answer = node.api.request("POST", path, {"apiVersion": AUTHENTICATION, "kind": "TokenRequest", "spec": spec})
        (tmp_path / "token").write_text(answer["status"]["token"] + "\n")

    def refusal():
        try:
            who_am_i(cluster)
        except ApiRefused as error:
            return str(error)
        return None

    node.api.create(spare)
    try:
        write_token()
        node.api.delete("Node", "spare")
        node.api.create(spare)
        with node.spaces.network(), connected(access(node, tmp_path, {"tokenFile": "token"}), manager="t") as cluster:
            assert "bound to a Node" in until(refusal, "the token is rejected")
            write_token()
            assert who_am_i(cluster)["extra"]["authentication.kubernetes.io/node-name"] == ["spare"]
    finally:
        node.api.delete("Node", "spare")


def test_many_taints_and_counters_are_accepted_by_this_release(node, tmp_path):
    sets = [CounterSet(name=name, counters={f"c{n}": "1" for n in range(20)}) for name in "ab"]
    taints = tuple(Taint(key=f"example.com/t{n}") for n in range(6))
    uses = [CounterConsumption(counter_set=name, counters={"c0": "1"}) for name in "ab"]
    devices = [Device(name=use.counter_set, identity="", taints=taints, counters=(use,)) for use in uses]

    async def publish():
        admin = access(node, tmp_path, {"token": "admin"})
        kube = KubeClients.build(admin, driver="limits.example.com", node=files.NODE, clock=SystemClock())
        slices = SlicePublisher(kube.client, kube.versions, SystemClock(), driver="limits.example.com", node=files.NODE)
        await kube.client.connect()
        try:
            await slices.publish(split(files.NODE, [Placed(device=each) for each in devices], sets))
            return node.api.list("ResourceSlice", fieldSelector="spec.driver=limits.example.com")
        finally:
            await slices.withdraw()
            await slices.aclose()
            await kube.client.aclose()

    with node.spaces.network():
        slices = asyncio.run(publish())
    stored = [device for each in slices for device in each["spec"].get("devices", ())]
    assert [len(device["taints"]) for device in stored] == [4 if build.minor() < 35 else 6] * 2
    if build.minor() >= 36 or "DRAPartitionableDevices" in files.gates():
        assert all(device["consumesCounters"] for device in stored)
