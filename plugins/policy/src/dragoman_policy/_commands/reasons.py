"""Describes a policy rule's peers and ports in words, for ``dragoman policy check`` and ``dragoman explain``.

An ``Endpoint`` is one link of a pod, with its networks and addresses.
"""

from dragoman_kit.labels import LabelSelector
from dragoman_policy import _spec
from dragoman_policy._names import covers
from dragoman_policy._peers import PortName
from dragoman_policy._policy import Direction, Policy, Rule
from dragoman_policy._topology import Endpoint


def peers(policy: Policy, rule: Rule, far: Endpoint | None) -> str:
    """Describe the peers that a rule allows, and why ``far``, the other end of a denied connection, is not one."""
    text = f"allows only {'; '.join(_peer(peer, policy.namespace) for peer in rule.peers)}"
    if far is None or all(peer.ip_block for peer in rule.peers):
        return text
    if not covers(policy.networks, far.networks):
        return f"{text}, and the link of pod {far.pod.key} is on no network that the policy names"
    if not far.addresses:
        return f"{text}, and pod {far.pod.key} has no address in its claim's status"

    # Show the pod's values for the labels that the rule looks at.
    selectors = [peer.pod_selector for peer in rule.peers if peer.pod_selector]
    keys: set[str] = set()
    for pod_selector in selectors:
        keys.update(pod_selector.match_labels)
        keys.update(expression.key for expression in pod_selector.match_expressions)
    if not keys or any(pod_selector.matches(far.pod.labels) for pod_selector in selectors):
        return text
    labels = (f"{key}={far.pod.labels[key]}" if key in far.pod.labels else f"no label {key}" for key in sorted(keys))
    return f"{text}, and pod {far.pod.key} has {', '.join(labels)}"


def ports(rule: Rule, destination: Endpoint | None) -> str:
    """Describe a rule's ports, with the numbers that their names have at the destination."""
    return f"allows this peer only {', '.join(_port(port, destination) for port in rule.ports)}"


def allowed(policy: Policy, rule: Rule, direction: Direction, own: Endpoint) -> str:
    """Describe a rule's peers and ports, as the selected pod sees them."""
    is_ingress = direction is Direction.INGRESS
    who = " or ".join(_peer(peer, policy.namespace) for peer in rule.peers) or "anywhere"
    names = []
    for port in rule.ports:
        if isinstance(port.port, str) and not is_ingress:
            names.append(f"{port.port}/{port.protocol}")  # the number for that name depends on the destination
        else:
            names.append(_port(port, own))
    return f"{'from' if is_ingress else 'to'} {who} on {', '.join(names) or 'any port'}"


def _peer(peer: _spec.Peer, own_namespace: str) -> str:
    if block := peer.ip_block:
        return " except ".join(filter(None, (block.cidr, ", ".join(block.except_))))

    pod_labels = selector(peer.pod_selector)
    pods = f"pods with {pod_labels}" if pod_labels else "pods"
    if peer.namespace_selector is None:
        return f"{pods} in namespace {own_namespace}"
    labels = selector(peer.namespace_selector)
    return f"{pods} in namespaces with {labels}" if labels else f"{pods} in any namespace"


def selector(labels: LabelSelector | None) -> str:
    """Return a label selector in the form of ``kubectl get -l``."""
    if labels is None:
        return ""
    terms = [f"{key}={value}" for key, value in labels.match_labels.items()]
    for expression in labels.match_expressions:
        if expression.values:
            terms.append(f"{expression.key} {expression.operator.lower()} ({','.join(expression.values)})")
        else:
            terms.append(expression.key if expression.operator == "Exists" else f"!{expression.key}")
    return ",".join(terms)


def _port(port: _spec.Port, destination: Endpoint | None) -> str:
    if port.port is None:
        return port.protocol
    if isinstance(port.port, int):
        return f"{port.port}{f'-{port.end_port}' if port.end_port else ''}/{port.protocol}"
    numbers = destination.pod.port_numbers(PortName(port.port, port.protocol)) if destination else []
    return f"{port.port}/{port.protocol} ({' or '.join(map(str, numbers)) or 'which the destination lacks'})"
