"""Good upgrades and rollbacks finish with the chart's minReadySeconds, however the new pods' starts are spread.

Kubernetes misses the moment at which a pod becomes available if another one did so a few seconds earlier.
"""

import contextlib
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import pytest
import yaml

from tests.cluster.daemonset.release import is_ready
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.programs.agent_image import RELEASED, STANDARD
from tests.cluster.harness.waiting import until

pytestmark = pytest.mark.extended

TIMEOUT = 400
MIN_READY = yaml.safe_load((helm.CHART / "values.yaml").read_text())["agent"]["minReadySeconds"]
APART = 10
"""Seconds between the starts of two agents: more than the deletion of a pod takes, which also wakes Kubernetes."""
GATE = """
import os, sys, time
while "agent" in sys.argv and os.path.exists(os.path.join(os.path.dirname(__file__), os.environ["DRAGOMAN_NODE_NAME"])):
    time.sleep(0.1)
"""
"""Keeps an agent of any release from starting while a file has its node's name."""


class Release:
    def __init__(self, cluster, gates):
        self.cluster, self._gates = cluster, gates
        self._api = cluster.api.within(helm.NAME)

    def install(self, values):
        """Install the last release."""
        (self._gates / "sitecustomize.py").write_text(GATE)
        values = values | {"image.tag": RELEASED, "controller.enabled": False, "uninstall.enabled": False}
        values["plugins.tests.hostPaths"] = [{"path": str(self._gates)}]
        values["agent.extraEnv"] = [{"name": "PYTHONPATH", "value": str(self._gates)}]
        self.cluster.install(values, "--wait", f"--timeout={TIMEOUT}s", chart=agent_image.released_chart())

    def pods(self):
        return {pod["metadata"]["name"]: pod for pod in self._api.list("Pod")}

    def roll_out(self, tag, *command, together):
        """Run Helm, and check how long each old pod stays. ``together``: all nodes get their new pods at once."""
        old, left = self.pods(), {}

        def is_done():
            for name, pod in self.pods().items():
                if name in old and "deletionTimestamp" in (metadata := pod["metadata"]):
                    due = _seconds(metadata["deletionTimestamp"]) - metadata["deletionGracePeriodSeconds"]
                    left.setdefault(pod["spec"]["nodeName"], due)
            return running.done()

        with ThreadPoolExecutor(1) as pool:
            with self._starting_apart(old) if together else contextlib.nullcontext():
                running = pool.submit(self.cluster.helm, *command, "--wait", f"--timeout={TIMEOUT}s")
            until(is_done, "Helm has finished", TIMEOUT + 60)
            running.result()
        until(lambda: not self.pods().keys() & old.keys(), "the old pods are gone")
        new = {pod["spec"]["nodeName"]: pod for pod in self.pods().values()}
        assert [pod["spec"]["containers"][0]["image"] for pod in new.values()] == [
            f"{agent_image.REPOSITORY}:{tag}"
        ] * 3
        stood_by = {node: when - _ready_since(new[node]) for node, when in left.items()}
        assert min(stood_by.values()) >= MIN_READY

    @contextlib.contextmanager
    def _starting_apart(self, old):
        """The last pod must turn ready before the first is available, or its own timer would be kept."""
        (gate := self._gates / self.cluster.nodes[-1].name).touch()
        yield
        until(lambda: any(is_ready(pod) for name, pod in self.pods().items() if name not in old), "one is up", TIMEOUT)
        time.sleep(APART)
        gate.unlink()


def _seconds(text):
    return datetime.fromisoformat(text).timestamp()


def _ready_since(pod):
    return next(_seconds(each["lastTransitionTime"]) for each in pod["status"]["conditions"] if each["type"] == "Ready")


@pytest.fixture
def release(cluster, request):
    (gates := cluster.control_plane.disk / f"gates-{request.node.name}").mkdir()
    release = Release(cluster, gates)
    yield release
    cluster.uninstall()


UPGRADE = ("upgrade", helm.NAME, str(helm.CHART), "--reuse-values", f"--set=image.tag={STANDARD}")


def test_with_a_surge_of_three(release):
    release.install({"agent.maxSurge": 3})
    release.roll_out(STANDARD, *UPGRADE, together=True)
    release.roll_out(STANDARD, *UPGRADE, "--set=agent.podLabels.round=two", together=True)
    release.roll_out(RELEASED, "rollback", helm.NAME, "1", together=True)


def test_with_the_default_surge(release):
    release.install({})
    release.roll_out(STANDARD, *UPGRADE, together=False)
    # Kubernetes exempts from the surge every node whose agent has only just become ready.
    release.cluster.kubectl("delete", "pods", "--all", f"--namespace={helm.NAME}")
    until(lambda: [is_ready(pod) for pod in release.pods().values()] == [True] * 3, "the agents are back", TIMEOUT)
    release.roll_out(RELEASED, "rollback", helm.NAME, together=True)
