"""The life of a release: configured with one object, upgraded, rolled back and uninstalled, with real Helm."""

import json
import re
import sys
from functools import partial

import pytest

from tests.cluster.daemonset.release import is_ready, slices
from tests.cluster.harness import objects
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.scenarios import witness
from tests.cluster.harness.tools import Failed
from tests.objects.addresses import address_pool


def runs_only(case, tag):
    pods = case.agent.pods()
    return len(pods) == 1 and is_ready(pods[0]) and pods[0]["spec"]["containers"][0]["image"].endswith(tag)


def test_a_pod_gets_a_link_and_an_address_on_the_example_network_of_parts(case):
    def devices():
        found = case.api.list("ResourceSlice", fieldSelector=f"spec.driver={DRIVER}")
        return {device["name"] for each in found for device in each["spec"].get("devices", ())}

    before = case.until(devices, "the chart's devices are published")
    text = (agent_image.WORKSPACE / "docs/examples/network-parts.yaml").read_text().replace("eth1", "uplink0")
    case.node.kubectl("apply", f"--namespace={case.namespace}", "--filename=-", stdin=text)
    try:
        case.create(objects.pod("first", objects.of_template("lan")))
        case.running("first")
        assert "inet 192.0.2." in case.exec("first", "ip", "address", "show", "net1")
        case.delete("first")
    finally:
        case.node.kubectl("delete", "clusterconfig/all-nodes", "deviceclass/lan", "addresspool/lan")
    # The pools return first, and a manager's devices after its next scan.
    case.until(lambda: devices() == before, "the chart's settings apply again")
    case.until(lambda: [is_ready(pod) for pod in case.agent.pods("controller")] == [True], "the controller is ready")


def test_drop_ins_in_a_folder_of_the_host_apply_at_once_beside_the_config_map(case):
    def in_force():
        return case.agent.ask("settings")

    folder = case.node.spaces.path("/run/drop-ins")
    assert not folder.exists()
    case.agent.settings["paths"] = {"dropInDir": "/run/drop-ins"}
    case.agent.restart()
    (pod,) = (each["metadata"]["name"] for each in case.agent.pods())
    in_namespace = partial(case.node.kubectl, f"--namespace={helm.NAME}")

    (folder / "10.toml").write_text('logging.format = "json"')
    case.until(lambda: in_force()["values"]["logging"]["format"] == "json", "the drop-in applies")
    assert in_force()["origins"]["logging.format"] == "/etc/dragoman/conf.d/10.toml"
    with pytest.raises(Failed, match="Read-only file system"):
        in_namespace("exec", pod, "--", "touch", "/etc/dragoman/conf.d/20.toml")

    # The kubelet replaces the content of the folder above the mount. A changed pod has it do so at once.
    case.agent.upgrade({"settings.logging.level": "warning"})
    in_namespace("annotate", "pod", pod, "synced=now")
    case.until(lambda: in_force()["values"]["logging"]["level"] == "warning", "the new ConfigMap applies", 150)
    assert in_force()["values"]["logging"]["format"] == "json"

    (folder / "10.toml").unlink()
    case.until(lambda: in_force()["values"]["logging"]["format"] != "json", "the drop-in is gone")
    assert [each["metadata"]["name"] for each in case.agent.pods()] == [pod]


def test_an_upgrade_and_a_rollback_lose_no_device_and_fail_no_pod(case):
    names = []

    def start(name):
        names.append(name)
        case.create(witness.pod(case, name, objects.of_template("nic")))

    def roll(tag, command):
        since = case.agent.status()["nri"]["since"]
        with witness.held(case, f"across-{tag}") as all_held:
            start(f"across-{tag}")
            all_held()
            command()
            case.until(lambda: len(case.agent.pods()) == 2, "a second agent is created beside the first")
            start(f"early-{tag}")
            case.until(lambda: case.agent.answer().get("nri", {}).get("since", 0) > since, "the new agent answers")
        start(f"late-{tag}")
        case.until(lambda: runs_only(case, tag), f"only the {tag} image runs")
        return {plugin["name"] for plugin in case.agent.ask("plugins")}

    case.create(witness.nic())
    start("before")
    case.running("before")
    # A DaemonSet replaces a pod that is not available without waiting for its successor.
    case.node.kubectl("rollout", "status", f"--namespace={helm.NAME}", "daemonset/dragoman-agent")
    known = slices(case)

    assert "example" in roll(agent_image.EXTENDED, lambda: case.agent.upgrade({"image.tag": agent_image.EXTENDED}))
    assert "example" not in roll(agent_image.STANDARD, lambda: case.agent.helm("rollback", helm.NAME))
    case.agent.installed = case.agent.values()

    case.running(*names)
    witness.saw(case, *names)
    assert "net1" in case.exec("before", "ip", "link")
    reasons = {event["reason"] for name in names for event in case.events(name)}
    assert not reasons & {"Failed", "DeviceNotAttached", "FailedPrepareDynamicResources"}
    assert slices(case) == known


def test_a_node_keeps_its_ledger_while_its_agent_runs_or_a_claim_is_prepared(case):
    command = [sys.executable, "-m", "dragoman", "uninstall", "node", "--timeout=0"]
    case.create(witness.nic(), witness.pod(case, "holder"))
    case.running("holder")
    with pytest.raises(Failed, match="an agent runs on this node"):
        case.node.run(*command)
    case.agent.terminate()
    with pytest.raises(Failed, match="claims are still prepared"):
        case.node.run(*command)
    assert case.node.spaces.path("/var/lib/dragoman/ledger.db").exists()


