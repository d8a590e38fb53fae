"""On three nodes under pod churn, a bad upgrade stops at the first node, and a good one completes afterwards."""

import contextlib
import json
import re
import time
from dataclasses import dataclass, field
from datetime import datetime

import pytest

from tests.chaos import installation
from tests.chaos.checker import Checker
from tests.chaos.workload import Workload
from tests.cluster.daemonset.release import is_ready
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.programs.agent_image import RELEASED, STANDARD
from tests.cluster.harness.waiting import until
from tests.e2e import thirdparty

pytestmark = pytest.mark.extended

TIMEOUT = 240
MIN_READY = 30
BASE = {"agent.minReadySeconds": 0, "controller.enabled": False, "uninstall.enabled": False}
PLUGIN = """
import os, threading
import dragoman_hookspecs as api
from dragoman_dummy import plugin as dummy

class Manager(dummy.create):
    type = "faulty"

    @api.hookimpl
    def start(self):
        {start}

plugin = api.DeviceManager(type="faulty", settings_key="faulty", settings=dummy.settings, create=Manager)
"""


@dataclass(frozen=True)
class Bad:
    """``cause`` is what the node's event must say. ``start``: the start hook of a plugin that the upgrade adds."""

    cause: str
    values: dict = field(default_factory=dict)
    modules: dict = field(default_factory=dict)
    start: str = ""


BAD = {
    "cdiDir": Bad("writes CDI specs to /run/cdi2", {"host.cdiDir": "/run/cdi2"}),
    "nriSocket": Bad("no NRI socket at /run/nri2/nri.sock", {"host.nriSocket": "/run/nri2/nri.sock"}),
    "folders": Bad("set paths.runDir", {"host.stateDir": "/var/lib/dragoman2", "host.runDir": "/run/dragoman2"}),
    "stateDir": Bad("does not keep its ledger in /var/lib/dragoman2", {"host.stateDir": "/var/lib/dragoman2"}),
    "netnsDir": Bad("cannot see /var/run/netns", {"host.netnsDir": "/run/netns2"}),
    "runtimeSocket": Bad("/run/cri2/cri.sock does not answer", {"host.runtimeSocket": "/run/cri2/cri.sock"}),
    "manager": Bad("plugin macvlan cannot be loaded", modules={"dragoman_macvlan.py": "import libgone"}),
    "crash": Bad("after takeover 1, because it exited", start="threading.Timer(5, os._exit, [1]).start()"),
    "hang": Bad("dragoman-faulty 1.2.3 did not return within 30 s", start="threading.Event().wait()"),
}


