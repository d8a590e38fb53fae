"""Compares the NUMA nodes of a pod's exclusive CPUs with those of its NICs."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True, slots=True, kw_only=True)
class ContainerCpus:
    """The CPUs that the kubelet has reserved for a container, and whether the container names a claim."""

    name: str
    exclusive_cpus: tuple[int, ...]
    has_claims: bool


def read_cpu_nodes(sys: Path) -> dict[int, int]:
    """Return the NUMA node of each CPU. A kernel without NUMA has none."""
    nodes = {}
    for file in sys.glob("devices/system/node/node[0-9]*/cpulist"):
        node = int(file.parent.name.removeprefix("node"))
        for span in filter(None, file.read_text().strip().split(",")):
            first, _, last = span.partition("-")
            nodes.update(dict.fromkeys(range(int(first), int(last or first) + 1), node))
    return nodes


def mismatches(
    containers: Sequence[ContainerCpus], nics: Mapping[str, int], cpu_nodes: Mapping[int, int]
) -> Iterator[str]:
    """Yield a clause for each container with a distant NIC. ``nics`` has the NUMA node by name.

    The kubelet does not report which of a claim's devices a container uses. So if a container has a NIC on its own NUMA
    node, NICs on the NUMA nodes of the pod's other containers are assumed to be theirs, and are not reported.
    """
    # The NUMA nodes of each container that has exclusive CPUs. If some containers reference claims, only those count.
    pinned: dict[str, set[int]] = {}
    with_claims = [container for container in containers if container.has_claims]
    for container in with_claims or containers:
        if nodes := {cpu_nodes[cpu] for cpu in container.exclusive_cpus if cpu in cpu_nodes}:
            pinned[container.name] = nodes

    pod_nodes = set[int]().union(*pinned.values())
    for name, own_nodes in pinned.items():
        has_local_nic = not own_nodes.isdisjoint(nics.values())
        near = pod_nodes if has_local_nic else own_nodes
        if distant := [f"{nic} is on NUMA node {node}" for nic, node in nics.items() if node not in near]:
            place = " and ".join(f"NUMA node {node}" for node in sorted(own_nodes))
            yield f"the exclusive CPUs of container {name} are on {place}, while {' and '.join(distant)}"
