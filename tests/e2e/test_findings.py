"""What is wrong with a network shows in the commands that users run, also without a controller."""

import json
import tarfile

import pytest

from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.e2e.setups.multus import SELECTOR, apply_converted, definition, pod
from tests.e2e.trial import UPLINK

pytestmark = pytest.mark.variation

ADDRESS = "198.51.100.10"
IPAM = {"type": "host-local", "subnet": "198.51.100.0/24", "rangeStart": ADDRESS, "rangeEnd": ADDRESS}
LAN = {"type": "macvlan", "master": UPLINK, "ipam": IPAM}
LIMIT_REMOVED = {
    "reason": "ResourceLimitRemoved",
    "message": "no limit",
    "source": {"component": "dragoman-controller"},
}


async def test_a_copied_definition_is_a_note_until_two_pods_have_one_address(make_trial, tmp_path):
    trial = await make_trial(api=ApiServer(extra=EXTRA_KINDS))
    networks = [definition(name, LAN, annotations={"own": "private"}) for name in ("blue", "green")]
    networks.append(definition("far", {"type": "macvlan", "master": UPLINK}, annotations={SELECTOR: "zone=far"}))
    trial.apply(*networks, definition("overlay", {"type": "ovn-k8s-cni-overlay", "password": "private"}))
    await trial.start()
    apply_converted(trial, *networks, pod("blue"), pod("green"))
    await trial.running("blue", "green")
    await trial.attached("blue", "green")

    explained = await trial.run("explain", "pod", "green")
    first = explained.out.splitlines()[0]
    assert (explained.code, ADDRESS in first, "network default/blue" in first) == (0, True, True), explained
    assert "network default/green has a conflict" in explained.out
    assert [each["state"] for each in await trial.show("addresses")] == ["Duplicate"] * 2
    status = await trial.run("status", "--cluster")
    assert (status.code, f"DuplicateAddress: address {ADDRESS} " in status.out) == (3, True), status

    for each in trial.api.list("pods"):
        subject = {key: each["metadata"][key] for key in ("namespace", "name", "uid")}
        head = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": subject["name"]}}
        trial.api.create(head | LIMIT_REMOVED | {"involvedObject": subject | {"kind": "Pod"}}, "default")
    trial.delete_pod("green")
    await trial.until(lambda: len(trial.api.list("resourceclaims")) == 1, "its claim is gone")
    for pool in trial.api.list("addresspools"):
        trial.api.update_status(pool | {"status": {"size": 1, "free": 0}})
    status = await trial.show("status", "--cluster")
    blue, far, green = status["networks"]
    assert (blue["name"], blue["links"] - blue["freeLinks"], blue["freeAddresses"]) == ("default/blue", 1, 0)
    assert (far["nodes"], far["freeLinks"], far["freeAddresses"]) == (0, 0, None)
    of_far = [each for each in status["notes"] if "matches no node" in each]
    assert any(each.startswith("network default/far is not offered") for each in of_far)
    others = [each for each in status["notes"] if each not in of_far]
    assert ["has a conflict" in each for each in others[:2]] == [True, True]
    assert others[2:] == ["pod default/blue: no limit"]
    assert json.loads((await trial.run("status", "-o", "json")).out)["networks"] == [blue, green]

    await trial.run("gather", "--cluster", str(tmp_path / "bundle.tar.gz"))
    with tarfile.open(tmp_path / "bundle.tar.gz") as archive:
        files = {each.name.partition("/")[2]: archive.extractfile(each).read().decode() for each in archive}
    assert json.loads(files["errors.json"]) == {}
    for name in ("network-attachment-definitions.json", "addresspools.json", "deviceclasses.json"):
        assert ("green" in files[name], "private" in files[name]) == (True, False), name
    assert f"{ADDRESS}/32" in files["addressblocks.json"]
    assert "addressreservations.json" in files

    trial.apply(pod("far"))
    await trial.running("far")
    for scope in ([], ["--cluster"]):
        status = await trial.run("status", *scope)
        assert (status.code, "PodWithoutNetworks: pod default/far: " in status.out) == (3, True), status

    trial.api.faults.forbid("network-attachment-definitions")
    status = await trial.run("status", "--cluster")
    assert (status.code, "you may not list network-attachment-definitions" in status.out) == (0, True), status
    status = await trial.run("status")
    assert f"run dragoman status {trial.node.name} on your workstation" in status.out, status