class Fleet:
    """The release, and the churn that runs through all of its upgrades."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.api = cluster.api.within(helm.NAME)
        self.load = self.checker = self.tag = None
        self._seen, self._excused = set(), set()

    def install(self, tag, values=()):
        chart = agent_image.released_chart() if tag == RELEASED else helm.CHART
        self.cluster.install(installation.values(self.cluster) | BASE | {"image.tag": tag} | dict(values), chart=chart)

    def run(self, tag, values=()):
        """Roll the image out, unless it runs already."""
        if tag != self.tag:
            self.tag = None
            self.install(tag, values)
            until(lambda: self.runs(tag), f"every node has one agent, {tag}, which is ready", TIMEOUT)
            self.tag = tag

    def runs(self, tag):
        found = [(pod["spec"]["containers"][0]["image"], is_ready(pod)) for pod in self.agents()]
        return found == [(f"{agent_image.REPOSITORY}:{tag}", True)] * len(self.cluster.nodes)

    def agents(self):
        return self.api.list("Pod", labelSelector="app.kubernetes.io/component=agent")

    def readiness(self):
        """Return since when each ready agent has been so, which any interruption would change."""
        return {
            pod["metadata"]["name"]: condition["lastTransitionTime"]
            for pod in self.agents()
            for condition in pod["status"].get("conditions", ())
            if (condition["type"], condition["status"]) == ("Ready", "True")
            and "deletionTimestamp" not in pod["metadata"]
        }

    def blocked(self):
        """Return the nodes and messages of the events about upgrades."""
        events = self.cluster.api.list("Event", fieldSelector="reason=UpgradeBlocked")
        return [(each["involvedObject"]["name"], each["message"]) for each in events]

    def churn(self):
        """Wait until every node has started another pod."""
        before = self.load.started.copy()
        names = [node.name for node in self.cluster.nodes]
        until(lambda: all(self.load.started[name] > before[name] for name in names), "pods start everywhere", TIMEOUT)

    def failures(self, *, handover):
        """Return the failed attempts to start a pod since the last call, and what the checker has found.

        While no agent is active, a container is held back on purpose, and the kubelet creates it a little later. An
        active agent also does that whenever the API server is slow. A call to an agent that has just
        crashed is repeated too.
        """
        new = {each for each in self.load.failures() if not each.endswith("has not started")} - self._seen
        self._seen |= new
        if handover:
            # A namespace can outlive its pod, so the next pod can miss the link before the checker sees it destroyed.
            for link in re.findall(r"device nic-(\w+) of pool ([\w-]+), allocated to claim", str(new)):
                until(lambda link=link: link in self.destroyed_links(), f"the missing link {link} is destroyed")
            # The kernel deletes a veth with a pod that ends while no agent is active (docs/guarantees.md).
            self._excused |= {each for each in self.checker.violations if each.rule == "borrowed link destroyed"}
            self.cluster.on_each_node(Node.restore_lenders)
        # With an error after it, the report has failed. Without, it is only slow.
        new = {failure for failure in new if not failure.endswith("waits for its networks to be reported")}
        held_back = ["waits for the API server to list"]
        if handover:
            held_back += ["have handed over", "active agent cannot be asked", "unresolvable CDI devices"]
            held_back += ["NodePrepareResources: rpc error: code = Unavailable"]
        # Until the node withdraws a link that is lost in this way, the scheduler can give it to the next pod.
        held_back += [f"device nic-{link} of pool {node}, allocated to claim" for link, node in self.destroyed_links()]
        return [*(each for each in new if not any(text in each for text in held_back)), *self.violations()]

    def destroyed_links(self):
        """Return the names and nodes of the borrowed links that went with a pod's namespace."""
        findings = (*self.checker.violations, *self.checker.known)
        messages = (finding.message.split() for finding in findings if finding.rule == "borrowed link destroyed")
        return {(link, node) for link, _, node, *_ in messages}

    def violations(self):
        return [each for each in self.checker.violations if each not in self._excused]

    @contextlib.contextmanager
    def stopping(self, cause, *, handover=False, batch=1):
        """Check that the upgrade in the block stops at so many nodes. The caller undoes it."""
        before = self.readiness()
        # Kubernetes replaces all pods at once that have not been ready for that long.
        youngest = max(datetime.fromisoformat(since).timestamp() for since in before.values())
        time.sleep(max(0, youngest + MIN_READY + 2 - time.time()))
        for event in self.cluster.api.list("Event", fieldSelector="reason=UpgradeBlocked"):
            self.cluster.api.delete("Event", event["metadata"]["name"])
        yield
        until(lambda: len({node for node, text in self.blocked() if cause in text}) >= batch, cause, TIMEOUT)
        self.churn()
        new = [pod for pod in self.agents() if pod["metadata"]["name"] not in before]
        assert len(new) == batch
        assert {node for node, _ in self.blocked()} == {pod["spec"]["nodeName"] for pod in new}
        assert self.readiness().items() >= before.items()
        assert handover or not any(map(is_ready, new))
        assert self.failures(handover=handover) == []

    def roll_back(self):
        self.cluster.helm("rollback", helm.NAME)
        until(lambda: self.runs(self.tag), "the new agent's pod is gone", TIMEOUT)


@pytest.fixture(scope="module")
def fleet(session_cluster):
    cluster = session_cluster
    cluster.repair()
    fleet = Fleet(cluster)
    try:
        fleet.run(RELEASED)
        with Checker(cluster) as fleet.checker, Workload(cluster, pace=4.0) as fleet.load:
            fleet.load.wait_started(TIMEOUT)
            yield fleet
            fleet.load.drain()
            fleet.checker.check_clean()
            assert fleet.violations() == []
    finally:
        cluster.helm("uninstall", helm.NAME)
        until(lambda: not fleet.api.list("Pod") and not fleet.api.list("CustomResourceDefinition"), "it is gone")