@pytest.mark.extended
def test_helm_3_also_refuses_to_uninstall_while_a_claim_is_prepared(case):
    helm_3 = partial(run_helm, case.node, version=helm.VERSION_3)
    case.create(witness.nic(), witness.pod(case, "holder"))
    case.running("holder")
    # The revision that is uninstalled has the hooks as Helm 3 renders them.
    helm_3("upgrade", helm.NAME, helm.CHART, "--reuse-values")

    with pytest.raises(Failed, match=f"claims hold devices of {DRIVER}: {case.namespace}/holder"):
        helm_3("uninstall", helm.NAME)

    assert "net1" in case.exec("holder", "ip", "link")
    helm_3("rollback", helm.NAME, str(json.loads(helm_3("status", helm.NAME, "-ojson"))["version"]))
    # The failed Job stays for its log, until the next uninstall that runs hooks.
    case.node.kubectl("delete", "job/dragoman-uninstall", f"--namespace={helm.NAME}", "--cascade=foreground")


@pytest.mark.extended
def test_after_an_uninstall_without_hooks_a_pod_keeps_its_link_and_terminates_only_with_an_agent(case):
    case.create(witness.nic(), witness.pod(case, "holder"))
    case.running("holder")
    case.agent.installed = None
    case.agent.helm("uninstall", helm.NAME, "--no-hooks", "--wait")
    case.until(lambda: not case.api.within(helm.NAME).list("Pod"), "the release's pods are gone")
    assert "net1" in case.exec("holder", "ip", "link")

    def failed_to_unprepare():
        log = case.node.parts["kubelet"].tail(500)
        return [line for line in log if f"{case.namespace}/holder" in line and "is not registered" in line]

    case.api.delete("Pod", "holder")
    case.until(failed_to_unprepare, "the kubelet misses the agent")
    assert "deletionTimestamp" in case.pod("holder")["metadata"]

    case.agent.start()
    case.delete("holder")


@pytest.mark.extended
def test_a_stateful_set_has_its_address_and_mac_again_after_an_uninstall_and_a_new_install(case):
    def identity():
        case.until(lambda: case.api.get("Pod", "db-0"), "the pod exists")
        case.running("db-0")
        return re.findall(r"(?:ether|inet) (\S+)", case.exec("db-0", "ip", "address", "show", "net1"))

    def stored():
        return {
            body["metadata"]["uid"] for kind in ("AddressPool", "AddressReservation") for body in case.api.list(kind)
        }

    config = objects.config({"podIfName": "net1", "addressFrom": {"pool": "kept"}})
    pod = objects.pod("db", objects.of_template("net"))
    labels = {"app": "db"}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod["spec"]}}
    case.create(
        address_pool("kept", "198.18.4.0/22", stable=True),
        objects.template("net", objects.request("net", "uplink"), config=[config]),
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec},
    )
    mac, address = identity()
    before = stored()
    assert len(before) >= 2

    case.api.patch("StatefulSet", "db", {"spec": {"replicas": 0}})
    case.until(lambda: not case.api.list("ResourceClaim"), "the claim is gone")
    case.agent.installed = None
    case.agent.helm("uninstall", helm.NAME, "--wait")
    case.until(lambda: not case.api.within(helm.NAME).list("Pod"), "the release's pods are gone")
    assert stored() == before

    case.agent.start()
    case.api.patch("StatefulSet", "db", {"spec": {"replicas": 1}})
    assert identity() == [mac, address]
    assert stored() == before

    case.api.delete("StatefulSet", "db")
    case.delete("db-0")
    case.node.kubectl("delete", "addressreservations", "--all")
    case.node.kubectl("delete", "addresspool/kept")


def test_uninstall_refuses_while_a_claim_is_prepared_and_then_leaves_only_the_crds(case):
    links = case.node.run("ls", "/sys/class/net").split()
    case.create(witness.nic(), witness.pod(case, "holder"))
    case.running("holder")

    with pytest.raises(Failed, match=f"claims hold devices of {DRIVER}: {case.namespace}/holder"):
        case.agent.helm("uninstall", helm.NAME)
    assert "net1" in case.exec("holder", "ip", "link")
    assert case.agent.status()["ready"]
    case.agent.helm("rollback", helm.NAME, str(json.loads(case.agent.helm("status", helm.NAME, "-ojson"))["version"]))
    assert "STATUS: deployed" in case.agent.helm("status", helm.NAME)

    case.delete("holder")
    case.until(lambda: not case.api.list("ResourceClaim"), "the claim is gone")
    case.agent.installed = None
    case.agent.helm("uninstall", helm.NAME, "--wait")

    case.until(lambda: not case.api.within(helm.NAME).list("Pod"), "the release's pods are gone")
    kinds = "all,cm,sa,secrets,leases,roles,rolebindings,clusterroles,clusterrolebindings,resourceslices"
    kinds += ",validatingadmissionpolicies,validatingadmissionpolicybindings"
    left = case.node.kubectl("get", kinds, f"--namespace={helm.NAME}", "--output=name").split()
    assert [name for name in left if "dragoman" in name] == []
    assert case.api.get("DeviceClass", "lab") is None
    assert "deletionTimestamp" not in case.api.get("CustomResourceDefinition", "addresspools.dragoman.dev")["metadata"]
    folders = ["/var/lib/dragoman", "/run/dragoman", "/run/cdi"]
    folders += [f"/var/lib/kubelet/plugins/{DRIVER}", "/var/lib/kubelet/plugins_registry"]
    assert case.node.run("find", *folders, "-mindepth", "1").split() == []
    assert {name for name in case.node.run("ls", "/sys/class/net").split() if name not in links} <= {"cni0"}
