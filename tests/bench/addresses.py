"""Benchmarks of address pools: ``tox run -e bench-addresses``.

``blocks``: simulated nodes take and return blocks on a real API server. ``cpu``: what a pooled address costs the agent.
``scale``: what ten times as many pools cost the agent, the controller and ``config check``.
"""

import argparse
import asyncio
import ipaddress
import json
import statistics
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from click.testing import CliRunner

from dragoman.aio.clock import SystemClock
from dragoman.cli.main import main as dragoman
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman.kubelet.environment import prepare_environment
from dragoman_addresses.model.blocks import NodeBlocks, network_of
from dragoman_addresses.model.spec import BLOCKS, read_pool
from dragoman_addresses.pool.blocks.allocator import NodeAllocator
from dragoman_kit.pools.ipset import IpSet
from dragoman_testkit import objects
from dragoman_testkit.sandbox.agent_process import spawn
from tests.bench.process import cpu_seconds
from tests.cluster.harness.nodes import parts
from tests.cluster.harness.nodes.node import fresh
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace
from tests.objects.addresses import NODES, address_pool, node_object

CRD = Path(__file__).parents[2] / "deploy" / "crds" / "addressblocks.yaml"
AT_ONCE, PODS = 64, 16
CPU_TARGET, SCALE_TARGET = 1.10, 12


def report(line):
    sys.stdout.write(f"{line}\n")


def simulate(cluster, count):
    """Each node takes one to three addresses. Every second one returns them and takes others, all concurrently."""
    pool, holders, lock = read_pool(address_pool("bench", "10.64.0.0/20")), {}, threading.Lock()

    def fill(node, number):
        for lease in "abc"[: 1 + number % 3]:
            address = node.assign(lease, pool)
            with lock:
                assert address not in holders, f"nodes {number} and {holders[address]} got the same address"
                holders[address] = number

    def drain(node):
        for lease, address in list(node.leases.items()):
            del holders[address]
            node.release(lease)
        for block in list(node.node.blocks.values()):
            node.trim(block, 0, IpSet())

    def live(number):
        cluster.create(NODES, node_object(f"node-{number}"))
        node = NodeAllocator(NodeBlocks(cluster, f"node-{number}", "bench"), {}, time.monotonic)
        fill(node, number)
        if number % 2:
            drain(node)
            fill(node, number)
        return node

    with ThreadPoolExecutor(AT_ONCE) as threads:
        nodes = list(threads.map(live, range(count)))
        blocks = [network_of(each) for each in cluster.list(BLOCKS)]
        overlap = sum(map(len, blocks)) - IpSet(blocks).size
        report(f"{count} nodes hold {len(holders)} addresses in {len(blocks)} blocks of a /20; {overlap} overlap")
        list(threads.map(drain, nodes))
    left = len(cluster.list(BLOCKS))
    report(f"{left} blocks are left after all returned theirs")
    return not overlap and not left


async def on_api_server(kubeconfig, count):
    async with KubeClient(Access(kubeconfig=kubeconfig), timeout=120, threads=AT_ONCE) as client:
        cluster = KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="bench")
        began = time.monotonic()
        passed = await asyncio.to_thread(simulate, cluster, count)
        report(f"{client.requests} requests in {time.monotonic() - began:.0f} s, {AT_ONCE} nodes at a time")
        return passed


def bench_blocks(count):
    with fresh(("etcd", "kube-apiserver")) as node:
        node.kubectl("apply", f"--filename={CRD}")
        node.kubectl("wait", "--for=condition=Established", f"--filename={CRD}")
        node.kubectl("get", "addressblocks")  # waits out the 429s of a kind whose storage is still starting
        with node.spaces.network():
            return asyncio.run(on_api_server(parts.write_unconfined_kubeconfig(node.disk), count))


async def cpu_per_claim(harness, parameters):
    before, names = cpu_seconds(harness.agent.pid), [f"pod-{number}" for number in range(PODS)]
    for name in names:
        harness.start_pod(name, {"podIfName": "net1", **parameters}, objects.request())
    await harness.running(*names)
    await harness.settled()
    await harness.clean()
    return (cpu_seconds(harness.agent.pid) - before) / PODS