def upgrade_badly(fleet, name, batch=1):
    bad = BAD[name]
    values = bad.values | {"agent.minReadySeconds": MIN_READY} | ({"agent.maxSurge": batch} if batch > 1 else {})
    if bad.modules or bad.start:
        # A folder on the path stands in for an image with such a module, which would take a minute to import.
        site = fleet.cluster.control_plane.disk / f"site-{fleet.tag}-{name}-{batch}"
        site.mkdir()
        for file, source in bad.modules.items():
            (site / file).write_text(source)
        if bad.start:
            thirdparty.install(site, "faulty", PLUGIN.format(start=bad.start))
        values["plugins.tests.hostPaths"] = [{"path": str(site)}]
        values["agent.extraEnv"] = [{"name": "PYTHONPATH", "value": str(site)}]
    try:
        with fleet.stopping(bad.cause, handover=bool(bad.start), batch=batch):
            fleet.install(STANDARD, values)
    finally:
        fleet.roll_back()
    assert fleet.failures(handover=bool(bad.start)) == []  # it may have tried again meanwhile


@pytest.mark.parametrize("name", ["cdiDir", "nriSocket", "folders", "manager", "hang", "crash"])
def test_a_bad_upgrade_from_a_release_stops_at_the_first_node(fleet, name):
    fleet.run(RELEASED)
    upgrade_badly(fleet, name)


def test_a_good_upgrade_completes(fleet):
    fleet.run(RELEASED)
    fleet.run(STANDARD, {"agent.minReadySeconds": MIN_READY, "agent.maxSurge": 3})
    fleet.churn()
    assert fleet.failures(handover=True) == []


@pytest.mark.parametrize("name", ["cdiDir", "stateDir", "netnsDir", "runtimeSocket", "crash"])
def test_a_bad_upgrade_stops_at_the_first_node(fleet, name):
    fleet.run(STANDARD)
    upgrade_badly(fleet, name)


def test_a_bad_upgrade_of_several_nodes_at_once_stops_at_the_first_batch(fleet):
    fleet.run(STANDARD)
    upgrade_badly(fleet, "crash", batch=2)


def test_old_agents_do_not_ask_for_a_restart_during_a_stopped_rollout(fleet):
    fleet.run(STANDARD)
    values = BAD["nriSocket"].values | {"agent.minReadySeconds": MIN_READY, "settings.logging.level": "debug"}
    try:
        with fleet.stopping(BAD["nriSocket"].cause):
            fleet.install(STANDARD, values)
        pod = ["--namespace", helm.NAME, min(fleet.readiness())]
        until(lambda: " DEBUG " in fleet.cluster.kubectl("logs", *pod), "an old agent reads the new ConfigMap", TIMEOUT)
        status = json.loads(fleet.cluster.kubectl("exec", *pod, "--", "sh", "-c", "dragoman status -o json || true"))
        assert {problem["reason"] for problem in status["problems"]} <= {"UpgradeBlocked"}
    finally:
        fleet.roll_back()


def test_an_account_without_rights_stops_at_the_first_node(fleet):
    fleet.run(STANDARD)
    fleet.install(STANDARD)  # an earlier test may have left a larger surge
    daemon_set = ["--namespace", helm.NAME, "daemonset/dragoman-agent"]
    change = {"spec": {"template": {"spec": {"serviceAccountName": "default"}}}}
    try:
        # It may not write events either: the serving agent does that.
        with fleet.stopping("the agent may not list resourceslices"):
            fleet.cluster.kubectl("patch", *daemon_set, f"--patch={json.dumps(change)}")
    finally:
        fleet.cluster.kubectl("rollout", "undo", *daemon_set)


def test_every_pod_has_got_its_devices(fleet):
    assert fleet.load.settle(TIMEOUT) == []
    assert fleet.failures(handover=True) == []
