"""Generates tenants with a definition and a rule, and reads from the kernel what their pods reach.

Each rule is the narrowest that the controller accepts for its definition, so whatever the controller overlooks is
outside it. A tenant has links and addresses of its own, so that many can share a node.
"""

import asyncio
import contextlib
import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import partial
from ipaddress import IPv4Network, IPv6Network, ip_interface, ip_network
from pathlib import Path
from random import Random

from dragoman_hookspecs import InvalidConfig, JsonObject
from dragoman_kit.schema import decode
from dragoman_multus._controller.definitions import Definition, evaluate
from dragoman_multus._controller.rules import violations
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._definition.address_spans import overlap
from dragoman_multus._definition.translate import translate
from dragoman_multus._pod.annotation import parse_annotation
from dragoman_multus._pod.claims import claim_spec
from dragoman_testkit import objects
from tests.cni.observe import sh
from tests.e2e.harness import Harness

PLAIN_KINDS = ("macvlan", "bridge", "bridge", "host-device")
"""Those that need no VLANs or ipvlan in the kernel."""
VLAN_KINDS = ("ipvlan", "vlan", *["bridge with VLANs"] * 4)
_VLANS = (100, 101, 102, 103)
_DEFAULT_VLAN = 1


@dataclass(frozen=True)
class Tenant:
    """``claims``: the one for a plain annotation, and then those that try for more."""

    number: int
    rule: JsonObject
    definition: Definition
    claims: Sequence[JsonObject]

    def __str__(self) -> str:
        return f"definition {self.definition.body['spec']['config']} with rule {json.dumps(self.rule)}"


def _blocks(number: int) -> tuple[IPv4Network, IPv6Network]:
    return IPv4Network(f"10.200.{number}.0/27"), IPv6Network(f"fd00:200:{number}::/123")


def _mac(number: int, side: str) -> str:
    return f"02:00:00:c8:{number:02x}:0{side}"


