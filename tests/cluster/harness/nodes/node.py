"""A machine with Kubernetes on it: a worker, a control plane, or both, which is a cluster of one."""

import contextlib
import http.client
import signal
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from tests.cluster.harness.api import Api, ApiError, Wire
from tests.cluster.harness.machines.machine import Machine, fresh_disk
from tests.cluster.harness.machines.switch import MANAGEMENT, UPLINKS, Switch, mac
from tests.cluster.harness.nodes import balancer, cluster_network, container_runtime, files, parts
from tests.cluster.harness.nodes.cluster_network import DNS, PROXY
from tests.cluster.harness.nodes.container_runtime import RUNTIME
from tests.cluster.harness.nodes.primary_cni import PrimaryCni
from tests.cluster.harness.programs import build, runtime
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

__all__ = ["LENDERS", "UPLINKS", "Node", "fresh", "takes_pods"]

LENDERS = ("lender0", "lender1")
"""Links that pods borrow. Each is a veth whose peer is ``<name>-wire``; so are the uplinks without a switch."""


class Node(Machine):
    """A machine that boots ``programs``. ``number`` decides its name and addresses; 0 is a separate control plane.

    ``control_plane`` is the machine with the API server, by default this one. ``switch`` connects it to others.
    A worker that runs kube-proxy also joins the pod network, and its pods use cluster DNS. ``cni`` replaces that
    network with a real one.
    A control plane that runs HAProxy has two API servers, and its cluster is dual-stack.
    """

    def __init__(
        self,
        disk: Path,
        *,
        lease: bool = True,
        programs: Sequence[str] = parts.ORDER,
        number: int = 1,
        control_plane: Node | None = None,
        switch: Switch | None = None,
        cni: PrimaryCni | None = None,
    ) -> None:
        super().__init__(disk, files.name(number), lease=lease)
        self.number = number
        self.address = files.address(number) if control_plane else files.ADDRESS
        self.control_plane = control_plane or self
        self._switch = switch
        self._cni = cni
        self._programs = (*programs, *(cni.daemons if cni else ()))
        self._installed = runtime.installed()
        self.runtime = container_runtime.of(self)
        self.is_dual_stack = balancer.HAPROXY in (control_plane.parts if control_plane else programs)
        addresses = f"{self.address},{files.address_v6(number)}" if self.is_dual_stack else self.address
        made = parts.make(disk, self._installed, self.runtime.command(), self._is_ready, self.name, addresses)
        if balancer.HAPROXY in programs:
            made |= balancer.make(self, made["kube-apiserver"])
        made |= {name: make(self) for name, make in cluster_network.PARTS.items() if name in programs}
        if cni:
            made |= {part.name: part for part in cni.parts(self)}
        self.parts |= {name: made[name] for name in self._programs}
        self._api: Api | None = None
        self._images: set[Path] = set()

    @property
    def api(self) -> Api:
        """Return the administrator's client. It works while this node is off or partitioned."""
        if self.control_plane is not self:
            return self.control_plane.api
        if self._api is None:
            self._api = self.connect()
        return self._api

    def connect(self) -> Api:
        """Return a client with a connection of its own, which the caller closes."""
        return Api(Wire(self.control_plane.spaces, parts.authority(self.disk)))

    def start(self, kubelet: Mapping[str, Any] | None = None, images: Sequence[Path] = ()) -> None:
        """Boot it for the first time, and wait until it does its work.

        ``kubelet`` is more of its configuration. ``images`` are archives beside busybox; importing later is slower.
        """
        self._write_settings(kubelet or {})
        archives = [self._installed / "image.tar", *images] if RUNTIME in self.parts else []
        if self.runtime.preload(archives):
            self._images.update(archives)
        self.boot()
        for archive in archives:
            self.import_image(archive)
        if "kube-controller-manager" in self.parts:
            for manifest in _KUBELET_READS_CLAIMS:
                self.api.apply(manifest)
        if balancer.HAPROXY in self.parts:
            balancer.publish(self.api)
        if DNS in self.parts:
            cluster_network.publish_dns(self.api)
        if "kubelet" in self.parts:
            until(lambda: self.api.get("ServiceAccount", "default"), "the namespace has its service account")

    def boot(self) -> None:
        """Power it on and wait until its programs are ready, for which a kubelet needs the API server."""
        self.power_on()
        for name in self._programs:
            self.parts[name].start(self.spaces)

    def power_on(self) -> None:
        super().power_on()
        parts.link_admin_authority(self)
        self._add_links()
        if self.is_dual_stack:
            cluster_network.add_ipv6(self, self.number)
        if PROXY in self.parts:
            cluster_network.enable_forwarding(self)
        if (PROXY in self.parts or not self.number) and not self._cni:
            cluster_network.route_pods(self, self.number, dual_stack=self.is_dual_stack)

    def power_off(self) -> None:
        super().power_off()
        if self._api:
            self._api.close()
        self._api = None

    def repair(self) -> None:
        """Undo what a test did: boot, reconnect, thaw, start what does not run, and register."""
        if not self.is_on:
            self.boot()
        if self._switch:
            self.reconnect()
        for name in self._programs:
            part = self.parts[name]
            if part.pid is None:
                part.start(self.spaces)
            else:
                part.send(signal.SIGCONT)
        if "kubelet" in self.parts and not until(lambda: [self.api.get("Node", self.name)], "the API answers")[0]:
            self.register()

    def partition(self) -> None:
        """Drop all packets to the API server and the pod network, until ``reconnect`` or a reboot. Uplinks work."""
        assert self._switch, "a cluster of one cannot be partitioned"
        self._switch.connect(MANAGEMENT, self.number, connected=False)

    def reconnect(self) -> None:
        assert self._switch, "a cluster of one cannot be partitioned"
        self._switch.connect(MANAGEMENT, self.number, connected=True)

    def unregister(self) -> None:
        """Delete its Node object. The kubelet runs on, but registers only when it starts."""
        self.api.delete("Node", self.name)

    def register(self) -> None:
        """Restart the kubelet, and wait until the Node object is ready."""
        (self.disk / "agent.token").unlink(missing_ok=True)  # bound to the previous object
        # kube-proxy exits when its Node is deleted, and a primary CNI keeps its state in that object.
        for name in ("kubelet", PROXY, *(self._cni.daemons if self._cni else ())):
            if part := self.parts.get(name):
                part.end()
                part.start(self.spaces)

    def restore_lenders(self) -> None:
        """Recreate those that were destroyed with a pod's network namespace."""
        self._add_pairs([name for name in LENDERS if not self.spaces.path(f"/sys/class/net/{name}-wire").exists()])

    def import_image(self, archive: Path) -> None:
        if archive not in self._images:
            self.runtime.import_image(archive)
            self._images.add(archive)

    def kubectl(self, *words: str, stdin: str = "", limit: float = 120.0) -> str:
        """Run kubectl as an administrator, and give its output. Raises ``Failed``."""
        return self.control_plane.run(*self.kubectl_command(), *words, stdin=stdin, limit=limit)

    def kubectl_command(self) -> list[str | Path]:
        """Return the words that start kubectl."""
        return [build.programs() / "kubectl", f"--kubeconfig={self.disk / 'admin.kubeconfig'}"]

    def link_kind(self) -> str:
        """Return the kind of link that stands for dummy ones on this kernel."""
        for kind in ("dummy", "ifb"):
            if not self.run("ip", "link", "add", "probe", "type", kind, check=False):
                self.run("ip", "link", "delete", "probe")
                return kind
        raise Failed("this kernel has no links of kind dummy or ifb")

    def is_healthy(self, port: int, path: str) -> bool:
        """Return whether a program's health check passes. Raises ``OSError`` if none listens."""
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
        with self.spaces.network():
            connection.connect()
        with contextlib.closing(connection):
            connection.request("GET", path)
            return 200 <= connection.getresponse().status < 300

    def _write_settings(self, kubelet: Mapping[str, Any]) -> None:
        if self.control_plane is not self:
            parts.copy_credentials(self.control_plane.disk, self.disk)
        elif "kube-apiserver" in self.parts:
            parts.write_credentials(self.disk)
        if balancer.HAPROXY in self.parts:
            balancer.write_settings(self.disk)
        if DNS in self.parts:
            cluster_network.write_corefile(self.disk)
        if PROXY in self.parts:
            kubelet = {**cluster_network.KUBELET, **kubelet}
        parts.write_settings(
            self.disk, self._installed, f"/{self.cgroup}", self.number, kubelet, dual_stack=self.is_dual_stack
        )
        if self._cni:
            self._cni.write_settings(self)
        self.runtime.write_config()

    def _add_links(self) -> None:
        if self._switch:
            self._switch.plug(self, self.number)
        else:
            self.ip(f"link add {MANAGEMENT} up type bridge")
        self.ip(f"address add {self.address}/24 dev {MANAGEMENT}", *files.routes(self.number))
        self._add_pairs(LENDERS if self._switch else (*UPLINKS, *LENDERS))

    def _add_pairs(self, names: Sequence[str]) -> None:
        for name in names:
            address = mac(self.number, (MANAGEMENT, *UPLINKS, *LENDERS).index(name))
            self.ip(f"link add {name} up address {address} type veth peer name {name}-wire", f"link set {name}-wire up")

    def _is_ready(self, name: str) -> bool:
        if name == RUNTIME:
            return self.runtime.cri.answers()
        if name == "kube-apiserver":
            return self._answers("/readyz")
        return name != "kubelet" or (self.is_healthy(10248, "/healthz") and takes_pods(self.api, self))

    def _answers(self, path: str) -> bool:
        try:
            return self.api.raw("GET", path) == "ok"
        except ApiError:
            return False


