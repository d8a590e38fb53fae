"""Real Flannel or Calico as the pod network of several nodes, from a folder with their programs.

The daemons are processes of each node and act as the administrator, so tests see no pods but their own. Their settings
are those of the projects' manifests, except where a comment gives a reason.
"""

import json
import os
import shlex
import shutil
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml

from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.machines.switch import MANAGEMENT
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.parts import SYSTEM_PATH
from tests.cluster.harness.programs import runtime
from tests.cluster.harness.tools import Failed

if TYPE_CHECKING:
    from tests.cluster.harness.nodes.node import Node

type Command = Sequence[str | Path]


class PrimaryCni(ABC):
    name: str
    variable: str
    """The environment variable that names the folder."""
    needed: tuple[str, ...]
    """The files in that folder."""
    daemons: tuple[str, ...]
    """The names of a node's parts, in the order in which they start."""
    api_groups: tuple[str, ...] = ()
    """The groups of its CRDs."""

    def __init__(self, folder: Path) -> None:
        if missing := [name for name in self.needed if not (folder / name).is_file()]:
            raise Failed(f"{self.variable}: {folder} lacks {', '.join(missing)}")
        self._folder = folder.resolve()

    def install(self, control_plane: Node) -> None:  # noqa: B027  # Flannel needs none
        """Create the objects that the daemons need, before the first node boots."""

    @abstractmethod
    def write_settings(self, node: Node) -> None:
        """Replace the node's CNI configuration."""

    @abstractmethod
    def parts(self, node: Node) -> list[Part]:
        """Return the node's daemons."""


class Flannel(PrimaryCni):
    """Flannel with VXLAN and masquerade."""

    name, variable = "flannel", "DRAGOMAN_FLANNEL_BIN"
    needed = ("flanneld", "flannel")
    daemons = ("flanneld",)

    def write_settings(self, node: Node) -> None:
        plugin = {"type": "flannel", "delegate": {"hairpinMode": True, "isDefaultGateway": True}}
        programs = {"flannel": self._folder / "flannel", "bridge": runtime.installed() / "cni" / "bridge"}
        _write_cni(node, "cbr0", plugin, programs)

        network: dict[str, Any] = {"Network": files.POD_NETWORK, "Backend": {"Type": "vxlan"}}
        if node.is_dual_stack:
            network |= {"EnableIPv6": True, "IPv6Network": files.POD_NETWORK_V6}
        (node.disk / "flannel.json").write_text(json.dumps(network))

    def parts(self, node: Node) -> list[Part]:
        # The control plane has fixed routes to the pods, so the controller manager must not choose these ranges.
        ranges = json.dumps({"spec": {"podCIDRs": _pod_ranges(node.number, dual_stack=node.is_dual_stack)}})
        assign_ranges = [*node.kubectl_command(), "patch", "node", node.name, f"--patch={ranges}"]
        daemon: Command = [
            self._folder / "flanneld",
            "--ip-masq",
            "--kube-subnet-mgr",
            "--healthz-port=8081",
            f"--kubeconfig-file={node.disk / 'admin.kubeconfig'}",
            f"--net-config-path={node.disk / 'flannel.json'}",
            f"--iface={MANAGEMENT}",  # the nodes have no IPv6 default route, by which it would find the link
        ]
        is_ready = partial(node.is_healthy, 8081, "/readyz")
        return [_part(node, "flanneld", [assign_ranges, daemon], {"NODE_NAME": node.name}, is_ready)]


class Calico(PrimaryCni):
    """Calico with VXLAN between subnets, without Typha and kube-controllers."""

    name, variable = "calico", "DRAGOMAN_CALICO_BIN"
    needed = ("calico-node", "calico", "calico-vxlan.yaml")
    daemons = ("felix", "calico-node-services")
    api_groups = ("crd.projectcalico.org", "policy.networking.k8s.io")

    def install(self, control_plane: Node) -> None:
        if not shutil.which("ipset", path=SYSTEM_PATH):
            raise Failed("Calico needs ipset: run apt-get install ipset")
        manifest = yaml.load_all((self._folder / "calico-vxlan.yaml").read_text(), yaml.CSafeLoader)
        crds = [each for each in manifest if each and each["kind"] == "CustomResourceDefinition"]
        control_plane.kubectl("create", "--filename=-", stdin="".join(map(json.dumps, crds)))
        control_plane.kubectl("wait", "--for=condition=Established", "--timeout=100s", "crds", "--all")

        # A pool for each node, because the control plane has fixed routes to the pods.
        for number in range(1, files.MAX_NODES + 1):
            for index, cidr in enumerate(_pod_ranges(number, dual_stack=control_plane.is_dual_stack)):
                spec = {"cidr": cidr, "vxlanMode": "CrossSubnet", "ipipMode": "Never", "natOutgoing": True}
                spec["nodeSelector"] = f"kubernetes.io/hostname == '{files.name(number)}'"
                head = {"apiVersion": "crd.projectcalico.org/v1", "kind": "IPPool"}
                pool = head | {"metadata": {"name": f"{files.name(number)}-{index}"}, "spec": spec}
                control_plane.api.request("POST", "/apis/crd.projectcalico.org/v1/ippools", pool)

    def write_settings(self, node: Node) -> None:
        plugin = {
            "type": "calico",
            "datastore_type": "kubernetes",
            "nodename": node.name,
            "ipam": {"type": "calico-ipam", "assign_ipv4": "true", "assign_ipv6": json.dumps(node.is_dual_stack)},
            "policy": {"type": "k8s"},
            "kubernetes": {"kubeconfig": str(node.disk / "admin.kubeconfig")},
        }
        _write_cni(node, "k8s-pod-network", plugin, dict.fromkeys(("calico", "calico-ipam"), self._folder / "calico"))

    def parts(self, node: Node) -> list[Part]:
        program, variables = self._folder / "calico-node", _calico_variables(node)
        start_up: list[Command] = [
            ["mkdir", "--parents", "/run/calico"],
            [program, "-startup"],
            [program, "-allocate-tunnel-addrs", "-allocate-tunnel-addrs-run-once"],
        ]
        is_ready = partial(node.is_healthy, 9099, "/readiness")
        return [
            _part(node, "felix", [*start_up, [program, "-felix"]], variables, is_ready),
            _part(node, "calico-node-services", [[program, "-node-services"]], variables),
        ]


