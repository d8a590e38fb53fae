"""A control plane and several nodes on one switch."""

import contextlib
import os
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from tests.cluster.harness.api import Api
from tests.cluster.harness.machines.machine import fresh_disk
from tests.cluster.harness.machines.switch import Switch
from tests.cluster.harness.nodes import balancer, files, parts
from tests.cluster.harness.nodes.cluster_network import DNS, PROXY
from tests.cluster.harness.nodes.container_runtime import IS_CRIO
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.nodes.primary_cni import PrimaryCni
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.programs.helm import CHART
from tests.cluster.harness.waiting import until

_COMMON_VALUES: dict[str, Any] = {
    "image.repository": agent_image.REPOSITORY,
    "image.tag": agent_image.STANDARD,
    "image.pullPolicy": "Never",
} | ({"host.preset": "crio"} if IS_CRIO else {})
CHART_VALUES = _COMMON_VALUES | {"apiServer.host": files.ADDRESS}
"""What the chart needs where there is neither a registry nor kube-proxy."""
LIKE_PRODUCTION = {"simple": False, "production": True}[os.environ.get("DRAGOMAN_KUBE_SHAPE", "production")]
"""Which cluster the fleet and chaos suites get."""

_CHART_GROUPS = ("dragoman.dev", "k8s.cni.cncf.io")
"""The API groups of the CRDs that the chart installs."""


class Cluster:
    """``count`` nodes, a control plane and a switch, each with a subfolder of ``folder`` as its disk.

    With ``all_in_one`` there is only one machine, which is both control plane and node, without Services or DNS.
    ``like_production`` gives it two API servers behind a ``balancer``, and dual-stack pods and Services.
    ``cni`` is the pod network of several nodes, instead of one like kind's.
    """

    def __init__(
        self,
        folder: Path,
        count: int,
        *,
        lease: bool = True,
        all_in_one: bool = False,
        like_production: bool = False,
        cni: PrimaryCni | None = None,
    ) -> None:
        assert 1 <= count <= (1 if all_in_one else files.MAX_NODES), f"cannot start {count} nodes"
        self.cni = cni
        self.control_programs = balancer.CONTROL_PLANE if like_production else parts.CONTROL_PLANE
        self.api_servers = [name for name in balancer.SERVERS if name in self.control_programs]
        self.switch = Switch(folder / "switch", "switch", lease=lease)

        def machine(number: int, programs: tuple[str, ...], control_plane: Node | None = None) -> Node:
            options: dict[str, Any] = {"number": number, "control_plane": control_plane, "switch": self.switch}
            options["cni"] = cni if control_plane else None
            return Node(folder / files.name(number), lease=lease, programs=programs, **options)

        if all_in_one:
            self.control_plane = Node(folder, lease=lease)
            self.nodes = [self.control_plane]
        else:
            self.control_plane = machine(0, (*self.control_programs, DNS))
            self.nodes = [machine(number + 1, (*parts.WORKER, PROXY), self.control_plane) for number in range(count)]

    @property
    def api(self) -> Api:
        return self.control_plane.api

    def connect(self) -> Api:
        """Return a client with a connection of its own, which the caller closes."""
        return self.control_plane.connect()

    def node(self, name: str) -> Node:
        return {node.name: node for node in self.nodes}[name]

    def start(self, kubelet: Mapping[str, Any] | None = None, images: Sequence[Path] = ()) -> None:
        """Boot everything for the first time, and wait until all nodes take pods."""
        if self.control_plane not in self.nodes:
            self.switch.boot()
            self.control_plane.start()
        if self.cni:
            self.cni.install(self.control_plane)
        self.on_each_node(lambda node: node.start(kubelet, images))

    def repair(self) -> None:
        """Undo what a test did to the machines."""
        self.control_plane.repair()
        self.on_each_node(Node.repair)

    def stop(self) -> None:
        with contextlib.ExitStack() as stack:
            for machine in (self.switch, self.control_plane, *self.nodes):
                stack.callback(machine.stop)

    def on_each_node[T](self, work: Callable[[Node], T]) -> list[T]:
        """Do something on all nodes at once."""
        with ThreadPoolExecutor(len(self.nodes)) as pool:
            return list(pool.map(work, self.nodes))

    def import_images(self, *archives: Path) -> None:
        """Import image archives on all nodes. Passing them to ``start`` is much faster."""
        for archive in archives:
            self.on_each_node(partial(Node.import_image, archive=archive))

    def kubectl(self, *words: str, stdin: str = "", limit: float = 120.0) -> str:
        """Run kubectl as the administrator. Raises ``Failed``."""
        return self.control_plane.kubectl(*words, stdin=stdin, limit=limit)

    def helm(self, *words: str) -> str:
        """Run Helm as the administrator, in the release's namespace. Raises ``Failed``."""
        return run_helm(self.control_plane, *words)

    def install(self, values: Mapping[str, Any], *options: str, chart: Path = CHART) -> None:
        """Install or upgrade the release with these values over those that the nodes need. Raises ``Failed``."""
        has_services = all(PROXY in node.parts for node in self.nodes)
        sets = helm.options((_COMMON_VALUES if has_services else CHART_VALUES) | dict(values))
        self.helm("upgrade", "--install", "--create-namespace", helm.NAME, str(chart), *sets, *options)

    def uninstall(self, keep: Collection[str] = ()) -> None:
        """Remove the release, and then the CRDs that it has left, except for ``keep``. Raises ``Failed``."""
        self.helm("uninstall", helm.NAME)
        until(lambda: not self.api.within(helm.NAME).list("Pod"), "the release's pods are gone")
        crds = self.api.list("CustomResourceDefinition")
        names = {each["metadata"]["name"] for each in crds if each["spec"]["group"].endswith(_CHART_GROUPS)}
        if "addressreservations.dragoman.dev" in names.difference(keep):
            # No agent is left to release one that a pod still held, and its finalizer would keep the CRD.
            for reservation in self.api.list("AddressReservation"):
                self.api.patch(
                    "AddressReservation", reservation["metadata"]["name"], {"metadata": {"finalizers": None}}
                )
        self.api.delete_crds(*names.difference(keep))


def run_helm(node: Node, *words: str, version: str = helm.VERSION) -> str:
    access = [f"--kubeconfig={node.disk / 'admin.kubeconfig'}", f"--namespace={helm.NAME}"]
    return node.run(helm.program(version), *access, *words, limit=600)


def pod_logs(node: Node, lines: int) -> list[str]:
    """Return the last lines of each of the release's containers on a node."""
    logs = sorted((node.disk / "log" / "pods").glob(f"{helm.NAME}_*/*/*.log"))
    return [f"{log.parent.name}: {line}" for log in logs for line in log.read_text().splitlines()[-lines:]]


@contextlib.contextmanager
def fresh_cluster(
    nodes: int = 3,
    kubelet: Mapping[str, Any] | None = None,
    images: Sequence[Path] = (),
    *,
    like_production: bool = False,
    cni: PrimaryCni | None = None,
) -> Iterator[Cluster]:
    """Yield a running cluster with nothing installed. The options are those of ``Node.start`` and ``Cluster``."""
    with fresh_disk() as folder:
        cluster = Cluster(folder, nodes, like_production=like_production, cni=cni)
        try:
            cluster.start(kubelet, images)
            yield cluster
        finally:
            cluster.stop()