def takes_pods(api: Api, machine: Machine) -> bool:
    """Return whether the machine's kubelet has reported it ready since the last boot."""
    status = (api.get("Node", machine.name) or {}).get("status", {})
    booted = status.get("nodeInfo", {}).get("bootID") == (machine.disk / "boot_id").read_text().strip()
    conditions = status.get("conditions", ())
    return booted and any(each["type"] == "Ready" and each["status"] == "True" for each in conditions)


_KUBELET_READS_CLAIMS = (
    {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRole",
        "metadata": {"name": "kubelet-reads-claims"},
        "rules": [{"apiGroups": ["resource.k8s.io"], "resources": ["resourceclaims"], "verbs": ["get"]}],
    },
    {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": "kubelet-reads-claims"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "kubelet-reads-claims"},
        "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": "system:nodes"}],
    },
)
"""The authorizer of nodes learns of a new claim by a watch. Where the kubelet's read comes first, as on a busy machine,
it is forbidden, and tried again only a minute later. That is between the two, and would make every test a lottery."""


@contextlib.contextmanager
def fresh(programs: Sequence[str] = parts.ORDER, images: Sequence[Path] = ()) -> Iterator[Node]:
    """Yield a cluster of one, or a machine with only some of its programs."""
    with fresh_disk() as disk:
        node = Node(disk, programs=programs)
        try:
            node.start(images=images)
            yield node
        finally:
            node.stop()
