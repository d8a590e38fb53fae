"""What is measured. A row names a program, the shape of its input, and the small and the large size."""

import json
import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from tests.bench import process
from tests.bench.growth import fixed, inputs
from tests.bench.growth.programs import Cost, controller, measure, sandbox, with_cluster

type Program = Callable[[Path, Path, Path], Mapping[str, Cost]]
"""Takes the program ``dragoman``, the input and a file for the output. Returns its costs, by the name of each part."""


@dataclass(frozen=True, slots=True)
class Row:
    name: str
    program: Program
    objects: Callable[[inputs.Seed, int], Iterable[dict]]
    sizes: tuple[int, int]
    suffix: str = "json"


def command(line: str, code: int = 0) -> Program:
    """Return a program that runs ``dragoman``. ``FILE`` in the arguments stands for the input."""

    def run(dragoman, file, output):
        return {
            "": measure([dragoman, *(file if word == "FILE" else word for word in line.split())], output, codes=[code])
        }

    return run


def library(source: str) -> Program:
    """Return a program that runs Python code of the installation, with the input's name in ``file``."""

    def run(dragoman, file, output):
        return {"": measure([dragoman.with_name("python"), "-c", f"file = {str(file)!r}\n{source}"], output)}

    return run


def agent(dragoman, settings, output):
    """Start an agent with these settings, then three pods, and then run the commands of a node."""
    with sandbox(dragoman, output.with_suffix(".log"), settings) as node:
        started = node.idle_agent()
        node.apply(inputs.template("net", "any"))
        for number in range(3):
            node.apply(inputs.pod(f"pod-{number}", "net"))
            node.wait_for_pods(number + 1)
            total = node.idle_agent()
        costs = {
            "start": started,
            "three pods": Cost(seconds=total.seconds - started.seconds, megabytes=total.megabytes),
        }
        for line in ("status", "devices", "allocations", "plugins", "config show"):
            cost = measure([dragoman, *line.split()], output, env=node.env)
            costs[line] = Cost(seconds=cost.seconds, megabytes=cost.megabytes)  # The output differs between runs.
        return costs


def agent_with_networks(dragoman, file, output):
    """Give a running agent these Networks, then one more, and then a pod."""
    steps = {
        "all at once": json.loads(file.read_text())["items"],
        "one more": [inputs.network(16_000)],
        "a pod": [inputs.member("web", "lan-0")],
    }
    costs = {}
    with sandbox(dragoman, output.with_suffix(".log")) as node:
        before, networks = node.idle_agent(), 0
        for step, objects in steps.items():
            node.apply(*objects)
            networks += sum(body["kind"] == "Network" for body in objects)
            node.wait_for_networks(networks)
            node.wait_for_pods(sum(body["kind"] == "Pod" for body in objects))
            total = node.idle_agent()
            costs[step], before = Cost(seconds=total.seconds - before.seconds, megabytes=total.megabytes), total
    return costs


def agent_with_items(dragoman, file, output):
    """Give a running agent this Network, then one pod after another, and then read the counters of their links."""
    costs = {}
    with sandbox(dragoman, output.with_suffix(".log")) as node:
        node.apply(json.loads(file.read_text()))
        node.wait_for_networks(1)
        pods = {"the first pod": "other", "an ordinary pod": "other", "a holder": "app-0", "a standby": "app-0"}
        before = node.idle_agent()
        for number, (step, app) in enumerate(pods.items()):
            node.apply(fixed.member(f"pod-{number}x", app))
            node.wait_for_pods(number + 1)
            total = node.idle_agent()
            costs[step], before = Cost(seconds=total.seconds - before.seconds, megabytes=total.megabytes), total
        cost = measure([dragoman, "allocations", "--counters"], output, env=node.env)
        return costs | {"allocations --counters": Cost(seconds=cost.seconds, megabytes=cost.megabytes)}


