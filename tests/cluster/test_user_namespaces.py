"""Pods with ``hostUsers: false``, whose CDI mounts containerd 2.4 maps to their IDs."""

import contextlib
import signal

import pytest

from dragoman_metadata.model import BASE
from tests.cluster.harness import objects
from tests.cluster.harness.machines import init
from tests.cluster.harness.machines.machine import fresh_disk
from tests.cluster.harness.nodes.container_runtime import CONTAINERD, IS_CRIO, RUNTIME
from tests.cluster.harness.programs import other_runtimes
from tests.cluster.harness.scenarios import mapped_guard, witness
from tests.cluster.harness.session import require_root
from tests.compat import commits, releases

pytestmark = pytest.mark.skipif(CONTAINERD == "1.7", reason="the kubelet needs containerd 2 for user namespaces")

ADDRESSES = {"red": "192.0.2.1", "blue": "192.0.2.2"}


def start(case, name, **spec):
    config = objects.config({"podIfName": "net1", "addresses": [f"{ADDRESSES[name]}/24"]})
    template = objects.template(name, objects.request("net", "uplink"), config=[config])
    case.create(template, objects.pod(name, objects.of_template(name), hostUsers=False, **spec))


def assert_works(case, name, neighbour):
    script = f"cat /proc/self/uid_map {BASE}/*/*/*/*.json; ping -c 1 -w 30 {ADDRESSES[neighbour]}"
    output = case.exec(name, "sh", "-ec", script)
    assert output.split()[1] != "0", "its root is not the node's"
    assert f"{ADDRESSES[name]}/24" in output


@contextlib.contextmanager
def containerd(case, release):
    """Replace the daemon under the running pods."""
    runtime, daemon = case.node.runtime, case.node.parts[RUNTIME]
    other_runtimes.containerd(release)  # build it while the old one still runs

    def switch_to(wanted):
        daemon.end(signal.SIGTERM)
        runtime.release = wanted
        runtime.write_config()
        daemon.command = runtime.command()
        case.node.repair()
        case.agent.part.wait_ready()

    previous = runtime.release
    try:
        switch_to(release)
        yield
    finally:
        switch_to(previous)


@contextlib.contextmanager
def released_agent(case, release, folder):
    agent, command = case.agent, case.agent.part.command
    agent.part.command = [releases.create_environment(release, folder), *command[1:]]
    try:
        agent.restart()
        yield
    finally:
        agent.part.command = command
        agent.restart()


@pytest.mark.extended
@pytest.mark.usefixtures("_each_cdi_layout")
def test_they_reach_each_other_and_read_their_metadata(case):
    start(case, "red")
    start(case, "blue", securityContext={"runAsUser": 1000})
    case.running("red", "blue")
    assert_works(case, "red", "blue")
    assert ADDRESSES["blue"] in case.exec("blue", "sh", "-c", f"cat {BASE}/*/*/*/*.json")


@pytest.mark.extended
@pytest.mark.skipif(IS_CRIO, reason="its sandboxes have no process")
@pytest.mark.usefixtures("_each_cdi_layout")
def test_a_stale_guard_blocks_the_container_of_the_next_sandbox(case):
    case.create(witness.nic(), witness.pod(case, "app", hostUsers=False))
    witness.saw(case, "app")
    case.agent.kill()
    witness.kill_sandbox(case, case.pod("app"))

    case.event("app", "Failed", "-guard_")
    assert witness.notes(case, "app") == ["with"]
    case.agent.start()
    witness.saw(case, "app", times=2)


@pytest.mark.extended
@pytest.mark.skipif(CONTAINERD != "2.1", reason="it starts on containerd 2.1")
@pytest.mark.usefixtures("_each_cdi_layout")
def test_a_pod_of_0_1_3_restarts_after_the_upgrade_to_containerd_2_4(case, tmp_path):
    case.agent.settings.setdefault("singleCdiSpec", True)  # not the default of 0.1.3
    with contextlib.ExitStack() as stack:
        with released_agent(case, commits.V0_1_3, tmp_path):
            start(case, "red")
            case.running("red")
            stack.enter_context(containerd(case, "2.4"))
            case.exec("red", "sh", "-c", "(sleep 2; kill 1) >/dev/null 2>&1 &")
            case.event("red", "Failed", "MOUNT_ATTR_IDMAP")
        start(case, "blue")
        case.until(lambda: witness.restarts(case, "red"), "the kubelet has reported the restart")
        case.running("red", "blue")

        assert_works(case, "red", "blue")
        assert_works(case, "blue", "red")

        # 2.4 has reported no network namespace for the old sandbox.
        case.node.run("nsenter", f"--target={case.root('red').parent.name}", "--net", "ip", "link", "delete", "net1")
        case.until(lambda: ADDRESSES["red"] in case.exec("red", "ip", "address"), "the lost link is restored")
        case.delete("red", "blue")


@pytest.mark.extended
def test_crun_maps_a_guard_and_refuses_a_stale_one():
    require_root()
    # crun refuses hybrid cgroups even if it manages none, so it is shown only v2.
    script = f'[ ! -d {init.CGROUPS}/unified ] || mount --bind {init.CGROUPS}/unified {init.CGROUPS}; exec "$0" "$@"'
    crun = other_runtimes.oci_runtime("crun"), "--cgroup-manager=disabled"
    with fresh_disk() as disk:
        mapped_guard.assert_mounted_until_the_sandbox_exits(disk, "unshare", "--mount", "sh", "-ec", script, *crun)


def test_no_path_on_the_node_leads_to_the_sysctls_that_the_kubelet_sets(node):
    mounts = node.run("findmnt", "--types=proc", "--noheadings", "--list", "--output=TARGET").split()
    paths = [f"{mount}/sys/{name}" for mount in mounts for name in init.COVERED]
    reachable = [path for path in paths if node.spaces.path(path).exists()]
    assert set(node.run("stat", "--file-system", "--format=%T", *reachable).split()) == {"tmpfs"}
