"""What is wrong with a network shows in the commands that users run, also without a controller."""

import json
import tarfile

import pytest

from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.e2e.harness import UPLINK
from tests.e2e.setups.multus import SELECTOR, apply_converted, definition, pod

pytestmark = pytest.mark.variation

ADDRESS = "198.51.100.10"
IPAM = {"type": "host-local", "subnet": "198.51.100.0/24", "rangeStart": ADDRESS, "rangeEnd": ADDRESS}
WHEREABOUTS = {"type": "whereabouts", "range": f"{ADDRESS}-{ADDRESS}/24"}
LAN = {"type": "macvlan", "master": UPLINK}
LIMIT_REMOVED = {
    "reason": "ResourceLimitRemoved",
    "message": "no limit",
    "source": {"component": "dragoman-controller"},
}


async def test_a_range_in_two_address_spaces_is_a_note_until_two_pods_have_one_address(make_harness, tmp_path):
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS))
    ipams = {"blue": IPAM, "green": WHEREABOUTS}
    annotations = {"own": "private", "multus.dragoman.dev/detect-conflicts": "false"}
    networks = [definition(name, LAN | {"ipam": ipam}, annotations=annotations) for name, ipam in ipams.items()]
    networks.append(definition("far", LAN, annotations={SELECTOR: "zone=far"}))
    harness.apply(*networks, definition("overlay", {"type": "ovn-k8s-cni-overlay", "password": "private"}))
    await harness.start()
    apply_converted(harness, *networks, pod("blue"), pod("green"))
    await harness.running("blue", "green")
    await harness.attached("blue", "green")

    explained = await harness.run("explain", "pod", "green")
    first = explained.out.splitlines()[0]
    assert (explained.code, ADDRESS in first, "network default/blue" in first) == (0, True, True), explained
    assert "network default/green has a conflict" in explained.out
    assert [each["state"] for each in await harness.show("addresses")] == ["Duplicate"] * 2
    status = await harness.run("status", "--cluster")
    assert (status.code, f"DuplicateAddress: address {ADDRESS} " in status.out) == (3, True), status

    for each in harness.api.list("pods"):
        subject = {key: each["metadata"][key] for key in ("namespace", "name", "uid")}
        head = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": subject["name"]}}
        harness.api.create(head | LIMIT_REMOVED | {"involvedObject": subject | {"kind": "Pod"}}, "default")
    harness.delete_pod("green")
    await harness.until(lambda: len(harness.api.list("resourceclaims")) == 1, "its claim is gone")
    for pool in harness.api.list("addresspools"):
        harness.api.update_status(pool | {"status": {"size": 1, "free": 0}})
    status = await harness.show("status", "--cluster")
    blue, far, green = status["networks"]
    assert (blue["name"], blue["links"] - blue["freeLinks"], blue["freeAddresses"]) == ("default/blue", 1, 0)
    assert (far["nodes"], far["freeLinks"], far["freeAddresses"]) == (0, 0, None)
    of_far = [each for each in status["notes"] if "matches no node" in each]
    assert any(each.startswith("network default/far is not offered") for each in of_far)
    others = [each for each in status["notes"] if each not in of_far]
    assert ["has a conflict" in each for each in others[:2]] == [True, True]
    assert others[2:] == ["pod default/blue: no limit"]
    assert json.loads((await harness.run("status", "-o", "json")).out)["networks"] == [blue, green]

    await harness.run("gather", "--cluster", str(tmp_path / "bundle.tar.gz"))
    with tarfile.open(tmp_path / "bundle.tar.gz") as archive:
        files = {each.name.partition("/")[2]: archive.extractfile(each).read().decode() for each in archive}
    assert json.loads(files["errors.json"]) == {}
    for name in ("network-attachment-definitions.json", "addresspools.json", "deviceclasses.json"):
        assert ("green" in files[name], "private" in files[name]) == (True, False), name
    assert f"{ADDRESS}/32" in files["addressblocks.json"]
    assert "addressreservations.json" in files

    harness.apply(pod("far"))
    await harness.running("far")
    for scope in ([], ["--cluster"]):
        status = await harness.run("status", *scope)
        assert (status.code, "PodWithoutNetworks: pod default/far: " in status.out) == (3, True), status

    harness.api.faults.forbid("network-attachment-definitions")
    status = await harness.run("status", "--cluster")
    assert (status.code, "you may not list network-attachment-definitions" in status.out) == (0, True), status
    status = await harness.run("status")
    assert f"run dragoman status {harness.node.name} on your workstation" in status.out, status
