"""How a slow API server delays a pod without claims, through the pods whose status annotation the agent writes."""

import sys
import time
from datetime import datetime
from pathlib import Path

from tests.bench.cluster import delay_proxy
from tests.bench.figures import Figure, middle, spread, write_table
from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.node import Node, fresh
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios import witness
from tests.cluster.harness.tools import Failed

GOAL = 1.2
LATENCY = 1.0
"""Seconds that each of the agent's requests takes."""

_AHEAD, _ROUNDS = (2, 16), 5
_PROXY_PORT = "16443"


def bench() -> int:
    """Measure and print the figures. Raises ``Failed`` if a pod runs without its annotation."""
    with fresh() as node:
        delay = node.disk / "api-delay"
        delay.write_text("0")
        case = _set_up(node, delay)
        _start_behind(case, 1, delay, 0)  # warms up
        figures = [_figure(case, ahead, delay) for ahead in _AHEAD]
    write_table(sys.stdout, figures)
    return 0


def _set_up(node: Node, delay: Path) -> Case:
    agents.install(node)
    rights = helm.template({"multus": {"namespaces": []}}, "--show-only=templates/multus-status.yaml")
    device_class = objects.device_class("shared", {"reportAs": {"name": "default/lan"}})
    for manifest in (*helm.objects(rights).values(), device_class):
        node.api.apply(manifest)
    agent = agents.Agent(node, settings={"health": {}, "logging": {}})
    env, log = agent.part.env, node.disk / "logs" / "proxy.log"
    command = [sys.executable, delay_proxy.__file__, files.ADDRESS, _PROXY_PORT, env["KUBERNETES_SERVICE_PORT"]]
    node.parts["proxy"] = Part("proxy", [*command, delay], log=log, ready=lambda: "listening" in log.read_text())
    node.parts["proxy"].start(node.spaces)
    env["KUBERNETES_SERVICE_PORT"] = _PROXY_PORT
    agent.start()
    case = Case(node, agent, "bench")
    case.open()
    case.create(objects.template("lan", objects.request("net", "shared")))
    return case


def _figure(case: Case, ahead: int, delay: Path) -> Figure:
    rounds = [[_start_behind(case, ahead, delay, latency) for latency in (LATENCY, 0)] for _ in range(_ROUNDS)]
    slow, fast = zip(*rounds, strict=True)
    return Figure(
        key=f"slow-api.{ahead}",
        name=f"start of a plain pod behind {ahead} annotated, with API requests of {LATENCY:g} s",
        value=middle(slow) / middle(fast),
        unit="x",
        goal=GOAL,
        note=" against ".join(spread(each, "s", 2) for each in (slow, fast)),
    )


def _start_behind(case: Case, ahead: int, delay: Path, latency: float) -> float:
    """Return the seconds until a plain pod's container runs, whose sandbox reaches NRI just behind the others'."""
    api, names = case.api, [f"pod-{number}" for number in range(ahead)]
    with witness.held(case, "plain") as plain_is_held, witness.held(case, *names) as all_are_held:
        case.create(*(objects.pod(name, objects.of_template("lan", "net"), dnsPolicy="Default") for name in names))
        all_are_held()
        delay.write_text(str(latency))
        began = time.time()
        case.create(objects.pod("plain", script=f"echo started; {objects.FOREVER}", dnsPolicy="Default"))
        plain_is_held()
    for name in names:
        if multus.STATUS not in case.running(name)["metadata"].get("annotations", ()):
            raise Failed(f"pod {name} runs without {multus.STATUS}")
    case.running("plain")
    # The kubelet notices a running container up to a second late.
    first_line = api.raw("GET", f"{api.path('Pod', 'plain')}/log?timestamps=true")
    seconds = datetime.fromisoformat(first_line.split()[0]).timestamp() - began
    delay.write_text("0")
    api.request("DELETE", api.path("Pod"))
    case.until(lambda: not api.list("ResourceClaim") and not api.list("Pod"), "pods and claims are gone")
    return seconds