async def bench_cpu(rounds):
    async with workplace() as make:
        harness = await make(logging={"level": "info"})
        harness.agent.forked = False
        harness.configure(
            deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": PODS, "shared": True}]}}
        )
        harness.apply(address_pool("bench", "192.0.2.0/24"))
        await harness.start()
        kinds = ({"addresses": ["198.51.100.2/24"]}, {"addressFrom": {"pool": "bench"}})
        await cpu_per_claim(harness, kinds[0])  # the first claims pay for imports
        pairs = [[await cpu_per_claim(harness, kind) for kind in kinds] for _ in range(rounds)]
    static, pooled = (statistics.fmean(column) for column in zip(*pairs, strict=True))
    report(f"agent CPU per claim: static {static * 1e3:.1f} ms, pooled {pooled * 1e3:.1f} ms")
    report(f"ratio {pooled / static:.2f} (target {CPU_TARGET}); first round, taking blocks: {pairs[0][1] / static:.2f}")
    return pooled / static <= CPU_TARGET


def large_pools(count):
    """Return pools with 200 exclusions each. Every two share a subnet, so their exclusions have to be compared."""
    pools = []
    for number in range(count):
        subnet = ipaddress.ip_network((0x0A000000 + number // 2 * 1024, 22))
        excluded = [str(subnet[2 + 3 * each]) for each in range(200)]
        entry = {"cidr": str(subnet), "gateway": str(subnet[1]), "exclude": excluded}
        pools.append(address_pool(f"site-{number}-of-{count}", entry, allowOverlap=True))
    return pools


async def cost_of_pools(count):
    """Return the CPU seconds from the creation of the pools until all are counted and a pod of the last one runs."""
    async with workplace() as make:
        harness = await make(logging={"level": "info"})
        harness.agent.forked = False
        arguments = ["controller", "--listen", "off", "--no-leader-elect"]
        controller = await spawn(sys.executable, harness.node.settings_file, arguments, harness.node.folder / "log", {})

        async def serve(*pools):
            harness.apply(*pools)
            names = [each["metadata"]["name"] for each in pools]
            await harness.until(lambda: "status" in harness.api.get("addresspools", names[-1]), "it is counted", 600)
            await harness.until(
                lambda: all("status" in each for each in harness.api.list("addresspools")), "all are", 600
            )
            harness.start_pod(names[-1], {"addressFrom": {"pool": names[-1]}})
            await harness.running(names[-1])
            return cpu_seconds(harness.agent.pid), cpu_seconds(controller.pid)

        try:
            await harness.start()
            before = await serve(address_pool("first", "192.0.2.0/24"))  # pays for imports
            after = await serve(*large_pools(count))
        finally:
            controller.kill()
            await controller.wait()
        (file := harness.node.folder / "pools.json").write_text(json.dumps(large_pools(count)))
        return after[0] - before[0], after[1] - before[1], cost_of_check(file)


def cost_of_check(file):
    before = time.process_time()
    result = CliRunner().invoke(dragoman, ["config", "check", str(file)])
    assert result.exit_code == 0, result.output
    return time.process_time() - before


async def bench_scale(count):
    await cost_of_pools(1)  # the check pays for imports
    few, many = await cost_of_pools(count), await cost_of_pools(10 * count)
    for name, one, ten in zip(("agent", "controller", "config check"), few, many, strict=True):
        report(f"{name}: {one:.2f} s of CPU for {count} pools, {ten:.2f} s for ten times as many: {ten / one:.1f}")
    return all(ten <= SCALE_TARGET * one for one, ten in zip(few, many, strict=True))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=["blocks", "cpu", "scale"])
    parser.add_argument("--pools", type=int, default=100)
    parser.add_argument("--nodes", type=int, default=1000)
    parser.add_argument("--rounds", type=int, default=20)
    options = parser.parse_args()
    prepare_environment()
    benchmarks = {
        "blocks": lambda: bench_blocks(options.nodes),
        "cpu": lambda: asyncio.run(bench_cpu(options.rounds)),
        "scale": lambda: asyncio.run(bench_scale(options.pools)),
    }
    passed = [run() for name, run in benchmarks.items() if options.only in (None, name)]
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
