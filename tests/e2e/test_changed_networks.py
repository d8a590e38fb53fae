"""A network changes under its running pods."""

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_multus._definition import generated
from dragoman_multus._definition.translate import translate
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.e2e.setups.multus import SERVED, admitted, apply_converted, controller, definition, pod
from tests.e2e.trial import UPLINK

pytestmark = pytest.mark.variation


def lan(subnet, gateway):
    ipam = {"type": "host-local", "subnet": subnet, "gateway": gateway, "routes": [{"dst": "203.0.113.0/24"}]}
    return definition("lan", {"type": "macvlan", "master": UPLINK, "ipam": ipam})


def member(name):
    body = pod("lan")
    body["metadata"]["name"] = name
    return body


async def test_status_and_explain_name_the_pods_with_the_old_settings_until_they_are_gone(make_trial):
    trial = await make_trial(api=ApiServer(extra=EXTRA_KINDS))
    await trial.start()
    apply_converted(trial, lan("198.51.100.0/30", "198.51.100.1"), member("old"))
    await trial.running("old")
    await trial.attached("old")

    for body in generated.objects(translate(lan("198.51.100.0/24", "198.51.100.254")), DRIVER):
        trial.api.update(body)
    with Netlink() as netlink:
        netlink.set_link(netlink.link(UPLINK).index, mtu=9000)
    await trial.until(lambda: "{'int': 9000}" in str(trial.published()), "the node has published its MTU")
    spec = trial.api.get("pods", "old", "default")["spec"]
    trial.apply(member("new") | {"spec": {key: spec[key] for key in ("containers", "resourceClaims")}})
    await trial.running("new")
    await trial.attached("new")
    assert [trial.pod_links(name)["net1"].mtu for name in ("old", "new")] == [1500, 9000]

    status = await trial.run("status", "--cluster")
    assert status.code == 3, status
    for shown in (status, await trial.run("explain", "pod", "old"), await trial.run("explain", "pod", "new")):
        assert "network default/lan has changed" in shown.out
        assert "prefix 198.51.100.0/30 (new pods get 198.51.100.0/24)" in shown.out
        assert "gateway 198.51.100.1 (new pods get 198.51.100.254)" in shown.out
        assert "MTU 1500 (new pods get 9000)" in shown.out
        assert "recreate pod default/old;" in shown.out

    trial.delete_pod("old")
    await trial.until(lambda: len(trial.api.list("resourceclaims")) == 1, "its claim is gone")
    assert (await trial.show("status", "--cluster"))["problems"] == []


async def test_a_renamed_definition_assigns_a_running_pod_s_address_only_when_that_pod_has_ended(make_trial, tmp_path):
    def apply(name):
        ipam = {"type": "host-local", "subnet": "198.51.100.0/24", "rangeStart": address, "rangeEnd": address}
        trial.apply(definition(name, {"type": "macvlan", "master": UPLINK, "ipam": ipam}), admitted(pod(name)))

    address = "198.51.100.10"
    trial = await make_trial(api=ApiServer(extra=EXTRA_KINDS), **SERVED)
    await trial.start()
    async with controller(trial, tmp_path / "log"):
        apply("lan")
        await trial.running("lan")

        trial.api.delete("network-attachment-definitions", "lan", "default")
        apply("office")
        await trial.until(lambda: trial.events("office", "Failed") or trial.phase("office") == "Running", "it is tried")
        assert "exhausted" in str(trial.events("office"))

        trial.delete_pod("lan")
        await trial.running("office")
        assert trial.pod_links("office")["net1"].addresses == [f"{address}/24"]