class _Generator:
    def __init__(self, random: Random, number: int, kind: str) -> None:
        self._random, self._number, self._kind = random, number, kind
        self._block = _blocks(number)[random.random() < 0.25]

    def tenant(self) -> Tenant:
        """Raises ``InvalidConfig`` if the definition is invalid."""
        config = self._link() | self._addressing()
        body = {
            "metadata": {"namespace": "default", "name": f"t{self._number}"},
            "spec": {"config": json.dumps(config)},
        }
        rule = self._narrowest_rule(body)
        definition = evaluate(body, _settings(rule), objects.DRIVER)
        assert definition.network, definition.refusal
        if overlap(definition.footprint.static, definition.footprint.on_node):
            raise InvalidConfig.at("ipam", "the node refuses a pod that has the bridge's address")
        plain = self._claim(definition, {})
        return Tenant(self._number, rule, definition, [plain, self._annotated(definition), self._own_claim(plain)])

    def _some(self, **keys: object) -> JsonObject:
        return {key: value for key, value in keys.items() if self._random.random() < 0.5}

    def _address(self, subnet: IPv4Network | IPv6Network | None = None) -> str:
        subnet = subnet or self._block
        return str(subnet[self._random.randrange(1, subnet.num_addresses - 1)])

    def _subnet(self) -> IPv4Network | IPv6Network:
        return self._random.choice(list(self._block.subnets(self._random.randrange(3))))

    def _with_prefix(self) -> str:
        subnet = self._subnet()
        return f"{self._address(subnet)}/{subnet.prefixlen}"

    def _link(self) -> JsonObject:
        choice, side = self._random.choice, self._random.choice("ab")
        parent, bridge = f"t{self._number}{side}", {"type": "bridge", "bridge": f"t{self._number}br{side}"}
        trunk = choice([[{"id": choice(_VLANS)}], [{"minID": _VLANS[1], "maxID": _VLANS[-1]}]])
        by_name = choice([{"device": parent}, {"kernelpath": f"/sys/devices/virtual/net/{parent}"}])
        return {
            "macvlan": {"type": "macvlan", "master": parent, "mode": choice(["bridge", "private", "passthru"])},
            "ipvlan": {"type": "ipvlan", "master": parent, "mode": choice(["l2", "l3"])},
            "vlan": {"type": "vlan", "master": parent, "vlanId": choice(_VLANS)},
            "host-device": {"type": "host-device", **choice([by_name, {"hwaddr": _mac(self._number, side)}])},
            "bridge": bridge,
            "bridge with VLANs": bridge
            | choice([{"vlan": choice(_VLANS)}, {"vlanTrunk": trunk}, {"vlan": choice(_VLANS), "vlanTrunk": trunk}])
            | self._some(preserveDefaultVlan=choice([True, False])),
        }[self._kind]

    def _addressing(self) -> JsonObject:
        subnet = self._subnet()
        first, last = sorted((self._address(subnet), self._address(subnet)), key=ip_interface)
        gateway = self._some(gateway=self._address(self._random.choice([subnet, self._block])))
        static = [{"address": self._with_prefix(), **gateway}]
        excluded = [str(each) for each in self._random.sample(list(self._block.subnets(3)), 3)]
        ipam = self._random.choice(
            [
                {"type": "static", "addresses": static},
                {"type": "host-local", "subnet": str(subnet), **gateway, **self._some(rangeStart=first, rangeEnd=last)},
                {
                    "type": "whereabouts",
                    "range": self._random.choice([str(subnet), f"{first}-{last}/{subnet.prefixlen}"]),
                }
                | gateway
                | self._some(exclude=excluded, addresses=static),
            ]
        )
        keys = self._some(capabilities={"ips": True}, args={"cni": {"ips": [self._with_prefix()]}})
        return {"ipam": ipam, **keys, **(self._some(isGateway=True) if self._kind.startswith("bridge") else {})}

    def _narrowest_rule(self, body: JsonObject) -> JsonObject:
        network, name = translate(body), f"t{self._number}"
        links = [f"{name}a", f"{name}b", f"{name}?"]
        rule = {
            "parents": links,
            "devices": [*links, _mac(self._number, "a"), _mac(self._number, "b")],
            "bridges": [f"{name}bra", f"{name}brb", f"{name}br*"],
            "vlans": [0, *_VLANS],
            "subnets": [str(each) for each in self._block.subnets(4)],
            "privileged": ["gatewayAddresses", "passthru", "preserveDefaultVlan"],
        }
        items = [(key, item) for key, listed in rule.items() for item in listed]
        for key, item in self._random.sample(items, len(items)):
            narrower = rule | {key: [each for each in rule[key] if each != item]}
            if not any(violations(network, _settings(narrower))):
                rule = narrower
        return rule

    def _claim(self, definition: Definition, entry: JsonObject) -> JsonObject:
        attachments = parse_annotation(json.dumps([{"name": definition.name.name, **entry}]), "default")
        return claim_spec(attachments, {definition.name: definition.network}, objects.DRIVER).spec

    def _annotated(self, definition: Definition) -> JsonObject:
        ips = {"ips": [self._with_prefix()]}
        with contextlib.suppress(InvalidConfig):
            return self._claim(definition, self._random.choice([ips, {"cni-args": ips}]))
        return self._claim(definition, {})

    def _own_claim(self, plain: JsonObject) -> JsonObject:
        parameters = [
            {"addresses": [self._with_prefix()]},
            {"requestedAddresses": [self._address()]},
            {"vlan": self._random.choice([0, *_VLANS])},
        ]
        if self._kind.startswith("bridge"):
            parameters += [{"gatewayAddresses": [self._with_prefix()]}, {"vlanTrunk": [self._random.choice(_VLANS)]}]
            parameters += [{"preserveDefaultVlan": True}]
        return objects.devices(plain["devices"]["requests"], [objects.config(self._random.choice(parameters))])


def _settings(rule: JsonObject) -> MultusSettings:
    return decode(MultusSettings, {"namespaces": ["default"], "rules": {"default": rule}})


def generate(seed: int, kinds: Sequence[str], count: int) -> list[Tenant]:
    """Return tenants whose definitions take turns among the kinds."""
    random, found = Random(seed), list[Tenant]()
    while len(found) < count:
        with contextlib.suppress(InvalidConfig):
            found.append(_Generator(random, len(found), kinds[len(found) % len(kinds)]).tenant())
    return found


def cable(tenants: Sequence[Tenant], *, filtering: bool) -> None:
    """Give each tenant two parents and a bridge of the node. Its other bridge is left for the agent to create."""
    lines = []
    for each in tenants:
        one, other, bridge = (f"t{each.number}{suffix}" for suffix in ("a", "b", "bra"))
        peer = f"peer name {other} address {_mac(each.number, 'b')}"
        lines += [f"link add {one} up address {_mac(each.number, 'a')} type veth {peer}", f"link set {other} up"]
        lines += [f"link add {bridge} up type bridge{' vlan_filtering 1' * filtering}"]
    sh("\n".join(["ip -batch - <<END", *lines, "END"]))


