"""``python -m tests.cluster``: a cluster to play with, kept until it is taken down."""

import argparse
import contextlib
import signal
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

import yaml
from loguru import logger

from dragoman.kubelet.environment import prepare_environment
from tests.cluster.harness import objects
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.driver.agent import Agent
from tests.cluster.harness.machines.machine import destroy, spaces_of
from tests.cluster.harness.nodes import files, tutorial
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.programs import agent_image, build, helm, image, prometheus, runtime
from tests.cluster.harness.tools import Failed, environment
from tests.cluster.sriov.cluster import SriovCluster
from tests.cluster.sriov.guest import DISK_IMAGE
from tests.cluster.sriov.site import SRIOV_POOL, Site
lazy from tests.bench.cluster import dranet, multus, pods, probes, slow_api
lazy from tests.cluster.harness.wire import record

DISK = Path("/tmp/dragoman-cluster")
_FORWARDED: Mapping[str, str] = {
    "kubectl": "run kubectl as the administrator",
    "shell": "after up --for-chart or --sriov: open a shell with kubectl, helm, dragoman and the tutorial's files",
    "exec": "[--node NAME] PROGRAM...: run a program on a node, by default node-1",
    "dragoman": "[--node NAME] COMMAND...: ask that node's agent, or the API server",
}


def main() -> None:
    """Do what the words say."""
    parser = argparse.ArgumentParser(prog="python -m tests.cluster", description=__doc__)
    words = parser.add_subparsers(dest="word", required=True)
    words.add_parser("build", help="get all programs and build the image, and start nothing")
    words.add_parser("manifests", help="render the chart into deploy/manifests")
    up = words.add_parser("up", help="start a cluster, with agents and a class for each of their pools")
    counts = range(1, files.MAX_NODES + 1)
    up.add_argument("--nodes", type=int, choices=counts, default=1, metavar="N", help="the number of nodes (default 1)")
    up.add_argument("--no-agent", action="store_true", help="with everything but the agent")
    up.add_argument("--for-chart", action="store_true", help="with the agent's image, and none of its objects")
    up.add_argument("--sriov", action="store_true", help="with the chart, and one more node with emulated SR-IOV cards")
    words.add_parser("down", help="end it; nothing is left")
    words.add_parser("record", help="write the golden files of the tests of the wire anew, from a node of its own")
    bench = words.add_parser("bench", help="measure the agent on a node of its own")
    peer = bench.add_mutually_exclusive_group()
    peer.add_argument("--dranet", type=Path, metavar="BINARY", help="compare it with this dranet instead")
    peer.add_argument("--multus", type=Path, metavar="FOLDER", help="or with the Multus and whereabouts in this folder")
    peer.add_argument("--slow-api", action="store_true", help="or measure how its slow API requests delay other pods")
    peer.add_argument("--probes", action="store_true", help="or measure what a Network's probe costs all pods")
    bench.add_argument("--against", type=Path, metavar="PYTHON", help="with --dranet or --probes: another installation")
    for name, what in _FORWARDED.items():
        words.add_parser(name, help=what)
    # What follows these words is for the program, also its --help and --.
    given = parser.parse_args(sys.argv[1:2] if _FORWARDED.keys() & sys.argv[1:2] else None)
    try:
        sys.exit(_do(given, sys.argv[2:]))
    except Failed as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        sys.exit(128 + signal.SIGINT)


def _do(given: argparse.Namespace, rest: Sequence[str]) -> int:
    match given.word:
        case "build":
            _say(
                f"{build.programs()}\n{build.coredns()}\n{runtime.installed()}\n{helm.program()}\n{prometheus.program()}\n{agent_image.archives()}"
            )
        case "manifests":
            helm.write_manifests()
        case "up":
            _up(given)
        case "down":
            _down()
        case "record":
            _quietly()
            record.record()
        case "bench":
            return _bench(given)
        case _:
            return _forward(given.word, rest)
    return 0


def _bench(given: argparse.Namespace) -> int:
    if given.against and not (given.dranet or given.probes):
        raise Failed("--against works only with --dranet or --probes")
    _quietly()
    if given.probes:
        return probes.bench(given.against)
    if given.multus:
        return multus.bench(given.multus)
    if given.slow_api:
        return slow_api.bench()
    return dranet.bench(given.dranet, given.against) if given.dranet else pods.bench()


