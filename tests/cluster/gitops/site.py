"""A node without Dragoman, with a repository for the chart and one for the cluster's own objects."""

import os
import re
import shlex
import sys
from pathlib import Path

import pytest

from tests.cluster.gitops.repositories import Repository
from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes.cluster import CHART_VALUES
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

EXAMPLE = helm.DEPLOY / "examples" / "flux"
NODE_VALUES = {
    "image": {"repository": agent_image.REPOSITORY, "pullPolicy": "Never"},
    "host": {"preset": CHART_VALUES.get("host.preset", "standard")},
    "apiServer": {"host": CHART_VALUES["apiServer.host"]},
}
"""What the chart needs where there is neither a registry nor kube-proxy."""


def commands(page, heading):
    """Return the commands under a heading of a page in ``docs``."""
    section = (helm.DEPLOY.parent / "docs" / page).read_text().partition(f"# {heading}\n")[2].partition("\n#")[0]
    return re.findall(r"^\$ (.*)", section.replace("\\\n", ""), re.MULTILINE)


def given_folder(variable, files):
    """Return the folder that a variable names, or skip the test if it is not set."""
    if not (folder := os.environ.get(variable)):
        pytest.skip(f"{variable} names no folder with {files[0]}")
    if missing := [name for name in files if not Path(folder, name).is_file()]:
        raise Failed(f"{folder} lacks {', '.join(missing)}")
    return Path(folder).resolve()


class Site:
    """``current``, ``released`` and ``unpushed`` are commits of ``charts``. The node has no image for the last."""

    def __init__(self, node, folder):
        self.node = node
        self.tenant = Case(node, None, "tenant")
        self.tenant.open()
        self.tenant.create(objects.template("lan", objects.request("net", "lan")))

        self.own, self.charts = Repository(folder / "own"), Repository(folder / "dragoman")
        self.released = self.charts.commit_chart(agent_image.released_chart(), agent_image.RELEASED)
        self.current = self.charts.commit_chart(helm.CHART, agent_image.STANDARD)
        self.unpushed = self.charts.commit_chart(helm.CHART, "unpushed")

    def write_network(self, folder):
        """Copy the example's network, for the node's link."""
        folder.mkdir(parents=True, exist_ok=True)
        for file in (EXAMPLE / "network").iterdir():
            (folder / file.name).write_text(file.read_text().replace("eth1", "uplink0"))

    def start(self, name, command, **env):
        """Start a program on the node, as the cluster's administrator."""
        env["KUBECONFIG"] = str(self.node.disk / "admin.kubeconfig")
        self.node.parts[name] = Part(name, command, log=self.node.disk / "logs" / f"{name}.log", env=env)
        self.node.parts[name].start(self.node.spaces)

    def define_kinds(self, *files):
        options = [f"--filename={file}" for file in files]
        self.node.kubectl("create", *options)
        self.node.kubectl("wait", "--for=condition=Established", "--timeout=120s", *options)

    def shell(self, line, *, check=True):
        """Run a command of the manual."""
        program, *words = shlex.split(line)
        programs = {
            "helm": [helm.program()],
            "kubectl": self.node.kubectl_command(),
            "dragoman": [sys.executable, "-m", "dragoman"],
        }
        kubeconfig = f"KUBECONFIG={self.node.disk / 'admin.kubeconfig'}"
        return self.node.run("env", kubeconfig, *programs[program], *words, limit=400, check=check)

    def start_pod(self, name):
        self.tenant.create(objects.pod(name, objects.of_template("lan")))
        self.tenant.running(name, limit=300)
        assert "inet 192.0.2." in self.link(name)

    def link(self, pod):
        """Return the index, MAC and address of a pod's link."""
        shown = self.tenant.exec(pod, "ip", "address", "show", "net1")
        return " ".join(re.findall(r"^\d+:|ether \S+|inet \S+", shown))

    def delete_pods(self, *names):
        self.tenant.delete(*names)
        until(lambda: not self.tenant.api.list("ResourceClaim"), "the claims are gone")

    def ready_agents(self):
        """Return the image tag of each ready agent, by its pod's name."""
        pods = self.node.api.within(helm.NAME).list("Pod", labelSelector="app.kubernetes.io/component=agent")
        return {
            pod["metadata"]["name"]: pod["spec"]["containers"][0]["image"].rpartition(":")[2]
            for pod in pods
            if any(each["ready"] for each in pod["status"].get("containerStatuses", ()))
        }

    def leftovers(self):
        """Return Dragoman's objects, apart from its CRDs and its namespace."""
        kinds = "daemonsets,deployments,jobs,configmaps,secrets,serviceaccounts,roles,leases,clusterroles"
        kinds += ",clusterrolebindings,validatingadmissionpolicies,validatingadmissionpolicybindings,resourceslices"
        names = self.node.kubectl("get", kinds, f"--namespace={helm.NAME}", "--output=name").split()
        return sorted(name for name in names if "dragoman" in name)
