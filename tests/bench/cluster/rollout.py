"""The ClusterConfig controller on a real API server: ``python -m tests.cluster.config_bench 1000 10000``.

For each number of nodes, 50 configs are rolled out. The nodes are bare Node objects without agents. Writes are counted
by the API server. Exit code 1 for a write at rest, a typo that takes over 10 s, or CPU per node that doubles.
"""

import os
import re
import sys
import time
from pathlib import Path

from tests.cluster.harness.driver import configs
from tests.cluster.harness.driver.controller import Controller
from tests.cluster.harness.nodes.node import fresh

CONFIGS, REST = 50, 20
SPEC = {
    "deviceManagerConfigs": {"dummy": {"count": 4}},
    "pools": [{"name": "fast", "filter": {"deviceManagers": ["dummy"]}}],
}
_WRITES = re.compile(
    r'^apiserver_request_total\{.*resource="(node|cluster)configs".*verb="(?:POST|PUT|PATCH|APPLY|DELETE)".* (\S+)$',
    re.MULTILINE,
)


def writes(api, *kinds):
    return sum(int(float(count)) for kind, count in _WRITES.findall(api.raw("GET", "/metrics")) if kind in kinds)


def cpu(controller):
    fields = Path(f"/proc/{controller.part.pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def measure(node, size):
    api = node.api
    api.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "dragoman"}})
    configs.install(node)
    for number in range(size):
        metadata = {"name": f"node-{number}", "labels": {"group": str(number % CONFIGS)}}
        api.create({"apiVersion": "v1", "kind": "Node", "metadata": metadata})
    controller = Controller(node)
    controller.start()
    started, before = time.monotonic(), cpu(controller)
    for number in range(CONFIGS):
        api.create(configs.cluster_config(f"group-{number}", SPEC, {"group": str(number)}))
    while created(api) < size:
        assert time.monotonic() - started < 1800, controller.part.tail(20)
        time.sleep(1)
    figures = {"nodes": size, "rollout s": time.monotonic() - started}
    time.sleep(5)
    figures["CPU ms/node"] = 1000 * (cpu(controller) - before) / size
    figures["writes/node"] = writes(api, "node") / size
    written, before = writes(api, "node", "cluster"), cpu(controller)
    time.sleep(REST)
    figures["CPU % at rest"] = 100 * (cpu(controller) - before) / REST
    figures["writes at rest"] = writes(api, "node", "cluster") - written
    started = time.monotonic()
    api.patch("ClusterConfig", "group-0", {"spec": {"spec": {"polls": []}}})
    configs.wait_for(api, "ClusterConfig", "group-0", "Invalid")
    figures["typo s"] = time.monotonic() - started
    figures["RSS MB"] = controller.metrics()["process_resident_memory_bytes"] / 1e6
    return figures


def created(api):
    page = api.request("GET", api.path("NodeConfig"), query={"limit": "1"})
    return len(page["items"]) + page["metadata"].get("remainingItemCount", 0)


def main(sizes):
    results = []
    for size in sizes:
        with fresh(("etcd", "kube-apiserver")) as node:
            results.append(measure(node, size))
        sys.stdout.write(", ".join(f"{name}: {round(value, 2)}" for name, value in results[-1].items()) + "\n")
        sys.stdout.flush()
    linear = results[-1]["CPU ms/node"] < 2 * results[0]["CPU ms/node"]
    return int(not linear or any(each["writes at rest"] or each["typo s"] > 10 for each in results))