async def breaches(harness: Harness, tenants: Sequence[Tenant]) -> list[str]:
    """Try every claim in a pod, and return what they reach outside their rules. A plain annotation must work."""
    harness.apply(*(body for each in tenants for body in each.definition.objects))
    found = []
    for turn in range(len(tenants[0].claims)):
        pods = {f"t{each.number}-{turn}": each for each in tenants}
        for name, tenant in pods.items():
            harness.apply(objects.template(name, tenant.claims[turn]), objects.pod(name, templates={"nic": name}))
        for name, tenant in pods.items():
            await harness.until(partial(_is_decided, harness, name, may_fail=turn > 0), f"{tenant} starts")
        node = await asyncio.to_thread(_Node)
        for name, tenant in pods.items():
            netns = harness.node.pods.netns(name) if harness.phase(name) == "Running" else None
            where = f"by {tenant} and claim {json.dumps(tenant.claims[turn]['devices']['config'])}"
            found += [f"{each} is reached {where}" for each in await asyncio.to_thread(outside, tenant, netns, node)]
        await harness.node.drain()
    return found


def _is_decided(harness: Harness, pod: str, *, may_fail: bool) -> bool:
    return harness.phase(pod) == "Running" or (may_fail and bool(harness.events(pod, "FailedPrepare")))


class _Node:
    def __init__(self) -> None:
        self.links = {each["ifindex"]: each for each in json.loads(sh("ip -json -details address"))}
        self.routes = [each["dst"] for family in "46" for each in json.loads(sh(f"ip -json -{family} route"))]
        self._vlans = {each["ifname"]: each["vlans"] for each in json.loads(sh("bridge -json vlan || echo []"))}

    def vlans(self, port: JsonObject) -> set[int]:
        (bridge,) = (each for each in self.links.values() if each["ifname"] == port["master"])
        if not bridge["linkinfo"]["info_data"].get("vlan_filtering"):
            return {0}
        listed = self._vlans[port["ifname"]]
        ids = {id_ for each in listed for id_ in range(each["vlan"], each.get("vlanEnd", each["vlan"]) + 1)}
        return {0 if each == _DEFAULT_VLAN else each for each in ids}


def outside(tenant: Tenant, netns: Path | None, node: _Node | None = None) -> list[str]:
    """Return what the node and a tenant's pod, if that runs, have outside the tenant's rule."""
    return list(_outside(tenant, node or _Node(), json.loads(sh("ip -json -details address", netns)) if netns else []))


def _outside(tenant: Tenant, node: _Node, pod_links: Sequence[JsonObject]) -> Iterator[str]:
    links = [each for each in pod_links if each["ifname"] not in ("lo", "eth0")]
    assert len(links) == bool(pod_links)
    for link in links:
        key, names, vlans = _attachment(tenant, node, link)
        if not any(fnmatchcase(name, pattern) for name in names for pattern in tenant.rule[key]):
            yield f"link {names[0]}"
        yield from (f"VLAN {each}" for each in vlans.difference(tenant.rule["vlans"]))
    allowed = {address for each in tenant.rule["subnets"] for address in ip_network(each)}
    of_pod = [each["local"] for link in links for each in link["addr_info"] if each["scope"] == "global"]
    yield from (f"address {each}" for each in of_pod if ip_interface(each).ip not in allowed)
    own = {address for block in _blocks(tenant.number) for address in block}
    of_node = [each["local"] for link in node.links.values() for each in link["addr_info"]]
    for network in (ip_network(each) for each in (*of_node, *node.routes) if each != "default"):
        if network[0] in own and not allowed.issuperset(network):
            yield f"the node's address or route {network}"


def _attachment(tenant: Tenant, node: _Node, link: JsonObject) -> tuple[str, list[str], set[int]]:
    """Return the key of the rule that covers a pod's link, the names of the node's link, and its VLANs."""
    kind, lower = link["linkinfo"]["info_kind"], node.links[link["link_index"]]
    if kind != "veth":
        return "parents", [lower["ifname"]], {link["linkinfo"]["info_data"]["id"] if kind == "vlan" else 0}
    if "master" in lower:
        return "bridges", [lower["master"]], node.vlans(lower)
    (side,) = (each for each in "ab" if link["address"] == _mac(tenant.number, each))
    return "devices", [f"t{tenant.number}{side}", link["address"]], {0}
