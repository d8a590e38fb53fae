"""A release with Multus support, on a control plane without kubelets. The tests run the programs of its pods."""

import re
import shlex
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files, parts
from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.nodes.node import fresh
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.session import require_root
from tests.cluster.harness.waiting import until

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]
LAN = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "203.0.113.0/24"}}
GATEWAY = {"type": "bridge", "isGateway": True, "ipam": {"type": "host-local", "subnet": "192.0.2.0/24"}}


class Release:
    def __init__(self, server):
        self.server, self.api, self.own = server, server.api, server.api.within(helm.NAME)

    def helm(self, *words):
        return run_helm(self.server, *words, version=helm.VERSION_3)

    def command(self, account="admin"):
        kubeconfig = self.server.disk / f"{account}.kubeconfig"
        if account != "admin":
            token = self.server.kubectl("create", "token", account, f"--namespace={helm.NAME}").strip()
            kubeconfig.write_text(files.kubeconfig(token, parts.authority(self.server.disk)))
        return ["env", f"KUBECONFIG={kubeconfig}", sys.executable, "-m", "dragoman"]

    def cli(self, *words):
        return self.server.run(*self.command(), *words, check=False)

    def restart_controller(self):
        if running := self.server.parts.get("controller"):
            running.end()
        settings, log = self.server.disk / "settings.yaml", self.server.disk / "logs" / "controller.log"
        settings.write_text(self.own.get("ConfigMap", "dragoman-settings")["data"]["settings.yaml"])
        command = [*self.command("dragoman-controller"), f"--config={settings}", "controller", "--no-leader-elect"]
        env = {"DRAGOMAN_PATHS__STATE_DIR": str(self.server.disk / "state")}
        self.server.parts["controller"] = Part("controller", command, log=log, ready=lambda: True, env=env)
        self.server.parts["controller"].start(self.server.spaces)

    def pods(self, component):
        return self.own.list("Pod", labelSelector=f"app.kubernetes.io/component={component}")

    def run_job(self, component):
        (pod,) = until(lambda: self.pods(component), f"the hook {component} has a pod")
        self.server.run(*self.command(pod["spec"]["serviceAccountName"]), *pod["spec"]["containers"][0]["args"])
        self.own.patch("Pod", pod["metadata"]["name"], {"status": {"phase": "Succeeded"}}, "status")

    def status(self, definition):
        metadata = self.api.get("NetworkAttachmentDefinition", definition)["metadata"]
        return metadata.get("annotations", {}).get("multus.dragoman.dev/status", "")


@pytest.fixture(scope="module")
def server():
    require_root()
    with fresh(("etcd", "kube-apiserver", "kube-controller-manager")) as node:
        yield node


@pytest.fixture(scope="module")
def release(server):
    """With a definition, and a pod that waits for it. The last test uninstalls it."""
    release = Release(server)
    values = {"multus.namespaces": ["default"], "uninstall.timeout": 1, "controller.replicas": 0}
    release.helm("install", helm.NAME, helm.CHART, "--create-namespace", *helm.options(values))
    until(lambda: server.api.get("ServiceAccount", "default"), "the namespace has its service account")
    multus.wait_for_policies(server.api)
    server.api.create(multus.definition("lan", LAN))
    release.restart_controller()
    until(lambda: release.status("lan") == "Ready", "the definition is served")
    server.api.create(multus.annotated("server", "lan"))
    until(lambda: server.api.list("ResourceClaim"), "the pod has its claim")
    return release


def test_following_the_advice_of_a_refusal_keeps_the_other_networks(release):
    release.api.create(multus.definition("gateway", GATEWAY))
    refusal = until(lambda: release.status("gateway"), "the definition is refused")
    option = shlex.split(re.search("--set-json '.*?'", refusal)[0])
    release.helm("upgrade", helm.NAME, helm.CHART, "--reuse-values", *option)
    release.restart_controller()
    until(lambda: release.status("gateway").startswith("Ready"), "the definition is served")
    assert release.status("lan") == "Ready"


def test_status_and_explain_name_an_unfinished_uninstall_and_how_to_undo_it(release):
    api, node = release.api, {"kind": "Node", "name": "node-1"}
    metadata = {"name": "node-1", "labels": {"kubernetes.io/os": "linux"}}
    api.create({"apiVersion": "v1", "kind": "Node", "metadata": metadata})
    for driver in (DRIVER, "other.example.com"):
        head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": driver}}
        api.create(head | {"spec": {"nodeName": "node-1", "driver": driver}})
    before = release.own.get("DaemonSet", "dragoman-agent")["spec"]

    assert "agents are stopped" in release.cli("uninstall", "cluster", "--timeout=0")
    (pod,) = until(lambda: [each for each in release.pods("agent") if "initContainers" in each["spec"]], "a new pod")
    name = pod["metadata"]["name"]
    api.request("POST", f"{release.own.path('Pod', name)}/binding", {"metadata": {"name": name}, "target": node})

    assert [each["spec"]["driver"] for each in api.list("NodeReport")] == ["other.example.com"]
    status, explained = release.cli("status", "--cluster"), release.cli("explain", "pod", "server")
    assert "node node-1: the agent was stopped for an uninstall" in status
    assert "stopped for an uninstall" in explained.splitlines()[0]
    assert "uplink0" not in explained
    (undo,) = {re.search("undo it with: dragoman (.*)", each)[1] for each in (status, explained)}
    release.cli(*undo.split())
    assert release.own.get("DaemonSet", "dragoman-agent")["spec"] == before
    assert "nothing to undo" in release.cli(*undo.split())


def test_an_uninstall_removes_what_was_generated_and_nothing_else(release):
    api, generated = release.api, release.api.get("DeviceClass", "multus.default.lan")
    api.create(generated | {"metadata": {"name": "my-copy", "labels": generated["metadata"]["labels"]}})
    api.create(generated | {"metadata": {"name": "multus.converted.lan"}})
    assert api.list("ResourceClaimTemplate")

    with ThreadPoolExecutor() as pool:
        uninstall = pool.submit(release.helm, "uninstall", helm.NAME)
        release.run_job("uninstall")
        release.run_job("multus-clean")
        uninstall.result()

    assert {each["metadata"]["name"] for each in api.list("DeviceClass")} == {"my-copy", "multus.converted.lan"}
    assert (api.list("ResourceClaimTemplate"), api.list("ConfigFragment"), release.status("lan")) == ([], [], "")
    assert api.list("AddressPool"), "the pools stay"
    assert [each for each in api.list("ClusterRole") if "dragoman" in each["metadata"]["name"]] == []

    api.delete_crds("configfragments.dragoman.dev")
    assert release.cli("multus", "clean") == ""
