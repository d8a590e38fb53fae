"""Reads what an operator sees. Each function returns one line for each thing that its source reports as wrong."""

import asyncio
import contextlib
import json
from collections.abc import Iterator

from prometheus_client.parser import text_string_to_metric_families

from dragoman_hookspecs import JsonObject
from tests.e2e.harness import Harness
from tests.support.forks import Output

AGENT_PORT, CONTROLLER_PORT = 9473, 8080
_PROBLEMS_FOUND = 3
_BAD_IF_ZERO = ("dragoman_ready", "dragoman_config_valid", "dragoman_plugin_up")
_BAD_IF_SET = (
    *("dragoman_problems", "dragoman_pods_waiting", "dragoman_devices"),
    *("dragoman_controller_problems", "dragoman_cluster_config_problems", "dragoman_cluster_configs"),
)
_GOOD_LABELS = {"Healthy", "Unknown", "applied"}


async def node_status(harness: Harness) -> list[str]:
    """Run ``dragoman status`` on the node."""
    return _problems(await harness.run("status", "--node", "-o", "json"))


async def cluster_status(harness: Harness) -> list[str]:
    """Run ``dragoman status --cluster`` as on a laptop: with a kubeconfig, and without the node's settings."""
    (laptop := harness.node.folder / "laptop").mkdir(exist_ok=True)
    kubeconfig = {
        "current-context": "admin",
        "contexts": [{"name": "admin", "context": {"cluster": "sandbox", "user": "admin"}}],
        "clusters": [{"name": "sandbox", "cluster": {"server": harness.api.url}}],
        "users": [{"name": "admin", "user": {"token": "admin"}}],
    }
    (laptop / "kubeconfig").write_text(json.dumps(kubeconfig))
    (laptop / "settings.yaml").write_text("{}")
    command = ("status", "--cluster", "--kubeconfig", str(laptop / "kubeconfig"), "-o", "json")
    return _problems(await harness.run(*command, DRAGOMAN_CONFIG=str(laptop / "settings.yaml")))


def _problems(output: Output) -> list[str]:
    if output.code not in (0, _PROBLEMS_FOUND):
        return [f"exit code {output.code}: {output.err.strip()}"]
    problems = json.loads(output.out)["problems"]
    assert bool(problems) == (output.code == _PROBLEMS_FOUND), f"exit code {output.code} with {problems}"
    return [f"{each['reason']}: {each['message']}; {each['advice']}" for each in problems]


async def events_and_conditions(harness: Harness) -> list[str]:
    """List Dragoman's warning events, the kubelet's event that quotes its answer to a prepare, and the conditions."""
    events = (
        each
        for each in harness.api.list("events")
        if "dragoman" in each.get("source", {}).get("component", "")
        or each["reason"] == "FailedPrepareDynamicResources"
    )
    lines = [f"{each['reason']}: {each['message']}" for each in events if each["type"] == "Warning"]
    return lines + await conditions(harness)


async def conditions(harness: Harness) -> list[str]:
    """List the conditions of the configs and of the claims' devices that are false."""
    return [
        f"{each['reason']}: {each.get('message', '')}"
        for status in _statuses(harness)
        for each in status.get("conditions") or ()
        if each["status"] == "False" and each["reason"] != "NotAttached"
    ]


def _statuses(harness: Harness) -> Iterator[JsonObject]:
    for plural in ("nodereports", "nodeconfigs", "clusterconfigs"):
        yield from (each.get("status") or {} for each in harness.api.list(plural))
    for claim in harness.api.list("resourceclaims"):
        yield from (claim.get("status") or {}).get("devices") or ()


async def metrics(harness: Harness) -> list[str]:
    """Scrape the agent, and the controller if a ClusterConfig needs one. A scrape that fails gives ``up``."""
    port = int(harness.settings().get("monitoring", {}).get("listen", f":{AGENT_PORT}").rpartition(":")[2])
    lines = await _scrape("agent", port)
    return lines + (await _scrape("controller", CONTROLLER_PORT) if harness.api.list("clusterconfigs") else [])


async def http_get(address: str | tuple[str, int], path: str) -> tuple[bool, str]:
    """Return whether a request to a Unix socket or a port succeeds, and the body."""
    try:
        connect = asyncio.open_unix_connection(address) if type(address) is str else asyncio.open_connection(*address)
        reader, writer = await connect
        with contextlib.closing(writer):
            writer.write(f"GET {path} HTTP/1.0\r\n\r\n".encode())
            head, _, body = (await reader.read()).decode().partition("\r\n\r\n")
    except OSError:
        return False, ""
    return head.split()[1:2] == ["200"], body


async def _scrape(job: str, port: int) -> list[str]:
    is_up, text = await http_get(("127.0.0.1", port), "/metrics")
    if not is_up:
        return [f'up{{job="{job}"}} 0']
    return [
        name + "{" + ",".join(f'{key}="{text}"' for key, text in labels.items()) + f"}} {value:g}"
        for family in text_string_to_metric_families(text)
        for name, labels, value, *_ in family.samples
        if (name in _BAD_IF_ZERO and not value)
        or (name in _BAD_IF_SET and value and not _GOOD_LABELS & {*labels.values()})
    ]
