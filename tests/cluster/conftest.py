"""One node for the session, a namespace for each test. Collected only where it is named: ``pytest tests/cluster``."""

import itertools
import os
from collections.abc import Generator, Iterator
from pathlib import Path

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.driver.agent import Agent
from tests.cluster.harness.nodes.cluster import pod_logs
from tests.cluster.harness.nodes.container_runtime import CONTAINERD, RUNTIME
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import build, other_runtimes, runtime
from tests.cluster.harness.session import NODES, running_node

HERE = Path(__file__).parent
_LOGS = {
    "agent": 60,
    "controller": 30,
    "kueue": 15,
    "kubelet": 30,
    RUNTIME: 15,
    "flanneld": 10,
    "felix": 10,
    "helm-controller": 15,
}
"""Logs that a failure shows, and how many lines."""
_GROUPS = {
    "daemonset": "chart",
    "shared": "chart",
    "fleet": "fleet",
    "sriov": "fleet",
    "migration": "migration",
    "gitops": "migration",
}
"""xdist groups of the folders that have a cluster of their own. The two that need most CPU take turns.

``shared`` runs on any node, so it joins the worker that would finish first.
"""
_NUMBERS = itertools.count(1)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Leave this folder to those who ask for it: it needs root, and a quarter of an hour to build at first."""
    named = [Path(word.split("::")[0]).resolve() for word in config.args]
    asked = any(path == HERE or HERE in path.parents for path in named)
    return None if asked or not collection_path.name.startswith("test_") else True


def _is_here(item: pytest.Item) -> bool:
    return str(item.path).startswith(f"{HERE}/")


@pytest.hookimpl(tryfirst=True)  # before xdist reads the groups
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Set a timeout that suits a busy machine, and keep each node's tests on one xdist worker."""
    for item in (item for item in items if _is_here(item)):
        item.add_marker(pytest.mark.xdist_group(_GROUPS.get(item.path.parent.name, "host")))
        if not item.get_closest_marker("timeout"):
            item.add_marker(pytest.mark.timeout(1200))


def pytest_collection_finish(session: pytest.Session) -> None:
    """Get what is missing before the first test: no test's time limit is for that."""
    if os.geteuid() == 0 and any(map(_is_here, session.items)):
        build.programs()
        runtime.installed()
        if CONTAINERD:
            other_runtimes.containerd(CONTAINERD)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Add the end of the nodes' logs to a failure."""
    report = yield
    for node in item.session.stash.get(NODES, ()) if report.failed else ():
        for name, lines in _LOGS.items():
            if name in node.parts:
                report.sections.append((f"log of {name} on {node.name}", "\n".join(node.parts[name].tail(lines))))
        if "agent" not in node.parts:
            report.sections.append((f"logs of the chart's pods on {node.name}", "\n".join(pod_logs(node, 30))))
    return report


@pytest.fixture(scope="session")
def session_node(request: pytest.FixtureRequest) -> Iterator[Node]:
    """The node, with the agent's account and a class for each pool."""
    with running_node(request.session) as node:
        agents.install(node)
        for pool in agents.POOLS:
            node.api.apply(objects.device_class(pool))
        yield node


@pytest.fixture(scope="session")
def session_agent(session_node: Node) -> Agent:
    """The agent, not started."""
    return Agent(session_node)


@pytest.fixture
def node(session_node: Node) -> Node:
    """The node with everything running, whatever the test before did."""
    session_node.repair()
    session_node.restore_lenders()
    return session_node


@pytest.fixture
def agent(node: Node, session_agent: Agent) -> Agent:
    """The agent, ready and with the default settings."""
    session_agent.repair()
    return session_agent


@pytest.fixture
def case(node: Node, agent: Agent) -> Iterator[Case]:
    """A namespace of the test's own, on a node with a ready agent; emptied after the test."""
    case = Case(node, agent, f"test-{next(_NUMBERS)}")
    case.open()
    yield case
    node.repair()
    agent.repair()
    case.close()


@pytest.fixture(params=["single-spec", pytest.param("three-specs", marks=pytest.mark.extended)])
def _each_cdi_layout(request: pytest.FixtureRequest, agent: Agent) -> None:
    if request.param == "three-specs":
        agent.settings["singleCdiSpec"] = False
        agent.restart()