def _calico_variables(node: Node) -> dict[str, str]:
    return {
        "KUBECONFIG": str(node.disk / "admin.kubeconfig"),
        "DATASTORE_TYPE": "kubernetes",
        "FELIX_DATASTORETYPE": "kubernetes",
        "WAIT_FOR_DATASTORE": "true",
        "NODENAME": node.name,
        "FELIX_FELIXHOSTNAME": node.name,
        "CALICO_NETWORKING_BACKEND": "vxlan",
        "CALICO_DISABLE_FILE_LOGGING": "true",
        "CALICO_MANAGE_CNI": "false",
        "NO_DEFAULT_POOLS": "true",
        "IP": "autodetect",
        "IP6": "autodetect" if node.is_dual_stack else "none",
        "FELIX_IPV6SUPPORT": json.dumps(node.is_dual_stack),
        "FELIX_DEFAULTENDPOINTTOHOSTACTION": "ACCEPT",
        "FELIX_HEALTHENABLED": "true",
        "FELIX_LOGFILEPATH": "none",
        "FELIX_LOGSEVERITYSYS": "none",
        "FELIX_MTUIFACEPATTERN": f"^{MANAGEMENT}$",
        # As the production checklist advises. The default would take the addresses that tests give to other links.
        "IP_AUTODETECTION_METHOD": "kubernetes-internal-ip",
        "IP6_AUTODETECTION_METHOD": "kubernetes-internal-ip",
        # No usage report, no request to AWS's metadata service, and no programs in the machine's kernel.
        "FELIX_USAGEREPORTINGENABLED": "false",
        "FELIX_AWSSRCDSTCHECK": "DoNothing",
        "FELIX_XDPENABLED": "false",
    }


_NAMED = [kind for kind in (Flannel, Calico) if os.environ.get(kind.variable)]
CNI = _NAMED[0].name if _NAMED else None
"""The name of the fleet's primary CNI, if it has a real one."""


def given() -> PrimaryCni | None:
    """Return the one whose folder the environment names. Raises ``Failed``."""
    if len(_NAMED) > 1:
        raise Failed(f"a cluster has one primary CNI: unset {Flannel.variable} or {Calico.variable}")
    return _NAMED[0](Path(os.environ[_NAMED[0].variable])) if _NAMED else None


def _pod_ranges(number: int, *, dual_stack: bool) -> list[str]:
    """Return a node's ranges. That of IPv4 is the usual /24, and lies within the one that the control plane routes."""
    return [files.pod_range(number).replace("/23", "/24"), *[files.pod_range_v6(number)] * dual_stack]


def _write_cni(node: Node, network: str, plugin: Mapping[str, Any], programs: Mapping[str, Path]) -> None:
    config = {"cniVersion": "0.3.1", "name": network, "plugins": [plugin]}
    (node.disk / "cni" / "10-cluster.conflist").write_text(json.dumps(config))
    for name, program in programs.items():
        (node.disk / "cni-gate" / name).symlink_to(program)


def _part(
    node: Node,
    name: str,
    commands: Sequence[Command],
    variables: Mapping[str, str],
    ready: Callable[[], object] = lambda: True,
) -> Part:
    """Return a part that runs the commands in turn, like a pod with init containers. The last is the daemon."""
    *first, daemon = (shlex.join(map(str, command)) for command in commands)
    # Felix exits with 129 to be restarted with new settings. The daemon dies with the shell, which tests kill.
    supervised = f"while setpriv --pdeathsig KILL {daemon}; [ $? = 129 ]; do :; done"
    script = " && ".join([*first, supervised])
    log = node.disk / "logs" / f"{name}.log"
    return Part(name, ["sh", "-c", script], log=log, ready=ready, env={"PATH": SYSTEM_PATH, **variables})
