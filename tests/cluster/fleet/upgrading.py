"""A release that is upgraded while pods come and go."""

import contextlib
import re
import time
from datetime import datetime

from tests.chaos import installation
from tests.cluster.daemonset.release import is_ready
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.programs.agent_image import RELEASED
from tests.cluster.harness.waiting import until

TIMEOUT = 240
MIN_READY = 30
BASE = {"agent.minReadySeconds": 0, "controller.enabled": False, "uninstall.enabled": False}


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
            # The kernel deletes a veth with a pod that ends while no agent is active (docs/reference/guarantees.md).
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
        # The rollout that started these agents may have held containers back, which the one in the block must not.
        assert self.failures(handover=True) == []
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