def _up(given: argparse.Namespace) -> None:
    if given.sriov and (given.no_agent or given.for_chart):
        raise Failed("--sriov installs the chart, so it takes neither --no-agent nor --for-chart")
    if DISK.exists():
        raise Failed(f"{DISK} is there: a cluster runs, or did not end well; python -m tests.cluster down")
    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar"] if given.for_chart or given.sriov else []
    all_in_one = given.nodes == 1 and not given.sriov
    DISK.mkdir()
    cluster = None
    try:
        if given.sriov:
            _say("Booting a virtual machine under emulation, which takes a few minutes")
            cluster = SriovCluster(DISK, given.nodes, lease=False)
        else:
            cluster = Cluster(DISK, given.nodes, lease=False, all_in_one=all_in_one)
        cluster.start(images=images)
        instructions = _set_up(cluster, given)
    except BaseException as error:
        if isinstance(error, AssertionError) and cluster and cluster.control_plane.is_on:
            raise Failed(f"{error}\nThe logs are under {DISK}; python -m tests.cluster down removes it") from error
        if cluster:
            cluster.stop()
        destroy(DISK)
        raise
    logs = DISK / "logs" if all_in_one else DISK / "*" / "logs"
    names = ", ".join(node["metadata"]["name"] for node in cluster.api.list("Node"))
    _say(f"Kubernetes {build.version()} runs on {names}; its logs are in {logs}")
    _say(instructions)


def _set_up(cluster: Cluster, given: argparse.Namespace) -> str:
    """Install what the options ask for, and return instructions for the user."""
    if isinstance(cluster, SriovCluster):
        return _offer_vfs(cluster)
    if given.for_chart:
        tutorial.write(cluster.control_plane.disk)
        return tutorial.INSTRUCTIONS
    return _install(cluster, with_agent=not given.no_agent)


def _offer_vfs(cluster: SriovCluster) -> str:
    tutorial.write(cluster.control_plane.disk)
    site = Site(cluster)
    site.install()
    site.configure(**SRIOV_POOL)
    site.on_host("true")  # starts the pod `host`
    return (
        f"{cluster.guest.name} has the cards and the agent. Its NodeConfig offers four VFs of pf0.\n"
        "Next: python -m tests.cluster shell, and there kubectl apply -f deploy/examples/sriov.yaml"
    )


def _install(cluster: Cluster, *, with_agent: bool) -> str:
    agents.install(cluster.control_plane)
    for pool in agents.POOLS:
        cluster.api.apply(objects.device_class(pool))
    parameters = objects.config({"podIfName": "net1", "addresses": ["192.0.2.10/24"]}, "net")
    example = [
        objects.template("example", objects.request("net", agents.POOLS[0]), config=[parameters]),
        objects.pod("example", objects.of_template("example")),
    ]
    (DISK / "example.yaml").write_text(yaml.safe_dump_all(example, sort_keys=False))
    if with_agent:
        cluster.on_each_node(lambda node: Agent(node).start())
    return (
        f"There is no registry: the image of all pods is {image.BUSYBOX}\n"
        f"Classes: {', '.join(agents.POOLS)}\nNext: python -m tests.cluster kubectl apply -f {DISK / 'example.yaml'}"
    )


def _down() -> None:
    if not DISK.exists():
        _say("no cluster runs")
    destroy(DISK)


def _forward(word: str, arguments: Sequence[str]) -> int:
    """Run kubectl and the shell on the control plane, and the others on the node that a leading ``--node`` names."""
    disks = {path.parent.name: path.parent for path in DISK.glob("*/state.json")} or {files.NODE: DISK}
    control_plane = disks.get(files.name(0), DISK)
    if word == "kubectl":
        return _run_on(control_plane, str(build.programs() / "kubectl"), *arguments)
    if word == "shell":
        if not (control_plane / "tutorial").exists():
            raise Failed("the shell needs a cluster from python -m tests.cluster up --for-chart or --sriov")
        return _run_on(control_plane, *tutorial.shell(control_plane), *arguments)
    name, rest = _take_node(arguments)
    if name not in disks:
        raise Failed(f"--node {name}: no such machine; choose from {', '.join(sorted(disks))}")
    if (disks[name] / DISK_IMAGE).exists():
        raise Failed(f"{name} is a virtual machine; its links are in the pod `host`: kubectl exec host -- ip link")
    if word == "exec":
        return _run_on(disks[name], *rest)
    file = disks[name] / "agent.yaml"
    return _run_on(disks[name], sys.executable, "-m", "dragoman", *["--config", str(file)] * file.exists(), *rest)


def _take_node(arguments: Sequence[str]) -> tuple[str, Sequence[str]]:
    match arguments:
        case ["--node", name, *rest]:
            return name, rest
        case [first, *rest] if first.startswith("--node="):
            return first.removeprefix("--node="), rest
    return files.NODE, arguments


def _run_on(disk: Path, *command: str) -> int:
    spaces = spaces_of(disk)
    if not spaces:
        raise Failed("no cluster runs: python -m tests.cluster up")
    process = spaces.start(command, at=Path.cwd(), env=environment(KUBECONFIG=str(disk / "admin.kubeconfig")))
    signal.signal(signal.SIGTERM, lambda *_: process.terminate())
    while True:
        # Ctrl-C is for the program, which receives it as well.
        with contextlib.suppress(KeyboardInterrupt):
            code = process.wait()
            return code if code >= 0 else 128 - code


def _quietly() -> None:
    """Have the agent's code here log nothing, and gRPC, which looks once, when it is imported, only what is broken."""
    logger.remove()
    prepare_environment()


def _say(text: str) -> None:
    sys.stdout.write(text + "\n")


if __name__ == "__main__":
    main()
