"""The checker's rules, as pure functions of what was read from the kernels and the API server."""

import ipaddress
import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from tests.chaos.kernel import DRIVER, WIRE, Link, Reading

type Object = dict[str, Any]

NETWORK = ipaddress.ip_network("198.18.0.0/15")
"""All addresses of the workload's devices. Each may exist once on each network."""
STATIC = ipaddress.ip_network("198.18.1.0/24")
"""The part that claims name themselves. Every other address comes from a pool."""
NAMED_NETWORKS = ("red", "blue")
"""They have the same subnet. A link is named after its network, unless that is the default one."""
MULTUS = "multus"
"""The name of the Multus network and of its links. A converted pod has this name for its claim, too."""
STABLE_LINK = "stable"
"""The name of a link that has a stable address."""
STATE_LOST = "the state folder was lost, and a claim's status may not have recorded the link yet"
OLD_STATE = "an agent creates the links of an old ledger on the host, and deletes them once it has seen the pods"
OLD_ATTACH = "without CDI specs, an old ledger from the middle of an attach looks like a crash"
RESTORED = "a restore of etcd brings back a pod while its successor with the same static address still runs"
HEIR = "while the agent is down, a container can start on the guard of an earlier pod that still has the claim's link"
AGENT_AWAY = "the kernel deletes a virtual link with its namespace while no agent is connected to the runtime"


@dataclass(frozen=True)
class Finding:
    """A broken rule. With a ``known`` cause it is a documented limit, which is reported but fails no run."""

    rule: str
    message: str
    known: str = ""

    def __str__(self) -> str:
        return f"{self.rule}: {self.message}" + (f" (known: {self.known})" if self.known else "")


@dataclass(frozen=True, order=True)
class Holder:
    """A link in one namespace (0 for the host's) of one boot of a node."""

    node: str
    boot: int
    inode: int
    index: int
    text: str = field(compare=False)


@dataclass(frozen=True)
class Grant:
    """The device that the scheduler allocated to a pod's claim."""

    claim: str
    device: str


type Holdings = dict[tuple[str, str], set[Holder]]
"""The holders of each ``("device", name)`` and ``("address", address)``."""


def holdings(readings: Iterable[Reading]) -> Holdings:
    """Return who has each device, share and address."""
    found: Holdings = defaultdict(set)
    for reading in readings:
        places = [(0, "the host", reading.host)]
        places += [(each.inode, each.pod or f"namespace {each.inode}", each.links) for each in reading.namespaces]
        for inode, place, links in places:
            for link in links:
                holder = Holder(
                    reading.node, reading.boot, inode, link.index, f"{link.name} of {place} on {reading.node}"
                )
                if link.device:
                    found["device", "/".join(filter(None, (reading.node, link.device, link.share)))].add(holder)
                for address in filter(_is_workload, link.addresses):
                    found["address", f"{address}@{link.name}" if link.name in NAMED_NETWORKS else address].add(holder)
    return dict(found)


def held_twice(
    first: Holdings, second: Holdings, outdated: Collection[str] = (), *, restored: bool = False
) -> Iterator[Finding]:
    """Find what two holders have in both of two readings, which proves that they had it at the same time.

    One reading proves nothing: a link can move from a namespace that was read to one that is read next.
    ``outdated``: nodes that have just been given an old state folder. ``restored``: etcd has just been restored.
    """
    for (kind, name), holders in second.items():
        both = sorted(holders & first.get((kind, name), set()))
        if len(both) > 1:
            is_old = kind == "device" and both[0].node in outdated and sum(bool(each.inode) for each in both) <= 1
            known = OLD_STATE if is_old else ""
            if restored and kind == "address" and ipaddress.ip_address(name.partition("@")[0]) in STATIC:
                known = RESTORED
            yield Finding(f"{kind} held twice", f"{name}: {' and '.join(each.text for each in both)}", known)


