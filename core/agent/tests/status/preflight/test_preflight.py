"""The preflight checks. tests/cluster/daemonset runs them against real mounts and containerd."""

import socket
from pathlib import Path

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.problems import BlockingProblem
from dragoman.nri.state import NriState
from dragoman.settings.model import Paths
from dragoman.status.preflight import mounts, runtime
from dragoman.status.preflight.checks import Preflight

VISIBLE = "/proc/self/ns/net"


async def advice(first, second=None):
    """Return the advice for pods with these namespaces at the first and the second look."""
    found, looks = [], iter([first, first if second is None else second])

    def sandboxes():
        return [Sandbox(id=p, pod_uid=p, pod_namespace="a", pod_name="b", netns_path=p) for p in map(str, next(looks))]

    nri = NriState(connected=True)
    await Preflight(Paths(), sandboxes=sandboxes, nri=lambda: nri, report=found.extend, clock=SystemClock()).check()
    return " ".join(problem.advice for problem in found if isinstance(problem, BlockingProblem))


async def test_a_missing_folder_is_named(tmp_path):
    assert f"mount the host's {tmp_path}/netns " in await advice([tmp_path / "netns" / "cni-1"])


async def test_an_empty_file_in_place_of_a_namespace_means_missing_propagation(tmp_path):
    (tmp_path / "cni-1").touch()
    assert f"mount of {tmp_path} mountPropagation" in await advice([VISIBLE, tmp_path / "cni-1"])


async def test_a_namespace_under_proc_needs_the_hosts_processes():
    assert "hostPID" in await advice(["/proc/0/ns/net"])


async def test_a_pod_that_stops_or_loses_its_namespace_is_no_problem_of_the_node(tmp_path):
    assert await advice([tmp_path / "cni-1"], []) == ""
    assert await advice([VISIBLE, tmp_path / "cni-1"]) == ""


async def test_a_kubelet_is_reported_as_down_only_after_it_has_run(tmp_path_factory):
    tmp_path = tmp_path_factory.mktemp("k")  # short enough for a socket
    reports, nri = [], NriState(connected=True)
    check = Preflight(
        Paths(kubelet_root=tmp_path), sandboxes=list, nri=lambda: nri, report=reports.append, clock=SystemClock()
    ).check
    (tmp_path / "pod-resources").mkdir()
    await check()
    with socket.create_server(str(tmp_path / "pod-resources" / "kubelet.sock"), family=socket.AF_UNIX):
        await check()
    await check()
    assert [any(each.reason == "KubeletDown" for each in found) for found in reports] == [False, False, True]


def test_a_missing_mount_is_found_before_the_first_pod(tmp_path):
    assert runtime.netns_folder({"netnsMountsUnderStateDir": False}) == Path("/var/run/netns")
    assert runtime.netns_folder({"crio": {"NamespacesDir": "/run/crio"}}) == Path("/run/crio/netns")
    assert mounts.folder_problems(runtime.netns_folder({"netnsMountsUnderStateDir": True})) == []
    assert mounts.folder_problems(tmp_path) == []
    (problem,) = mounts.folder_problems(tmp_path / "netns")
    assert f"mount the host's {tmp_path}/netns " in problem.advice


def test_missing_sysctls_are_reported(tmp_path):
    assert [problem.reason for problem in mounts.sysctl_problems(tmp_path)] == ["SysctlsReadOnly"]
    (tmp_path / "sys" / "net").mkdir(parents=True)
    assert mounts.sysctl_problems(tmp_path) == []


@pytest.mark.parametrize(
    ("config", "reasons"),
    [
        ({"enableCDI": False}, ["CdiDisabled"]),
        ({"enableCDI": True, "cdiSpecDirs": ["/etc/cdi"]}, ["CdiDirNotRead"]),
        ({"enableCDI": True, "cdiSpecDirs": ["/etc/cdi", "/var/run/cdi/"]}, []),
        ({}, []),
        ({"sandboxImage": "pause", "crio": {"CDISpecDirs": ["/etc/cdi"]}}, ["CdiDirNotRead"]),
        ({"sandboxImage": "pause", "crio": {"CDISpecDirs": ["/etc/cdi", "/var/run/cdi"]}}, []),
        ({"sandboxImage": "pause"}, []),
    ],
)
def test_the_runtimes_configuration(config, reasons):
    assert [problem.reason for problem in runtime.config_problems(config, Path("/var/run/cdi"))] == reasons


@pytest.mark.parametrize(
    ("name", "version", "socket", "warnings"),
    [
        ("containerd", "v1.7.20", None, 1),
        ("containerd", "2.1.0", None, 0),
        ("containerd", "2.1.0", "missing.sock", 1),
        ("cri-o", "1.34.0", "missing.sock", 1),
        ("cri-o", "1.34.0", None, 0),
    ],
)
async def test_a_runtime_that_cannot_be_asked_never_blocks_readiness(tmp_path, name, version, socket, warnings):
    found = await runtime.check(socket and tmp_path / socket, tmp_path, name, version)
    assert [(problem.reason, isinstance(problem, BlockingProblem)) for problem in found] == [
        ("CdiUnverified", False)
    ] * warnings
