"""NodeConfig and ClusterConfig on a real node, with the accounts and CRDs that ``deploy/`` ships."""

import json
import re
import signal
import tarfile
from collections import Counter

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.driver import configs
from tests.cluster.harness.driver.configs import cluster_config, manifest
from tests.cluster.harness.driver.controller import Controller
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.parts import authority
from tests.cluster.harness.waiting import until

CONFLICT = "dragoman.dev/ConflictingClusterConfiguration"


@pytest.fixture(scope="module")
def controller(session_node, session_agent):
    session_node.repair()
    configs.install(session_node)
    # A running agent would look for the new CRD only once a minute.
    if session_agent.pid:
        session_agent.kill()
    running = Controller(session_node)
    running.start()
    yield running
    running.terminate()


@pytest.fixture
def api(controller, case):
    yield case.api
    case.node.repair()
    case.agent.repair()
    for kind in ("ClusterConfig", "NodeConfig"):
        case.api.request("DELETE", case.api.path(kind))
    until(lambda: pools(case.api)["lab"] == 8, "the settings of the file are back")


def dummies(count, pool):
    return {
        "deviceManagerConfigs": {"dummy": {"enabled": True, "count": count}},
        "pools": [{"name": pool, "filter": {"deviceManagers": ["dummy"]}}],
    }


def pools(api):
    slices = api.list("ResourceSlice", fieldSelector=f"spec.driver={objects.DRIVER}")
    return Counter(
        device["attributes"]["pool"]["string"] for each in slices for device in each["spec"].get("devices", ())
    )


def events(api, kind):
    found = api.list("Event", everywhere=True, fieldSelector=f"involvedObject.kind={kind}")
    return " ".join(event["message"] for event in found)


def test_a_node_config_applies_live_and_survives_a_bad_edit_and_a_restart_without_the_api(case, api):
    case.create(objects.template("nic", objects.request("nic", "lab")), objects.pod("p", objects.of_template("nic")))
    case.running("p")
    api.apply(manifest("NodeConfig", files.NODE, dummies(10, "fast")))
    until(lambda: pools(api) == {"lab": 1, "fast": 9}, "all but the device in use have moved")
    configs.wait_for(api, "NodeConfig", files.NODE, "Applied")
    counts = {"published": 10, "inUse": 1}.items()
    until(lambda: counts <= api.get("NodeConfig", files.NODE)["status"]["devices"].items(), "the status counts them")
    until(lambda: not case.agent.status()["pendingStatus"], "the claim status is written")
    (row,) = json.loads(case.agent.cli("allocations", "--verify", "-o", "json"))
    assert (row["kubelet"], row["claimStatus"], row["differences"]) == ("p", "attached", [])

    for spec, path in (
        (dummies(-1, "bad"), "spec.deviceManagerConfigs.dummy.count"),
        (dummies(2, "bad") | {"paths": {"cdiDir": "/tmp"}}, "spec.paths"),
    ):
        api.apply(manifest("NodeConfig", files.NODE, spec))
        conditions = configs.wait_for(api, "NodeConfig", files.NODE, "InvalidSpec")
        assert path in conditions["Applied"]["message"]
        assert conditions["Stalled"]["status"] == "True"
    until(lambda: "spec.paths" in events(api, "NodeConfig"), "an event names the field")
    assert pools(api) == {"lab": 1, "fast": 9}

    case.agent.kill()
    case.node.parts["kube-apiserver"].send(signal.SIGSTOP)
    case.agent.launch()
    until(lambda: case.agent.answer().get("registered"), "the agent serves")
    assert Counter(each["pool"] for each in case.agent.devices() if each["published"]) == {"lab": 1, "fast": 9}


@pytest.mark.extended
def test_a_cluster_config_through_drift_conflict_a_typo_and_deletion(case, api, controller):
    by_hand = api.apply(manifest("NodeConfig", "not-joined-yet", {}))
    api.apply(cluster_config("first", dummies(3, "one"), {"kubernetes.io/hostname": files.NODE}))
    configs.wait_for(api, "ClusterConfig", "first", "Applied")
    until(lambda: pools(api) == {"one": 3}, "the node publishes what the config says")

    uid = api.patch("NodeConfig", files.NODE, {"spec": {"logging": {"level": "error"}}})["metadata"]["uid"]
    until(lambda: api.get("NodeConfig", files.NODE)["spec"] == dummies(3, "one"), "the drift is undone")

    api.apply(cluster_config("second", dummies(2, "two")))
    assert configs.wait_for(api, "ClusterConfig", "second", "Conflicting")[CONFLICT]["status"] == "True"

    api.apply(cluster_config("first", {"pools": [{"name": "one", "fliter": {}}]}))
    configs.wait_for(api, "ClusterConfig", "first", "Invalid")
    typo = "spec.spec.pools[0].fliter: is not a known key; did you mean filter?"
    assert typo in case.node.kubectl("get", "clusterconfigs")
    until(lambda: typo in events(api, "ClusterConfig"), "an event names the typo")
    assert api.get("NodeConfig", files.NODE)["spec"] == dummies(3, "one")
    assert controller.metrics()['dragoman_cluster_configs{state="invalid"}'] == 1

    admin, bundle = case.node.disk / "status.kubeconfig", case.node.disk / "bundle.tar.gz"
    admin.write_text(files.kubeconfig("admin", authority(case.node.disk)))
    screen = case.agent.cli("status", "--kubeconfig", str(admin), check=False)
    assert typo in screen
    assert re.search(r"^one +3 +0 ", screen, re.MULTILINE)
    case.agent.cli("gather", "--kubeconfig", str(admin), str(bundle))
    with tarfile.open(bundle) as archive:
        gathered = {each.name.partition("/")[2]: json.load(archive.extractfile(each)) for each in archive}
    assert (len(gathered["clusterconfigs.json"]), gathered["errors.json"]) == (2, {})

    api.delete("ClusterConfig", "first")
    assert configs.wait_for(api, "ClusterConfig", "second", "Applied").keys() == {"Applied", "Healthy"}
    assert api.get("NodeConfig", files.NODE)["metadata"]["uid"] == uid
    api.delete("ClusterConfig", "second")
    until(lambda: api.get("NodeConfig", files.NODE) is None, "the generated NodeConfig is deleted")
    assert api.get("NodeConfig", "not-joined-yet") == by_hand
    lease = api.request("GET", "/apis/coordination.k8s.io/v1/namespaces/dragoman/leases/dragoman-controller")
    assert lease["spec"]["holderIdentity"]
