"""Random pods, policies and flows. Values come from small sets, so that they often meet, also at their limits."""

import itertools
import random
from ipaddress import ip_network

from tests.policy.reference import Flow, Pod
from tests.policy.sites import LAN, OUTSIDE, WAN, addresses, policy

NAMESPACES = ("default", "infra", "shop")
HOSTS = (2, 3, 4, 127, 128, 254)
PORTS = (1, 80, 8079, 8080, 8081, 8082, 8083, 65535)
_PROTOCOLS = ("TCP", "UDP", "SCTP")
_PORT_NAMES = ("http", "web")  # /etc/services knows the first
_LABELS = {"app": ("db", "web"), "tier": ("a", "")}


class Generator(random.Random):
    def some(self, make, *counts):
        return [make() for _ in range(self.choice(counts))]

    def labels(self):
        return {key: self.choice(values) for key, values in _LABELS.items() if self.random() < 0.7}

    def pod(self, name, host):
        networks = self.choice([[LAN], [WAN], [LAN, WAN], [LAN, WAN]])
        ports = [
            {"name": each, "containerPort": self.choice(PORTS), **self._protocol()}
            for each in _PORT_NAMES
            if self.random() < 0.8
        ]
        links = {each: self.choice([addresses(host, each)] * 4 + [addresses(host, each)[:1]]) for each in networks}
        return Pod(self.choice(NAMESPACES), name, self.labels(), ports, links)

    def policy(self, name):
        spec = {"podSelector": self._selector()}
        if types := self.choice([None, ["Ingress"], ["Egress"], ["Ingress", "Egress"]]):
            spec["policyTypes"] = types
        for direction, key in (("ingress", "from"), ("egress", "to")):
            if self.random() < 0.8:
                spec[direction] = self.some(lambda key=key: self._rule(key), 0, 1, 1, 2, 2, 3)
        networks = self.choice([LAN, WAN, f"{LAN},{WAN}", f"{WAN}, {LAN}", "lan, wan"])
        return policy(name, spec, self.choice(NAMESPACES), networks)

    def flows(self, pods, count):
        """Return distinct flows between pods, and between a pod and the outside host."""
        pairs = []
        for network in (LAN, WAN):
            outside = [each for host in OUTSIDE for each in addresses(host, network)]
            own = [each for pod in pods for each in pod.addresses.get(network, ())]
            pairs += [
                (network, *pair)
                for pair in itertools.permutations(own + outside, 2)
                if (":" in pair[0]) == (":" in pair[1]) and not set(pair) <= set(outside)
            ]
        chosen = self.sample(list(itertools.product(pairs, _PROTOCOLS, PORTS)), count)
        return [Flow(*pair, protocol, port) for pair, protocol, port in chosen]

    def _rule(self, key):
        rule = {key: self.some(self._peer, 0, 1, 1, 2, 3), "ports": self.some(self._port, 0, 1, 2, 3)}
        return {name: value for name, value in rule.items() if value or self.random() < 0.5}

    def _peer(self):
        if self.random() < 0.35:
            return {"ipBlock": self._block()}
        keys = self.choice([["podSelector"], ["namespaceSelector"], ["podSelector", "namespaceSelector"]])
        peer = {key: self._selector() for key in keys}
        if "namespaceSelector" in peer and self.random() < 0.2:
            peer["namespaceSelector"] = {"matchLabels": {"kubernetes.io/metadata.name": self.choice(NAMESPACES)}}
        return peer

    def _block(self):
        network, version = self.choice([LAN, WAN]), self.randrange(2)
        bits = (32, 128)[version]

        def subnet(*host_bits):
            address = addresses(self.choice(HOSTS + OUTSIDE), network)[version]
            return ip_network((address, bits - self.choice(host_bits)), strict=False)

        outer = subnet(0, 2, 7, 8, 8, bits)
        inner = [each for each in self.some(lambda: subnet(0, 1, 2, 7), 0, 1, 2, 4) if each != outer]
        excepted = [str(each) for each in inner if each.subnet_of(outer)]
        return {"cidr": str(outer), **({"except": excepted} if excepted else {})}

    def _port(self):
        first, last = sorted(self.choices(PORTS, k=2))
        forms = [{}, {"port": first}, {"port": first, "endPort": last}, {"port": self.choice(_PORT_NAMES)}]
        return self.choices(forms, [1, 2, 3, 3])[0] | self._protocol()

    def _protocol(self):
        return self.choice([{}, *({"protocol": each} for each in _PROTOCOLS)])

    def _selector(self):
        key, values = self.choice(list(_LABELS.items()))
        expressions = self.some(self._expression, 1, 1, 2)
        labels = {"matchLabels": {key: self.choice(values)}}
        return self.choice(
            [{}, {}, labels, {"matchExpressions": expressions}, labels | {"matchExpressions": expressions}]
        )

    def _expression(self):
        key, values = self.choice(list(_LABELS.items()))
        operator = self.choice(["In", "NotIn", "Exists", "DoesNotExist"])
        has_values = operator in ("In", "NotIn")
        return {
            "key": key,
            "operator": operator,
            **({"values": self.sample(values, self.choice([1, 2]))} if has_values else {}),
        }
