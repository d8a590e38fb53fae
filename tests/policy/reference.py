"""A reference implementation of MultiNetworkPolicy, written from the specification. It imports nothing of Dragoman.

The spec means what NetworkPolicy's does, for each link. Policies are the JSON objects that users write.
"""

from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network
from itertools import product

POLICY_FOR = "k8s.v1.cni.cncf.io/policy-for"


@dataclass
class Pod:
    namespace: str
    name: str
    labels: dict[str, str]
    ports: list[dict]  # the containers' ports
    addresses: dict[str, list[str]]  # by network
    links: dict[str, str] = field(default_factory=dict)  # link names by network; the default is the network's name


@dataclass(frozen=True)
class Flow:
    """A connection within one network. An address that no pod has is an outside host's."""

    network: str
    source: str
    destination: str
    protocol: str
    port: int


@dataclass
class Cluster:
    namespaces: dict[str, dict[str, str]] = field(default_factory=dict)  # their labels
    pods: list[Pod] = field(default_factory=list)
    policies: list[dict] = field(default_factory=list)

    def allows(self, flow):
        """A flow needs the sender's egress and the receiver's ingress."""
        return not self.forbidding(flow)

    def forbidding(self, flow):
        """Return the addresses of the ends whose policies forbid a flow."""
        ends = (("Egress", flow.source, flow.destination), ("Ingress", flow.destination, flow.source))
        return {local for direction, local, remote in ends if not self._passes(flow, direction, local, remote)}

    def filtered(self, flow):
        """Return the addresses of the ends whose pods are selected by a policy, on any link."""
        return {
            address
            for address in (flow.source, flow.destination)
            if (pod := self._owner(address, {flow.network}))
            for policy, network, direction in product(self.policies, pod.addresses, ("Ingress", "Egress"))
            if _isolates(policy, pod, network, direction)
        }

    def _passes(self, flow, direction, local, remote):
        pod = self._owner(local, {flow.network})
        policies = [policy for policy in self.policies if pod and _isolates(policy, pod, flow.network, direction)]
        return not policies or any(
            self._peer_matches(policy, rule.get("from" if direction == "Ingress" else "to"), remote)
            and self._port_matches(policy, rule.get("ports"), flow)
            for policy in policies
            for rule in policy["spec"].get(direction.lower()) or []
        )

    def _owner(self, address, networks):
        return next((pod for pod in self.pods for name in networks if address in pod.addresses.get(name, [])), None)

    def _peer_matches(self, policy, peers, address):
        pod = self._owner(address, _networks(policy))
        return not peers or any(
            _in_block(peer["ipBlock"], address) if "ipBlock" in peer else pod and self._is_peer(policy, peer, pod)
            for peer in peers
        )

    def _is_peer(self, policy, peer, pod):
        if "namespaceSelector" in peer:
            in_namespace = _selects(peer["namespaceSelector"], self.namespaces[pod.namespace])
        else:
            in_namespace = pod.namespace == policy["metadata"]["namespace"]
        return in_namespace and _selects(peer.get("podSelector", {}), pod.labels)

    def _port_matches(self, policy, ports, flow):
        destination = self._owner(flow.destination, _networks(policy))
        return not ports or any(
            port.get("protocol", "TCP") == flow.protocol and _has_port(port, flow, destination) for port in ports
        )


def _networks(policy):
    names = [name.strip() for name in policy["metadata"].get("annotations", {}).get(POLICY_FOR, "").split(",")]
    return {name if "/" in name else f"{policy['metadata']['namespace']}/{name}" for name in names if name}


def _isolates(policy, pod, network, direction):
    spec = policy["spec"]
    types = spec.get("policyTypes") or (["Ingress", "Egress"] if spec.get("egress") else ["Ingress"])
    return (
        direction in types
        and network in _networks(policy)
        and pod.namespace == policy["metadata"]["namespace"]
        and _selects(spec["podSelector"], pod.labels)
    )


def _selects(selector, labels):
    return selector.get("matchLabels", {}).items() <= labels.items() and all(
        {
            "In": labels.get(term["key"]) in term.get("values", []),
            "NotIn": labels.get(term["key"]) not in term.get("values", []),
            "Exists": term["key"] in labels,
            "DoesNotExist": term["key"] not in labels,
        }[term["operator"]]
        for term in selector.get("matchExpressions", [])
    )


def _in_block(block, address):
    inside = [
        ip_address(address) in ip_network(cidr, strict=False) for cidr in (block["cidr"], *block.get("except", []))
    ]
    return inside[0] and not any(inside[1:])


def _has_port(port, flow, destination):
    if "port" not in port:
        return True
    if isinstance(port["port"], int):
        return port["port"] <= flow.port <= port.get("endPort", port["port"])
    return destination is not None and any(
        (own.get("name"), own.get("protocol", "TCP"), own["containerPort"]) == (port["port"], flow.protocol, flow.port)
        for own in destination.ports
    )
