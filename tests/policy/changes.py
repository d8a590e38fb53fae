"""Random pods with two links and odd names, open connections between them, and changes of their policies."""

import itertools
import random
import string
from dataclasses import replace

from dragoman_hookspecs.rules import INTERFACE_NAME_BYTES, interface_name
from tests.policy.connections import Connection
from tests.policy.reference import Flow
from tests.policy.sites import ADMIN, LAN, OUTSIDE, WAN, addresses, app, flows, pod, policy
from tests.policy.transitions import FIRST_EPHEMERAL_PORT, opposite

_HOSTS = (2, 3, 4, 5, 6, 7)
_PEER, _OBSERVER = OUTSIDE
"""Only a policy's marker rule lets the observer in or out, so it can see which revision is in force."""
_LAYOUTS = ((LAN, ADMIN), (ADMIN, LAN), (LAN, WAN))
_NAMES = (
    ("@net", "sctp"),
    ("a\\*", "a*"),
    ("x*", "x1"),
    ("abcdefghijklmn*", "abcdefghijklmno"),
    ('"net"', "it's"),
    ("*", "\\"),
    ("1", "0x2"),
    ("$net", "#;{}"),
    ("-n", "a\\b\\"),
)
"""Names that mean something to nft, or that it could take for the pod's other link."""
_MARKERS, _CLIENT_PORTS = 10000, 50000
_SERVER_PORTS = (5000, 6000, 40000)
"""Each begins a block of 1,000 ports, so that each connection has its own."""
_RANGES = ((5000, 5999), (6000, 6999), (5000, 6999), (FIRST_EPHEMERAL_PORT, 65535))


class Changes(random.Random):
    """Each pod has at most one policy. So a pod sees one step, however many policies change at once."""

    def __init__(self, seed):
        super().__init__(seed)
        self._serials = itertools.cycle(range(1, 1000))
        self.detours = {}
        """For some pods, a network whose packets also pass their other link. That link stays open."""

    def pods(self):
        names = [*self.sample(_NAMES, len(_HOSTS) - 1), (self._name(), self._name())]
        pods = [
            pod(f"pod-{host}", host, links=dict(zip(networks, self.sample(pair, 2), strict=True)))
            for host, networks, pair in zip(_HOSTS, itertools.cycle(_LAYOUTS), names)
        ]
        self.detours = {each.name: self.choice(list(each.addresses)) for each in pods[: len(_LAYOUTS)]}
        return pods

    def _name(self):
        name = "".join(self.choices(string.punctuation + '@*\\"an1' * 3, k=self.randint(3, INTERFACE_NAME_BYTES)))
        return self._name() if interface_name(name) or "{n}" in name else name

    def policy(self, selected, revision):
        types = self.choice([["Ingress"], ["Egress"], ["Ingress", "Egress"]])
        spec = app(selected.name) | {"policyTypes": types}
        for direction, key in (("Ingress", "from"), ("Egress", "to")):
            if direction in types and (rules := [self._rule(key) for _ in range(self.choice([0, 1, 2, 2, 3]))]):
                spec[direction.lower()] = [*rules, {"ports": [{"port": _MARKERS + revision}]}]
        networks = self.sample(list(selected.addresses), self.choice([1, 2]))
        return policy(selected.name, spec, networks=self.detours.get(selected.name, ",".join(networks)))

    def _rule(self, key):
        peers = [app(f"pod-{host}") for host in self.sample(_HOSTS, 3)]
        for network in self.sample([LAN, WAN, ADMIN], self.randrange(3)):
            ipv4, ipv6 = addresses(0, network)
            peers += [{"ipBlock": {"cidr": each}} for each in (f"{ipv4}/25", f"{ipv6}/121")]
        ports = [
            {"protocol": protocol, "port": first, "endPort": last}
            for protocol, (first, last) in self.sample(list(itertools.product(("TCP", "UDP"), _RANGES)), 3)
        ]
        return self.choice([{key: peers}, {"ports": ports}, {key: peers, "ports": ports}])

    def connections(self, cluster, count):
        """Return at most ``count`` connections that the policies allow."""
        candidates = (self._connection(cluster.pods) for _ in range(10 * count))
        return list(itertools.islice((each for each in candidates if cluster.allows(each.flow)), count))

    def _connection(self, pods):
        near, version, serial = self.choice(pods), self.randrange(2), next(self._serials)
        network = self.choice(list(near.addresses))
        neighbours = [each.addresses[network] for each in pods if each is not near and network in each.addresses]
        # The pod's route to the outside host on its other network leads through its other link.
        outside = self.choice(list(near.addresses)) if self.detours.get(near.name) == network else network
        far = self.choice([addresses(_PEER, outside), self.choice(neighbours)])
        source, destination = self.sample([near.addresses[network][version], far[version]], 2)
        protocol, port = self.choice(["TCP", "UDP"]), self.choice(_SERVER_PORTS) + serial
        has_equal_ports = protocol == "UDP" and self.random() < 0.4
        # A UDP socket without an address replies from the one that the route suggests.
        needs_address = protocol == "UDP" and far not in neighbours
        return Connection(
            flow=Flow(network, source, destination, protocol, port),
            client_port=port if has_equal_ports else _CLIENT_PORTS + serial,
            first=self.choice(["client", "server"]),
            busy=self.random() < 0.25,
            listening=self.random() < 0.7,
            connected=self.random() < 0.5,
            bound_to="address" if needs_address else self.choice(["address", "any", "dual-stack"]),
        )


def markers(pods, revisions):
    """Return flows that show whether a pod has the rules of its latest revision, of the one before, or none."""
    return [
        flow
        for each, host in zip(pods, _HOSTS, strict=True)
        for network, age in itertools.product(each.addresses, (0, 1))
        for ends in ((host, _OBSERVER), (_OBSERVER, host))
        for flow in flows(*ends, _MARKERS + revisions[each.name] - age, network=network)[:1]
    ]


def twins(connections):
    """Return flows that all policies treat like these connections and their opposites, on ports that are free."""
    both = [flow for each in connections for flow in (each.flow, opposite(each))]
    ports = (each.port // 1000 * 1000 if each.port < FIRST_EPHEMERAL_PORT else 65535 for each in both)
    return list(dict.fromkeys(replace(flow, port=port) for flow, port in zip(both, ports, strict=True)))