def in_cluster(commands: Sequence[str]) -> Program:
    """Return a program that serves the input from an API server, runs the controller, and then runs these commands.

    ``CHANGE`` in the arguments stands for a file with ``inputs.change``.
    """

    def run(dragoman, file, output):
        change, kubeconfig, settings = (output.with_suffix(f".{name}.json") for name in ("change", "kube", "settings"))
        change.write_text("\n".join(map(json.dumps, inputs.change())))
        sections = {"multus": {"namespaces": ["*"], "graceSeconds": 0.1}, "network": {"graceSeconds": 0.1}}
        settings.write_text(json.dumps({"kubernetes": {"kubeconfig": str(kubeconfig)}, "pluginConfigs": sections}))
        env = os.environ | {"DRAGOMAN_CONFIG": str(settings), "KUBECONFIG": str(kubeconfig)}

        def work(api):
            entries = {"context": {"cluster": "x"}, "cluster": {"server": api.url}}
            config = {f"{section}s": [{"name": "x", section: entry}] for section, entry in entries.items()}
            kubeconfig.write_text(json.dumps({"current-context": "x", **config}))
            with controller(dragoman, api, output.with_suffix(".log"), env) as started:
                costs = {"controller": started}
                for line in commands:
                    words = [change if word == "CHANGE" else word for word in line.split()]
                    # The code 3 reports a problem, such as a Network that none of these nodes offers.
                    cost = measure([dragoman, *words], output, codes=(1,) if change in words else (0, 3), env=env)
                    costs[line] = Cost(seconds=cost.seconds, megabytes=cost.megabytes)  # The output has times.
            return costs

        return with_cluster(json.loads(file.read_text())["items"], work)

    return run


def apply(dragoman, file, output):
    with sandbox(dragoman, output.with_suffix(".log")) as node:
        before = process.precise_cpu_seconds(node.pid)
        cost = measure([dragoman, "sandbox", "apply", "-f", file], output, env=node.env)
        seconds = process.precise_cpu_seconds(node.pid) - before
        return {"command": cost, "node": Cost(seconds=seconds, megabytes=process.peak_memory(node.pid))}


_DECODE = """
from dragoman_allocator.decode import decode, decode_list
from dragoman_allocator.objects import DeviceClass, Metadata, Node, ResourceClaim, ResourceSlice
slices = decode_list(ResourceSlice, open(file, "rb").read())
print(len(slices))
"""
_ALLOCATE = f"""{_DECODE}
from dragoman_allocator.allocation import Allocator
from dragoman_allocator.features import Features
allocator = Allocator(slices, [decode(DeviceClass, {inputs.device_class("any")})], [], [], Features())
claim = decode(ResourceClaim, {inputs.template("", "any", 2)["spec"]})
nodes = [Node(metadata=Metadata(name=each.spec.node_name)) for each in slices]
assert all(allocator.allocate([claim], node).results for node in nodes)
"""
_METADATA = "from dragoman_metadata import read_file; print(len(list(read_file(file).devices())))"


def _plain(objects: Callable[..., Iterable[dict]], **options: object) -> Callable[[inputs.Seed, int], Iterable[dict]]:
    return lambda _seed, size: objects(size, **options)


_NODES = 5, 100
_OF_THE_CLUSTER = ["status --cluster", "config check --cluster", "config diff CHANGE", "addresses"]
_OF_THE_NODES = [
    "devices --cluster",
    "allocations --cluster",
    "plugins --cluster",
    "pools --holders",
    "explain deployment backup",
]
_OF_FIXED = [*_OF_THE_CLUSTER, "explain network lan-0", "explain pod pod-1x"]
_STUCK = partial(inputs.waiting, count=5)
_FITTING = partial(inputs.waiting, count=1)
_CHECK = command("config check FILE")

