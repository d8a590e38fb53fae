"""A network as its user has written it, its random edits, and what the manual promises a new pod of it."""

from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_interface, ip_network

from dragoman_testkit import objects
from tests.e2e.histories.observed import Shape
from tests.e2e.setups.multus import definition
from tests.objects.addresses import address_pool
from tests.objects.selectors import spellings

_ROUTED = "203.0.113.0/24"
_POOL_SIZE = 8
"""Enough for all pods and reservations of a history, and so few that an address which seems free is soon assigned."""

_COMMON = {
    "name": ("red", "blue"),
    "exists": (True, False),
    "parent": ("a", "b"),
    "mtu": (0, 1400, 9000),
    "subnet": ("0.0/24", "0.0/23", "4.0/24"),
    "first": (10, 14),
    "gateway": (1, 254),
    "ipv6": (False, True),
}
_OF_CLASS = {
    "pool": ("one", "two"),
    "pool_exists": (True, False),
    "stable": (True, False),
    "entry": ("x", "y"),
    "entry_exists": (True, False),
}
_EXISTENCE = ("exists", "pool_exists", "entry_exists")


@dataclass(frozen=True)
class Network:
    """A Multus definition, or a class with its AddressPool and its entry in the node's settings.

    All names and subnets contain the seed, so the networks of several histories can share a node.
    """

    seed: int
    is_definition: bool
    manager: str
    name: str = "red"
    exists: bool = True
    parent: str = "a"
    mtu: int = 0
    subnet: str = "0.0/24"
    first: int = 10
    gateway: int = 1
    ipv6: bool = False
    pool: str = "one"
    pool_exists: bool = True
    stable: bool = False
    entry: str = "x"
    entry_exists: bool = True

    @classmethod
    def random(cls, seed, dice):
        is_definition, manager = dice.choice([(True, "macvlan")] * 2 + [(False, "macvlan")] * 2 + [(False, "bridge")])
        stable = not is_definition and dice.random() < 0.6
        return cls(seed, is_definition, manager, mtu=dice.choice(_COMMON["mtu"]), stable=stable)

    def edit(self, dice):
        """Return a field with a new value. What is deleted soon returns, or most steps would find no pod to start."""
        if (deleted := [key for key in _EXISTENCE if not getattr(self, key)]) and dice.random() < 0.5:
            return {dice.choice(deleted): True}
        choices = _COMMON if self.is_definition else _COMMON | _OF_CLASS
        key = dice.choice(list(choices))
        return {key: dice.choice([value for value in choices[key] if value != getattr(self, key)])}

    def edited(self, change):
        return replace(self, **change)

    def full(self, name):
        return f"h{self.seed}-{name}"

    @property
    def stable_pool(self):
        """What must stay the same for a stable address to stay, or None if addresses are not stable."""
        return (self.pool, self.subnet, self.first, self.ipv6) if self.stable else None

    def objects(self):
        """Return the objects by plural and name."""
        name, pool = self.full(self.name), self.full(self.pool)
        if self.is_definition:
            return {("network-attachment-definitions", name): self._definition()} if self.exists else {}

        found = {}
        if self.pool_exists:
            routes = [{"destination": _ROUTED}]
            found["addresspools", pool] = address_pool(pool, *self._ranges(), routes=routes, stable=self.stable)
        if self.exists:
            parameters = {"podIfName": "net1", "addressFrom": {"pool": pool}} | ({"mtu": self.mtu} if self.mtu else {})
            selector = spellings("entry", self.full(self.entry))[0]
            found["deviceclasses", name] = objects.device_class(name, selector, parameters)
        return found

    def entries(self, manager):
        """Return its entries in the settings of a device manager."""
        if self.is_definition or not self.entry_exists or manager != self.manager:
            return []
        entry, parent = {"name": self.full(self.entry), "count": 8}, self.full(self.parent)
        return [entry | ({"ifName": parent} if manager == "bridge" else {"parentIfName": parent, "shared": True})]

    def contains(self, address):
        ip = ip_interface(address).ip
        return any(int(ip_address(each["start"])) <= int(ip) <= int(ip_address(each["end"])) for each in self._ranges())

    def obstacles(self, parents):
        """Return the user's words for each thing that keeps a new pod from starting. ``parents`` has their MTUs."""
        parent_mtu = parents.get(self.full(self.parent))
        broken = {
            self.full(self.name): not self.exists,
            self.full(self.pool): not self.pool_exists,
            self.full(self.entry): not self.entry_exists,
            self.full(self.parent): parent_mtu is None,
            f" {self.mtu}": self.manager == "macvlan" and self.mtu > (parent_mtu or self.mtu),
        }
        return [words for words, is_broken in broken.items() if is_broken]

    def promised(self, parents):
        """Return the link of a new pod, if it has no obstacles."""
        ranges, parent = self._ranges(), self.full(self.parent)
        prefixes = frozenset(each["cidr"] for each in ranges)
        return Shape(prefixes, frozenset({ranges[0]["gateway"]}), parent, self.mtu or parents[parent])

    def _ranges(self):
        subnets = [ip_network(f"10.{self.seed % 64}.{self.subnet}")]
        if self.ipv6:
            subnets.append(ip_network(f"2001:db8:{self.seed % 64 + 1}::/64"))
        ranges = [
            {"cidr": str(subnet), "start": str(subnet[self.first]), "end": str(subnet[self.first + _POOL_SIZE - 1])}
            for subnet in subnets
        ]
        ranges[0]["gateway"] = str(subnets[0][self.gateway])
        return ranges

    def _definition(self):
        keys = {"cidr": "subnet", "start": "rangeStart", "end": "rangeEnd", "gateway": "gateway"}
        ranges = [[{keys[key]: value for key, value in each.items()}] for each in self._ranges()]
        ipam = {"type": "host-local", "ranges": ranges, "routes": [{"dst": _ROUTED}]}
        plugin = {"type": self.manager, "master": self.full(self.parent), "ipam": ipam}
        return definition(self.full(self.name), plugin | ({"mtu": self.mtu} if self.mtu else {}))
