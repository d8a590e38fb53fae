"""``dragoman status --cluster``."""

import asyncio
import os
import sys

from dragoman.cli.status import screen
from dragoman.monitoring.cluster_overview import ClusterObjects, overview
from dragoman_testkit.sandbox.apiserver import ApiServer


def slice_of(generation, *devices):
    return {"spec": {"pool": {"name": "n", "generation": generation}, "devices": devices}}


def claim(name, reason="NotAttached", **result):
    entry = {"driver": "d", "conditions": [{"type": "NetworkReady", "status": "False", "reason": reason}]}
    allocation = {"devices": {"results": [{"driver": "d", "pool": "n", **result}]}}
    return {"metadata": {"namespace": "ns", "name": name}, "status": {"allocation": allocation, "devices": [entry]}}


def test_usage_counts_the_scarcest_capacity_and_neither_old_slices_nor_admin_access():
    capacity = {"links": {"value": "100"}, "bandwidth": {"value": "10G"}}
    shared = {"name": "s", "allowMultipleAllocations": True, "capacity": capacity}
    found = ClusterObjects(
        slices=[slice_of(2, shared, {"name": "x"}), slice_of(1, {"name": "old"})],
        claims=[
            claim("a", "LinkLost", device="s", consumedCapacity={"links": "1", "d/bandwidth": "5G"}),
            claim("b", device="x", adminAccess=True),
        ],
    )
    result = overview(found, "d")
    assert result["pools"] == [{"name": "", "devices": 2, "inUse": 1, "unhealthy": 0, "percentUsed": 25}]
    assert [problem["message"] for problem in result["problems"]] == ["claim ns/a: LinkLost"]
    assert f"[{'#' * 5}{'.' * 15}]" in "".join(screen(result))


def test_one_problem_on_many_nodes_is_one_line_without_control_characters():
    status = {"observedGeneration": 1, "problems": [{"reason": "EmptyPool", "message": "\x1b[2J", "advice": ""}]}
    configs = [{"metadata": {"name": name, "generation": 1}, "status": status} for name in "abcde"]
    (line,) = [line for line in screen(overview(ClusterObjects(node_configs=configs), "d")) if "EmptyPool" in line]
    assert line.endswith(r"node a, b, c and 2 more: \x1b[2J")


async def test_watch_outlives_an_api_error_and_shows_the_next_state(tmp_path):
    async with ApiServer() as server, asyncio.timeout(120):
        server.faults.fail(503, path="resourceslices")
        server.faults.fail(403, path="pods")
        (tmp_path / "s.yaml").write_text(f"kubernetes: {{server: '{server.url}'}}")
        env = {**os.environ, "DRAGOMAN_CONFIG": str(tmp_path / "s.yaml")}
        command = (sys.executable, "-m", "dragoman", "status", "--cluster", "--watch")
        process = await asyncio.create_subprocess_exec(*command, env=env, stdout=asyncio.subprocess.PIPE)
        try:
            assert b"Unreachable" in await process.stdout.readuntil(b"you may not list pods")
        finally:
            process.kill()
            await process.communicate()


def test_only_the_drivers_health_taint_counts_as_unhealthy():
    devices = [{"name": key, "taints": [{"key": key, "effect": "NoSchedule"}]} for key in ("d/unhealthy", "d/reserved")]
    assert overview(ClusterObjects(slices=[slice_of(1, *devices)]), "d")["pools"][0]["unhealthy"] == 1