ROWS = [
    Row("pools; nodes", command("pools -f FILE"), inputs.cluster, _NODES),
    Row("pools; nodes, YAML", command("pools -f FILE"), inputs.cluster, (1, 10), "yaml"),
    Row("addresses; nodes", command("addresses -f FILE"), inputs.cluster, _NODES),
    Row("policy check; nodes", command("policy check backup-0 backup-5 80 -f FILE", 3), inputs.running, (5, 50)),
    Row("explain pod; nodes", command("explain pod backup-0 -f FILE"), inputs.cluster, _NODES),
    Row(
        "explain deployment; nodes and running replicas",
        command("explain deployment backup -f FILE"),
        inputs.running,
        (5, 50),
    ),
    Row(
        "explain deployment; the same, JSON",
        command("explain deployment backup -o json -f FILE"),
        inputs.running,
        (5, 50),
    ),
    Row("explain; nodes and stuck replicas", command("explain -f FILE", 3), _STUCK, (5, 50)),
    Row("explain; nodes and stuck replicas, JSON", command("explain -o json -f FILE", 3), _STUCK, (5, 25)),
    Row("explain; nodes and fitting replicas", command("explain -f FILE"), _FITTING, (5, 50)),
    Row("explain; nodes and fitting replicas, JSON", command("explain -o json -f FILE"), _FITTING, (5, 50)),
    Row("config check; applications", _CHECK, _plain(inputs.applications), (3, 300), "yaml"),
    Row("config check; large policies", _CHECK, _plain(inputs.policies), (1, 48)),
    Row("config check; address pools", _CHECK, _plain(inputs.address_pools), (3, 300)),
    Row("config check; definitions", _CHECK, _plain(inputs.definitions), (3, 300)),
    Row("config check; Networks with a pod each", _CHECK, _plain(inputs.networks_with_pods), (3, 100)),
    Row("config check; fixed items and Deployments", _CHECK, _plain(fixed.manifests), (3, 25)),
    Row("config check; routes of a claim", _CHECK, _plain(inputs.routes), (2, 25)),
    Row("config check; entries and pools", _CHECK, _plain(inputs.settings), (3, 300), "yaml"),
    Row("config check; unknown keys", command("config check FILE", 1), _plain(inputs.unknown_keys), (3, 1000), "yaml"),
    Row("multus convert; definitions", command("multus convert -f FILE"), _plain(inputs.definitions), (3, 300), "yaml"),
    Row("cluster; nodes", in_cluster(_OF_THE_CLUSTER + _OF_THE_NODES), inputs.running, (5, 50)),
    Row("cluster; Networks", in_cluster(_OF_THE_CLUSTER), inputs.cluster_with_networks, (3, 30)),
    Row("cluster; fixed items and their pods", in_cluster([*_OF_FIXED, "explain"]), fixed.cluster, (3, 25)),
    Row(
        "cluster; standbys and Services", in_cluster([*_OF_FIXED, "explain deployment app-0"]), fixed.standbys, (3, 50)
    ),
    Row(
        "cluster; fixed items in a large namespace",
        in_cluster([*_OF_FIXED, "explain deployment app-0", "explain"]),
        fixed.large_namespace,
        (3, 25),
    ),
    Row("allocator, decode_list; nodes", library(_DECODE), inputs.slices, (5, 500)),
    Row("allocator, allocate; nodes", library(_ALLOCATE), inputs.slices, (5, 500)),
    Row("metadata, read_file; devices", library(_METADATA), _plain(inputs.device_metadata), (1, 1000)),
    Row("sandbox apply; templates", apply, _plain(inputs.templates), (5, 500)),
    Row("agent; devices in one pool", agent, _plain(inputs.settings, pool_each=False), (10, 100), "yaml"),
    Row("agent; devices with a pool each", agent, _plain(inputs.settings), (10, 100), "yaml"),
    Row("agent; Networks", agent_with_networks, _plain(inputs.networks), (3, 20)),
    Row("agent; fixed items", agent_with_items, lambda _seed, items: [fixed.network(items)], (3, 25)),
]