def without_device(
    reading: Reading,
    grants: Mapping[tuple[str, str], Grant],
    interrupted: Collection[str] = (),
    heirs: Collection[str] = (),
) -> Iterator[Finding]:
    """Find running containers that lack a link or its address, or have another device than was allocated.

    ``interrupted``: claims whose attach the agent has to repeat, because it was given an old ledger.
    ``heirs``: pods that took a named claim over from a pod without a grace period, while an agent may have been down.
    """
    for namespace in reading.namespaces:
        links = {link.name: link for link in namespace.links}
        for name in namespace.wanted:
            link, grant = links.get(name), grants.get((namespace.pod, name))
            where = f"{namespace.pod} on {reading.node}"
            known = OLD_ATTACH if grant and grant.claim in interrupted else ""
            known = HEIR if namespace.pod in heirs else known
            if link is None:
                yield Finding("container without device", f"{where} runs without {name}", known)
            elif not link.up or not any(map(_is_workload, link.addresses)):
                yield Finding("container without device", f"{where} runs while {name} is down or has no address", known)
            elif grant and (link.device != grant.device or link.claim not in {"", grant.claim}):
                has = f"{link.device or 'no device'} of claim {link.claim or 'unknown'}"
                yield Finding("wrong device", f"{name} of {where} is {has}, not {grant.device} of claim {grant.claim}")


def started_without(node: str, records: Iterable[str], heirs: Collection[str] = ()) -> Iterator[Finding]:
    """Check what containers recorded when they started: lines of ``pod|wanted links|paths in /sys/class/net``."""
    for record in records:
        pod, wanted, paths = record.split("|")
        for name in sorted(set(wanted.split()) - {path.rpartition("/")[2] for path in paths.split()}):
            known = HEIR if pod in heirs else ""
            yield Finding("container without device", f"{pod} on {node} started without {name}", known)


def allocated_twice(claims: Iterable[Object]) -> Iterator[Finding]:
    """Find devices or shares that one list of claims allocates more than once."""
    owners = defaultdict(list)
    for claim in claims:
        for result in _results(claim):
            name = "/".join(filter(None, (result["pool"], result["device"], result.get("shareID"))))
            owners[name].append(claim["metadata"]["name"])
    for name, names in owners.items():
        if len(names) > 1:
            yield Finding("device allocated twice", f"{name}: claims {' and '.join(sorted(names))}")


def grants(pods: Iterable[Object], claims: Sequence[Object]) -> dict[tuple[str, str], Grant]:
    """Return the device for each pod and link. List the pods first: the allocation of a bound pod cannot change."""
    return {key: Grant(claim["metadata"]["uid"], _results(claim)[0]["device"]) for key, claim in _claims(pods, claims)}


def wrong_status(readings: Iterable[Reading], pods: Iterable[Object], claims: Sequence[Object]) -> Iterator[str]:
    """Compare the status of running pods' claims with the kernel. This holds only once nothing changes."""
    links = {(each.pod, link.name): link for reading in readings for each in reading.namespaces for link in each.links}
    for key, claim in _claims(pods, claims):
        if link := links.get(key):
            data = [each.get("networkData", {}) for each in claim["status"].get("devices", ())]
            shown = [(each.get("interfaceName"), [ip.partition("/")[0] for ip in each.get("ips", ())]) for each in data]
            if shown != [(link.name, list(link.addresses))]:
                yield f"claim {claim['metadata']['name']} shows {shown}, but {key[0]} has {link.name} {link.addresses}"


def wrong_annotation(readings: Iterable[Reading], pods: Iterable[Object]) -> Iterator[str]:
    """Compare Multus's status annotation of running pods with the kernel. This holds only once nothing changes."""
    links = {(each.pod, link.name): link for reading in readings for each in reading.namespaces for link in each.links}
    for metadata in (pod["metadata"] for pod in pods):
        if link := links.get((metadata["name"], MULTUS)):
            entries = json.loads(metadata.get("annotations", {}).get("k8s.v1.cni.cncf.io/network-status", "[]"))
            shown = [(each.get("mac"), each.get("ips")) for each in entries if each.get("interface") == MULTUS]
            if shown != [(link.mac, list(link.addresses))]:
                yield f"the annotation of {metadata['name']} shows {shown}, but it has {link.mac} {link.addresses}"


