"""Generates a pod's definitions and annotation from the keys that decide routing."""

from dataclasses import dataclass
from random import Random

from dragoman_hookspecs import JsonObject
from tests.cni.flows import workload
from tests.cni.flows.topology import DEFAULT, HALVES, LANS, ROUTERS, VERSIONS, WIDE, Lan


@dataclass(frozen=True, slots=True)
class Link:
    """``entry`` is that of the annotation. ``pooled`` are the addresses that a pool assigns."""

    config: JsonObject
    entry: JsonObject
    annotations: dict[str, str]
    pooled: list[str]

    @property
    def name(self) -> str:
        return self.entry["interface"]

    @property
    def lan(self) -> str:
        return self.config["plugins"][0]["master"]

    @property
    def ipam(self) -> JsonObject:
        return self.config["plugins"][0]["ipam"]

    @property
    def has_default(self) -> bool:
        return any(route["dst"] in DEFAULT.values() for route in self.ipam.get("routes", ()))

    @property
    def has_leased_default(self) -> bool:
        return self.ipam["type"] == "dhcp" and not self.has_sbr

    @property
    def has_sbr(self) -> bool:
        """Whether sbr takes its routes out of the main table."""
        return any(plugin["type"] == "sbr" and "table" not in plugin for plugin in self.config["plugins"])


@dataclass(frozen=True, slots=True)
class Scenario:
    """``lost`` names the link that is deleted. ``versions`` are the IP versions of ``eth0``.

    ``step`` is what the workload does, with that link if it needs one.
    """

    links: list[Link]
    lost: str = "net1"
    versions: tuple[int, ...] = (4, 6)
    rp_filter: int = 0
    step: str = "tunnel as default"

    @property
    def commands(self) -> list[str]:
        (name,) = (link.lan for link in self.links if link.name == self.lost)
        (lan,) = (lan for lan in LANS if lan.name == name)
        return [line for version in VERSIONS for line in workload.commands(self.step, self.lost, lan, version)]

    @property
    def moves_default(self) -> bool:
        return any("default-route" in link.entry for link in self.links)


def link(number: int, lan: Lan, ipam: JsonObject, *chained: JsonObject, entry=None, annotations=None) -> Link:
    name = f"net{number}"
    plugins = [{"type": "macvlan", "master": lan.name, "capabilities": {"ips": True}, "ipam": ipam}, *chained]
    pooled = [lan.cidr(6 if ":" in span["subnet"] else 4, 10 + number) for (span,) in ipam.get("ranges", ())]
    config = {"cniVersion": "1.1.0", "name": name, "plugins": plugins}
    return Link(config, {"name": name, "interface": name} | (entry or {}), annotations or {}, pooled)


def generate(seed: int) -> Scenario:
    random = Random(seed)
    lans = random.choices([LANS[:1], LANS, LANS[::-1], LANS[:1] * 2], [4, 2, 2, 1])[0]
    with_default = random.randint(1, len(lans)) if random.random() < 0.3 else None
    # The server has one address.
    leased = lans.index(LANS[0]) + 1 if random.random() < 0.1 else None
    links = [
        _link(random, number, lan, has_default=number == with_default, is_leased=number == leased)
        for number, lan in enumerate(lans, 1)
    ]
    return Scenario(
        links,
        lost=random.choice(links).name,
        versions=random.choice([(4,), (4, 6), (4, 6)]),
        rp_filter=random.choice([0, 1, 2]),
        step=random.choice(workload.STEPS),
    )


def _link(random: Random, number: int, lan: Lan, *, has_default: bool, is_leased: bool) -> Link:
    versions = (4,) if is_leased else random.choice([(4,), (6,), (4, 6), (4, 6)])
    source = "dhcp" if is_leased else random.choice(["static", "annotation", "host-local"])
    chained = random.choices([[], [{"type": "sbr"}], [{"type": "sbr", "table": number}]], [4, 5, not is_leased])[0]
    ipam, entry = {"type": "static" if source == "annotation" else source}, {}
    if source == "static":
        ipam["addresses"] = [
            {"address": lan.cidr(version, 10 + number), "gateway": lan.host(version, 1)} for version in versions
        ]
    elif source == "annotation":
        entry["ips"] = [lan.cidr(version, 10 + number) for version in versions]
    elif source == "host-local":
        ipam["ranges"] = [[{"subnet": lan.cidr(version)}] for version in versions]
    for version in () if is_leased else versions:
        for route in _routes(random, lan, version):
            if route["gw"] == lan.host(version, 1) and source != "annotation" and random.random() < 0.5:
                del route["gw"]
            if chained and "table" in chained[0] and random.random() < 0.7:
                route["table"] = number
            ipam.setdefault("routes", []).append(route)
    if has_default:
        families = random.choice([versions, versions, versions[:1], ()])
        entry["default-route"] = [lan.host(version, random.choice(ROUTERS)) for version in families]
    annotations = {"multus.dragoman.dev/keep-cluster-routes": "true"} if random.random() < 0.15 else {}
    return link(number, lan, ipam, *chained, entry=entry, annotations=annotations)


def _routes(random: Random, lan: Lan, version: int) -> list[JsonObject]:
    chosen = [(lan.remote(version, router), router) for router in ROUTERS if random.random() < 0.35]
    for destinations, chance in (([WIDE[version]], 0.3), ([DEFAULT[version]], 0.35), (HALVES[version], 0.08)):
        if random.random() < chance:
            router = random.choice(ROUTERS)
            chosen += [(destination, router) for destination in destinations]
    options = random.choices([{}, {"priority": 100}, {"priority": 2000}, {"mtu": 1400}], [12, 1, 1, 1], k=len(chosen))
    return [
        {"dst": destination, "gw": lan.host(version, router)} | option
        for (destination, router), option in zip(chosen, options, strict=True)
    ]
