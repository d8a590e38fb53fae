"""When the old agent's standby ends, by the pods and the DaemonSet on the embedded API server."""

import pytest

from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.model.handover import State
from dragoman.upgrade.standby import Standby
from dragoman_kit.timestamps import format_time
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from tests.fakes.clock import VirtualClock

NAMESPACE = "dragoman"


class Node:
    """A node's pods of a DaemonSet whose minReadySeconds is 100."""

    def __init__(self, api, client, clock):
        self.api, self.clock, self._client = api, clock, client
        self.state, self._ended = State.ACTIVE, []
        head = {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}}
        api.create(head | {"spec": {"minReadySeconds": 100}}, NAMESPACE)

    async def add_pod(self, name, daemon_set="agent", *, ready=True):
        await self.clock.advance(1)
        owner = {"apiVersion": "apps/v1", "kind": "DaemonSet", "name": daemon_set, "uid": daemon_set}
        metadata = {"name": name, "labels": {"app.kubernetes.io/name": "dragoman"}, "ownerReferences": [owner]}
        spec = {"nodeName": "n1", "containers": [{"name": "agent"}]}
        self.api.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, NAMESPACE)
        self.set_ready(name, ready)

    def set_ready(self, name, ready):
        condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": format_time(self.clock.now())}
        self.api.update_status(self.api.get("pods", name, NAMESPACE) | {"status": {"conditions": [condition]}})

    def agent(self, pod, state):
        self.state, uid = state, self.api.get("pods", pod, NAMESPACE)["metadata"]["uid"]
        return Standby(
            self._client,
            self.clock,
            node="n1",
            pod_uid=uid,
            state=lambda: self.state,
            end=lambda: self._ended.append(1),
        )

    async def seconds_to_end(self, agent, limit=1000):
        """Return after how long the agent ends the standby, or None if it has not within the limit."""
        started = self.clock.monotonic()
        while (delay := await agent.check()) is not None and self.clock.monotonic() - started < limit:
            await self.clock.advance(delay)
        return self.clock.monotonic() - started if self._ended else None


@pytest.fixture
async def node():
    clock, kind = VirtualClock(), Resource(group="apps", plural="daemonsets", kind="DaemonSet")
    async with ApiServer(extra=[kind], now=clock.now) as api, KubeClient(Access(server=api.url)) as client:
        node = Node(api, client, clock)
        await node.add_pod("old")
        yield node


@pytest.mark.parametrize(("pod", "state"), [("old", State.PASSIVE), ("new", State.ACTIVE)])
async def test_either_agent_ends_it_once_the_new_pod_has_been_ready_for_long_enough(node, pod, state):
    await node.add_pod("new", ready=False)
    agent = node.agent(pod, state)
    assert await node.seconds_to_end(agent, 150) is None

    node.set_ready("new", True)
    assert await node.seconds_to_end(agent, 50) is None
    node.set_ready("new", True)  # its container was restarted
    node.api.faults.fail(500, path="pods")
    assert 100 < await node.seconds_to_end(agent) <= 105


@pytest.mark.parametrize(("pod", "state"), [("old", State.ACTIVE), ("new", State.PASSIVE), ("old", State.RECOVERING)])
async def test_it_does_not_end_while_the_old_pod_serves(node, pod, state):
    await node.add_pod("new")
    assert await node.seconds_to_end(node.agent(pod, state), 200) is None


async def test_the_pod_of_another_release_is_no_successor(node):
    await node.add_pod("new", "other-agent")
    assert await node.seconds_to_end(node.agent("old", State.PASSIVE)) is None


async def test_without_the_right_to_read_the_daemon_set_only_a_value_read_earlier_counts(node):
    earlier = node.agent("old", State.ACTIVE)
    assert await earlier.check() is None
    node.api.faults.forbid("daemonsets")
    await node.add_pod("new")

    assert await node.seconds_to_end(node.agent("old", State.PASSIVE)) is None
    assert 100 < await node.seconds_to_end(earlier) <= 105
