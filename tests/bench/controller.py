"""Measure ``dragoman controller``, with all installed controllers, against the embedded API server with many Nodes."""

import argparse
import asyncio
import json
import os
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver._pool_status import POOL_STATUS_REQUESTS
from tests.bench.figures import Figure, write_table
from tests.bench.process import cpu_seconds, memory, peak_memory

NODE_BYTES = 12_000
TIMEOUT = 600
DRAGOMAN = {"apiVersion": "dragoman.dev/v1alpha1"}
SETTINGS = {
    "deviceManagerConfigs": {"dummy": {"count": 8}},
    "pools": [{"name": name, "filter": {"deviceManagers": ["dummy"], "ifNames": [f"{name}*"]}} for name in "ab"],
}


def node(number: int) -> JsonObject:
    """Return a Node like a cloud's: most of it is the list of images and managedFields."""
    name, kinds = f"node-{number}", ("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable", "Ready")
    labels = {f"example.com/label-{each}": f"value-{number % (each + 1)}" for each in range(18)}
    labels |= {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": f"zone-{number % 3}"}
    times = dict.fromkeys(("lastHeartbeatTime", "lastTransitionTime"), "2026-01-01T00:00:00Z")
    conditions = [{"type": kind, "status": "False", "reason": f"KubeletHasNo{kind}", **times} for kind in kinds]
    fields = {
        "f:metadata": {"f:labels": {f"f:{key}": {} for key in labels}},
        "f:status": {"f:conditions": {f'k:{{"type":"{kind}"}}': {f"f:{key}": {} for key in times} for kind in kinds}},
    }
    managed = [{"manager": each, "operation": "Update", "fieldsV1": fields} for each in ("kubelet", "cloud")]
    images: list[JsonObject] = []
    body = {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels, "managedFields": managed},
        "status": {"conditions": conditions, "images": images},
    }
    size = len(json.dumps(body))
    while size < NODE_BYTES:
        image = f"registry.example.com/team/image-{len(images)}"
        images.append({"names": [f"{image}@sha256:{number:064x}", f"{image}:v1.{number}"], "sizeBytes": 10**8 + number})
        size += len(json.dumps(images[-1])) + 2
    return body


def populate(api: ApiServer, nodes: int) -> None:
    """Create the Nodes, and one object for the address controller and one for the pool status controller."""
    for number in range(nodes):
        body = node(number)
        if not api.create(body).get("status"):
            api.update_status(body)
    pool = {"kind": "AddressPool", "metadata": {"name": "pool"}, "spec": {"ranges": [{"cidr": "10.0.0.0/16"}]}}
    api.create(DRAGOMAN | pool)
    request = {"apiVersion": "resource.dragoman.dev/v1alpha1", "kind": "ResourcePoolStatusRequest"}
    api.create(request | {"metadata": {"name": "request"}, "spec": {"driver": "net.dragoman.dev", "limit": 100}})
    api.compact()


async def start(api: ApiServer, folder: Path) -> asyncio.subprocess.Process:
    """Start the controller."""
    entries = {"context": {"cluster": "x"}, "cluster": {"server": api.url}}
    config = {f"{section}s": [{"name": "x", section: entry}] for section, entry in entries.items()}
    (folder / "kubeconfig").write_text(json.dumps({"current-context": "x", **config}))
    settings = {"kubernetes": {"kubeconfig": str(folder / "kubeconfig")}, "logging": {"level": "warning"}}
    (folder / "settings.yaml").write_text(json.dumps(settings))
    command = [sys.executable, "-m", "dragoman", "controller", "--listen", "127.0.0.1:0"]
    return await asyncio.create_subprocess_exec(
        *command, env=os.environ | {"DRAGOMAN_CONFIG": str(folder / "settings.yaml")}
    )


async def measure(nodes: int, folder: Path) -> list[Figure]:
    """Let it list the Nodes, give each a NodeConfig, lose its watches, and list everything again."""
    async with ApiServer(extra=POOL_STATUS_REQUESTS) as api:
        populate(api, nodes)
        process, figures = await start(api, folder), []

        def count(verb: str, suffix: str) -> int:
            return sum(each == verb and path.endswith(f"/{suffix}") for each, path in api.requests)

        async def phase(key: str, name: str, done: Callable[[], object]) -> None:
            began, cpu = time.monotonic(), cpu_seconds(process.pid)
            async with asyncio.timeout(TIMEOUT):
                while not done() and process.returncode is None:  # noqa: ASYNC110 - a check at each write is slow
                    await asyncio.sleep(0.2)
            note = f"{time.monotonic() - began:.0f} s, of which {cpu_seconds(process.pid) - cpu:.1f} s of its CPU"
            figures.append(Figure(key=key, name=name, value=memory(process.pid).rss, unit="MB", note=note))

        def is_working() -> bool:
            return all((count("update", "pool/status"), count("update", "request/status"), count("watch", "nodes")))

        try:
            await phase("listed", f"RSS with {nodes} Nodes", is_working)
            api.create(DRAGOMAN | {"kind": "ClusterConfig", "metadata": {"name": "all"}, "spec": {"spec": SETTINGS}})
            await phase("configured", "RSS with a NodeConfig for each", lambda: count("create", "nodeconfigs") >= nodes)
            watches = count("watch", "nodes")
            api.faults.fail(410, verb="watch", path="/nodes", count=2)  # two controllers watch them
            api.faults.fail(410, verb="watch", path="/nodeconfigs")
            api.faults.cut_watches()
            await phase("relisted", "RSS after listing again", lambda: count("watch", "nodes") >= watches + 4)
            figures.append(Figure(key="peak", name="peak RSS", value=peak_memory(process.pid), unit="MB"))
        finally:
            if process.returncode is None:
                process.terminate()
            await process.wait()
    return figures


def main() -> None:
    """Print the figures."""
    parser = argparse.ArgumentParser(prog="python -m tests.bench.controller", description=__doc__)
    parser.add_argument("--nodes", type=int, default=5000, help="at most 9,000: the server logs only 10,000 requests")
    with tempfile.TemporaryDirectory() as folder:
        write_table(sys.stdout, asyncio.run(measure(parser.parse_args().nodes, Path(folder))))


if __name__ == "__main__":
    main()