def outside_blocks(reading: Reading, blocks: Iterable[Object]) -> Iterator[str]:
    """Find pooled addresses of running pods that another node could take. This holds only once nothing changes.

    A duplicate would prove the same, but whether any node draws that very address is a matter of chance.
    """
    held = defaultdict(list)
    for block in blocks:
        cidr, _, network = block["spec"]["cidr"].partition("@")
        held[block["spec"]["nodeName"], network].append(ipaddress.ip_network(cidr))
    for pod, link in ((each.pod, link) for each in reading.namespaces if each.pod for link in each.links):
        holder = "" if link.name == STABLE_LINK else reading.node  # a reservation's block has no node
        covered = [STATIC, *held[holder, link.name if link.name in NAMED_NETWORKS else ""]]
        for address in filter(_is_workload, link.addresses):
            if not any(ipaddress.ip_address(address) in each for each in covered):
                yield f"{pod} has {address} on {link.name}, which is in no block of {holder or 'a reservation'}"


def left_in_kernel(reading: Reading, *, state_lost: bool = False) -> Iterator[str]:
    """Find the links and namespaces that remain on a node without any pod of the workload.

    With ``state_lost``, a borrowed link may have returned without a record of its MTU and state.
    """
    for link in reading.host:
        if link.claim or link.name.startswith("drg"):
            yield f"{reading.node} has link {link.name}"
        if link.name.startswith("lender") and link.name.endswith(WIRE):
            yield from _not_returned(reading, link.name.removesuffix(WIRE), state_lost)
    for namespace in reading.namespaces:
        if names := [link.name for link in namespace.links if link.device]:
            yield f"{reading.node} has namespace {namespace.inode} with {', '.join(names)}"
        elif namespace.open_in_agent:
            yield f"the agent of {reading.node} keeps namespace {namespace.inode} open"


def left_in_api(
    claims: Iterable[Object], pools: Iterable[Object], blocks: Iterable[Object], reservations: Iterable[Object] = ()
) -> Iterator[str]:
    """Find the allocations, claim status and addresses that remain in a cluster without any pod of the workload."""
    for claim in claims:
        if left := sorted(key for key, value in claim.get("status", {}).items() if value):
            yield f"claim {claim['metadata']['name']} has {', '.join(left)} in its status"
    for pool in pools:
        if used := pool.get("status", {}).get("used"):
            yield f"AddressPool {pool['metadata']['name']} counts {used} used addresses"
    for block in blocks:
        yield f"{block['spec']['nodeName'] or 'a reservation'} keeps the addresses {block['spec']['cidr']}"
    for reservation in reservations:
        yield f"AddressReservation {reservation['metadata']['name']} still exists"


def _not_returned(reading: Reading, name: str, state_lost: bool) -> Iterator[str]:
    link = next((each for each in reading.host if each.device == f"nic-{name}"), None)
    unknown = {"mtu": link.mtu, "up": link.up} if link and state_lost else {}
    if link is None:
        yield f"{name} is not back on {reading.node}"
    elif link != Link(name=name, index=link.index, device=link.device, **unknown):
        yield f"{name} is back on {reading.node}, but changed: {link}"


def _claims(pods: Iterable[Object], claims: Sequence[Object]) -> Iterator[tuple[tuple[str, str], Object]]:
    """Yield the claims that are reserved for bound pods. A workload's pod calls each claim after its link."""
    by_name = {claim["metadata"]["name"]: claim for claim in claims}
    for pod in pods:
        for entry in (*pod["spec"].get("resourceClaims", ()), *pod["status"].get("resourceClaimStatuses", ())):
            claim = by_name.get(entry.get("resourceClaimName"), {})
            consumers = {each["uid"] for each in claim.get("status", {}).get("reservedFor", ())}
            if pod["spec"].get("nodeName") and pod["metadata"]["uid"] in consumers:
                yield (pod["metadata"]["name"], entry["name"]), claim


def _results(claim: Object) -> list[Object]:
    results = claim.get("status", {}).get("allocation", {}).get("devices", {}).get("results", ())
    return [each for each in results if each["driver"] == DRIVER]


def _is_workload(address: str) -> bool:
    return ipaddress.ip_address(address) in NETWORK
